package io.distric.verticle.route;

import io.distric.api.Event;
import io.distric.api.Event.InstanceChanged;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.command.TaggedFields;
import io.distric.protocol.EventBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates workflow instances and events. */
public final class Samples {

  private static final long TIME = 1_700_000_000_000L;

  private Samples() {}

  public static UUID instanceId(int number) {
    return new UUID(0x0190000000008000L, 0x8000000000000000L | (long) number << 16);
  }

  static UUID taskId(int number, int task) {
    UUID instance = instanceId(number);
    return new UUID(
        instance.getMostSignificantBits(), instance.getLeastSignificantBits() | (task + 1));
  }

  /** A failed instance without tasks. */
  static InstanceRecord failed(int number, String code) {
    return instance(number, Status.FAILED, new Event.Failure(code, "failed"));
  }

  static InstanceRecord instance(int number, Status status, Status... tasks) {
    return instance(number, status, null, tasks);
  }

  private static InstanceRecord instance(
      int number, Status status, Event.@Nullable Failure error, Status... tasks) {
    List<TaskRecord> records = new ArrayList<>();
    for (int i = 0; i < tasks.length; i++) {
      records.add(
          new TaskRecord(
              taskId(number, i),
              "t" + i,
              "core.noop",
              tasks[i],
              null,
              TIME,
              0,
              1,
              null,
              null,
              null,
              null));
    }
    return new InstanceRecord(
        instanceId(number),
        number % 2 == 0 ? "even" : "odd",
        1,
        status,
        "m" + number,
        "r1",
        "{}".getBytes(StandardCharsets.UTF_8),
        null,
        error,
        TIME,
        0,
        records,
        TaggedFields.NONE);
  }

  public static Event changed(int number, Status status) {
    return changed(number, status, "{}");
  }

  public static Event changed(int number, Status status, String output) {
    return new InstanceChanged(
        TIME,
        instanceId(number),
        number % 2 == 0 ? "even" : "odd",
        1,
        "m" + number,
        "r1",
        status,
        output.getBytes(StandardCharsets.UTF_8),
        null,
        TaggedFields.NONE);
  }

  public static EventBatch batch(int partition, long index, Event... events) {
    return new EventBatch(partition, index, List.of(events));
  }
}
