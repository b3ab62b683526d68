package io.distric.workflow.state.ending;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.effects.RunPlace;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The points of no return that stop the undos of one end in one instance. They keep effects by the
 * order of the plan. The order of the results does not count, so no race decides about an undo.
 * Used once.
 */
final class Points {

  private final RecordedRun run;
  private final List<Point> points;
  private final Map<String, BitSet> followers = new TreeMap<>();
  private final Map<String, Optional<Point>> keepers = new TreeMap<>();

  Points(RecordedRun run, UndoPolicy policy, End end) {
    this(run, policy, end, run::points);
  }

  private Points(RecordedRun run, UndoPolicy policy, End end, Supplier<List<Point>> all) {
    this.run = run;
    this.points =
        policy.undoes()
            ? all.get().stream().filter(it -> policy.stopsAt(it, end)).toList()
            : List.of();
  }

  List<Point> all() {
    return points;
  }

  boolean areIn(String step) {
    return points.stream().anyMatch(it -> it.step().equals(step));
  }

  /** Returns a point that keeps the effects of a task, or null. */
  @Nullable Point keeping(String step) {
    return find(it -> it.step().equals(step)).or(() -> inOtherStep(step)).orElse(null);
  }

  /** Returns a point outside of a nested instance that keeps all its effects, or null. */
  @Nullable Point keeping(RunPlace place, boolean isCut) {
    return inOtherStep(place.step())
        .or(() -> find(it -> it.step().equals(place.step()) && keepsRun(it, place, isCut)))
        .orElse(null);
  }

  /** Returns a point in a later step or round than a place that runs again, or null. */
  static @Nullable Point behind(RecordedRun run, RunPlace place, UndoPolicy policy, End end) {
    return new Points(run, policy, end, () -> run.points(laterRuns(run, place))).behind(place);
  }

  /** Each failed element of a loop asks, so this does not read the other elements. */
  private static List<EndedRun> laterRuns(RecordedRun run, RunPlace place) {
    WorkflowPlan plan = run.plan();
    PlanNode step = run.node(place.step());
    if (plan == null || step == null) {
      return List.of();
    }
    Set<String> later =
        plan.followers(step.ordinal()).stream()
            .mapToObj(plan::node)
            .filter(
                it ->
                    it.work() instanceof PlanNode.RunNested
                        && (it.ordinal() != step.ordinal() || place.kind() == RunPlace.Kind.ROUND))
            .map(PlanNode::id)
            .collect(Collectors.toCollection(TreeSet::new));
    return later.isEmpty()
        ? List.of()
        : run.record().ended().list().stream()
            .filter(it -> later.contains(it.place().step()))
            .toList();
  }

  private @Nullable Point behind(RunPlace place) {
    return find(it ->
            it.step().equals(place.step())
                ? place.kind() == RunPlace.Kind.ROUND && it.last() > place.number()
                : follows(it.step(), place.step()) && !follows(place.step(), it.step()))
        .orElse(null);
  }

  private Optional<Point> inOtherStep(String step) {
    return keepers.computeIfAbsent(
        step, _ -> find(it -> !it.step().equals(step) && keepsStep(it, step)));
  }

  /** A wait and its block follow each other. If a move has removed one of two steps, it is kept. */
  private boolean keepsStep(Point point, String step) {
    return run.node(step) == null
        || run.node(point.step()) == null
        || follows(point.step(), step)
        || (!point.kind().isCommit() && !follows(step, point.step()));
  }

  /** A retry can go back into an element or a child, but not into a round or block that is over. */
  private boolean keepsRun(Point point, RunPlace place, boolean isCut) {
    boolean isOver = place.kind() == RunPlace.Kind.ROUND || place.kind() == RunPlace.Kind.BLOCK;
    if (!isCut && (isOver || point.first() == Point.WHOLE)) {
      return true;
    }
    PlanNode node = run.node(place.step());
    if (node != null && node.work() instanceof PlanNode.Foreach loop && loop.parallel() > 1) {
      return !point.kind().isCommit()
          && (point.first() != place.number() || point.last() != place.number());
    }
    return point.last() > place.number();
  }

  private boolean follows(String later, String earlier) {
    WorkflowPlan plan = run.plan();
    PlanNode first = run.node(earlier);
    PlanNode second = run.node(later);
    return plan != null
        && first != null
        && second != null
        && followers
            .computeIfAbsent(earlier, _ -> plan.followers(first.ordinal()))
            .get(second.ordinal());
  }

  private Optional<Point> find(Predicate<Point> test) {
    return points.stream().filter(test).findFirst();
  }
}
