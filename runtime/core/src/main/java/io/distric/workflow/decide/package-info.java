/**
 * Decides what commands change.
 *
 * <p>{@code EntryProcessor} runs the commands of a log entry. For each command, a {@code Decision}
 * is computed from the state without changing it. Then {@code DecisionApplier} changes the state.
 * If an exception occurs while deciding, the decision is dropped. Timers and lost workers cause one
 * decision for each instance.
 *
 * <p>{@code Flow} starts the steps of an instance in order, {@code Attempts} repeats failed tasks,
 * and {@code Compensation} undoes their effects after a failure.
 *
 * <p>{@code Requests} writes each attempt into the {@code EffectRecord} of its instance, with a key
 * from {@code IdempotencyKeys}. {@code Undos}, {@code Resets} and {@code MovedRecords} read the
 * record. The classes whose names begin with {@code Legacy} serve instances without one, behind
 * {@code EffectRules}.
 *
 * <p>{@code NestedSteps} runs each element or round of a loop, and each child workflow, as an
 * instance of its own. Instances change each other only through {@code FollowUp}s, which are
 * processed in the same log entry.
 */
@NullMarked
package io.distric.workflow.decide;

import org.jspecify.annotations.NullMarked;
