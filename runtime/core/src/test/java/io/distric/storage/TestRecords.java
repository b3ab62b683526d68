package io.distric.storage;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import io.distric.protocol.EventBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Creates events and instances like those that a partition writes to its journal. */
public final class TestRecords {

  public static final long START = 1_767_225_600_000L;

  private TestRecords() {}

  /** The id of the n-th instance; created n milliseconds after the start. */
  public static UUID id(long n) {
    long high = (START + n) << 16 | 0x8000 | (n * 0x9E37 & 0xFFF);
    return new UUID(high, 0x8000_0000_0000_0000L | (n * 0x5DEECE66DL << 16));
  }

  public static InstanceRecord instance(long n) {
    return instance(n, "fraud_detection");
  }

  public static InstanceRecord instance(long n, String workflow) {
    UUID id = id(n);
    List<InstanceRecord.TaskRecord> tasks = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      tasks.add(
          new InstanceRecord.TaskRecord(
              task(id, i),
              "step-" + i,
              "noop",
              Status.COMPLETED,
              "worker-1",
              START + n + i,
              START + n + i + 1,
              1,
              bytes("{\"ok\":true}"),
              null,
              null,
              null));
    }
    return new InstanceRecord(
        id,
        workflow,
        3,
        Status.COMPLETED,
        "message-" + n,
        "rule-001",
        bytes("{\"amount\":" + n + "}"),
        bytes("{\"score\":0.5}"),
        null,
        START + n,
        START + n + 4,
        tasks,
        TaggedFields.NONE);
  }

  public static UUID task(UUID instance, int ordinal) {
    return new UUID(
        instance.getMostSignificantBits(), instance.getLeastSignificantBits() | (1 + ordinal));
  }

  public static Event completed(long n) {
    return new Event.InstanceChanged(
        START + n + 4,
        id(n),
        "fraud_detection",
        3,
        "message-" + n,
        "rule-001",
        Status.COMPLETED,
        bytes("{\"score\":0.5}"),
        null,
        TaggedFields.NONE);
  }

  public static Event taskCompleted(long n) {
    return new Event.TaskChanged(
        START + n + 4,
        id(n),
        "fraud_detection",
        "message-" + n,
        task(id(n), 2),
        "step-2",
        Status.COMPLETED,
        1,
        "worker-1",
        bytes("{\"ok\":true}"),
        null,
        TaggedFields.NONE,
        "");
  }

  /** The events of a log entry in which some instances end. */
  public static EventBatch batch(long index, long from, int count) {
    List<Event> events = new ArrayList<>();
    for (long n = from; n < from + count; n++) {
      events.add(taskCompleted(n));
      events.add(completed(n));
    }
    return new EventBatch(0, index, events);
  }

  public static List<InstanceRecord> finished(long from, int count) {
    List<InstanceRecord> finished = new ArrayList<>();
    for (long n = from; n < from + count; n++) {
      finished.add(instance(n));
    }
    return finished;
  }

  public static byte[] bytes(String json) {
    return json.getBytes(StandardCharsets.UTF_8);
  }
}
