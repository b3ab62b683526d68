/**
 * Finds all uses of a name in a project, and renames it. Works on syntax trees, so that the rule
 * language, YAML and JSON share one set of rules. The package does no I/O.
 */
@NullMarked
package io.distric.dsl.editor.names;

import org.jspecify.annotations.NullMarked;
