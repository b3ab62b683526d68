package io.distric.storage.contract;

import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.command.Labels;
import io.distric.command.TaggedFields;
import io.distric.command.WorkflowRetention;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** Creates finished instances. */
public final class TestInstances {

  /** Time of creation of the first instance. */
  public static final long START = 1_767_225_600_000L;

  private TestInstances() {}

  /** An instance that was created some milliseconds after the start, and ended 5 ms later. */
  public static InstanceRecord completed(int number, long millis) {
    return of(number, millis, millis + 5, "review", null);
  }

  /** An instance that failed. */
  public static InstanceRecord failed(int number, long millis, String code) {
    return of(number, millis, millis + 5, "review", new Event.Failure(code, "it failed"));
  }

  /** An instance of a workflow, with all details. Times are milliseconds after the start. */
  public static InstanceRecord of(
      int number, long created, long ended, String workflow, Event.Failure error) {
    UUID id = id(number, created);
    Status status = error == null ? Status.COMPLETED : Status.FAILED;
    TaskRecord task =
        new TaskRecord(
            new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() | 1),
            "note",
            "core.echo",
            status,
            "worker-1",
            START + created + 1,
            START + created + 2,
            1,
            json("{\"checked\":true}"),
            error,
            null,
            null);
    return new InstanceRecord(
        id,
        workflow,
        3,
        status,
        "message-" + number,
        "rule-" + number % 7,
        json("{\"amount\":" + number + "}"),
        error == null ? json("{\"text\":\"ok\"}") : null,
        error,
        START + created,
        START + ended,
        List.of(task),
        TaggedFields.NONE.with(TaggedFields.Field.SENDER, "10.0.0." + number % 250));
  }

  /** An element of a loop, or an instance of a child workflow. */
  public static InstanceRecord inside(InstanceRecord outer, int number, boolean part) {
    InstanceRecord plain = completed(number, number);
    String parent = new InstanceRecord.Parent(outer.id(), "each", part).toText();
    return with(plain, TaggedFields.NONE.with(TaggedFields.Field.PARENT, parent));
  }

  /** An instance with a business key. */
  public static InstanceRecord withKey(int number, String key) {
    return with(
        completed(number, number), TaggedFields.NONE.with(TaggedFields.Field.BUSINESS_KEY, key));
  }

  /** An instance with labels, each of the form {@code NAME:VALUE}. */
  public static InstanceRecord labelled(InstanceRecord plain, String... labels) {
    return with(plain, Labels.parse(List.of(labels)).addTo(plain.fields()));
  }

  /** An instance whose workflow has a retention in milliseconds. */
  public static InstanceRecord expiring(InstanceRecord plain, long retention) {
    return with(plain, WorkflowRetention.shorten(plain.fields(), retention));
  }

  /** Returns an instance one of whose labels is declared as a time. */
  public static InstanceRecord withTimeLabel(InstanceRecord plain, String name) {
    return with(plain, plain.fields().with(TaggedFields.Field.TIME_LABELS, name));
  }

  /** An element of a loop that has completed although its task has failed. */
  public static InstanceRecord withFailedTask(InstanceRecord outer, int number, String code) {
    InstanceRecord element = inside(outer, number, true);
    return with(element, failed(number, number, code).tasks(), element.fields());
  }

  private static InstanceRecord with(InstanceRecord plain, TaggedFields fields) {
    return with(plain, plain.tasks(), fields);
  }

  private static InstanceRecord with(
      InstanceRecord plain, List<TaskRecord> tasks, TaggedFields fields) {
    return new InstanceRecord(
        plain.id(),
        plain.workflow(),
        plain.version(),
        plain.status(),
        plain.messageId(),
        plain.ruleId(),
        plain.input(),
        plain.output(),
        plain.error(),
        plain.createdAt(),
        plain.completedAt(),
        tasks,
        fields);
  }

  /** The id of an instance, like those that the engine creates. */
  public static UUID id(int number, long created) {
    long hash = number * 0x9E3779B97F4A7C15L;
    return new UUID(
        (START + created) << 16 | 0x8000 | hash >>> 52,
        0x8000_0000_0000_0000L | (hash << 12 >>> 2 & ~0xFFFFL));
  }

  private static byte[] json(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
