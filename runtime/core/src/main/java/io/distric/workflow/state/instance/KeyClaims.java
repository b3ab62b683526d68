package io.distric.workflow.state.instance;

import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.collections.SortedTree;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.SuspectTurn;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Says which keys an attempt claims, and which must be free before a task starts. The one mechanism
 * serves {@code concurrency}, {@code exclusive}, undos that wait for their tasks, and the turns of
 * suspects. Keys are hashes. If two collide, tasks only wait for longer.
 */
public final class KeyClaims {

  /**
   * A condition for the start of a task.
   *
   * @param max the key must have fewer claims than this
   * @param team for a suspect, the key of its team; else 0. Its team can claim the key any number
   *     of times, but no other team may claim it
   */
  public record Need(Kind kind, long key, int max, long team) {

    /** Returns how many tasks with this need can start. */
    public int room(SortedTree<Long, Integer> claims) {
      int all = Objects.requireNonNullElse(claims.get(key), 0);
      if (team == 0) {
        return Math.max(0, max - all);
      }
      return all > Objects.requireNonNullElse(claims.get(team), 0) ? 0 : Integer.MAX_VALUE;
    }
  }

  /** Why a task has a need. */
  public enum Kind {
    CONCURRENCY,
    EXCLUSIVE,
    UNDO,
    SUSPECT
  }

  private KeyClaims() {}

  /** Returns the conditions for the start of a ready task. Most tasks have none. */
  public static List<Need> needs(InstanceHeader instance, int ordinal, TaskState task) {
    boolean isExclusive = instance.policy(ordinal).exclusive();
    boolean isUndo = instance.plan.node(ordinal).part() == PlanNode.Part.UNDO;
    Scheduling values = task.scheduling();
    if (!isExclusive && !isUndo && values == null) {
      return List.of();
    }
    List<Need> needs = new ArrayList<>(2);
    if (isExclusive) {
      needs.add(new Need(Kind.EXCLUSIVE, ofStep(Kind.EXCLUSIVE, instance, ordinal), 1, 0));
    }
    if (isUndo) {
      needs.add(new Need(Kind.UNDO, ofStep(Kind.UNDO, instance, ordinal), 1, 0));
    }
    if (values != null && values.max() > 0) {
      needs.add(new Need(Kind.CONCURRENCY, values.key(), values.max(), 0));
    }
    SuspectTurn turn = task.turn();
    if (turn != null) {
      needs.add(new Need(Kind.SUSPECT, turn.group(), 1, team(turn)));
    }
    return needs;
  }

  /** Returns the keys that a running attempt claims. */
  public static List<Long> ofRunning(Scheduling values) {
    List<Long> keys = new ArrayList<>(2);
    if (values.max() > 0) {
      keys.add(values.key());
    }
    SuspectTurn turn = values.turn();
    if (turn != null && values.isWatched()) {
      keys.addAll(List.of(turn.group(), team(turn)));
    }
    return keys;
  }

  /** Returns the keys that an attempt still claims after the engine has given it up. */
  public static List<Long> ofUnended(InstanceHeader instance, int ordinal, TaskState task) {
    List<Long> keys =
        new ArrayList<>(
            ofRunning(Objects.requireNonNullElse(task.scheduling(), Scheduling.NONE).with(null)));
    if (instance.policy(ordinal).exclusive()) {
      keys.add(ofStep(Kind.EXCLUSIVE, instance, ordinal));
    }
    return List.copyOf(keys);
  }

  /** Returns a key for one step. It stays the same after a move, and after a retry of its loop. */
  public static long ofStep(Kind kind, InstanceHeader instance, int ordinal) {
    String place = instance.nesting == null ? "" : String.valueOf(instance.idempotencyKey);
    return Mix.mix(
        Mix.mix(Mix.mix(instance.age(), kind.name()), place), instance.plan.node(ordinal).id());
  }

  private static long team(SuspectTurn turn) {
    return Mix.mix(turn.group(), turn.team()) | 1;
  }
}
