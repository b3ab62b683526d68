package io.distric.workflow.decide.ending;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.api.ends.EndReason;
import io.distric.api.ends.Trouble;
import io.distric.dsl.ast.TaskError;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.effects.Successors;
import io.distric.workflow.decide.flow.Compensation;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.ending.EndVerdict;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives an instance that has run its undos its status, its error and its troubles. */
final class Closings {

  private Closings() {}

  /**
   * Ends an instance about which an outer one decides. A child that may have undos or an {@code
   * on_failure} to run opens again after that decision, and publishes its end then.
   */
  static void handOver(InstanceDraft instance) {
    End end = end(instance);
    Event.Failure cause = Compensation.cause(instance);
    Causes.record(instance, cause);
    boolean mayUndo =
        instance.record().counts().pending() > 0
            && !end.isFinish()
            && (Causes.compensates(instance) || !end.isFailure());
    if (instance.plan().body == null
        && (mayUndo || (end.isFailure() && !handlers(instance).isEmpty()))) {
      instance.keep(instance.record().with(new UndoLimit("", List.of())).with(Undoing.REPEATED));
    }
    boolean hasFailedUndo = instance.record().hasFailedUndo();
    if (hasFailedUndo) {
      FailedUndos.report(instance, cause);
    }
    Endings.endAs(instance, end.isFailure() || hasFailedUndo ? Status.FAILED : Status.CANCELLED);
  }

  /** Closes a scope, or an instance inside it that has opened again. */
  static void close(InstanceDraft instance) {
    End end = end(instance);
    Event.Failure cause = Compensation.cause(instance);
    Causes.record(instance, cause);
    EndVerdict verdict = verdict(instance);
    List<Trouble> troubles = troubles(verdict);
    if (end instanceof End.Finished(EndReason reason, byte[] output)
        && verdict != null
        && troubles.isEmpty()) {
      instance.mark(reason::addTo);
      instance.forgetFailure();
      instance.keep(instance.record().withCause(null));
      Endings.complete(instance, output);
      return;
    }
    if (verdict != null) {
      decided(instance, troubles.isEmpty() ? EndCause.Decided.YES : EndCause.Decided.WITH_TROUBLE);
    }
    boolean hasFailedUndo = instance.record().hasFailedUndo();
    if (hasFailedUndo) {
      FailedUndos.report(instance, cause);
    } else if (instance.record().limit() != null || !troubles.isEmpty()) {
      stopShort(instance, cause, verdict);
    } else {
      Compensation.setStatus(instance, cause);
    }
    if (end.isFailure()
        || ((hasFailedUndo || !troubles.isEmpty()) && !(end instanceof End.WaitEnded))) {
      Flow.beginOnFailure(instance);
    } else {
      Endings.endAs(
          instance, hasFailedUndo || !troubles.isEmpty() ? Status.FAILED : Status.CANCELLED);
    }
  }

  /**
   * Leaves the steps of an instance that is not wholly undone as they are, so that a retry can go
   * on.
   */
  private static void stopShort(
      InstanceDraft instance, Event.Failure cause, @Nullable EndVerdict verdict) {
    UndoLimit limit = instance.record().limit();
    if (limit != null) {
      Successors.supersede(instance);
      instance.keep(instance.record().with(Undoing.NONE));
    }
    instance.stopCompensating();
    List<Trouble> troubles = troubles(verdict);
    if (verdict == null || troubles.isEmpty()) {
      return;
    }
    End end = end(instance);
    if (!end.isStop()
        && limit != null
        && instance.plan().body == null
        && !verdict.point().isEmpty()) {
      Compensation.notePoint(instance, verdict.point(), cause);
    } else if (!end.isFailure()) {
      // Bulk retries leave out a dead letter with this code, so they resume no cancelled instance.
      instance.restateFailure(
          end.isStop()
              ? ofStop(cause, troubles)
              : with(Causes.POINT_OF_NO_RETURN, cause, troubles));
    }
  }

  /** Returns the error of a stop that has left troubles. */
  static Event.Failure ofStop(Event.Failure cause, List<Trouble> troubles) {
    boolean isDoubt = troubles.getFirst().kind() == Trouble.Kind.DOUBT;
    return with(
        isDoubt ? TaskError.EFFECT_UNKNOWN.code() : Causes.POINT_OF_NO_RETURN, cause, troubles);
  }

  private static Event.Failure with(String code, Event.Failure cause, List<Trouble> troubles) {
    return new Event.Failure(code, cause.message() + "; " + troubles.getFirst().text());
  }

  /** Lets a retry of an {@code on_failure} that has failed run only its unfinished steps. */
  static boolean continuesHandlers(InstanceDraft instance) {
    int lastUndo =
        Arrays.stream(instance.plan().nodes)
            .filter(it -> it.part() == PlanNode.Part.UNDO && instance.ended(it.ordinal()))
            .mapToInt(it -> instance.task(it.ordinal()).order())
            .max()
            .orElse(0);
    if (instance.record().isHandled()
        || failedHandlers(instance)
            .noneMatch(it -> instance.task(it.ordinal()).order() > lastUndo)) {
      return false;
    }
    instance.keep(instance.record().handled(true));
    for (PlanNode node : handlers(instance)) {
      if (instance.ended(node.ordinal()) && !instance.task(node.ordinal()).isFinished(node)) {
        Resets.again(instance, node);
      }
    }
    return true;
  }

  /** Ends an instance whose {@code on_failure} has run. */
  static void afterHandlers(InstanceDraft instance) {
    List<Trouble> troubles = new ArrayList<>(troubles(verdict(instance)));
    List<PlanNode> failed = failedHandlers(instance).toList();
    for (PlanNode node : failed) {
      String why = Objects.requireNonNull(instance.task(node.ordinal()).error()).message();
      String text =
          "'" + node.id() + "' in 'on failure' has failed: " + Failures.shortened(why, 300);
      troubles.add(new Trouble(Trouble.Kind.FAILED_HANDLER, node.id(), text));
    }
    EffectRecord record = instance.record();
    if (!failed.isEmpty()
        && (record.undoing() != Undoing.NONE || instance.header().nesting != null)) {
      // The steps were undone, or an outer instance must learn of the failure.
      boolean keepsSteps = record.undoing() == Undoing.NONE && record.limit() == null;
      instance.keep(
          (keepsSteps ? record.with(new UndoLimit("", List.of())) : record)
              .with(Undoing.UNFINISHED));
    }
    if (!troubles.isEmpty() && Objects.requireNonNull(record.cause()).isDecided()) {
      decided(instance, EndCause.Decided.WITH_TROUBLE);
    }
    if (!troubles.isEmpty() || instance.record().counts().unfinished() > 0) {
      instance.stopCompensating();
      instance.mark(fields -> Trouble.addTo(fields, troubles));
    }
    Endings.endAs(instance, instance.isCompensating() ? Status.COMPENSATED : Status.FAILED);
  }

  /** Returns null for an instance that is no scope. */
  private static @Nullable EndVerdict verdict(InstanceDraft instance) {
    EffectRecord record = instance.record();
    return Objects.requireNonNull(record.cause()).isDecided()
        ? Scopes.verdict(instance, record, end(instance))
        : null;
  }

  /** A move or a later cancellation can ask for an undo that the first verdict did not have. */
  private static List<Trouble> troubles(@Nullable EndVerdict verdict) {
    if (verdict == null) {
      return List.of();
    }
    Stream<Trouble> late =
        verdict.undos().stream()
            .map(
                it ->
                    new Trouble(
                        Trouble.Kind.PREVENTED_UNDO,
                        it.step(),
                        "'" + it.step() + "' is not undone, because the undos had already begun"));
    return Stream.concat(verdict.troubles().stream(), late).toList();
  }

  private static void decided(InstanceDraft instance, EndCause.Decided decided) {
    EffectRecord record = instance.record();
    instance.keep(record.withCause(Objects.requireNonNull(record.cause()).with(decided)));
  }

  private static End end(InstanceDraft instance) {
    return Objects.requireNonNull(Causes.end(instance));
  }

  private static List<PlanNode> handlers(InstanceDraft instance) {
    return Arrays.stream(instance.plan().nodes)
        .filter(it -> it.part() == PlanNode.Part.ON_FAILURE)
        .toList();
  }

  /** A step {@code fail} in {@code on_failure} only skips the steps behind it. */
  private static Stream<PlanNode> failedHandlers(InstanceDraft instance) {
    return handlers(instance).stream()
        .filter(
            it ->
                !(it.work() instanceof PlanNode.Fail)
                    && instance.isIn(it.ordinal(), TaskState.Stage.FAILED)
                    && !instance.task(it.ordinal()).isTolerated(it));
  }
}
