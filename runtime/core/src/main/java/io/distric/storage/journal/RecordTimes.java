package io.distric.storage.journal;

import io.distric.codec.Slice;
import io.distric.storage.block.DecisionBlock;
import io.distric.storage.format.RecordDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the times of the records in segments. Retention needs them, because a copy or an archive
 * can give a file any time. The methods block.
 */
final class RecordTimes {

  private static final Logger LOG = LoggerFactory.getLogger(RecordTimes.class);

  private RecordTimes() {}

  /** Makes the time of each segment at least that of its records. */
  static void correct(List<Segment> segments) {
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      Optional<Instant> newest = newest(segment);
      if (newest.isEmpty() && !segment.isEmpty()) {
        // The file can be unreadable. The records after it are not older than its own.
        newest = oldest(segments.subList(i + 1, segments.size()));
      }
      newest.filter(segment.changed()::isBefore).ifPresent(segment::changed);
    }
  }

  /** Returns a time, or that of the newest record of a segment if this is later. */
  static Instant notBefore(Segment segment, Instant time) {
    return newest(segment).filter(time::isBefore).orElse(time);
  }

  /** Returns the time of the newest record that can be read. It usually reads one block. */
  static Optional<Instant> newest(Segment segment) {
    // Decisions are not in the order of their times.
    long newest =
        segment.blocks().places().stream().mapToLong(it -> it.head().newest()).max().orElse(0);
    OptionalInt last = segment.blockOf(Long.MAX_VALUE);
    try {
      for (int block = last.orElse(-1); block >= 0 && newest <= 0; block--) {
        newest = times(segment.framesOf(block)).getMax();
      }
    } catch (IOException unreadable) {
      LOG.debug("The next read or check of '{}' reports its damage", segment.file(), unreadable);
    }
    return newest > 0 ? Optional.of(Instant.ofEpochMilli(newest)) : Optional.empty();
  }

  /** Does the same for a file without an index, and reads all of it. */
  static Optional<Instant> newestIn(Path file, long bytes) {
    long newest = 0;
    try {
      newest =
          times(new FrameReader(file, Segment.HEADER_BYTES, Math.max(bytes, Segment.HEADER_BYTES)))
              .getMax();
    } catch (IOException unreadable) {
      LOG.debug("The next read or check of '{}' reports its damage", file, unreadable);
    }
    return newest > 0 ? Optional.of(Instant.ofEpochMilli(newest)) : Optional.empty();
  }

  /** Returns the time of the first record that can be read in some segments. */
  static Optional<Instant> oldest(List<Segment> segments) {
    for (Segment segment : segments) {
      try (FrameReader frames = segment.framesFrom(0)) {
        while (frames.next()) {
          long time = time(frames);
          if (time > 0) {
            return Optional.of(Instant.ofEpochMilli(time));
          }
        }
      } catch (IOException unreadable) {
        LOG.debug("The next read or check of '{}' reports its damage", segment.file(), unreadable);
      }
    }
    return Optional.empty();
  }

  /** Reads the times of the remaining frames, and closes the reader. */
  static LongSummaryStatistics times(FrameReader frames) throws IOException {
    LongSummaryStatistics times = new LongSummaryStatistics();
    try (frames) {
      while (frames.next()) {
        long time = time(frames);
        if (time > 0) {
          times.accept(time);
        }
      }
    }
    return times;
  }

  /** Returns 0 for a frame without records. */
  private static long time(FrameReader frame) {
    Slice block = frame.block();
    return block != null
        ? DecisionBlock.Head.of(block).newest()
        : RecordDecoder.time(frame.payload());
  }
}
