package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Step;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.PassedPoints;
import io.distric.workflow.decide.effects.Requests;
import io.distric.workflow.decide.values.ConditionChecks;
import io.distric.workflow.decide.values.SchedulingValues;
import io.distric.workflow.decide.values.TaskInputs;
import io.distric.workflow.decide.values.TimeOptions;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.steps.TaskState;

/** Starts and ends single steps, with all that belongs to it. {@link Flow} decides what follows. */
public final class Steps {

  /** The code of a step {@code fail} whose expression gives none. */
  private static final String FAILED = "failed";

  private static final int MESSAGE_CHARS_MAX = 2000;

  private Steps() {}

  /** Lets a task wait for a worker. If its URL or an option is invalid, it fails in a follow-up. */
  public static void ready(InstanceDraft instance, int ordinal) {
    PlanNode node = instance.node(ordinal);
    if (node.task().references().connections().size() > 1
        && instance.has(EngineFeature.CONNECTION_LIMITS)) {
      instance.step(ordinal).ready(() -> TaskInputs.connection(instance, node));
    } else {
      instance.step(ordinal).ready();
    }
    TaskInputs.checkTexts(instance, ordinal);
    TaskInputs.checkLabels(instance, ordinal);
    TimeOptions.check(instance, ordinal);
    SchedulingValues.compute(instance, ordinal);
    SchedulingValues.computePartner(instance, ordinal);
  }

  static void complete(InstanceDraft instance, int ordinal, byte[] result) {
    instance.step(ordinal).complete(result);
    Requests.ended(instance, instance.node(ordinal), Request.End.RESULT);
  }

  /** Cancels a step. Its running attempt and its nested instances stop at once. */
  static void cancel(InstanceDraft instance, int ordinal) {
    if (instance.isIn(ordinal, TaskState.Stage.RUNNING)) {
      instance.step(ordinal).interrupt();
    }
    NestedSteps.abortOpen(instance, ordinal);
    instance.step(ordinal).cancel();
  }

  /**
   * Starts a step {@code fail}. It fails in a follow-up, when the other steps of this moment have
   * started.
   */
  static void startFail(InstanceDraft instance, PlanNode node, PlanNode.Fail work) {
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
            ? Failures.shortened(text, MESSAGE_CHARS_MAX)
            : "step '" + node.id() + "' has failed the workflow";
    if (work.escalates() && instance.effects() != null && !instance.decidesOnce()) {
      // A move has brought the step to an older instance.
      PassedPoints.note(instance, node, Point.Kind.COMMIT);
    }
    failAtStart(instance, node, new Event.Failure(code, message));
  }

  /** Starts a step of any kind, which fails in a follow-up. */
  static void failAtStart(InstanceDraft instance, PlanNode node, Event.Failure cause) {
    instance.step(node).failAtStart(cause);
    instance.step(node).publish(Status.PENDING, null);
  }
}
