/**
 * Turns a workflow with {@code steps} into the graph form. The engine, the checker and the analysis
 * of workflows read the result, so they agree on the meaning.
 */
@NullMarked
package io.distric.dsl.order;

import org.jspecify.annotations.NullMarked;
