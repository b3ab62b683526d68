package io.distric.verticle.process;

/**
 * Computes how much heap a node needs for its live data, and for so much garbage that collections
 * cost little CPU time. Confined to one thread.
 */
final class HeapTarget {

  /** A smaller heap would save little, and the collector would run during each small burst. */
  static final long BYTES_MIN = 192 << 20;

  /** Pages of the heap are not full, and the live data grows between two major collections. */
  private static final double LIVE_FACTOR = 1.5;

  /** The heap has room for the garbage of at least this time. */
  private static final double SECONDS_MIN = 1;

  private static final double SECONDS_MAX = 10;

  /** The room for garbage grows while collections last longer than this share of the CPU time. */
  private static final double COLLECTING_SHARE = 0.08;

  /** That room doubles or halves in this time at the earliest. */
  private static final double DOUBLING_SECONDS = 8;

  /** The weight of a measurement halves in this time. A higher rate counts at once. */
  private static final double HALVING_SECONDS = 5;

  private final long bytesMin;
  private final long bytesMax;
  private double bytesPerSecond;
  private double cpuSeconds;
  private double collectingSeconds;
  private double garbageSeconds = SECONDS_MIN;

  /** The work of the process within a period. */
  record Usage(double seconds, long allocatedBytes, double cpuSeconds, double collectingSeconds) {

    Usage since(Usage earlier) {
      return new Usage(
          seconds - earlier.seconds,
          allocatedBytes - earlier.allocatedBytes,
          cpuSeconds - earlier.cpuSeconds,
          collectingSeconds - earlier.collectingSeconds);
    }
  }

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

  /** Notes what the process has done since the last call. */
  void add(Usage usage) {
    double kept = Math.pow(0.5, usage.seconds() / HALVING_SECONDS);
    bytesPerSecond = Math.max(kept * bytesPerSecond, usage.allocatedBytes() / usage.seconds());
    cpuSeconds = kept * cpuSeconds + usage.cpuSeconds();
    collectingSeconds = kept * collectingSeconds + usage.collectingSeconds();
    double excess = cpuSeconds > 0 ? collectingSeconds / (COLLECTING_SHARE * cpuSeconds) : 0;
    double factor = Math.pow(Math.clamp(excess, 0.5, 2), usage.seconds() / DOUBLING_SECONDS);
    garbageSeconds = Math.clamp(factor * garbageSeconds, SECONDS_MIN, SECONDS_MAX);
  }

  /**
   * Returns the target.
   *
   * @param liveBytes bytes in use after the last major collection
   */
  long bytes(long liveBytes) {
    double wanted = LIVE_FACTOR * liveBytes + bytesPerSecond * garbageSeconds;
    return Math.clamp((long) wanted, bytesMin, bytesMax);
  }
}
