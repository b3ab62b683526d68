package io.distric.storage.journal;

import io.distric.api.ErasedIds;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.codec.Slice;
import io.distric.codec.WireWriter;
import io.distric.command.TaggedFields;
import io.distric.protocol.EventBatch;
import io.distric.storage.block.DecisionBlock;
import io.distric.storage.block.HiddenDecisions;
import io.distric.storage.format.Expiries;
import io.distric.storage.format.RecordDecoder;
import io.distric.storage.format.RecordEncoder;
import io.distric.storage.format.RecordReader;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Decides which records of a journal exist at one moment. All reads, copies and rewrites pass it.
 * An erased or expired record is replaced by a placeholder, so that the positions of the others
 * stay the same.
 *
 * @param now time for the {@link Expiries}, in milliseconds since the epoch
 * @param eventsFrom the events of earlier log entries are older than the journal's retention
 * @param instancesFrom the same for finished instances; lower while the history database lacks them
 */
record JournalFilter(
    ErasedIds erased, long now, long eventsFrom, long instancesFrom, HiddenDecisions decisions) {

  /** The id of the placeholder for an instance. */
  static final UUID REMOVED = new UUID(0, 0);

  /** Returns the events of a frame, with placeholders. */
  List<Event> events(long index, RecordReader payload) {
    if (index < eventsFrom) {
      return List.of();
    }
    List<Event> events = RecordDecoder.events(payload);
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      boolean expired = payload.expiry(i) <= now;
      if (expired || erased.hides(event)) {
        events.set(i, new Event.Removed(event.time(), expired && isMatchedMessage(event)));
      }
    }
    return events;
  }

  private static boolean isMatchedMessage(Event event) {
    return event instanceof Event.MessageAccepted it
        && it.message() != null
        && !it.matched().isEmpty();
  }

  /** Returns whether an instance of a frame exists. */
  boolean shows(long index, RecordReader payload, int ordinal) {
    return index >= instancesFrom && shows(payload, ordinal);
  }

  /** Returns whether an instance is neither erased nor older than its workflow's retention. */
  boolean shows(RecordReader payload, int ordinal) {
    UUID id = payload.instanceId(ordinal);
    return !id.equals(REMOVED)
        && payload.expiry(payload.events() + ordinal) > now
        && !erased.contains(id);
  }

  /** Returns whether a frame has a record that does not exist. */
  boolean changes(FrameReader frame) throws IOException {
    Slice block = frame.block();
    return block != null
        ? decisions.change(block) != null
        : changes(frame.index(), frame.payload());
  }

  private boolean changes(long index, RecordReader payload) {
    if (index < instancesFrom
        || (index < eventsFrom && payload.events() > 0)
        || payload.expiryMin() <= now) {
      return true;
    }
    if (erased.isEmpty()) {
      return false;
    }
    for (int ordinal = 0; ordinal < payload.instances(); ordinal++) {
      if (erased.contains(payload.instanceId(ordinal))) {
        return true;
      }
    }
    return RecordDecoder.events(payload).stream().anyMatch(erased::hides);
  }

  /**
   * Writes the current frame of a reader without the records that do not exist.
   *
   * @param encoder must write the content of messages
   */
  void copy(FrameReader frames, RecordEncoder encoder, OutputStream out) throws IOException {
    long index = frames.index();
    Slice block = frames.block();
    if (block != null) {
      DecisionBlock rest = decisions.change(block);
      if (rest != null) {
        out.write(rest.frame(index));
      } else {
        frames.copyTo(out);
      }
      return;
    }
    RecordReader payload = frames.payload();
    if (!changes(index, payload)) {
      frames.copyTo(out);
    } else if (index >= instancesFrom) {
      WireWriter frame = encode(index, payload, encoder);
      out.write(frame.buffer(), 0, frame.size());
    }
  }

  private WireWriter encode(long index, RecordReader payload, RecordEncoder encoder) {
    List<Event> events = events(index, payload);
    long[] expiries = new long[events.size() + payload.instances()];
    Arrays.fill(expiries, Expiries.NEVER);
    for (int i = 0; i < events.size(); i++) {
      if (!(events.get(i) instanceof Event.Removed)) {
        expiries[i] = payload.expiry(i);
      }
    }
    List<InstanceRecord> instances = new ArrayList<>();
    for (int ordinal = 0; ordinal < payload.instances(); ordinal++) {
      InstanceRecord instance = RecordDecoder.instance(payload, ordinal);
      if (shows(payload, ordinal)) {
        expiries[events.size() + ordinal] = payload.expiry(payload.events() + ordinal);
        instances.add(instance);
      } else {
        instances.add(placeholder(instance.completedAt()));
      }
    }
    // A frame does not contain its partition.
    return encoder.encode(new EventBatch(0, index, events), instances, Expiries.of(expiries));
  }

  /** Keeps only the time, which gives the age of a frame without events. */
  private static InstanceRecord placeholder(long completedAt) {
    return new InstanceRecord(
        REMOVED,
        "",
        0,
        Status.COMPLETED,
        "",
        "",
        new byte[0],
        null,
        null,
        0,
        completedAt,
        List.of(),
        TaggedFields.NONE);
  }
}
