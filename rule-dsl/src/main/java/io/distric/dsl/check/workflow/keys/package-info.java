/**
 * Checks the starts and signals of workflows in which a business key can have several instances.
 * Pure functions of a model; the checker reports their results.
 */
@NullMarked
package io.distric.dsl.check.workflow.keys;

import org.jspecify.annotations.NullMarked;
