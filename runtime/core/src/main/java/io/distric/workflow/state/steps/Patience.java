package io.distric.workflow.state.steps;

/**
 * The answers with status 429 or 503 that have used up no attempts of a task.
 *
 * @param waitedMillis the sum of the backoffs after these answers, without {@code Retry-After}
 */
public record Patience(int answers, long waitedMillis) {

  public static final Patience UNUSED = new Patience(0, 0);

  /** As long as the automatic retries wait. */
  private static final long MILLIS_MAX = 300_000;

  /** Returns whether the next such answer uses up no attempt. */
  public boolean isLeft() {
    return waitedMillis < MILLIS_MAX;
  }

  public Patience after(long waitMillis) {
    return new Patience(answers + 1, waitedMillis + waitMillis);
  }
}
