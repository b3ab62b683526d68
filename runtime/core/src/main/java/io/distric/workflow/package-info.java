/**
 * The workflow engine: a deterministic state machine, replicated by a log.
 *
 * <p>{@code PartitionEngine} applies log entries, and {@code EntryProcessor} runs the commands of
 * an entry. For each command, a {@code Decision} is computed from the state without changing it.
 * Then {@code DecisionApplier} changes the state. If an exception occurs while deciding, the
 * decision is dropped. Timers and lost workers cause one decision for each instance.
 *
 * <p>{@code EngineState} consists of {@code StatePart}s. Each part applies its changes, and copies,
 * writes and restores its {@code SnapshotSection}.
 *
 * <p>An <i>instance</i> is one run of a workflow. {@code PlanBuilder} turns the definition of the
 * workflow into a {@code WorkflowPlan}, a graph of steps. {@code Flow} starts the steps in order,
 * {@code Attempts} repeats failed tasks, and {@code Compensation} undoes completed tasks after a
 * failure.
 *
 * <p>{@code NestedSteps} runs each element or round of a loop, and each child workflow, as an
 * instance of its own. Instances change each other only through {@code FollowUp}s, which are
 * processed in the same log entry.
 */
@NullMarked
package io.distric.workflow;

import org.jspecify.annotations.NullMarked;
