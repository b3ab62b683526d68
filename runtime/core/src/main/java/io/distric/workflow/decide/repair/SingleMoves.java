package io.distric.workflow.decide.repair;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Doubts;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.IdempotencyKeys;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.guards.Guards;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.decide.guards.Verdict;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Moves an instance below {@link EngineFeature#SAFE_MOVES}: only if it runs no nested instances,
 * and without adapting its steps. Logs of older releases need this unchanged.
 */
final class SingleMoves {

  private SingleMoves() {}

  static void decide(
      Decision decision, EngineState state, Move move, Set<DefinitionTable.Key> added) {
    InstanceState instance = move.instance();
    String obstacle = MoveObstacles.ofInstance(instance, move.plan().readsMessage);
    obstacle =
        obstacle == null
            ? MoveObstacles.ofSteps(state, instance, move.plan(), move.open())
            : obstacle;
    if (move.isRefused(decision, Outcome.Reason.NOT_POSSIBLE, obstacle)) {
      return;
    }
    InstanceHeader header = header(decision, move);
    if (header == null) {
      return;
    }
    Verdict verdict =
        new Guards(decision.context()).move(instance, header, move.command().requester());
    if (move.isRefused(decision, Outcome.Reason.APPROVAL_AVOIDED, verdict.refusal())) {
      return;
    }
    header = header.relabelled(decision.context().level(), decision.context().language());
    state.definitions.requireAll(header, added);
    PendingAuditEntry.add(state.values, decision, instance.header, verdict);
    InstanceState moved =
        move.adapted(decision, instance, header).with(instance.attempts.with(verdict.approvals()));
    if (move.open()) {
      decision.change(state.open, new OpenInstances.Moved(instance, moved));
    } else {
      decision.change(state.deadLetters, new DeadLetters.Replaced(moved));
    }
  }

  /** Returns the header with the idempotency keys after the move. Null: it has refused the move. */
  private static @Nullable InstanceHeader header(Decision decision, Move move) {
    InstanceState instance = move.instance();
    if (!decision.has(EngineFeature.KEYS_SURVIVE_MOVES)) {
      boolean reusesIds = IdempotencyKeys.reusesIds(instance, move.plan());
      return instance.header.movedTo(move.plan(), move.children(), reusesIds);
    }
    InstanceHeader header =
        instance.header.movedTo(move.plan(), move.children(), instance.header.history);
    Decision trial = Decision.trial(decision.context(), decision.instances);
    InstanceState moved = move.adapted(trial, instance, header);
    List<OpenInstances.Moved> family =
        new ArrayList<>(List.of(new OpenInstances.Moved(instance, moved)));
    // These engine levels have no doubts.
    String obstacle = decision.rules(instance).move(decision, family, new Doubts(decision, false));
    return move.isRefused(decision, Outcome.Reason.NOT_POSSIBLE, obstacle)
        ? null
        : family.getFirst().after().header;
  }

  /** Starts the steps that can run in the new version, and offers kept signals to the waits. */
  static void resume(InstanceDraft instance) {
    if (!instance.signals().isEmpty() && instance.has(EngineFeature.SIGNAL_CHOICE)) {
      IntStream.range(0, instance.plan().nodes.length)
          .filter(ordinal -> instance.isIn(ordinal, TaskState.Stage.PAUSED))
          .forEach(ordinal -> instance.follow(new FollowUp.TakeSignal(instance.id(), ordinal)));
    }
    Flow.startRunnable(instance);
  }
}
