package io.distric.workflow.decide.flow;

import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.SuspectTurn;
import io.distric.workflow.state.steps.TaskState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the task that has caused the loss of a worker. The suspects are the lost tasks that
 * have lost a worker before. They are divided into two teams, and the other lost tasks form a
 * third. The teams take turns, so each further loss halves the suspects. Only a single suspect
 * fails.
 *
 * <p>A turn lasts about twice as long as the lost attempts did, so that long tasks do not keep the
 * others waiting. An attempt that has outlived its turn is probably healthy. It is a suspect only
 * if no other is.
 */
public final class Suspects {

  /** Judges as older engine levels do: each lost task counts its losses by itself. */
  public static final Suspects UNDIVIDED = new Suspects(Collections.emptySortedMap(), false, false);

  private static final long WATCH_MILLIS_MIN = 1000;

  /** A turn grows beyond this time only if shorter ones have not shown the cause. */
  private static final long WATCH_MILLIS_USUAL = 30_000;

  /**
   * The losses in a row as the single suspect after which a task fails, if it ran alone at last.
   */
  private static final int LOSSES_ALONE = 2;

  /** The same if other tasks ran beside it, each of which can have caused its first loss. */
  private static final int LOSSES_IN_COMPANY = 5;

  private static final long BYSTANDERS = 0;

  private final Map<UUID, SuspectTurn> turns;
  private final boolean divides;
  private final boolean ranAlone;

  private Suspects(Map<UUID, SuspectTurn> turns, boolean divides, boolean ranAlone) {
    this.turns = turns;
    this.divides = divides;
    this.ranAlone = ranAlone;
  }

  /**
   * Divides the tasks that ran on one lost worker.
   *
   * @param lost by their ids, the oldest first
   * @param loss a number that no other loss has
   */
  public static Suspects of(SequencedMap<UUID, TaskState> lost, long loss, long now) {
    List<UUID> suspects =
        lost.keySet().stream()
            .filter(id -> Objects.requireNonNull(lost.get(id)).redeliveries() > 0)
            .toList();
    if (suspects.isEmpty()) {
      return new Suspects(Collections.emptySortedMap(), true, lost.size() == 1);
    }
    List<UUID> inTurn =
        suspects.stream()
            .filter(id -> !hasOutlivedTurn(Objects.requireNonNull(lost.get(id))))
            .toList();
    List<UUID> divided = inTurn.isEmpty() ? suspects : inTurn;
    Map<UUID, Long> teams = new TreeMap<>();
    for (int i = 0; i < divided.size(); i++) {
      teams.put(divided.get(i), Mix.mix(loss, 2 * i < divided.size() ? 1 : 2));
    }
    long group =
        lost.values().stream()
            .map(TaskState::turn)
            .filter(Objects::nonNull)
            .mapToLong(SuspectTurn::group)
            .min()
            .orElse(loss);
    Map<UUID, SuspectTurn> all = new TreeMap<>();
    lost.forEach(
        (id, task) -> {
          SuspectTurn old = task.turn();
          int singleLosses =
              divided.equals(List.of(id)) ? (old == null ? 0 : old.singleLosses()) + 1 : 0;
          long watchMillis = watchMillis(task, now, inTurn.isEmpty() && teams.containsKey(id));
          all.put(
              id,
              new SuspectTurn(
                  group, teams.getOrDefault(id, BYSTANDERS), watchMillis, singleLosses));
        });
    return new Suspects(all, true, lost.size() == 1);
  }

  private static boolean hasOutlivedTurn(TaskState task) {
    Scheduling values = task.scheduling();
    return values != null && values.turn() != null && !values.isWatched();
  }

  private static long watchMillis(TaskState task, long now, boolean isUnlimited) {
    SuspectTurn old = task.turn();
    long grown = old == null ? 0 : old.watchMillis() * (hasOutlivedTurn(task) ? 2 : 1);
    long max = isUnlimited ? Long.MAX_VALUE : Math.max(WATCH_MILLIS_USUAL, grown);
    return Math.clamp(2 * (now - task.startedAt()), WATCH_MILLIS_MIN, max);
  }

  /** Returns the place of a lost task, or null if no task is suspected. */
  @Nullable SuspectTurn of(UUID task) {
    return turns.get(task);
  }

  /** Returns whether a lost task has to fail. */
  boolean convicts(TaskState task, @Nullable SuspectTurn turn, int redeliveriesMax) {
    if (task.redeliveries() < redeliveriesMax) {
      return false;
    }
    if (!divides || redeliveriesMax == 0) {
      return true;
    }
    int needed = ranAlone ? Math.min(LOSSES_ALONE, redeliveriesMax) : LOSSES_IN_COMPANY;
    return turn != null && turn.singleLosses() >= needed;
  }

  /** Returns the end of the error's message, which says why a task that fails is suspected. */
  String evidence(TaskState task, @Nullable SuspectTurn turn) {
    if (turn == null) {
      return "";
    }
    return "; the task has probably caused this: it has lost "
        + (task.redeliveries() + 1)
        + " workers, the last "
        + turn.singleLosses()
        + " as the only suspect. Look for a crash or a lack of memory in the worker's log";
  }
}
