package io.distric.api;

import io.distric.api.Event.ClusterChanged;
import io.distric.api.Event.InstanceChanged;
import io.distric.api.Event.MessageAccepted;
import io.distric.api.Event.RuleEmitted;
import io.distric.api.Event.SignalChanged;
import io.distric.api.Event.TaskChanged;
import io.distric.codec.JsonText;
import io.distric.command.Labels;
import java.util.Objects;

/** Writes events as JSON, for all kinds of streams. */
public final class EventJson {

  private EventJson() {}

  /** Returns the type of an event, such as {@code task.completed}. */
  public static String type(Event event) {
    return switch (event) {
      case MessageAccepted accepted -> "message.accepted";
      case RuleEmitted emitted -> "rule.emitted";
      case SignalChanged signal ->
          (signal.cancels() ? "cancel." : "signal.") + signal.status().word();
      case InstanceChanged changed -> instanceType(changed.status());
      case TaskChanged changed -> taskType(changed);
      case Event.DeadLetterRemoved _ -> "dead_letter.removed";
      case Event.WaitTimedOut _ -> "wait.timed_out";
      case ClusterChanged changed -> changed.type();
      case Event.Removed _ -> throw notShown();
    };
  }

  /** Returns the id of the message, instance, task, node or other thing that an event is about. */
  public static String subject(Event event) {
    return switch (event) {
      case MessageAccepted accepted -> accepted.messageId();
      case RuleEmitted emitted -> emitted.topic();
      case SignalChanged signal ->
          signal.workflow() + (signal.cancels() ? "" : "." + signal.name());
      case InstanceChanged changed -> changed.instance().toString();
      case TaskChanged changed -> changed.task().toString();
      case Event.DeadLetterRemoved removed -> subject(removed.failed());
      case Event.WaitTimedOut wait -> subject(wait.step());
      case ClusterChanged changed -> changed.subject();
      case Event.Removed _ -> throw notShown();
    };
  }

  /** Writes the object {@code data} with the fields of an event. */
  public static void data(JsonText out, Event event) {
    switch (event) {
      case MessageAccepted accepted -> fields(out.object(), accepted);
      case RuleEmitted emitted -> fields(out.object(), emitted);
      case SignalChanged signal -> fields(out.object(), signal);
      case InstanceChanged changed -> fields(out.object(), changed);
      case TaskChanged changed -> fields(out.object(), changed);
      case Event.DeadLetterRemoved removed -> fields(out.object(), removed);
      case Event.WaitTimedOut wait -> fields(out.object(), wait.step());
      case ClusterChanged changed -> out.raw(changed.data());
      case Event.Removed _ -> throw notShown();
    }
  }

  private static IllegalStateException notShown() {
    return new IllegalStateException("internal error: a removed event must not be sent");
  }

  private static String instanceType(Status status) {
    return switch (status) {
      case PENDING -> "instance.pending";
      case RUNNING -> "instance.started";
      case COMPLETED -> "instance.completed";
      case FAILED -> "instance.failed";
      case COMPENSATING -> "instance.compensating";
      case COMPENSATED -> "instance.compensated";
      case CANCELLED -> "instance.cancelled";
      case SKIPPED -> "instance.skipped";
    };
  }

  private static String taskType(TaskChanged task) {
    return switch (task.status()) {
      // A step that needs no worker, such as a wait, is pending from its start.
      case PENDING ->
          task.attempt() == 0 && task.error() == null ? "task.started" : "task.retrying";
      case RUNNING -> "task.started";
      case COMPLETED -> "task.completed";
      case FAILED -> "task.failed";
      case COMPENSATING -> "task.compensating";
      case COMPENSATED -> "task.compensated";
      case CANCELLED -> "task.cancelled";
      case SKIPPED -> "task.skipped";
    };
  }

  private static void fields(JsonText out, MessageAccepted event) {
    out.name("message_id").text(event.messageId());
    out.name("client").text(event.client());
    out.name("catalog_version").number(event.catalogVersion());
    out.name("matched").texts(event.matched());
    out.name("instances").ids(event.instances()).endObject();
  }

  private static void fields(JsonText out, RuleEmitted event) {
    out.name("message_id").text(event.messageId());
    out.name("rule_id").text(event.ruleId());
    out.name("topic").text(event.topic());
    out.name("data").raw(event.data()).endObject();
  }

  private static void fields(JsonText out, SignalChanged event) {
    out.name("message_id").text(event.messageId());
    out.name("client").text(event.client());
    out.name("rule_id").text(event.ruleId());
    out.name("workflow_id").text(event.workflow());
    if (!event.cancels()) {
      out.name("signal").text(event.name());
    }
    out.name("business_key").text(event.key());
    InstanceJson.labels(out, event.labels());
    out.name("workflow_instance_id").text(Objects.toString(event.instance(), null));
    if (!event.cancels()) {
      out.name("payload").raw(event.payload());
    }
    out.name("reason").text(event.reason()).endObject();
  }

  private static void fields(JsonText out, Event.DeadLetterRemoved event) {
    out.name("kind").text(event.kind());
    out.name("business_key").text(event.key());
    fields(out, event.failed());
  }

  private static void fields(JsonText out, InstanceChanged event) {
    out.name("workflow_instance_id").id(event.instance());
    out.name("workflow_id").text(event.workflow());
    out.name("workflow_version").number(event.version());
    out.name("message_id").text(event.messageId());
    out.name("rule_id").text(event.ruleId());
    out.name("status").text(event.status().word());
    InstanceJson.labels(out, Labels.of(event.fields()));
    out.name("output").raw(event.output());
    InstanceJson.failure(out, event.error());
    InstanceJson.endReason(out, event.fields());
    out.endObject();
  }

  private static void fields(JsonText out, TaskChanged event) {
    out.name("task_instance_id").id(event.task());
    out.name("workflow_instance_id").id(event.instance());
    out.name("workflow_id").text(event.workflow());
    out.name("task_definition_id").text(event.step());
    out.name("message_id").text(event.messageId());
    out.name("status").text(event.status().word());
    out.name("attempt").number(event.attempt());
    out.name("retry_count").number(Math.max(0, event.attempt() - 1));
    out.name("assigned_worker").text(event.worker());
    out.name("result").raw(event.result());
    InstanceJson.failure(out, event.error());
    out.endObject();
  }
}
