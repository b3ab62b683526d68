package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Attempts;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.flow.Timers;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Processes the reports of workers about task attempts. Rejects reports of earlier attempts. */
final class ReportProcessor {

  private ReportProcessor() {}

  static void decide(Decision decision, Command.CompleteTask report) {
    InstanceDraft instance = running(decision, "complete", report.task(), report.attempt());
    if (instance == null) {
      return;
    }
    int ordinal = InstanceIds.ordinalOf(report.task());
    int bytesMax = decision.context().limits().resultBytesMax();
    if (report.result().length > bytesMax) {
      String message =
          "expected a result of at most "
              + bytesMax
              + " bytes, but it has "
              + report.result().length;
      Attempts.failed(
          instance, ordinal, Attempts.Fault.lasting(TaskError.RESULT_TOO_LARGE, message));
      return;
    }
    String fault = whyUnreadable(instance, ordinal, report.result());
    if (fault != null) {

      String message = "the task has completed, but workflows cannot read its result: " + fault;
      Attempts.failed(instance, ordinal, Attempts.Fault.lasting(TaskError.EFFECT_UNKNOWN, message));
      return;
    }
    Attempts.Fault refusal = ResultChecks.fault(instance, ordinal, report.result());
    if (refusal != null) {
      Attempts.failed(instance, ordinal, refusal);
      return;
    }
    Flow.completed(instance, ordinal, report.result());
  }

  /** Returns null if expressions can read a result, or if none of them needs it. */
  private static @Nullable String whyUnreadable(
      InstanceDraft instance, int ordinal, byte[] result) {
    boolean needed =
        instance.node(ordinal).work() instanceof PlanNode.RunTask task
            && task.isRead().getAsBoolean();
    if (!needed || result.length == 0 || !instance.has(EngineFeature.READABLE_RESULTS)) {
      return null;
    }
    try {
      var _ = LazyJson.parse(result, Json.TRUSTED_DEPTH_MAX);
      return null;
    } catch (MalformedJson e) {
      return e.getMessage();
    }
  }

  static void decide(Decision decision, Command.FailTask report) {
    InstanceDraft instance = running(decision, "fail", report.task(), report.attempt());
    int ordinal = InstanceIds.ordinalOf(report.task());
    if (instance != null && !endedByDeadline(instance, ordinal)) {
      boolean detailed =
          instance.has(EngineFeature.ERROR_DETAILS)
              && report.details().length() <= Command.FailTask.DETAILS_MAX;
      Event.Failure cause =
          new Event.Failure(report.code(), report.message(), detailed ? report.details() : "");
      Attempts.failed(
          instance,
          ordinal,
          new Attempts.Fault(
              cause,
              report.exactCode(),
              report.retryable(),
              report.retryAfterMillis(),
              Optional.empty(),
              report.delivery()));
    }
  }

  /**
   * Fails an instance whose deadline has passed, although its timer has not fired yet. Returns
   * whether this has cancelled the task.
   */
  private static boolean endedByDeadline(InstanceDraft instance, int ordinal) {
    return instance.has(EngineFeature.DEADLINE_BEFORE_TIMEOUT)
        && Timers.failIfOverdue(instance)
        && instance.ended(ordinal);
  }

  static void decide(Decision decision, Command.ReleaseTask report) {
    InstanceDraft instance = running(decision, "release", report.task(), report.attempt());
    if (instance != null) {
      Attempts.released(instance, InstanceIds.ordinalOf(report.task()), report.progress());
    }
  }

  /** Returns the instance of a running attempt. Returns null if it has rejected the report. */
  private static @Nullable InstanceDraft running(
      Decision decision, String verb, UUID task, int attempt) {
    InstanceState instance = decision.instances.get(InstanceIds.instanceOf(task));
    int ordinal = InstanceIds.ordinalOf(task);
    TaskState known =
        instance == null || ordinal < 0 || ordinal >= instance.tasks.size()
            ? null
            : instance.tasks.get(ordinal);
    if (instance == null || known == null) {
      decision.reject(
          Outcome.Reason.NOT_FOUND,
          "cannot " + verb + " task '" + task + "': no open instance has it; drop this report");
      return null;
    }
    if (known.stage() != TaskState.Stage.RUNNING || known.attempt() != attempt) {
      String current = known.stage().status.word() + " at attempt " + known.attempt();
      String report = verb + " attempt " + attempt + " of task '" + task;
      decision.reject(
          Outcome.Reason.STALE_ATTEMPT,
          "cannot " + report + "': the task is " + current + "; drop this report");
      return null;
    }
    return decision.draft(instance);
  }
}
