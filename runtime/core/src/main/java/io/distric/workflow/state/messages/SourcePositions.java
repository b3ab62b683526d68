package io.distric.workflow.state.messages;

import io.distric.codec.WireReader;
import io.distric.command.SourceOffset;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which records of message brokers this partition has accepted, so that a record that is
 * read again has no effect. Only the apply thread changes it; any thread may read the positions.
 *
 * <p>A part of a source, such as a partition of a Kafka topic, is read in batches. Each message
 * says up to which record everything was processed when its batch began. So the state only needs
 * the accepted records of one batch. A batch grows while its reader reads ahead of refused records.
 */
public final class SourcePositions implements StatePart<SourcePositions.Progress> {

  /** If there are more parts, the one that was used least recently is forgotten. */
  private static final int PARTS_MAX = 100_000;

  private final ConcurrentSkipListMap<String, Part> parts = new ConcurrentSkipListMap<>();

  /**
   * The progress of a part of a source.
   *
   * @param done all records before this offset were processed
   * @param accepted a record that was accepted, or null
   * @param at engine time
   */
  public record Progress(String part, long done, @Nullable SourceOffset accepted, long at) {}

  /** Accepted records of a part. */
  private static final class Part {
    private final ConcurrentSkipListSet<Long> accepted = new ConcurrentSkipListSet<>();

    /** All records before this offset were processed. */
    private volatile long done;

    /** The offset after the highest accepted record, or 0. */
    private volatile long acceptedEnd;

    private long usedAt;

    private void accept(long offset) {
      accepted.add(offset);
      acceptedEnd = Math.max(acceptedEnd, offset + 1);
    }

    private void moveTo(long newDone) {
      if (newDone > done) {
        done = newDone;
        accepted.headSet(newDone).clear();
      }
    }
  }

  /** Returns whether a record was processed before. Any thread. */
  public boolean contains(SourceOffset record) {
    Part part = parts.get(record.part());
    return part != null && (record.offset() < part.done || part.accepted.contains(record.offset()));
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.SOURCES;
  }

  @Override
  public void apply(Progress progress) {
    Part part = part(progress.part, progress.at);
    part.moveTo(progress.done);
    if (progress.accepted != null) {
      part.accept(progress.accepted.offset());
    }
  }

  private Part part(String name, long now) {
    Part part = parts.get(name);
    if (part == null) {
      part = new Part();
      parts.put(name, part);
      if (parts.size() > PARTS_MAX) {
        parts.entrySet().stream()
            .filter(entry -> !entry.getKey().equals(name))
            .min(Comparator.comparingLong(entry -> entry.getValue().usedAt))
            .map(Map.Entry::getKey)
            .ifPresent(parts::remove);
      }
    }
    part.usedAt = now;
    return part;
  }

  /** Returns the offset before which all records of a part were processed; -1: unknown part. */
  public long position(String part) {
    Part known = parts.get(part);
    return known == null ? -1 : known.done;
  }

  /** Returns the offset after the highest record of a part that was processed; -1: unknown part. */
  public long end(String part) {
    Part known = parts.get(part);
    return known == null ? -1 : Math.max(known.done, known.acceptedEnd);
  }

  @Override
  public Copy copy() {
    return Copy.encoded(
        parts,
        (out, part) -> {
          out.varint(part.done);
          out.signed(part.usedAt);
          out.varint(part.accepted.size());
          part.accepted.forEach(offset -> out.varint(offset - part.done));
        });
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    Part part = new Part();
    parts.put(in.text(), part);
    part.done = in.varint();
    part.usedAt = in.signed();
    in.list(1, () -> part.done + in.varint()).forEach(part::accept);
  }
}
