/**
 * Computes under which outcomes of earlier steps each step of a workflow runs, and finds the slips
 * that follow from this. The checker, the linter and the graphs of workflows use the results.
 */
@NullMarked
package io.distric.dsl.check.workflow.flow;

import org.jspecify.annotations.NullMarked;
