package io.distric.storage.database;

import io.distric.job.Job;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.packages.PackageFaults;
import io.distric.storage.EventJournal.Gap;
import io.distric.storage.EventJournal.GapException;
import io.distric.storage.HistoryBackend;
import io.distric.storage.HistoryBackend.Batch;
import io.distric.storage.RetentionLimit;
import io.distric.storage.damage.Periods;
import io.distric.storage.journal.BatchReader;
import io.distric.storage.journal.FileJournal;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the ended instances of a partition from the event journal to a database. Confined to its
 * job; the getters are thread-safe.
 *
 * <p>The database stores the position with the instances, so that nothing is missing or stored
 * twice after a fault. If the coordinators of a cluster share a database, the first one that stores
 * a batch continues, and the others only watch the position. If it does not move, they continue.
 */
final class HistoryFollower {

  private static final Logger LOG = LoggerFactory.getLogger(HistoryFollower.class);

  private static final int INSTANCES_MAX = 2000;
  private static final int INSTANCES_STEP = 10;
  private static final long BYTES_MAX = 8 << 20;
  private static final NextRound IDLE =
      new NextRound(Duration.ofMillis(100), Duration.ofSeconds(1));
  private static final NextRound RETRY = NextRound.after(Duration.ofSeconds(1));
  private static final NextRound WATCH = NextRound.after(Duration.ofSeconds(2));
  private static final long RETAIN_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * How long a member of a cluster waits for entries that it does not have: the node copies them
   * from another member, or the other one stores them. Begins again after each progress.
   */
  private static final long GAP_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final int partition;
  private final FileJournal journal;
  private final HistoryBackend backend;
  private final Supplier<Optional<RetentionLimit>> limits;
  private final InstantSource clock;
  private final boolean alone;

  private volatile boolean closing;
  private volatile long position = -1;

  /** The last time at which the database had all ended instances. */
  private volatile long completeNanos = System.nanoTime();

  private volatile String failure = "";
  private volatile List<Gap> gaps = List.of();

  /** When this node has last stored a gap. */
  private volatile long lostNanos = System.nanoTime() - Periods.RECENT.toNanos();

  /** Whether this node stores the instances, and not another coordinator. */
  private boolean writes = true;

  /** Lower after an error: a slow database may not store a large batch within its time limit. */
  private int batchMax = INSTANCES_MAX;

  /** Since when this node waits for missing entries; 0: it does not wait. */
  private long gapNanos;

  private long retainedNanos = System.nanoTime() - RETAIN_NANOS;

  HistoryFollower(
      int partition,
      FileJournal journal,
      HistoryBackend backend,
      Supplier<Optional<RetentionLimit>> limits,
      InstantSource clock,
      boolean alone) {
    this.partition = partition;
    this.journal = journal;
    this.backend = backend;
    this.limits = limits;
    this.clock = clock;
    this.alone = alone;
  }

  /** Log index up to which the database has all instances; -1 if it has not answered yet. */
  long position() {
    return position;
  }

  /** Log entries that the database does not have. */
  List<Gap> gaps() {
    return gaps;
  }

  boolean hasRecentGap() {
    return System.nanoTime() - lostNanos < Periods.RECENT.toNanos();
  }

  /** Why the last access to the database failed; empty if it succeeded. */
  String failure() {
    return failure;
  }

  /** Whether the database has answered the last access. */
  boolean isUsable() {
    return position >= 0 && failure.isEmpty();
  }

  /** The database has all instances that ended up to this number of nanoseconds ago. */
  long lagNanos() {
    return failure.isEmpty() && position >= journal.lastIndex()
        ? 0
        : System.nanoTime() - completeNanos;
  }

  /** Starts the job. Running the result ends it. */
  Runnable start(Jobs jobs) {
    Job job =
        jobs.startTemporary("history-" + partition, RunsOn.PLATFORM_THREAD, this::stepOrRetry);
    return () -> {
      closing = true;
      // The database closes next, and a native call must not outlive it.
      job.stopAndWait();
    };
  }

  private NextRound stepOrRetry() {
    try {
      NextRound next = step();
      if (!failure.isEmpty()) {
        LOG.info(
            "The history database answers again. Ended instances of partition {} are written to"
                + " it",
            partition);
        failure = "";
      }
      return next;
    } catch (IOException | RuntimeException | LinkageError failed) {
      if (closing) {
        return NextRound.NEVER;
      }
      String reason = PackageFaults.message(failed);
      if (failure.isEmpty()) {
        LOG.warn(
            "Ended instances of partition {} cannot be written to the history database: {}."
                + " They stay in the event journal, and are written when the database works",
            partition,
            reason);
      }
      failure = reason;
      batchMax = Math.max(INSTANCES_STEP, batchMax / 2);
      gapNanos = 0;
      return RETRY;
    }
  }

  /** Stores the next batch. */
  private NextRound step() throws IOException {
    long began = System.nanoTime();
    long end = journal.lastIndex();
    if (position < 0 || !failure.isEmpty()) {
      moveTo(backend.position(partition));
      gaps = backend.gaps(partition);
    }
    NextRound idle = IDLE;
    // One follower deletes old instances for all partitions.
    boolean due = partition == 0 && began - retainedNanos >= RETAIN_NANOS;
    RetentionLimit limit = due ? limits.get().orElse(null) : null;
    if (limit != null) {
      long endedBefore = clock.instant().minus(limit.age()).toEpochMilli();
      // Set before the call, so that the next steps store instances if it fails.
      retainedNanos = began;
      if (backend.retain(endedBefore, limit.bytes())) {
        // There are more to delete, so the next step continues.
        retainedNanos = began - RETAIN_NANOS;
        idle = NextRound.after(IDLE.min());
      }
    }
    NextRound next = position < end ? advance() : idle;
    if (position >= end) {
      completeNanos = began;
    }
    return next;
  }

  private NextRound advance() throws IOException {
    if (!writes) {
      long before = position;
      moveTo(backend.position(partition));
      if (position != before) {
        gapNanos = 0;
        return WATCH;
      }
      writes = true;
    }
    return copy();
  }

  private NextRound copy() throws IOException {
    Batch batch;
    try {
      batch = BatchReader.read(journal, partition, position, batchMax, BYTES_MAX);
      gapNanos = 0;
    } catch (GapException gap) {
      if (BatchReader.awaitsReplay(journal, gap)) {
        return WATCH;
      }
      // An empty database begins with the oldest instances that exist, unless some were given up.
      boolean empty = position == 0 && gap.to() <= journal.firstIndex();
      if (empty && limits.get().isEmpty()) {
        // After a start, what was given up is known only when the limits are.
        return WATCH;
      }
      boolean first = empty && !journal.hold().hasGivenUp();
      if (!first && !alone && !waitedForOthers()) {
        writes = false;
        return WATCH;
      }
      batch = new Batch(partition, position, gap.to() - 1, !first, List.of());
    }
    long stored = backend.store(batch);
    batchMax = Math.min(INSTANCES_MAX, batchMax + INSTANCES_STEP);
    writes = stored == batch.to();
    if (writes && batch.gap()) {
      reportGap(batch);
    }
    moveTo(stored);
    return writes ? NextRound.AT_ONCE : WATCH;
  }

  private boolean waitedForOthers() {
    if (gapNanos == 0) {
      gapNanos = System.nanoTime();
    }
    return System.nanoTime() - gapNanos > GAP_NANOS;
  }

  private void reportGap(Batch gap) throws IOException {
    lostNanos = System.nanoTime();
    gaps = backend.gaps(partition);
    LOG.error(
        "The history database will never have the instances of partition {} that ended in log"
            + " entries {} to {}: they were given up or damaged before they could be written,"
            + " or a restore has left them out",
        partition,
        gap.after() + 1,
        gap.to());
  }

  private void moveTo(long stored) {
    position = stored;
    journal.hold().moveTo(stored + 1);
  }
}
