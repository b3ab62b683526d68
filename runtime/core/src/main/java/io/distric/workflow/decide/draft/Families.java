package io.distric.workflow.decide.draft;

import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.tables.InstanceTable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the family of an instance: the instance itself, and its nested instances at any depth.
 * Completed ones belong to it while they are kept for an undo. A move changes the whole family.
 */
public final class Families {

  /** Maximum number of nested instances in a move, which takes one log entry. */
  public static final int NESTED_MAX = 10_000;

  public static final String TOO_MANY =
      "it has more than "
          + NESTED_MAX
          + " elements, rounds and child workflows that run or may have to be undone";

  private Families() {}

  /**
   * Returns an instance and its nested ones, each after its outer one. Stops early if there are
   * more than a move allows.
   */
  public static List<InstanceState> of(InstanceState outermost, InstanceTable instances) {
    List<InstanceState> all = new ArrayList<>(List.of(outermost));
    for (int i = 0; i < all.size() && all.size() <= NESTED_MAX + 1; i++) {
      for (TaskState task : all.get(i).tasks) {
        all.addAll(nested(task, instances));
      }
    }
    return all;
  }

  /** Returns the instances that a step runs or holds. */
  public static List<InstanceState> nested(@Nullable TaskState task, InstanceTable instances) {
    NestedRuns runs = NestedRuns.of(task);
    if (runs == null) {
      return List.of();
    }
    List<UUID> ids = new ArrayList<>();
    runs.held().forEach(ids::add);
    ids.addAll(runs.open());
    return ids.stream().distinct().flatMap(id -> Stream.ofNullable(instances.get(id))).toList();
  }

  /** Returns whether a family is too large for a move. */
  public static boolean isTooLarge(InstanceState outermost, InstanceTable instances) {
    return of(outermost, instances).size() > NESTED_MAX + 1;
  }
}
