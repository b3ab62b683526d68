package io.distric.replica.files;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Estimates how long a new JVM would need for the entries since the last snapshot, and decides
 * whether an extra snapshot pays. Thread-safe.
 */
public final class ReplayCost {

  /** A start after a crash may take this much longer than one after a stop. */
  private static final long REPLAY_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /** Time for each entry until the JVM has compiled the code. */
  private static final long ENTRY_NANOS = 300_000;

  /** A new JVM needs about this multiple of the CPU time that a warm one has measured. */
  private static final int COLD_FACTOR = 5;

  /** A replay may also take this time for each byte of the state: half the time to load it. */
  private static final long STATE_NANOS_PER_BYTE = 10;

  /** The pause after a snapshot is this multiple of its CPU time, so snapshots take 4 % at most. */
  private static final int PAUSE_FACTOR = 25;

  private final AtomicLong entries = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong work = new AtomicLong();
  private volatile long replayNanosMax = REPLAY_NANOS_MAX;
  private volatile long pauseEnd;

  ReplayCost(long now) {
    pauseEnd = now;
  }

  void applied(int entryBytes, long nanos) {
    entries.incrementAndGet();
    bytes.addAndGet(entryBytes + 1L);
    work.addAndGet(nanos);
  }

  long entries() {
    return entries.get();
  }

  long bytes() {
    return bytes.get();
  }

  /** Whether a snapshot would shorten the next start enough, and the pause has ended. */
  public boolean isSnapshotDue(long now) {
    long replayNanos = ENTRY_NANOS * entries.get() + COLD_FACTOR * work.get();
    return replayNanos >= replayNanosMax && now - pauseEnd >= 0;
  }

  /** A snapshot begins. Entries that are applied from now on count for the next one. */
  public void began() {
    entries.set(0);
    bytes.set(0);
    work.set(0);
  }

  /**
   * A snapshot is on disk.
   *
   * @param cpuNanos the CPU time that it took
   * @param stateBytes its size, with the files that it continues
   */
  public void ended(long now, long cpuNanos, long stateBytes) {
    pauseEnd = now + PAUSE_FACTOR * cpuNanos;
    replayNanosMax = Math.max(REPLAY_NANOS_MAX, STATE_NANOS_PER_BYTE * stateBytes);
  }
}
