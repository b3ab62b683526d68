package io.distric.protocol;

/**
 * The highest bit of a correlation id tells that the client waits for the results of the workflows
 * of its message. A leader on another node then sends {@link EndedInstances} after the receipt.
 */
public final class Correlations {

  private Correlations() {}

  /** Returns an id with or without the mark. */
  public static long marked(long id, boolean awaitsResults) {
    return awaitsResults ? id | Long.MIN_VALUE : id;
  }

  public static boolean awaitsResults(long correlation) {
    return correlation < 0;
  }

  public static long withoutMark(long correlation) {
    return correlation & Long.MAX_VALUE;
  }
}
