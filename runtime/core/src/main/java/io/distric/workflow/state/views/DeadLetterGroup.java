package io.distric.workflow.state.views;

/**
 * The dead letters with one cause.
 *
 * @param newest the one that failed last
 * @param firstFailedAt when the first one failed, in milliseconds since the epoch
 */
public record DeadLetterGroup(DeadLetter newest, long count, long firstFailedAt) {

  /** Returns the group of the dead letters of both groups, which have the same cause. */
  public DeadLetterGroup plus(DeadLetterGroup other) {
    return new DeadLetterGroup(
        DeadLetter.NEWEST_FIRST.compare(newest, other.newest) <= 0 ? newest : other.newest,
        count + other.count,
        Math.min(firstFailedAt, other.firstFailedAt));
  }
}
