package io.distric.protocol;

import io.distric.command.TraceContext;
import io.distric.dsl.ast.Isolation;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A task attempt that a worker has to run.
 *
 * @param partition number of the task's partition
 * @param type task type, which selects the plugin
 * @param attempt number of the attempt, from 1
 * @param worker id of the worker's node
 * @param session session of the worker
 * @param deadline time at which the attempt times out, in milliseconds since the epoch
 * @param idempotencyKey key that external systems can use to detect repeated attempts
 * @param input input of the task, a JSON object; no bytes if it was left out
 * @param exclusive whether the worker has to stop the attempt when its lease ends, see {@link
 *     Addresses#LEASE_ENDED}
 * @param atMostOnce whether the task fails if the worker interrupts the attempt, instead of
 *     starting again elsewhere
 * @param trace refers to the span of the workflow instance, or to that of the client if the
 *     instance is not traced; see {@link TraceContext}. Null if there is neither
 * @param references secrets and connection, which the worker resolves
 * @param isolation the process in which the task has to run; null: that of the worker will do
 * @param safeDefaults whether its instance has started at engine level 13
 */
public record Assignment(
    int partition,
    UUID task,
    UUID instance,
    String step,
    String type,
    int attempt,
    String worker,
    String session,
    long deadline,
    String idempotencyKey,
    byte[] input,
    boolean exclusive,
    boolean atMostOnce,
    @Nullable String trace,
    TaskReferences references,
    @Nullable Isolation isolation,
    boolean safeDefaults) {

  /** The input of an assignment that has none. */
  public static final byte[] NO_INPUT = {};

  public boolean hasInput() {
    return input.length > 0;
  }

  /**
   * Returns the entry of this attempt in a complete list, for a worker that has got the assignment
   * before. It has no type, so that no worker can run the task without its input.
   */
  public Assignment mention() {
    return new Assignment(
        partition,
        task,
        instance,
        "",
        "",
        attempt,
        worker,
        session,
        0,
        "",
        NO_INPUT,
        false,
        false,
        null,
        TaskReferences.NONE,
        null,
        false);
  }

  /** Whether this is a result of {@link #mention}. */
  public boolean isMention() {
    return type.isEmpty();
  }

  /** Returns a copy with another deadline, input and references. */
  public Assignment with(long newDeadline, byte[] newInput, TaskReferences newReferences) {
    return new Assignment(
        partition,
        task,
        instance,
        step,
        type,
        attempt,
        worker,
        session,
        newDeadline,
        idempotencyKey,
        newInput,
        exclusive,
        atMostOnce,
        trace,
        newReferences,
        isolation,
        safeDefaults);
  }
}
