package io.distric.replica.files;

import io.distric.config.ReplicaConfig;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when the next regular snapshot is due, after which old log entries are deleted. It is due
 * earlier than {@code replica.snapshotLogBytes} requires if the state is small, or if the entries
 * took long to apply. {@link ReplayCost} asks for extra snapshots in between. Thread-safe.
 */
public final class SnapshotPolicy {

  private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

  private static final long LOG_BYTES_MIN = 16 << 20;

  /**
   * The next snapshot is due when the log entries since the last one have this multiple of its
   * size. This limits writes to the disk.
   */
  private static final int LOG_FACTOR = 4;

  /** After a snapshot of this size or more, the log may always grow as large as the snapshot. */
  private static final long LARGE_BYTES = 256 << 20;

  /** Estimated CPU time for writing one byte of a snapshot, until one was measured. */
  private static final long NANOS_PER_BYTE = 10;

  /** A snapshot is also due when applying the entries since the last one took this CPU time. */
  private static final long WORK_NANOS_MIN = Duration.ofSeconds(5).toNanos();

  /** For a large state, that CPU time is this multiple of the time that its last snapshot took. */
  private static final int WORK_FACTOR = 4;

  /** Before a log closes, a snapshot is due after {@code logBytes} divided by this number. */
  private static final int DIVISOR_BEFORE_CLOSE = 16;

  /** Or after so many entries if it has only changes. A new JVM needs 0.1 s to apply them. */
  static final int ENTRIES_BEFORE_CLOSE = 200;

  private final long logBytesMax;
  private final long intervalNanos;

  /** Size of the log entries since the last snapshot. */
  private final AtomicLong bytes = new AtomicLong();

  /** CPU time that applying these entries took, in nanoseconds. */
  private final AtomicLong work = new AtomicLong();

  private final ReplayCost replay = new ReplayCost(System.nanoTime());

  private volatile long workMax = WORK_NANOS_MIN;
  private volatile long last = System.nanoTime();

  /** Size of the log entries after which the next snapshot is due. */
  private volatile long logBytes;

  private volatile long restoredIndex = -1;
  private volatile boolean failed;
  private volatile Runnable wake = () -> {};

  public SnapshotPolicy(ReplicaConfig config) {
    logBytesMax = config.snapshotLogBytes();
    logBytes = Math.min(logBytesMax, LOG_BYTES_MIN);
    intervalNanos = config.snapshotInterval().toNanos();
  }

  public long intervalNanos() {
    return intervalNanos;
  }

  public void onDue(Runnable task) {
    wake = task;
  }

  /** Counts an entry, and the CPU time that applying it took. */
  public void applied(int entryBytes, long nanos) {
    replay.applied(entryBytes, nanos);
    work.addAndGet(nanos);
    // Empty entries count too, so that a snapshot covers them after the interval.
    long before = bytes.getAndAdd(entryBytes + 1L);
    if (before < logBytes && before + entryBytes + 1 >= logBytes) {
      wake.run();
    }
  }

  public ReplayCost replay() {
    return replay;
  }

  public boolean due() {
    long applied = bytes.get();
    long since = System.nanoTime() - last;
    if (failed && since < Math.min(intervalNanos, RETRY_NANOS)) {
      return false;
    }
    boolean worked = work.get() >= workMax;
    return applied >= logBytes || (applied > 0 && (since > intervalNanos || worked));
  }

  /**
   * Whether the log should write a snapshot before it closes, because the next start would need
   * longer to apply the entries since the last one.
   *
   * @param onlyChanges whether the snapshot would have only the changes since an earlier one
   */
  public boolean dueBeforeClose(boolean onlyChanges) {
    long worthwhile = onlyChanges ? Math.min(logBytes, LOG_BYTES_MIN) : logBytes;
    boolean hasManyEntries = onlyChanges && replay.entries() >= ENTRIES_BEFORE_CLOSE;
    return !failed && (hasManyEntries || replay.bytes() >= worthwhile / DIVISOR_BEFORE_CLOSE);
  }

  public boolean hasFailed() {
    return failed;
  }

  /** A regular snapshot begins. Entries that are applied from now on count for the next one. */
  public long began() {
    last = System.nanoTime();
    failed = false;
    work.set(0);
    return bytes.getAndSet(0);
  }

  /**
   * Notes a new snapshot. One with only changes counts like a complete one. More snapshots would
   * shorten the log, so that members need the whole state sooner.
   */
  public void written(StoredSnapshot snapshot) {
    if (snapshot.isComplete()) {
      written(snapshot.bytes());
    } else {
      estimate(snapshot.bytes());
    }
  }

  public void written(long snapshotBytes) {
    workMax = Math.max(WORK_NANOS_MIN, WORK_FACTOR * (System.nanoTime() - last));
    logBytes = logBytesAfter(snapshotBytes);
  }

  /** The state was read from a snapshot. The next one will cost about as much as that one did. */
  void restored(long index, long snapshotBytes) {
    restoredIndex = index;
    estimate(snapshotBytes);
    replay.began();
    replay.ended(System.nanoTime(), NANOS_PER_BYTE * snapshotBytes, snapshotBytes);
  }

  /** Index of the snapshot from which the state was last read; -1: none. */
  public long restoredIndex() {
    return restoredIndex;
  }

  private void estimate(long snapshotBytes) {
    workMax = Math.max(WORK_NANOS_MIN, WORK_FACTOR * NANOS_PER_BYTE * snapshotBytes);
    logBytes = logBytesAfter(snapshotBytes);
  }

  private long logBytesAfter(long snapshotBytes) {
    long most = snapshotBytes < LARGE_BYTES ? logBytesMax : Math.max(logBytesMax, snapshotBytes);
    return Math.clamp(LOG_FACTOR * snapshotBytes, Math.min(logBytesMax, LOG_BYTES_MIN), most);
  }

  /** The snapshot was not written. Its entries count for the next one, after a short wait. */
  public void failed(long covered) {
    failed = true;
    bytes.addAndGet(covered);
  }
}
