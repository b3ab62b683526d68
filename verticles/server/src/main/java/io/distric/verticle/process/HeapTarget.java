package io.distric.verticle.process;

/**
 * Computes how much heap a node needs for its live data, and for the garbage that it makes until a
 * collection has ended. Confined to one thread.
 */
final class HeapTarget {

  /** A smaller heap would save little, and the collector would run during each small burst. */
  static final long BYTES_MIN = 192 << 20;

  /** Pages of the heap are not full, and the live data grows between two major collections. */
  private static final double LIVE_FACTOR = 1.5;

  /** The heap has room for the garbage of at least this time. */
  private static final double SECONDS_MIN = 1;

  /** The time between two minor collections is this multiple of the time that one takes. */
  private static final int PAUSE_FACTOR = 12;

  /** The rate follows a burst at once. Afterwards, it halves in this time. */
  private static final double HALVING_SECONDS = 5;

  private final long bytesMin;
  private final long bytesMax;
  private double bytesPerSecond;

  /**
   * Creates a target for a process that has not allocated anything.
   *
   * @param heapMin the heap that the JVM keeps anyway
   * @param bytesMax the highest target
   */
  HeapTarget(long heapMin, long bytesMax) {
    this.bytesMin = Math.min(Math.max(BYTES_MIN, heapMin), bytesMax);
    this.bytesMax = bytesMax;
  }

  /** Notes the bytes that the process has allocated since the last call. */
  void allocated(long bytes, double seconds) {
    double earlier = bytesPerSecond * Math.pow(0.5, seconds / HALVING_SECONDS);
    bytesPerSecond = Math.max(earlier, bytes / seconds);
  }

  /**
   * Returns the target.
   *
   * @param liveBytes bytes in use after the last major collection
   * @param minorSeconds the time that the last minor collection took
   */
  long bytes(long liveBytes, double minorSeconds) {
    double garbage = bytesPerSecond * Math.max(SECONDS_MIN, PAUSE_FACTOR * minorSeconds);
    return Math.clamp((long) (LIVE_FACTOR * liveBytes + garbage), bytesMin, bytesMax);
  }
}
