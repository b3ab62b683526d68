package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.Requests;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.values.ConditionChecks;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.decide.values.UndoValues;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.Undo;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Starts the undo of one effect, or of one nested instance, for {@link Compensation}. An undo task
 * runs in the instance that has made the effect, so a nested instance that has ended opens again
 * for it.
 */
public final class Undos {

  private static final String BY_HAND = "; check it and undo it by hand";

  private Undos() {}

  /** Starts the undo task of an own effect. Returns false if the undo has failed at once. */
  public static boolean start(InstanceDraft instance, Effect pending) {
    EffectRecord record = instance.record();
    Undo undo = pending.requireUndo().begunAt(record.position() + 1);
    PlanNode task = instance.plan().named(pending.step());
    if (task == null || !task.id().equals(pending.step()) || task.undo() < 0) {
      String why = "the record has no details of '" + pending.step() + "' for this version";
      instance.keep(record.with(pending.withUndo(undo.failed(why + BY_HAND))));
      return false;
    }
    PlanNode node = instance.node(task.undo());
    if (mayStillCommit(instance, task, pending.request())) {
      // Only an operator repeats a failed undo, so the next one can start.
      Effect held = pending.with(pending.request().inactive(), pending.order());
      String why =
          "the database may still commit the changes of task '"
              + task.id()
              + "'; when its transaction has ended there, run the undo with 'distric instance"
              + " retry'";
      instance.keep(record.with(held.withUndo(undo.named(node.id()).failed(why))));
      return false;
    }
    Effect effect = UndoValues.atStart(instance, pending, node).withUndo(undo.named(node.id()));
    instance.keep(record.with(effect));
    Resets.again(instance, node);
    instance.step(node).fixClock(instance.now());
    String lack = lack(instance, effect, node);
    Event.Failure cause =
        lack == null
            ? ConditionChecks.refusal(instance, node.values(), UndoValues.scope(instance, node))
            : new Event.Failure(Causes.RESULT_MISSING, lack + BY_HAND);
    if (cause == null) {
      Steps.ready(instance, node.ordinal());
      Request request = effect.request();
      if (!request.isCertain() && request.activeUntil() > instance.now()) {
        // An undo that overtakes its request finds nothing, and the effect comes afterwards.
        TaskState ready = instance.task(node.ordinal());
        long earliest = ready.stage() == TaskState.Stage.WAITING ? ready.mark() : 0;
        instance.step(node).delay(Math.max(earliest, request.activeUntil()));
      }
      return true;
    }
    instance.step(node).failBeforeReady(cause);
    failed(instance, node, cause);
    return false;
  }

  private static boolean mayStillCommit(InstanceDraft instance, PlanNode task, Request request) {
    return !request.isCertain()
        && (request.activeUntil() == Request.ENDLESS
            || (request.open() && Requests.commits(instance, task)));
  }

  /** Returns what the undo of an effect needs and cannot get, or null. */
  private static @Nullable String lack(InstanceDraft instance, Effect effect, PlanNode undo) {
    String task = "task '" + effect.step() + "'";
    String lost = UndoValues.lost(effect, undo);
    if (lost != null) {
      return "the undo of "
          + task
          + " needs '"
          + lost
          + "', which was not kept, so its effect remains";
    }
    Scope scope = UndoValues.scope(instance, undo);
    return effect.request().isCertain()
            || undo.task().needed().stream()
                .noneMatch(it -> it.evaluate(scope) == Value.Missing.MISSING)
        ? null
        : task + " ended without a result, which its undo needs, but its effect may remain";
  }

  /** Records that an undo task has failed. */
  public static void failed(InstanceDraft instance, PlanNode node, Event.Failure cause) {
    Effect effect = instance.record().lastUndone(node.id());
    if (effect != null && effect.awaitsUndo()) {
      instance.keep(
          instance.record().with(effect.withUndo(effect.requireUndo().failed(cause.message()))));
    }
  }

  /**
   * Opens a nested instance again. Returns false if its undos have failed at once.
   *
   * @param compensates false if only the instances inside it run undos
   */
  public static boolean reopen(InstanceDraft outer, EndedRun run, boolean compensates) {
    RunPlace place = run.place();
    PlanNode node = place.in(outer.plan());
    WorkflowPlan plan = node == null ? null : node.innerPlan(outer.scope());
    if (node == null || plan == null) {
      abandon(outer, place, "this version does not run " + place.description());
      return false;
    }
    StoppedRun steps = run.steps();
    // A completed instance stays completed if only a child of it repeats its undos.
    UUID id =
        steps != null && (compensates || run.record().cause() != null)
            ? steps.id()
            : NestedSteps.newId(outer, node.ordinal(), place.number());
    if (!outer.begun(node.ordinal())) {
      Steps.cancel(outer, node.ordinal());
    }
    TaskState task = outer.task(node.ordinal());
    NestedRuns runs = Objects.requireNonNullElseGet(task.runs(), NestedRuns::none);
    outer.step(node).progress(runs.reopened(id));
    outer.follow(new FollowUp.Reopen(outer.id(), node.ordinal(), place, id, compensates));
    return true;
  }

  /** Creates the instance that {@link #reopen} has announced. */
  public static void open(InstanceDraft outer, FollowUp.Reopen reopen) {
    outer.decision().processes(reopen.ordinal());
    EndedRun run = Objects.requireNonNull(outer.record().ended().get(reopen.place()));
    InstanceHeader header = Objects.requireNonNull(NestedHeaders.of(outer, run, reopen.nested()));
    StoppedRun steps = run.steps();
    boolean same = steps != null && steps.id().equals(reopen.nested());
    InstanceState ended =
        steps != null && same
            ? InstanceState.of(steps, header)
            : InstanceState.withoutSteps(header);
    EffectRecord record = run.record().reopened(true);
    EndCause cause = record.cause();
    if (cause == null || !same || (Causes.wasStopped(cause) && !cause.isDecided())) {
      String why = reopen.compensates() ? " is undone" : " repeats undo tasks inside this one";
      String reason =
          cause == null ? "workflow instance " + outer.id() + why : cause.failure().message();
      record =
          record.withCause(
              new EndCause(
                  new Event.Failure(Causes.CANCELLED, reason),
                  "",
                  record.decidesOnce() ? new End.Stopped(End.By.FAILURE) : null));
    }
    record = reopen.compensates() ? record.with(Undoing.UNFINISHED) : record;
    // An instance with a new id runs only undo tasks, and not on_failure.
    record = same ? record : record.handled(true);
    InstanceDraft nested = outer.decision().draft(Resets.forUndos(ended.with(record)), null);
    Resets.cancelOpenSteps(nested);
    Flow.retry(nested);
  }

  /** Fails the undos of a nested instance that cannot open again. */
  public static void abandon(InstanceDraft outer, RunPlace place, String why) {
    EndedRun run = Objects.requireNonNull(outer.record().ended().get(place));
    outer.keep(outer.record().with(run.with(FailedUndos.abandoned(run.record(), why + BY_HAND))));
  }
}
