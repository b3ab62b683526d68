package io.distric.storage.journal;

import io.distric.storage.JournalHold;
import io.distric.storage.RetentionLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Decides how many of the oldest segments of a journal are deleted; never the last one. */
final class Retention {

  private static final long GIB = 1L << 30;

  private Retention() {}

  /**
   * A segment.
   *
   * @param bytes size on disk
   * @param changed time of the last change; not before that of the newest record
   * @param held whether the segment is not deleted because of its age
   */
  record Part(long bytes, Instant changed, boolean held) {}

  /** Describes segments. Those with the log entries from an index on are held. */
  static List<Part> parts(List<Segment> all, long heldFrom) {
    return all.stream()
        .map(it -> new Part(it.bytes(), it.changed(), it.extent().lastIndex() >= heldFrom))
        .toList();
  }

  /** Counts the oldest segments that a hold lets go for room; never the last one. */
  static int unheld(List<Segment> all, JournalHold hold) {
    long heldFrom = hold.againstSize();
    return (int) all.stream().skip(1).takeWhile(next -> next.base() <= heldFrom).count();
  }

  /** Returns the size of the segments that a hold keeps, without the last one. */
  static long heldBytes(List<Segment> all, JournalHold hold) {
    return all.subList(unheld(all, hold), all.size() - 1).stream().mapToLong(Segment::bytes).sum();
  }

  /** Counts the segments to delete in an open journal. Can read a block after a gap. */
  static int surplus(List<Segment> all, JournalHold hold, long bytesMax, Instant since) {
    List<Part> parts = parts(all, hold.againstAge());
    return Math.min(
        unheld(all, hold), surplus(parts, bytesMax, since, i -> marksLiveGap(all, i, since)));
  }

  /**
   * Counts the segments to delete in a journal that is not open. Its newest record replaces the
   * clock.
   *
   * @param all the segments as their indexes describe them
   * @param sizes their sizes on disk
   */
  static int surplusWhileClosed(
      List<Segment> all, List<Long> sizes, long bytesMax, Duration age, JournalHold hold)
      throws IOException {
    List<Part> parts = new ArrayList<>();
    Instant now = Instant.EPOCH;
    for (int i = 0; i < all.size(); i++) {
      Segment segment = all.get(i);
      Optional<Instant> newest =
          segment.sealed()
              ? RecordTimes.newest(segment)
              : RecordTimes.newestIn(segment.file(), sizes.get(i));
      now = newest.filter(now::isBefore).orElse(now);
      Instant file = Files.getLastModifiedTime(segment.file()).toInstant();
      boolean isUnknown =
          newest.isEmpty() && sizes.get(i) > Segment.HEADER_BYTES && !segment.sealed();
      parts.add(new Part(sizes.get(i), newest.filter(file::isBefore).orElse(file), isUnknown));
    }
    Instant since = now.minus(age);
    return Math.min(
        unheld(all, hold), surplus(parts, bytesMax, since, i -> marksLiveGap(all, i, since)));
  }

  /**
   * Whether a gap follows a segment, and its records may not have expired. Without the segment, the
   * gap would be neither reported nor filled.
   */
  private static boolean marksLiveGap(List<Segment> all, int i, Instant since) {
    List<Segment> later = all.subList(i + 1, all.size());
    return later.getFirst().base() > all.get(i).extent().lastIndex() + 1
        && RecordTimes.oldest(later).filter(since::isAfter).isEmpty();
  }

  /**
   * Counts the segments to delete.
   *
   * @param parts all segments, oldest first
   * @param bytesMax maximum size of the remaining segments
   * @param since segments without a change since this time are deleted
   * @param needed tells by its position whether an old segment must stay
   */
  private static int surplus(List<Part> parts, long bytesMax, Instant since, IntPredicate needed) {
    long bytes = parts.stream().mapToLong(Part::bytes).sum();
    int surplus = 0;
    while (surplus < parts.size() - 1
        && (bytes > bytesMax || (isOld(parts.get(surplus), since) && !needed.test(surplus)))) {
      bytes -= parts.get(surplus++).bytes();
    }
    return surplus;
  }

  /**
   * Returns the limit under which segments were kept, as far as they show it: in whole days and
   * GiB, and without the size of the last segment, which can exceed a limit.
   *
   * @param parts all segments, oldest first
   */
  static RetentionLimit shownBy(List<Part> parts) {
    // A new segment has no time yet.
    Instant last = parts.stream().map(Part::changed).max(Instant::compareTo).orElseThrow();
    long millis = Duration.between(parts.getFirst().changed(), last).toMillis();
    long bytes = parts.stream().mapToLong(Part::bytes).sum() - parts.getLast().bytes();
    long days = Math.ceilDiv(millis, Duration.ofDays(1).toMillis());
    return new RetentionLimit(Duration.ofDays(days), Math.ceilDiv(bytes, GIB) * GIB);
  }

  private static boolean isOld(Part part, Instant since) {
    return !part.held() && part.changed().isBefore(since);
  }
}
