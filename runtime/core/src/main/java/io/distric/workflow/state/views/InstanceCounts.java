package io.distric.workflow.state.views;

import io.distric.api.Status;

/**
 * Numbers of open instances by their status, and of dead letters.
 *
 * @param deadLetters failed instances that were neither retried nor discarded
 */
public record InstanceCounts(long pending, long running, long compensating, long deadLetters) {

  /** No instances. */
  public static final InstanceCounts NONE = new InstanceCounts(0, 0, 0, 0);

  /** Returns the counts of instances with one status. Failed ones are dead letters. */
  public static InstanceCounts of(Status status, long count) {
    return switch (status) {
      case PENDING -> new InstanceCounts(count, 0, 0, 0);
      case RUNNING -> new InstanceCounts(0, count, 0, 0);
      case COMPENSATING -> new InstanceCounts(0, 0, count, 0);
      case FAILED -> new InstanceCounts(0, 0, 0, count);
      case COMPLETED, COMPENSATED, CANCELLED, SKIPPED -> NONE;
    };
  }

  /** Returns the sums of both counts. */
  public InstanceCounts plus(InstanceCounts other) {
    return new InstanceCounts(
        pending + other.pending,
        running + other.running,
        compensating + other.compensating,
        deadLetters + other.deadLetters);
  }
}
