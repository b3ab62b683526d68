/**
 * Follows each path through a workflow with {@code steps}, and finds the errors that only this form
 * has. It reads the steps as they were written, and not their graph.
 */
@NullMarked
package io.distric.dsl.check.workflow.paths;

import org.jspecify.annotations.NullMarked;
