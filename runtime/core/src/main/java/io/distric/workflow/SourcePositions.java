package io.distric.workflow;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Remembers which records of message brokers this partition has accepted, so that a record that is
 * read again has no effect. Only the apply thread changes it; any thread may read the positions and
 * refusals.
 *
 * <p>A part of a source, such as a partition of a Kafka topic, is read in batches. Each message
 * says up to which record everything was processed when its batch began. So the state only needs
 * the accepted records of one batch.
 */
final class SourcePositions {

  /** If there are more parts, the one that was used least recently is forgotten. */
  private static final int PARTS_MAX = 100_000;

  /** If there are more refused records, the oldest are forgotten. */
  private static final int REFUSED_MAX = 1000;

  private final ConcurrentSkipListMap<String, Part> parts = new ConcurrentSkipListMap<>();
  private volatile List<RefusedRecord> refused = List.of();

  /** Accepted records of a part. */
  private static final class Part {
    private final TreeSet<Long> accepted = new TreeSet<>();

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

  /** Returns whether a record was processed before. */
  boolean contains(SourceOffset record) {
    Part part = parts.get(record.part());
    return part != null && (record.offset() < part.done || part.accepted.contains(record.offset()));
  }

  /** Adds an accepted record. */
  void add(SourceOffset record, long now) {
    Part part = part(record.part(), now);
    part.moveTo(record.done());
    part.accept(record.offset());
  }

  /** Moves the position of a part, and adds the records that were refused before it. */
  void advance(Command.AdvanceSource advance, long now) {
    Part part = part(advance.part(), now);
    List<RefusedRecord> all = new ArrayList<>(refused);
    for (RefusedRecord record : advance.refused()) {
      if (record.offset() >= part.done) {
        all.add(record.stored(now));
      }
    }
    if (all.size() > refused.size()) {
      refused = List.copyOf(all.subList(Math.max(0, all.size() - REFUSED_MAX), all.size()));
    }
    part.moveTo(advance.next());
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
  long position(String part) {
    Part known = parts.get(part);
    return known == null ? -1 : known.done;
  }

  /** Returns the offset after the highest record of a part that was processed; -1: unknown part. */
  long end(String part) {
    Part known = parts.get(part);
    return known == null ? -1 : Math.max(known.done, known.acceptedEnd);
  }

  /** Returns the last refused records, the oldest first. */
  List<RefusedRecord> refused() {
    return refused;
  }

  /** Returns the parts for a snapshot. */
  List<byte[]> records() {
    return SnapshotSection.records(
        parts,
        (out, part) -> {
          out.varint(part.done);
          out.signed(part.usedAt);
          out.varint(part.accepted.size());
          part.accepted.forEach(offset -> out.varint(offset - part.done));
        });
  }

  /** Adds a record of {@link #records}. */
  void restore(byte[] record) {
    WireReader in = new WireReader(record);
    Part part = new Part();
    parts.put(in.text(), part);
    part.done = in.varint();
    part.usedAt = in.signed();
    in.list(1, () -> part.done + in.varint()).forEach(part::accept);
  }

  /** Returns refused records for a snapshot. */
  static List<byte[]> records(List<RefusedRecord> refused) {
    List<byte[]> records = new ArrayList<>();
    for (RefusedRecord record : refused) {
      WireWriter out = new WireWriter(128);
      record.writeTo(out);
      records.add(out.toByteArray());
    }
    return records;
  }

  /** Adds refused records of a snapshot. */
  void restoreRefused(List<byte[]> records) {
    refused =
        records.stream().map(record -> RefusedRecord.readFrom(new WireReader(record))).toList();
  }
}
