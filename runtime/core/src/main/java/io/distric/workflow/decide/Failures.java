package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.dsl.ast.Step;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.TaskState;

/** Handles the step {@code fail}, and other steps that fail as they start. */
final class Failures {
  /** The code if the expression of the step gives none. */
  private static final String FAILED = "failed";

  private static final int MESSAGE_CHARS_MAX = 2000;

  private Failures() {}

  /** Starts the step. It fails in a follow-up, when the other steps of this moment have started. */
  static void start(InstanceDraft instance, PlanNode node, PlanNode.Fail work) {
    // The step fails anyway, and keeps its own code.
    var _ = ConditionChecks.refusal(instance, work.probe());
    String code =
        work.code().evaluate(instance.scope()) instanceof Value.Text(String text)
                && Step.Fail.isCode(text)
            ? text
            : FAILED;
    String message =
        work.message() != null
                && work.message().evaluate(instance.scope()) instanceof Value.Text(String text)
            ? shortened(text, MESSAGE_CHARS_MAX)
            : "step '" + node.id() + "' has failed the workflow";
    atStart(instance, node, new Event.Failure(code, message));
  }

  /** Fails a step of any kind that is about to start, in a follow-up. */
  static void atStart(InstanceDraft instance, PlanNode node, Event.Failure cause) {
    beforeStart(instance, node, cause);
    instance.emit(node.ordinal(), Status.PENDING, null, null);
  }

  /** Does the same without the event of its start. */
  static void beforeStart(InstanceDraft instance, PlanNode node, Event.Failure cause) {
    TaskState before = instance.tasks[node.ordinal()];
    TaskState paused = TaskState.paused(instance.context.now(), Long.MAX_VALUE);
    // Workers ignore an attempt with a number that they have run before.
    instance.tasks[node.ordinal()] =
        before != null && node.work() instanceof PlanNode.RunTask
            ? paused.withAttempts(before.attempt())
            : paused;
    instance.decision.followUps.add(new FollowUp.Fail(instance.id(), node.ordinal(), cause));
  }

  /** Cuts a text after a number of characters, and marks the cut. */
  static String shortened(String text, int max) {
    return text.codePointCount(0, text.length()) <= max
        ? text
        : text.substring(0, text.offsetByCodePoints(0, max)) + "…";
  }
}
