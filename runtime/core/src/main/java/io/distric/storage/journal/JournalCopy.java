package io.distric.storage.journal;

import io.distric.storage.EventJournal;
import io.distric.storage.format.RecordEncoder;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The journal of a partition at one moment, for a backup. The node can append to the journal, erase
 * in it and rewrite it at the same time. Confined to one thread, but any thread can close it, which
 * makes the writing fail.
 */
public final class JournalCopy implements Closeable {

  private final FileJournal journal;
  private final JournalFilter filter;
  private final Queue<Opened> files = new ConcurrentLinkedQueue<>();
  private boolean hasGaps;

  /**
   * The first bytes of a segment's file, which stay readable when the file is deleted.
   *
   * @param file null if the segment is unreadable
   */
  private record Opened(Segment segment, @Nullable FileChannel file, long length, long lastIndex) {}

  /**
   * Begins a copy without the records that are erased or expired now. Call it before the state is
   * copied: a restore needs the records of a later erasure to find the rest of its data.
   */
  public JournalCopy(FileJournal journal) throws IOException {
    this.journal = journal;
    this.filter = journal.filter();
  }

  /** Returns the number of the journal. */
  public int partition() {
    return journal.partition;
  }

  /** Returns whether the opened files lack records that have not expired. */
  public boolean hasGaps() {
    return hasGaps;
  }

  /** Receives the files of a journal. */
  public interface Target {
    /** Stores a file. */
    void file(String name, Instant changed, Content content) throws IOException;
  }

  /** The content of a file. */
  @FunctionalInterface
  public interface Content {
    /** Writes everything. */
    void writeTo(OutputStream out) throws IOException;
  }

  /** Opens the files with the events and finished instances up to a log entry. */
  public void open(long index) throws IOException {
    // A gap can be filled or found while the files are opened.
    hasGaps = journal.repair().lacksRecords();
    openFiles(index);
    hasGaps |= journal.repair().lacksRecords();
  }

  private void openFiles(long index) throws IOException {
    long copied = -1;
    while (true) {
      long after = copied;
      // A rewrite can raise the base of a segment, but does not change its last index.
      Segment segment =
          journal.segments().stream()
              .filter(each -> each.base() > after && each.base() <= index + 1)
              .findFirst()
              .orElse(null);
      if (segment == null) {
        return;
      }
      try {
        files.add(openFile(segment, index));
        copied = Math.max(segment.base(), segment.extent().lastIndex());
      } catch (NoSuchFileException gone) {
        if (journal.segments().contains(segment)
            || !segment.file().toString().equals(gone.getFile())) {
          throw gone;
        }
      }
    }
  }

  private Opened openFile(Segment segment, long index) throws IOException {
    long last = Math.min(index, segment.extent().lastIndex());
    if (journal.repair().isUnreadable(segment) && !canCopyAsItIs(segment)) {
      return new Opened(segment, null, 0, last);
    }
    long length = length(segment, index);
    return new Opened(
        segment, FileChannel.open(segment.file(), StandardOpenOption.READ), length, last);
  }

  /** A repair also fails on a full disk. A restore can then still save the intact frames. */
  private boolean canCopyAsItIs(Segment segment) {
    try (FileChannel file = FileChannel.open(segment.file())) {
      copy(file, segment.extent().length(), OutputStream.nullOutputStream());
      return !mayHaveHidden(segment);
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Writes and closes the opened files. */
  public void writeTo(Target target) throws IOException {
    for (Opened next : files) {
      try (FileChannel file = next.file) {
        if (file == null) {
          // A check and a restore take a file without a header for a gap, also at either end.
          target.file(next.segment.name().segmentFile(), changed(next.segment), _ -> {});
        } else {
          write(next.segment, file, next.length, next.lastIndex, target);
        }
      } catch (DamagedSegmentException damaged) {
        // The next backup must not fail for the same file.
        journal.repair().mend(damaged.segment);
        throw damaged;
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (Opened each : files) {
      if (each.file != null) {
        each.file.close();
      }
    }
  }

  private boolean mayHaveHidden(Segment segment) throws IOException {
    try {
      return segment.hasHidden(filter);
    } catch (NoSuchFileException deleted) {
      return true;
    }
  }

  private void write(Segment segment, FileChannel file, long length, long lastIndex, Target target)
      throws IOException {
    Instant changed = changed(segment);
    if (!mayHaveHidden(segment)) {
      target.file(segment.name().segmentFile(), changed, out -> copy(file, length, out));
      return;
    }
    long first = filter.instancesFrom();
    SegmentName name = first > segment.base() ? SegmentName.of(first) : segment.name();
    if (name.base() <= lastIndex) {
      target.file(name.segmentFile(), changed, new Filtered(segment, file, length, filter));
    }
  }

  /** The node is still writing a file without a time. It gets its time when it is full. */
  private static Instant changed(Segment segment) {
    return segment.changed().equals(Instant.EPOCH) ? Instant.now() : segment.changed();
  }

  /** The first bytes of a segment's file, without the records that a filter hides. */
  private record Filtered(Segment segment, FileChannel file, long length, JournalFilter filter)
      implements Content {

    @Override
    public void writeTo(OutputStream out) throws IOException {
      copy(file, Segment.HEADER_BYTES, out);
      RecordEncoder encoder = new RecordEncoder(true);
      OutputStream buffered = new BufferedOutputStream(out);
      try (FrameReader frames = new FrameReader(file, Segment.HEADER_BYTES, length)) {
        while (frames.next()) {
          filter.copy(frames, encoder, buffered);
        }
        SegmentReads.requireWhole(segment, frames);
      }
      buffered.flush();
    }
  }

  private static long length(Segment segment, long index) throws IOException {
    Segment.Extent extent = segment.extent();
    if (extent.lastIndex() <= index) {
      return extent.length();
    }
    try (FrameReader frames = segment.framesFrom(index)) {
      while (frames.next()) {
        if (frames.index() > index) {
          return frames.offset();
        }
      }
      return frames.offset();
    }
  }

  private static void copy(FileChannel file, long length, OutputStream out) throws IOException {
    var target = Channels.newChannel(out);
    for (long at = 0; at < length; ) {
      long copied = file.transferTo(at, length - at, target);
      if (copied <= 0) {
        throw new IOException("a file of the event journal became shorter while it was copied");
      }
      at += copied;
    }
  }

  /** Returns the content of a file without records. */
  public static byte[] emptyFile(int partition) {
    return SegmentFolder.header(partition);
  }

  /**
   * Log entries whose records a restored journal lacks.
   *
   * @param from first index
   * @param to last index
   * @param after time of the last record before them
   * @param before time of the first record after them
   * @param holes those that have caused the loss
   */
  public record Loss(
      long from, long to, Optional<Instant> after, Optional<Instant> before, List<Hole> holes) {}

  /** A place at which a restored file lacks bytes. */
  public record Hole(Path file, long offset) {}

  /**
   * Completes a journal that was restored from a copy. Without files, it begins after the log
   * entry. A file that lacks bytes or is damaged is split, so that readers find ordinary gaps
   * between segments.
   *
   * @param dir folder with the files; does not have to exist
   * @param index the journal is complete up to this log entry
   * @param holes the offsets at which files lack bytes, in ascending order
   * @return the gaps that the holes and the damage have caused
   */
  public static List<Loss> complete(
      Path dir, int partition, long index, Map<Path, List<Long>> holes) throws IOException {
    SegmentFolder folder = new SegmentFolder(dir, partition);
    if (!Files.exists(dir)) {
      Files.createDirectories(dir);
      folder.create(index + 1);
    }
    // The first missing log entry of each hole.
    Map<Hole, Long> lost = new LinkedHashMap<>();
    for (SegmentName name : folder.names()) {
      Path file = dir.resolve(name.segmentFile());
      List<Long> offsets = holes.get(file);
      if (offsets != null) {
        List<Long> entries = folder.split(name, offsets, index);
        for (int i = 0; i < offsets.size(); i++) {
          lost.put(new Hole(file, offsets.get(i)), entries.get(i));
        }
      }
    }
    lost.putAll(salvage(folder, dir, index));
    List<Segment> segments = folder.open(Long.MAX_VALUE);
    folder.mark(segments.getLast().extent().lastIndex(), index);
    List<Loss> losses = new ArrayList<>();
    for (EventJournal.Gap gap : SegmentReads.gaps(segments)) {
      List<Hole> causes =
          lost.entrySet().stream()
              .filter(it -> gap.from() <= it.getValue() && it.getValue() <= gap.to())
              .map(Map.Entry::getKey)
              .toList();
      if (!causes.isEmpty()) {
        losses.add(
            new Loss(
                gap.from(), gap.to(), timeBefore(segments, gap), timeAfter(segments, gap), causes));
      }
    }
    return losses;
  }

  /**
   * Splits the damaged files, which the journal could take for the traces of a crash.
   *
   * @return the first log entry that can be missing at each place
   */
  private static Map<Hole, Long> salvage(SegmentFolder folder, Path dir, long index)
      throws IOException {
    Map<Hole, Long> lost = new LinkedHashMap<>();
    List<SegmentName> names = folder.names();
    for (int i = 0; i < names.size(); i++) {
      Path file = dir.resolve(names.get(i).segmentFile());
      Segment segment = folder.describe(file, names.get(i));
      if (segment.extent().length() == Files.size(file) && folder.hasHeader(file)) {
        continue;
      }
      boolean isLast = i == names.size() - 1;
      long indexMax = isLast ? index : names.get(i + 1).base() - 1;
      List<FrameReader.Run> runs = IntactFrames.of(segment, indexMax);
      boolean lacksEnd = runs.isEmpty() || runs.getLast().to() < Files.size(file);
      segment.changed(Files.getLastModifiedTime(file).toInstant());
      for (Segment piece : SegmentSalvage.run(folder, segment, indexMax)) {
        lost.put(new Hole(piece.file(), piece.extent().length()), piece.extent().lastIndex() + 1);
      }
      if (isLast && lacksEnd) {
        folder.create(index + 1);
      }
    }
    // The backup keeps the unreadable bytes.
    folder.deleteUnused();
    return lost;
  }

  private static Optional<Instant> timeBefore(List<Segment> segments, EventJournal.Gap gap)
      throws IOException {
    for (Segment segment : segments.reversed()) {
      LongSummaryStatistics times = segment.base() < gap.from() ? times(segment) : null;
      if (times != null && times.getCount() > 0) {
        return Optional.of(Instant.ofEpochMilli(times.getMax()));
      }
    }
    return Optional.empty();
  }

  private static Optional<Instant> timeAfter(List<Segment> segments, EventJournal.Gap gap)
      throws IOException {
    for (Segment segment : segments) {
      LongSummaryStatistics times = segment.base() > gap.to() ? times(segment) : null;
      if (times != null && times.getCount() > 0) {
        return Optional.of(Instant.ofEpochMilli(times.getMin()));
      }
    }
    return Optional.empty();
  }

  private static LongSummaryStatistics times(Segment segment) throws IOException {
    return RecordTimes.times(segment.framesFrom(0));
  }
}
