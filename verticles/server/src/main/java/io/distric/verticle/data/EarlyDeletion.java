package io.distric.verticle.data;

import io.distric.access.NamespaceList;
import io.distric.storage.journal.JournalFiles;
import io.distric.verticle.data.DiskUser.History;
import io.distric.verticle.data.Losses.Cause;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confined to one thread at a time. Frees a disk that the node itself has filled, in one order for
 * all namespaces: decisions are deleted before events, and the largest journal shrinks first.
 */
final class EarlyDeletion {

  private static final Logger LOG = LoggerFactory.getLogger(EarlyDeletion.class);

  /** A further part of the minimum is freed, so that the disk is not full again at once. */
  private static final int RESERVE_PARTS = 4;

  /**
   * The data folder and the minimum may take this part of the disk without a deletion, so that the
   * files of other programs delete nothing. The rest is for the reserve of the file system.
   */
  private static final double OWN_SHARE = 0.9;

  /** The events of {@code default} keep this part, because the logs may fill the disk. */
  private static final int DEFAULT_DISK_PARTS = 8;

  /** All other namespaces of a node together keep as much as {@code default}. */
  private static final int NAMESPACE_DISK_PARTS = DEFAULT_DISK_PARTS * NamespaceList.OF_NODE_MAX;

  /** A file system gets this time to show that files are deleted. */
  private static final long SHOWN_WITHIN_NANOS = Duration.ofSeconds(10).toNanos();

  private final DiskWatch.Disk disk;
  private final long freeSpaceMin;

  /** The free space by the sizes of the deleted files. Some file systems show a deletion late. */
  private long expectedFree;

  /** The deleted bytes that the disk has not shown as free, while it has stayed full. */
  private long unshown;

  private long deletedNanos;

  /** The bytes by which the data folder exceeds its share of the disk. */
  private long excess;

  /** An operation on a journal that returns a number of bytes. */
  @FunctionalInterface
  private interface Access {
    long run() throws IOException;
  }

  /** A journal, with the bytes that it has above its part of the disk. */
  private record Candidate(History owner, JournalFiles files, long surplus) {}

  EarlyDeletion(DiskWatch.Disk disk, long freeSpaceMin) {
    this.disk = disk;
    this.freeSpaceMin = freeSpaceMin;
  }

  void run(List<History> namespaces) throws IOException {
    List<Candidate> decisions = new ArrayList<>();
    List<Candidate> events = new ArrayList<>();
    long size = disk.size();
    excess = disk.own() + freeSpaceMin - (long) (size * OWN_SHARE);
    for (History each : namespaces) {
      long floor = size / (each.isDefault() ? DEFAULT_DISK_PARTS : NAMESPACE_DISK_PARTS);
      for (JournalFiles files : each.decisions()) {
        decisions.add(new Candidate(each, files, orZero(each, files::bytes)));
      }
      for (JournalFiles files : each.events()) {
        events.add(
            new Candidate(each, files, orZero(each, files::bytes) - floor / each.events().size()));
      }
    }
    expectedFree =
        disk.free() + (System.nanoTime() - deletedNanos < SHOWN_WITHIN_NANOS ? unshown : 0);
    try {
      if (free() < freeSpaceMin) {
        shrink(decisions, Cause.DELETED_DECISIONS);
      }
      // Events are not deleted if only the reserve is missing.
      if (free() < freeSpaceMin) {
        shrink(events, Cause.DELETED_EVENTS);
      }
      long shown = disk.free();
      unshown = shown < freeSpaceMin ? Math.max(0, expectedFree - shown) : 0;
    } finally {
      namespaces.forEach(each -> each.losses().save());
    }
  }

  private void shrink(List<Candidate> journals, Cause cause) throws IOException {
    Queue<Candidate> largestFirst =
        new PriorityQueue<>(Comparator.comparingLong(Candidate::surplus).reversed());
    largestFirst.addAll(journals);
    while (!largestFirst.isEmpty()
        && excess > 0
        && free() - freeSpaceMin < freeSpaceMin / RESERVE_PARTS) {
      Candidate next = largestFirst.remove();
      long freed = next.surplus() > 0 ? orZero(next.owner(), next.files()::deleteOldest) : 0;
      if (freed > 0) {
        expectedFree += freed;
        excess -= freed;
        deletedNanos = System.nanoTime();
        largestFirst.add(new Candidate(next.owner(), next.files(), next.surplus() - freed));
        next.owner().losses().note(cause);
        LOG.warn(
            "Deleted {} bytes of the oldest {} in {}, because the disk is nearly full",
            freed,
            cause == Cause.DELETED_DECISIONS ? "decisions" : "events and ended instances",
            next.owner().dir());
      }
    }
  }

  /** A journal that fails must not keep the disk full for all namespaces. */
  private static long orZero(History owner, Access access) {
    try {
      return access.run();
    } catch (IOException | RuntimeException failed) {
      LOG.warn(
          "Freeing space in {} failed, and is tried again: {}", owner.dir(), failed.toString());
      return 0;
    }
  }

  private long free() throws IOException {
    return Math.max(expectedFree, disk.free());
  }
}
