package io.distric.storage.journal;

import io.distric.storage.EventJournal.Gap;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The segments of an open journal. A file is deleted only after its segment has left the list, so a
 * reader that misses a file finds another list. Thread-safe.
 */
final class SegmentList {

  private final SegmentFolder folder;
  private final SegmentMaintenance maintenance;

  /** Held while a gap is filled, a segment is rewritten or repaired, or the list is read again. */
  private final ReentrantLock copying = new ReentrantLock();

  private final JournalMarks marks;
  private volatile List<Segment> all = List.of();
  private volatile List<Gap> gaps = List.of();

  /** The gaps that are no damage: this node never had their records. */
  private volatile List<Gap> expected = List.of();

  /** The first log entry that a {@link GapFiller} writes; -1 if there is none. */
  private long filling = -1;

  SegmentList(SegmentFolder folder, SegmentMaintenance maintenance) throws IOException {
    this.marks = folder.marks();
    this.folder = folder;
    this.maintenance = maintenance;
  }

  /** Reads the list from the folder, see {@link SegmentFolder#open}. */
  synchronized void open(long trusted) throws IOException {
    List<Segment> opened = folder.open(trusted);
    RecordTimes.correct(opened);
    List<Gap> known = new ArrayList<>();
    marks.inventory().ifPresent(it -> known.addAll(it.expected()));
    for (Gap gap : SegmentReads.gaps(opened)) {
      boolean isUnrecorded = marks.inventory().isEmpty() || gap.from() > marks.index();
      if (isUnrecorded && folder.damage.cause(gap).isEmpty()) {
        known.add(gap);
      }
    }
    expected = known;
    all = List.copyOf(opened);
    set(all);
  }

  private void set(List<Segment> next) {
    long first = next.getFirst().base();
    boolean beginsLater = first > all.getFirst().base();
    all = List.copyOf(next);
    gaps = SegmentReads.gaps(next);
    long end = next.getLast().extent().lastIndex();
    // The segment after a newly expected gap may not exist yet.
    expected =
        Stream.concat(
                gaps.stream().filter(this::expects),
                expected.stream().filter(it -> it.from() > end))
            .toList();
    marks.keep(folder.partition(), first, expected);
    if (beginsLater) {
      maintenance.storeInventory(marks);
    }
  }

  /** Returns the gaps between the segments. Never blocks. */
  List<Gap> gaps() {
    return gaps;
  }

  /** Notes that the gap before the next segment is no damage. */
  synchronized void expect(Gap gap) {
    expected = Stream.concat(expected.stream(), Stream.of(gap)).toList();
  }

  /** Returns whether a gap is no damage. Never blocks. */
  boolean expects(Gap gap) {
    return expected.stream().anyMatch(it -> it.contains(gap));
  }

  boolean hasSome(Gap entries) {
    return all.stream()
        .anyMatch(
            it -> !it.isEmpty() && entries.overlaps(new Gap(it.base(), it.extent().lastIndex())));
  }

  /**
   * Replaces a segment that is not the active one by its intact frames. Needs {@link #beginCopy}.
   */
  void salvage(Segment old) throws IOException {
    List<Segment> pieces = all.contains(old) ? maintenance.salvage(old) : List.of();
    synchronized (this) {
      if (all.contains(old)) {
        set(all.stream().flatMap(it -> it.equals(old) ? pieces.stream() : Stream.of(it)).toList());
      } else {
        pieces.forEach(maintenance::delete);
      }
    }
  }

  /** Reads the list again after a failure, without the frames that may not be on disk. */
  synchronized void reopen() throws IOException {
    maintenance.awaitIdle();
    open(folder.marked());
  }

  /** Returns the segments, oldest first. */
  List<Segment> all() {
    return all;
  }

  /** Adds a segment. It can replace an empty one. */
  synchronized void insert(Segment added) {
    List<Segment> next = new ArrayList<>(all);
    next.removeIf(segment -> segment.base() == added.base());
    next.add(added);
    next.sort(Comparator.comparingLong(Segment::base));
    set(next);
  }

  /** Moves a copy to the place of a segment. Returns false if the list lacks this segment. */
  synchronized boolean replace(Segment old, Segment next, Path copy) throws IOException {
    if (!all.contains(old)) {
      return false;
    }
    Files.move(copy, next.file(), StandardCopyOption.ATOMIC_MOVE);
    set(all.stream().map(each -> each.equals(old) ? next : each).toList());
    if (!next.name().equals(old.name())) {
      maintenance.deleteReplaced(old);
    }
    return true;
  }

  /** Deletes a segment that is not the active one. */
  synchronized void remove(Segment old) {
    if (all.contains(old)) {
      set(all.stream().filter(each -> !each.equals(old)).toList());
      maintenance.delete(old);
    }
  }

  /**
   * Deletes as many of the oldest segments as a function counts, up to a gap that is being filled.
   */
  synchronized void removeOldest(ToIntFunction<List<Segment>> surplus) {
    int count = surplus.applyAsInt(all);
    // The segment before the gap marks it. If it is empty, the copy takes the name of its file.
    int untilGap = (int) all.stream().filter(it -> it.base() <= filling).count();
    count = untilGap == 0 ? count : Math.min(count, untilGap - 1);
    if (count > 0) {
      List<Segment> old = all.subList(0, count);
      set(all.subList(count, all.size()));
      old.forEach(maintenance::delete);
    }
  }

  /** Waits until the closed segments are sealed, and the files of the removed ones are gone. */
  void awaitFiles() throws IOException {
    maintenance.awaitIdle();
  }

  /** Waits until no other thread uses the folder's copy. */
  void beginCopy() throws IOException {
    try {
      copying.lockInterruptibly();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted before a file of the event journal was copied");
    }
  }

  /** Does the same as {@link #beginCopy}, and keeps retention away from the gap at a log entry. */
  void beginFill(long from) throws IOException {
    beginCopy();
    synchronized (this) {
      filling = from;
    }
  }

  void endFill() {
    synchronized (this) {
      filling = -1;
    }
    endCopy();
  }

  void endCopy() {
    copying.unlock();
  }
}
