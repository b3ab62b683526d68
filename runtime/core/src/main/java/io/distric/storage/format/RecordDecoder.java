package io.distric.storage.format;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.SignalStatus;
import io.distric.api.Status;
import io.distric.command.FieldChanges;
import io.distric.command.Labels;
import io.distric.command.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the payloads that {@link RecordEncoder} writes. */
public final class RecordDecoder {

  private static final Status[] STATUSES = Status.values();
  private static final SignalStatus[] SIGNAL_STATUSES = SignalStatus.values();

  private RecordDecoder() {}

  public static List<Event> events(RecordReader in) {
    in.seekEvents();
    return list(in.events(), () -> event(in));
  }

  /** Returns the engine time of a payload's log entry; 0 if the payload is empty. */
  public static long time(RecordReader in) {
    if (in.events() == 0) {
      return in.instances() == 0 ? 0 : instance(in, 0).completedAt();
    }
    in.seekEvents();
    int _ = in.readByte();
    return in.readTime();
  }

  public static InstanceRecord instance(RecordReader in, int ordinal) {
    in.seekInstance(ordinal);
    UUID id = in.readUuid();
    long createdAt = in.readTime();
    String workflow = in.readText();
    long version = in.readVarint();
    Status status = status(in);
    String messageId = in.readText();
    String ruleId = in.readText();
    byte[] input = present(in.readBytes());
    byte[] output = in.readBytes();
    Event.Failure error = failure(in);
    long completedAt = in.readTimeOrNone();
    List<InstanceRecord.TaskRecord> tasks = list(in.readCount(), () -> task(in, id));
    TaggedFields fields =
        in.hasFields() ? TaggedFields.of(present(in.readBytes())) : TaggedFields.NONE;
    return new InstanceRecord(
        id,
        workflow,
        version,
        status,
        messageId,
        ruleId,
        input,
        output,
        error,
        createdAt,
        completedAt,
        StoredDetails.addTo(tasks, fields),
        fields.without(TaggedFields.Field.TASK_ERRORS));
  }

  private static InstanceRecord.TaskRecord task(RecordReader in, UUID instance) {
    return new InstanceRecord.TaskRecord(
        in.readTaskId(instance),
        in.readText(),
        in.readText(),
        status(in),
        in.readTextOrNull(),
        in.readTimeOrNone(),
        in.readTimeOrNone(),
        in.readCount(),
        in.readBytes(),
        failure(in),
        // Only open tasks wait for a worker or something else.
        null,
        null);
  }

  private static Event event(RecordReader in) {
    int kind = in.readByte();
    long time = in.readTime();
    return switch (kind) {
      case RecordEncoder.MESSAGE_ACCEPTED,
          RecordEncoder.MESSAGE_KEPT,
          RecordEncoder.MESSAGE_WITH_ROLES ->
          new Event.MessageAccepted(
              time,
              in.readText(),
              in.readText(),
              in.readVarint(),
              texts(in),
              list(in.readCount(), in::readUuid),
              kind == RecordEncoder.MESSAGE_ACCEPTED ? null : message(in, kind));
      case RecordEncoder.RULE_EMITTED ->
          new Event.RuleEmitted(
              time, in.readText(), in.readText(), in.readText(), present(in.readBytes()));
      case RecordEncoder.SIGNAL_CHANGED -> signalChanged(in, time, false);
      case RecordEncoder.BROADCAST_CHANGED -> signalChanged(in, time, true);
      case RecordEncoder.INSTANCE_CHANGED -> instanceChanged(in, time, false);
      case RecordEncoder.INSTANCE_WITH_REASON -> instanceChanged(in, time, true);
      case RecordEncoder.DEAD_LETTER_REMOVED, RecordEncoder.DEAD_LETTER_WITH_REASON ->
          new Event.DeadLetterRemoved(
              instanceChanged(in, time, kind == RecordEncoder.DEAD_LETTER_WITH_REASON),
              in.readTextOrNull(),
              in.readText());
      case RecordEncoder.TASK_CHANGED -> taskChanged(in, time);
      case RecordEncoder.WAIT_TIMED_OUT -> new Event.WaitTimedOut(taskChanged(in, time));
      case RecordEncoder.CLUSTER_CHANGED ->
          new Event.ClusterChanged(time, in.readText(), in.readText(), present(in.readBytes()));
      case RecordEncoder.REMOVED -> new Event.Removed(time, false);
      case RecordEncoder.MESSAGE_EXPIRED -> new Event.Removed(time, true);
      default ->
          throw new IllegalStateException(
              ("the event journal has an event of unknown type %d; it is damaged or from a newer"
                      + " release")
                  .formatted(kind));
    };
  }

  private static Event.KeptMessage message(RecordReader in, int kind) {
    return new Event.KeptMessage(
        in.readTextOrNull(),
        in.readTime(),
        present(in.readBytes()),
        new FieldChanges(texts(in), texts(in)),
        kind == RecordEncoder.MESSAGE_WITH_ROLES ? texts(in) : List.of());
  }

  private static Event signalChanged(RecordReader in, long time, boolean broadcast) {
    return new Event.SignalChanged(
        time,
        in.readText(),
        in.readText(),
        in.readText(),
        in.readText(),
        in.readText(),
        in.readTextOrNull(),
        SIGNAL_STATUSES[in.readByte()],
        in.readByte() == 0 ? null : in.readUuid(),
        in.readBytes(),
        in.readTextOrNull(),
        broadcast && in.readByte() != 0,
        broadcast ? Labels.of(TaggedFields.of(present(in.readBytes()))) : Labels.NONE);
  }

  private static Event.InstanceChanged instanceChanged(
      RecordReader in, long time, boolean hasReason) {
    return new Event.InstanceChanged(
        time,
        in.readUuid(),
        in.readText(),
        in.readVarint(),
        in.readText(),
        in.readText(),
        status(in),
        in.readBytes(),
        failure(in),
        TaggedFields.NONE.with(TaggedFields.Field.END_REASON, hasReason ? in.readText() : null));
  }

  private static Event.TaskChanged taskChanged(RecordReader in, long time) {
    UUID instance = in.readUuid();
    return new Event.TaskChanged(
        time,
        instance,
        in.readText(),
        in.readText(),
        in.readTaskId(instance),
        in.readText(),
        status(in),
        in.readCount(),
        in.readTextOrNull(),
        in.readBytes(),
        failure(in),
        TaggedFields.NONE,
        "");
  }

  private static Event.@Nullable Failure failure(RecordReader in) {
    return in.readByte() == 0 ? null : new Event.Failure(in.readText(), in.readText());
  }

  private static Status status(RecordReader in) {
    return STATUSES[in.readByte()];
  }

  private static List<String> texts(RecordReader in) {
    return list(in.readCount(), in::readText);
  }

  private static <T> List<T> list(int count, Supplier<T> next) {
    List<T> elements = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      elements.add(next.get());
    }
    return elements;
  }

  private static byte[] present(byte @Nullable [] bytes) {
    if (bytes == null) {
      throw new IllegalStateException(
          "the event journal is damaged: a record has no value for a required field");
    }
    return bytes;
  }
}
