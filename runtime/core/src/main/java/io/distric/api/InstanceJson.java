package io.distric.api;

import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.ends.EndReason;
import io.distric.api.ends.ErrorParts;
import io.distric.api.ends.Trouble;
import io.distric.codec.JsonText;
import io.distric.command.Labels;
import io.distric.command.Pause;
import io.distric.command.PauseMark;
import io.distric.command.PlannedTime;
import io.distric.command.TaggedFields;
import io.distric.command.ViolationText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes workflow instances and tasks as JSON. Thread-safe. */
public final class InstanceJson {

  private final UnaryOperator<String> who;

  /**
   * Creates a writer.
   *
   * @param who adds the name to the client name of a person; returns other names unchanged
   */
  public InstanceJson(UnaryOperator<String> who) {
    this.who = who;
  }

  /** Writes an instance with its tasks, but without logs, for a list. */
  public void write(JsonText out, InstanceRecord instance) {
    writeListed(out, instance, _ -> {});
  }

  /** Does the same, and lets a function add fields. */
  public void writeListed(JsonText out, InstanceRecord instance, Consumer<JsonText> more) {
    write(out, instance, task -> Optional.empty(), AttemptLogs.NONE, more);
  }

  /**
   * Writes an instance with its tasks, their logs, and the effects that stand.
   *
   * @param waitingFor returns what a task waits for, if this is known
   * @param more adds fields
   */
  public void write(
      JsonText out,
      InstanceRecord instance,
      Function<TaskRecord, Optional<String>> waitingFor,
      Consumer<JsonText> more) {
    write(
        out,
        instance,
        waitingFor,
        AttemptLogs.of(instance),
        more.andThen(_ -> details(out, instance)));
  }

  private void write(
      JsonText out,
      InstanceRecord instance,
      Function<TaskRecord, Optional<String>> waitingFor,
      AttemptLogs logs,
      Consumer<JsonText> more) {
    out.object();
    out.name("workflow_instance_id").id(instance.id());
    out.name("workflow_id").text(instance.workflow());
    out.name("workflow_version").number(instance.version());
    out.name("status").text(instance.status().word());
    out.name("message_id").text(instance.messageId());
    out.name("rule_id").text(instance.ruleId());
    InstanceRecord.Parent parent = instance.parent();
    if (parent != null) {
      out.name("parent_instance_id").id(parent.instance());
      out.name("parent_task").text(parent.step());
    }
    out.name("sender").text(instance.fields().text(TaggedFields.Field.SENDER));
    out.name("affinity").text(instance.fields().text(TaggedFields.Field.AFFINITY));
    out.optional("business_key", instance.fields().text(TaggedFields.Field.BUSINESS_KEY));
    labels(out, Labels.of(instance.fields()));
    PlannedTime planned = PlannedTime.of(instance.fields());
    if (planned != null) {
      out.name("planned_at").time(planned.at());
    }
    String startsAt = instance.fields().text(TaggedFields.Field.STARTS_AT);
    if (startsAt != null) {
      out.name("starts_at").timeOrNothing(Long.parseLong(startsAt));
    }
    out.optional("waiting_for", instance.fields().text(TaggedFields.Field.WAITING_FOR));
    pause(out, PauseMark.of(instance.fields()));
    String awaited = instance.fields().text(TaggedFields.Field.AWAITED_SIGNALS);
    if (awaited != null) {
      out.name("awaited_signals").raw(awaited.getBytes(StandardCharsets.UTF_8));
    }
    waitingSignals(out, instance.fields());
    more.accept(out);
    out.name("input").raw(instance.input());
    ReceiptJson.violations(out, ViolationText.all(instance.fields()), List.of());
    faults(out, ConditionFault.of(instance));
    out.name("output").raw(instance.output());
    failure(out, instance.error());
    endReason(out, instance.fields());
    troubles(out, Trouble.of(instance.fields()));
    out.name("created_at").timeOrNothing(instance.createdAt());
    out.name("completed_at").timeOrNothing(instance.completedAt());
    out.name("tasks").list();
    for (TaskRecord task : instance.tasks()) {
      fields(out.object(), instance.id(), task, waitingFor.apply(task));
      AttemptJson.log(out, logs.find(task.step(), task.attempt()));
      out.endObject();
    }
    out.endList();
    AttemptJson.past(out, instance, logs);
    out.endObject();
  }

  private static void waitingSignals(JsonText out, TaggedFields fields) {
    String signals = fields.text(TaggedFields.Field.WAITING_SIGNALS);
    if (signals != null) {
      out.name("waiting_signal_count")
          .number(Long.parseLong(fields.textOrEmpty(TaggedFields.Field.WAITING_SIGNAL_COUNT)));
      out.name("waiting_signals").raw(signals.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static void troubles(JsonText out, List<Trouble> troubles) {
    if (troubles.isEmpty()) {
      return;
    }
    out.name("troubles").list();
    for (Trouble trouble : troubles) {
      out.object().name("kind").text(trouble.kind().word());
      out.name("step").text(trouble.step()).name("text").text(trouble.text()).endObject();
    }
    out.endList();
  }

  private static void faults(JsonText out, List<ConditionFault> faults) {
    if (faults.isEmpty()) {
      return;
    }
    out.name("condition_faults").list();
    for (ConditionFault fault : faults) {
      out.object().name("task_definition_id").text(fault.step());
      out.name("kind").text(fault.kind()).name("message").text(fault.message()).endObject();
    }
    out.endList();
  }

  private static void details(JsonText out, InstanceRecord instance) {
    effects(out, "standing_effects", StandingEffects.of(instance));
    effects(out, "uncounted_effects", StandingEffects.uncounted(instance));
    stranded(out, instance);
    String later = instance.fields().text(TaggedFields.Field.LATER_STEPS);
    if (later != null) {
      out.name("later_steps").raw(later.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Writes the field {@code stranded_effects}, unless there are none. */
  public static void stranded(JsonText out, InstanceRecord instance) {
    effects(out, "stranded_effects", StandingEffects.stranded(instance));
  }

  private static void effects(JsonText out, String name, @Nullable StandingEffects effects) {
    if (effects == null) {
      return;
    }
    out.name(name).object().name("listed").list();
    for (StandingEffects.Listed effect : effects.listed()) {
      out.object().name("step").text(effect.step());
      out.optional("idempotency_key", effect.key().isEmpty() ? null : effect.key());
      out.name("certain").bool(effect.certain());
      out.optional("undo", effect.undo().isEmpty() ? null : effect.undo());
      out.optional("undo_error", effect.undoError().isEmpty() ? null : effect.undoError());
      out.endObject();
    }
    out.endList().name("more").number(effects.more()).endObject();
  }

  private static void pause(JsonText out, @Nullable PauseMark mark) {
    if (mark == null) {
      return;
    }
    out.name("paused").object().name("kind").text(mark.cause().kind().word());
    out.name("name").text(mark.cause().name()).name("stopped").bool(mark.stopped());
    Pause own = mark.own();
    if (own != null) {
      out.name("reason").text(own.reason()).name("who").text(own.who());
      out.name("paused_at").time(own.at());
    }
    out.endObject();
  }

  /** Writes a task without its log, for a list. */
  public void write(JsonText out, UUID instance, TaskRecord task) {
    fields(out.object(), instance, task, Optional.empty());
    out.endObject();
  }

  /**
   * Writes a task with its past attempts and the logs.
   *
   * @param waitingFor describes the event for which the task waits; empty if unknown
   * @param input the input of the task as JSON; null if it is unknown
   */
  public void write(
      JsonText out,
      InstanceRecord instance,
      TaskRecord task,
      Optional<String> waitingFor,
      byte @Nullable [] input) {
    AttemptLogs logs = AttemptLogs.of(instance);
    fields(out.object(), instance.id(), task, waitingFor);
    if (input != null) {
      out.name("input").raw(input);
    }
    AttemptJson.log(out, logs.find(task.step(), task.attempt()));
    AttemptJson.past(out, instance, logs, task.step()::equals);
    out.endObject();
  }

  private void fields(JsonText out, UUID instance, TaskRecord task, Optional<String> waitingFor) {
    out.name("task_instance_id").id(task.id());
    out.name("workflow_instance_id").id(instance);
    out.name("task_definition_id").text(task.step());
    out.name("task_type").text(task.type());
    out.name("status").text(task.status().word());
    out.name("assigned_worker").text(task.worker());
    out.optional("answered_by", person(task.worker()));
    out.name("started_at").timeOrNothing(task.startedAt());
    out.name("completed_at").timeOrNothing(task.completedAt());
    out.name("retry_count").number(Math.max(0, task.attempt() - 1));
    out.name("attempt").number(task.attempt());
    waitingFor.ifPresent(event -> out.name("waiting_for").text(event));
    out.name("result").raw(task.result());
    Event.Failure error = task.error();
    if (error == null) {
      out.name("error").nothing();
      return;
    }
    out.name("error")
        .object()
        .name("code")
        .text(error.code())
        .name("message")
        .text(error.message());
    ErrorParts.of(error.message()).writeTo(out);
    ErrorFields.write(out, error);
    out.endObject();
  }

  /** Returns a client with the name of its person; null if it is no known person. */
  private @Nullable String person(@Nullable String client) {
    String named = client == null ? null : who.apply(client);
    return Objects.equals(named, client) ? null : named;
  }

  /** Writes the field {@code labels}, unless there are none. */
  public static void labels(JsonText out, Labels labels) {
    if (!labels.isEmpty()) {
      out.name("labels").object();
      labels.values().forEach((name, value) -> out.name(name).text(value));
      out.endObject();
    }
  }

  /** Writes the field {@code end_reason}, if the fields of an instance have a reason. */
  public static void endReason(JsonText out, TaggedFields fields) {
    EndReason reason = EndReason.of(fields);
    if (reason != null) {
      out.name("end_reason").object();
      out.name("kind").text(reason.kind().word()).name("name").text(reason.name());
      out.name("accident").bool(reason.kind().isAccident()).endObject();
    }
  }

  /** Writes the field {@code error}. */
  public static void failure(JsonText out, Event.@Nullable Failure failure) {
    out.name("error");
    if (failure == null) {
      out.nothing();
      return;
    }
    out.object();
    out.name("code").text(failure.code());
    out.name("message").text(failure.message());
    ErrorParts.of(failure.message()).writeTo(out);
    out.endObject();
  }
}
