package io.distric.workflow.decide.effects;

import io.distric.dsl.value.Scope;
import io.distric.workflow.decide.effects.MovedRecords.Pair;
import io.distric.workflow.decide.values.UndoValues;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the requests without an answer that a moved instance sends again. With another key, such a
 * request could have its effect twice. With other parameters, its receiver could drop it. Used
 * once.
 */
final class MovedRequests {

  private final List<MoveEffect> repeated = new ArrayList<>();

  /** How a version changes a request. */
  private record Change(boolean body, boolean hasOwnKey, boolean key) {

    static Change of(
        Pair pair, Request sent, PlanNode old, Scope before, PlanNode node, Scope after) {
      boolean body =
          !IdempotencyKeys.effect(pair.old(), old.task(), before)
              .equals(IdempotencyKeys.effect(pair.moved(), node.task(), after));
      String own = IdempotencyKeys.own(node, after);
      boolean key =
          own == null
              ? body
              : !OwnKeys.isSentFor(pair.moved(), sent.key(), own)
                  && !own.equals(IdempotencyKeys.own(old, before));
      return new Change(body, node.task().idempotencyKey() != null, key);
    }
  }

  /** Returns the effects that an operator has chosen to repeat with another key. */
  List<MoveEffect> repeated() {
    return repeated;
  }

  /** Returns why the last request of a task refuses the move, or null. */
  @Nullable String ofTask(Pair pair, Effect effect, PlanNode old, PlanNode node) {
    TaskState task = pair.old().find(old.ordinal());
    boolean runsAgain =
        node.part() == Part.MAIN
            ? pair.continues() && (task == null || !task.isFinished(node))
            : task != null && !task.stage().ended();
    Request sent = effect.request();
    // A running attempt can be sent again with its old key, also if an earlier run has a result.
    boolean running = task != null && task.stage() == Stage.RUNNING;
    boolean inDoubt = sent.isInDoubt() && !effect.is(Effect.SUPERSEDED);
    if (!runsAgain || !(running || inDoubt) || MoveRefusals.onlyReads(node.task())) {
      return null;
    }
    Change change = Change.of(pair, sent, old, pair.old().scope(), node, pair.moved().scope());
    if (!change.body) {
      return inDoubt && change.key && sent.mayHaveEffect() ? otherKey(pair, node, sent) : null;
    }
    // With the old key and other parameters, an undo would not know which of them have counted.
    if (running || !change.hasOwnKey || (!change.key && node.undo() >= 0)) {
      return MoveRefusals.unknownEffectMessage(pair.old(), node)
          + ". Its key is '"
          + sent.key()
          + "'; another key makes a second effect";
    }
    if (change.key && sent.mayHaveEffect()) {
      String detail =
          "its request with the key '"
              + sent.key()
              + "' may have had its effect, and the new key makes a second one";
      repeated.add(new MoveEffect(MoveEffect.Kind.REPEAT, pair.prefix() + node.id(), detail));
    }
    return null;
  }

  /** Returns why the last request of an undo refuses the move, or null. */
  static @Nullable String ofUndo(Pair pair, Effect effect, Effect moved) {
    PlanNode old = UndoValues.undoOf(pair.old().plan(), effect);
    PlanNode undo = UndoValues.undoOf(pair.moved().plan(), moved);
    Request sent = old == null ? null : effect.requireUndo().request();
    if (old == null || undo == null || sent == null || !sent.isInDoubt()) {
      return null;
    }
    Scope before = UndoValues.scope(pair.old(), effect);
    Change change = Change.of(pair, sent, old, before, undo, UndoValues.scope(pair.moved(), moved));
    return change.key || (change.body && sent.open())
        ? otherKey(pair, undo, sent) + ", or undo it by hand and skip the step"
        : null;
  }

  private static String otherKey(Pair pair, PlanNode node, Request sent) {
    return MoveRefusals.step(pair.old(), node.id())
        + " may have had its effect with the key '"
        + sent.key()
        + "', and would be repeated with another key or other parameters; keep them";
  }
}
