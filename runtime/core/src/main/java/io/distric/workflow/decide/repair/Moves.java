package io.distric.workflow.decide.repair;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.UpgradeMark;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.PlanAge;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;

/**
 * Moves an instance to another version of its workflow. {@link SafeMoves} decides from {@link
 * EngineFeature#SAFE_MOVES} on, and {@link SingleMoves} below that level.
 */
public final class Moves {

  private final EngineState state;

  public Moves(EngineState state) {
    this.state = state;
  }

  public Outcome process(Command.MoveInstance command, Decider decider) {
    Retries.prepare(state, command.instance(), decider);
    Outcome outcome = decider.decide(decision -> decide(decision, command));
    if (outcome != Outcome.Done.DONE) {
      return outcome;
    }
    InstanceState moved = state.instances.get(command.instance());
    if (moved != null && !state.has(EngineFeature.SAFE_MOVES)) {
      decider.decideOrFail(moved, decision -> SingleMoves.resume(decision.draft(moved)));
    } else if (moved != null && !command.options().retry()) {
      new SafeMoves(state).resume(moved, decider);
    }
    return outcome;
  }

  private void decide(Decision decision, Command.MoveInstance command) {
    InstanceState instance = state.openOrFailed(command.instance());
    if (instance == null) {
      decision.answer(notFound(command));
      return;
    }
    // The definitions are added even if the move is refused.
    var added = state.definitions.planUnknown(command.definitions(), decision.context().index());
    decision.define(state.definitions, added);
    PlanAge age =
        state.definitions.ageAfterMove(
            instance.header, command.version(), Move.children(command), added);
    DefinitionTable.Use known =
        decision.context().definitions().get(instance.header.plan.workflow, command.version());
    boolean isMarked = known != null && isMarked(instance.header, command, known);
    TaggedFields fields = UpgradeMark.set(age.mark(instance.header.fields), isMarked);
    DefinitionTable.Use use = known == null ? null : known.at(fields);
    if (use == null || use.plan == null) {
      String why = use == null ? "is unknown" : "cannot be run: " + use.fault;
      decision.answer(refused(instance, command, "this version " + why));
      return;
    }
    Move move =
        new Move(
            command,
            instance,
            use.plan,
            state.instances.get(command.instance()) != null,
            age,
            isMarked);
    if (state.has(EngineFeature.SAFE_MOVES)) {
      new SafeMoves(state).decide(decision, move, added.keySet());
    } else {
      SingleMoves.decide(decision, state, move, added.keySet());
    }
  }

  /**
   * An instance gets the plan for which its new version is meant. The command cannot say this of a
   * version that the catalog has replaced.
   */
  private static boolean isMarked(
      InstanceHeader instance, Command.MoveInstance move, DefinitionTable.Use target) {
    boolean keepsVersions =
        instance.plan.version == move.version()
            && ChildWorkflows.of(instance.fields)
                .equals(ChildWorkflows.of(instance.fields.with(Move.children(move))));
    return keepsVersions
        ? UpgradeMark.isIn(instance.fields)
        : move.options().upgraded() || target.hasRunMarked();
  }

  public static Outcome notFound(Command.MoveInstance move) {
    return new Outcome.Rejection(
        Outcome.Reason.NOT_FOUND,
        "there is no open or failed workflow instance with the id " + move.instance());
  }

  public static Outcome refused(InstanceState instance, Command.MoveInstance move, String why) {
    return new Outcome.Rejection(
        Outcome.Reason.NOT_POSSIBLE, Move.refusal(instance, move.version(), why));
  }
}
