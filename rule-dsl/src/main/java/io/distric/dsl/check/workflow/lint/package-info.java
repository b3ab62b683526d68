/**
 * Finds workflows that are valid, but probably do not do what their author expects. The linter
 * calls these checks.
 */
@NullMarked
package io.distric.dsl.check.workflow.lint;

import org.jspecify.annotations.NullMarked;
