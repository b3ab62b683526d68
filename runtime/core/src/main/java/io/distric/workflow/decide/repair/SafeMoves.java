package io.distric.workflow.decide.repair;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.MoveOptions;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.command.TaggedFields;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Doubts;
import io.distric.workflow.decide.draft.Families;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.guards.ApprovedValues;
import io.distric.workflow.decide.guards.Guards;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.decide.guards.Protections;
import io.distric.workflow.decide.guards.Verdict;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepReads;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.views.DeadLetter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Moves an instance together with its nested ones, see {@link EngineFeature#SAFE_MOVES}. */
final class SafeMoves {

  private final EngineState state;

  SafeMoves(EngineState state) {
    this.state = state;
  }

  /**
   * Decides about a move.
   *
   * @param added the definitions that the command has brought
   */
  void decide(Decision decision, Move move, Set<DefinitionTable.Key> added) {
    InstanceState instance = move.instance();
    Requester sender = move.command().requester();
    MovedFamily family = new MovedFamily(state, decision, move);
    MoveOptions options = move.command().options();
    Doubts doubts = new Doubts(decision, options.acceptsUnrecorded());
    String obstacle =
        move.open() && options.retry()
            ? "it has not failed, and so cannot be retried; move it without a retry"
            : MoveObstacles.ofInstance(instance, readsMessage(decision, move));
    obstacle = obstacle == null ? family.move(doubts) : obstacle;
    // A retry adds its own doubts, and then settles all, because one confirmation covers them.
    obstacle = obstacle == null && !options.retry() ? doubts.settle() : obstacle;
    if (obstacle != null) {
      String why = Move.refusal(move.instance(), move.command().version(), obstacle);
      decision.answer(new Outcome.Rejection(Outcome.Reason.NOT_POSSIBLE, why, doubts.cause()));
      return;
    }
    InstanceState moved = family.members().getFirst().after();
    Verdict verdict = verdict(decision, family, sender);
    verdict = new ApprovedValues(decision, instance, sender, verdict).move(family.members());
    if (move.isRefused(decision, Outcome.Reason.APPROVAL_AVOIDED, verdict.refusal())) {
      return;
    }
    state.definitions.requireAll(moved.header, added);
    // Whoever chooses a value counts as a starter, and so cannot approve it.
    ApprovalHistory approvals =
        family.carries.usesGivenValue()
            ? verdict.approvals().withSupplier(sender.name(), sender.isUnidentified())
            : verdict.approvals();
    moved = moved.with(moved.attempts.with(approvals));
    if (move.open()) {
      decision.change(state.open, new OpenInstances.Moved(instance, moved));
      family.members().stream().skip(1).forEach(nested -> decision.change(state.open, nested));
    } else {
      replaceDeadLetter(decision, moved, move.command(), doubts);
    }
    if (decision.outcome() == Outcome.Done.DONE) {
      PendingAuditEntry.add(state.values, decision, instance.header, verdict);
    }
  }

  /** A plan with a child step keeps the message, also if no workflow reads it. */
  private boolean readsMessage(Decision decision, Move move) {
    InstanceHeader header = move.instance().header;
    if (!move.plan().readsMessage || header.message != null) {
      return move.plan().readsMessage;
    }
    // An instance with an old plan ignores the labels whose values it lacks.
    DefinitionTable.Use use = state.definitions.get(header.plan.workflow, header.plan.version);
    boolean computesOptions =
        state.has(EngineFeature.RENEWED_PLANS)
            && (use == null || !use.at(header.fields).hasOldPlan);
    TaggedFields fields = header.fields.with(move.children());
    return Stream.concat(
            Stream.of(move.plan()), decision.context().definitions().allChildren(fields))
        .anyMatch(
            each ->
                StepReads.readsMessage(each.source)
                    || (computesOptions && StepReads.schedulesByMessage(each.source)));
  }

  private Verdict verdict(Decision decision, MovedFamily family, Requester sender) {
    InstanceState before = family.members().getFirst().before();
    InstanceState after = family.members().getFirst().after();
    Guards guards = new Guards(decision.context());
    Verdict verdict = guards.move(before, after.header, sender);
    if (verdict.refusal() != null) {
      return verdict;
    }
    Protections protections = guards.protections(after.header);
    String passed = "the instance has passed the place of this step, or of one that it needs";
    List<Protections.Loss> lost = new ArrayList<>(family.inserted.affected(protections, passed));
    lost.addAll(
        family.carries.chosen.affected(
            protections, "the move chooses a carried value on which the wait depends"));
    List<Protection> ahead = protections.ahead(after);
    family.defaults.affected(protections, "the wait depends on an input that changes").stream()
        .filter(loss -> ahead.contains(loss.guard()))
        .forEach(lost::add);

    return verdict.and(
        Guards.avoid(before.header, verdict.approvals(), lost, sender, "that version"));
  }

  private void replaceDeadLetter(
      Decision decision, InstanceState moved, Command.MoveInstance move, Doubts doubts) {
    String why = DeadLetter.whyOnlyAlone(moved.error, moved.failedTask >= 0);
    if (move.options().retry() && why != null) {
      decision.reject(Outcome.Reason.NOT_POSSIBLE, "instance " + move.instance() + " " + why);
    } else if (move.options().retry()) {
      new Retries(state)
          .decide(
              decision,
              moved,
              new Command.RetryInstance(move.instance(), move.requester(), new Retry.Continue()),
              doubts);
    }
    if (decision.outcome() == Outcome.Done.DONE) {
      decision.change(state.deadLetters, new DeadLetters.Replaced(moved));
    }
  }

  /** Lets an instance and its nested ones go on after their move. */
  void resume(InstanceState outermost, Decider decider) {
    for (InstanceState member : Families.of(outermost, state.instances)) {
      // The new steps of one instance can end others.
      InstanceState moved = state.instances.get(member.header.id());
      if (moved != null && moved.phase != Phase.HELD) {
        decider.decideOrFail(moved, decision -> resume(decision.draft(moved)));
      }
    }
  }

  /** Starts the steps that can run in the new version, and offers kept signals to the waits. */
  private static void resume(InstanceDraft instance) {
    for (int ordinal = 0; ordinal < instance.plan().nodes.length; ordinal++) {
      if (instance.isIn(ordinal, TaskState.Stage.PAUSED)) {
        instance.follow(new FollowUp.TakeSignal(instance.id(), ordinal));
      } else if (instance.phase() == Phase.MAIN
          && instance.begun(ordinal)
          && instance.node(ordinal).work() instanceof PlanNode.Block) {
        // The new version can end the wait with its steps.
        instance.follow(new FollowUp.AdvanceBlock(instance.id(), ordinal));
      }
    }
    if (instance.phase() == Phase.ON_FAILURE) {
      Flow.startRunnable(instance, PlanNode.Part.ON_FAILURE);
    } else {
      Flow.startRunnable(instance);
    }
  }
}
