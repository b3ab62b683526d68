/**
 * Computes and checks the values of an instance: the inputs of its tasks, undo tasks and nested
 * instances, its computed time limits, and its clause {@code state}.
 *
 * <p>An input is computed again whenever it is needed, and must give the same bytes each time. So a
 * value is copied before a retry, a move or the next round can replace it. An invalid URL or
 * duration fails its step.
 */
@NullMarked
package io.distric.workflow.decide.values;

import org.jspecify.annotations.NullMarked;
