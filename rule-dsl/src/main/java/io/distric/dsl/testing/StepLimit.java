package io.distric.dsl.testing;

/** Confined to one thread. Counts the steps of the engine, and ends a story that has too many. */
final class StepLimit {

  private final int perMessageMax;
  private int sinceMessage;
  private int total;
  private int longest;

  StepLimit(int perMessageMax) {
    this.perMessageMax = perMessageMax;
  }

  /** Counts a step, and returns whether it is allowed. */
  boolean take() {
    total++;
    sinceMessage++;
    longest = Math.max(longest, sinceMessage);
    return !isReached();
  }

  void noteMessage() {
    if (!isReached()) {
      sinceMessage = 0;
    }
  }

  boolean isReached() {
    return sinceMessage > perMessageMax;
  }

  int longest() {
    return longest;
  }

  int total() {
    return total;
  }
}
