/**
 * Decides which instances an accepted message starts, and with which input, keys and deadline. A
 * run can also join a batch, postpone an earlier start, or be skipped.
 *
 * <p>Nothing changes until all runs of a message have passed their checks, so a refused message
 * starts no instance.
 */
@NullMarked
package io.distric.workflow.decide.starts;

import org.jspecify.annotations.NullMarked;
