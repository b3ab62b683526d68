package io.distric.config;

/**
 * The default shares of the heap. They add up to 83 %, so that all limits can be reached at once.
 * The rest is for compiled rules, the newest log entries and the garbage collector.
 */
public final class HeapBudget {

  static final String OPEN_INSTANCES = "20%";
  static final String WINDOWS = "15%";
  static final String CATALOG_UPLOADS = "9%";
  static final String ACCEPTED_IDS = "8%";
  static final String LIVE_TABLES = "7%";
  static final String EVENT_STREAMS = "3%";
  static final String DEAD_LETTERS = "5%";
  static final String MESSAGES_IN_FLIGHT = "4%";
  static final String COUNTED_IDS = "3%";
  static final String REPLAYS = "3%";
  static final String KEPT_SIGNALS = "2%";
  static final String KEPT_MESSAGES = "2%";
  static final String STRAY_SIGNALS = "1%";
  static final String DEAD_INPUT = "1%";

  private HeapBudget() {}

  /** Returns the memory for a replay on a node, in bytes. */
  public static long replayBytes() {
    return MemorySize.parse(REPLAYS).bytes();
  }
}
