package io.distric.workflow.decide;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepReads;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.Outcome;
import io.distric.workflow.state.Protection;
import io.distric.workflow.state.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Moves an instance together with its nested ones, see {@link EngineFeature#SAFE_MOVES}. */
final class SafeMoves {

  private final EngineState state;

  SafeMoves(EngineState state) {
    this.state = state;
  }

  /**
   * Processes the command.
   *
   * @param decide applies the decision of a processor
   * @param change applies a decision about an instance, which fails after an internal error
   */
  Outcome process(
      Command.MoveInstance move,
      Function<Consumer<Decision>, Outcome> decide,
      BiConsumer<InstanceState, Consumer<Decision>> change) {

    Outcome outcome = decide.apply(decision -> decide(decision, move));
    if (outcome == Outcome.Done.DONE && !move.options().retry()) {
      for (UUID id : running(move.instance())) {
        // The new steps of one instance can end others.
        InstanceState moved = state.instances.get(id);
        if (moved != null && moved.phase != InstanceState.Phase.HELD) {
          change.accept(moved, decision -> resume(decision.draft(moved)));
        }
      }
    }
    return outcome;
  }

  private void decide(Decision decision, Command.MoveInstance move) {
    InstanceState open = state.instances.get(move.instance());
    InstanceState instance = open == null ? state.deadLetters.get(move.instance()) : open;
    if (instance == null) {
      decision.outcome = Moves.notFound(move);
      return;
    }
    // The definitions are added even if the move is refused.
    var added = state.definitions.planUnknown(move.definitions(), decision.context.index());
    decision.define(state.definitions, added);
    DefinitionTable.Use use =
        decision.context.definitions().get(instance.header.plan.workflow, move.version());
    WorkflowPlan plan = use == null ? null : use.plan;
    if (plan == null) {
      decision.outcome = Moves.refused(instance, move.version(), Moves.whyUnusable(use));
      return;
    }
    MovedFamily family = new MovedFamily(state, decision, move.options().run(), open != null);
    String obstacle =
        open != null && move.options().retry()
            ? "it has not failed, and so cannot be retried; move it without a retry"
            : Moves.instanceObstacle(instance, readsMessage(decision, instance, plan, move));
    obstacle = obstacle == null ? family.move(instance, plan, Moves.children(move)) : obstacle;
    if (obstacle != null) {
      decision.outcome = Moves.refused(instance, move.version(), obstacle);
      return;
    }
    InstanceState moved = family.members().getFirst().after();
    Guards.Verdict verdict = verdict(decision, family, move.requester());
    verdict =
        new ApprovedValues(decision, instance, move.requester(), verdict).move(family.members());
    if (verdict.refusal() != null) {
      decision.rejected(
          Outcome.Reason.APPROVAL_AVOIDED,
          Moves.refused(instance, move.version(), verdict.refusal()).message());
      return;
    }
    state.definitions.requireAll(moved.header, added.keySet());
    moved = moved.with(moved.attempts.with(verdict.approvals()));
    if (open == null) {
      replaceDeadLetter(decision, moved, move);
    } else {
      decision.change(state.open, new OpenInstances.Moved(open, moved));
      family.members().stream().skip(1).forEach(nested -> decision.change(state.open, nested));
    }
    if (decision.outcome == Outcome.Done.DONE) {
      UnrecordedAnswer.add(state.values, decision, instance.header, verdict);
    }
  }

  /** A plan with a child step keeps the message, also if no workflow reads it. */
  private static boolean readsMessage(
      Decision decision, InstanceState instance, WorkflowPlan plan, Command.MoveInstance move) {
    if (!plan.readsMessage || instance.header.message != null) {
      return plan.readsMessage;
    }
    List<WorkflowPlan> plans = new ArrayList<>(List.of(plan));
    ChildWorkflows.of(instance.header.fields.with(Moves.children(move)))
        .versions()
        .forEach(
            (child, version) -> {
              DefinitionTable.Use use = decision.context.definitions().get(child, version);
              if (use != null && use.plan != null) {
                plans.add(use.plan);
              }
            });
    return plans.stream().anyMatch(each -> StepReads.readsMessage(each.source));
  }

  private Guards.Verdict verdict(Decision decision, MovedFamily family, Requester sender) {
    InstanceState before = family.members().getFirst().before();
    InstanceState after = family.members().getFirst().after();
    Guards guards = new Guards(decision.context, decision.context.definitions());
    Guards.Verdict verdict = guards.move(before, after.header, sender);
    if (verdict.refusal() != null) {
      return verdict;
    }
    Protections protections = guards.protections(after.header);
    String passed = "the instance has passed the place of this step, or of one that it needs";
    List<Protections.Loss> lost = new ArrayList<>(family.inserted.affected(protections, passed));
    List<Protection> ahead = protections.ahead(after);
    family.defaults.affected(protections, "the wait depends on an input that changes").stream()
        .filter(loss -> ahead.contains(loss.guard()))
        .forEach(lost::add);

    return verdict.and(
        Guards.avoid(before.header, verdict.approvals(), lost, sender, "that version"));
  }

  private void replaceDeadLetter(
      Decision decision, InstanceState moved, Command.MoveInstance move) {
    if (move.options().retry()) {
      new Retries(state)
          .decide(
              decision,
              moved,
              new Command.RetryInstance(move.instance(), move.requester(), new Retry.Continue()));
    }
    if (decision.outcome == Outcome.Done.DONE) {
      decision.change(state.deadLetters, new DeadLetters.Replaced(moved));
    }
  }

  private List<UUID> running(UUID moved) {
    return Optional.ofNullable(state.instances.get(moved)).stream()
        .flatMap(outermost -> MovedFamily.of(outermost, state.instances).stream())
        .map(instance -> instance.header.id())
        .toList();
  }

  /** Starts the steps that can run in the new version, and offers kept signals to the waits. */
  private static void resume(InstanceDraft instance) {
    for (int ordinal = 0; ordinal < instance.tasks.length; ordinal++) {
      TaskState task = instance.tasks[ordinal];
      if (task != null && task.stage() == TaskState.Stage.PAUSED) {
        instance.decision.followUps.add(new FollowUp.TakeSignal(instance.id(), ordinal));
      } else if (instance.phase == InstanceState.Phase.MAIN
          && instance.begun(ordinal)
          && instance.plan.node(ordinal).work() instanceof PlanNode.Block) {
        // The new version can end the wait with its steps.
        instance.decision.followUps.add(new FollowUp.AdvanceBlock(instance.id(), ordinal));
      }
    }
    if (instance.phase == InstanceState.Phase.ON_FAILURE) {
      Flow.startRunnable(instance, PlanNode.Part.ON_FAILURE);
    } else {
      Flow.startRunnable(instance);
    }
  }
}
