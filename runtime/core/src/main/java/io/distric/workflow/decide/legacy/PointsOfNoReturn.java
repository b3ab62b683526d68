package io.distric.workflow.decide.legacy;

import io.distric.command.EngineFeature;
import io.distric.dsl.order.Unnamed;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.instance.Phase;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the steps that an instance may undo by itself. The order of the plan decides, and not that
 * of the results, so parallel tasks give the same outcome in each run.
 *
 * <p>A commit, and the failure of a loop with {@code keep_going}, keep the steps before them. With
 * {@code auto_undo}, a <em>lasting</em> effect keeps all steps that do not wait for it: it stands,
 * has no undo, and its step is not optional. A loop, block or child that contains such a point is
 * kept as a whole.
 */
final class PointsOfNoReturn {
  private static final String COMMITTED = "a commit was passed";
  private static final String KEPT_GOING = "a loop with keep_going has failed";

  private final ChildPlans children;

  /** Whether lasting effects are points of no return. */
  private final boolean automatic;

  /**
   * A point of no return.
   *
   * @param step id of the step that is the point, or contains it
   */
  private record Point(String step, boolean isCommit, String why) {}

  private PointsOfNoReturn(ChildPlans children, boolean automatic) {
    this.children = children;
    this.automatic = automatic;
  }

  /** Returns the record of an instance that begins to compensate, with its limit if it has one. */
  static EffectRecord limited(InstanceDraft instance) {
    EffectRecord record = instance.record();
    if (!instance.has(EngineFeature.SAFE_DEFAULTS)) {
      return record;
    }
    PointsOfNoReturn points = new PointsOfNoReturn(instance.scope(), isAutomatic(instance));
    String later = Causes.isUndoneByWait(instance) ? null : points.outside(instance);
    if (later == null && !Causes.isUndoneByWait(instance)) {
      UndoLimit contested = points.contested(instance);
      if (contested != null) {
        return record.with(contested);
      }
    }
    if (later == null && points.automatic) {
      later = points.beside(instance, !Causes.isCancelled(instance));
    }
    if (later == null) {
      record = ContestedRuns.withoutSettledLimits(record);
    }
    return later == null
        ? points.limit(instance.plan(), record, hasUndosAround(instance) || failsForRetry(instance))
        : record.with(new UndoLimit(later, List.of()));
  }

  /** A contested effect also keeps the effects of the instances that its failure cancels. */
  private @Nullable UndoLimit contested(InstanceDraft instance) {
    String why = Refusals.contestedIn(instance.record());
    if (why != null) {
      return new UndoLimit(why, List.of(), List.of(), true);
    }
    InstanceDraft outer = Causes.isCancelled(instance) ? outer(instance) : null;
    while (why == null && outer != null) {
      why = Refusals.areHandledIn(outer) ? ContestedRuns.contestedAround(outer) : null;
      // If a stop has cancelled the instance, no failure further out is the cause.
      outer = Causes.isStopping(outer) ? null : outer(outer);
    }
    if (why == null) {
      return null;
    }
    // A point of the instance itself has to outlast the doubt.
    String point =
        obstacle(instance.plan(), ContestedRuns.withoutLimitsForDoubt(instance.record()));
    return new UndoLimit(
        Objects.requireNonNullElse(point, why), List.of(), List.of(), point == null);
  }

  /**
   * Returns the record of an instance whose stop has become the failure of a loop. It keeps all
   * steps, because the stop would also end those that a retry has to run again.
   */
  static EffectRecord keptWhole(InstanceDraft instance) {
    return instance.record().with(new UndoLimit(KEPT_GOING, List.of()));
  }

  /**
   * Returns a point behind a nested instance that runs again after {@code retry --from}, or null.
   */
  private @Nullable String outside(InstanceDraft nested) {
    InstanceDraft outer = outer(nested);
    RunPlace place = nested.record().place();
    if (outer == null || place == null) {
      return null;
    }
    EffectRecord record = outer.record();
    if (record.ended().get(place) == null) {
      return null;
    }
    int ordinal = Objects.requireNonNull(nested.header().nesting).ordinal();
    BitSet behind = outer.plan().followers(ordinal);
    behind.clear(ordinal);
    Stream<Point> inLaterSteps =
        points(outer.plan(), record).stream()
            .filter(
                it -> {
                  PlanNode at = node(outer.plan(), it.step);
                  return at != null && behind.get(at.ordinal());
                });
    Stream<Point> inLaterRounds =
        record.ended().list().stream()
            .filter(
                run ->
                    place.kind() == RunPlace.Kind.ROUND
                        && run.place().step().equals(place.step())
                        && run.place().number() > place.number())
            .flatMap(run -> points(nested.plan(), run.record()).stream());
    Point first = Stream.concat(inLaterSteps, inLaterRounds).findFirst().orElse(null);
    return first == null ? outside(outer) : first.why;
  }

  /**
   * Returns a point in another branch of an outer instance that ends too, or null.
   *
   * @param fails whether the nested instance is going to fail its step
   */
  private @Nullable String beside(InstanceDraft nested, boolean fails) {
    InstanceDraft outer = outer(nested);
    RunPlace place = nested.record().place();
    PlanNode own = outer == null || place == null ? null : node(outer.plan(), place.step());
    if (outer == null || own == null || !isAutomatic(outer)) {
      return null;
    }
    boolean failsOuter = fails && !own.optional();
    if (failsOuter || (outer.error() != null && !Causes.isStopping(outer))) {
      for (Point point : points(outer.plan(), outer.record())) {
        if (!point.step.equals(own.id()) && keptBy(outer.plan(), point).test(own.id())) {
          return point.why;
        }
      }
    }
    return beside(outer, failsOuter || (outer.error() != null && outer.failedTask() >= 0));
  }

  /** Limits a workflow that has ended, and compensates by its own setting. */
  static EffectRecord limited(EffectRecord record, WorkflowPlan plan, ChildPlans children) {
    return new PointsOfNoReturn(children, plan.undoesUpToPoints()).limit(plan, record, false);
  }

  /** Does the same for the steps that an {@code undo_on} undoes. */
  static EffectRecord limitedByCommits(
      EffectRecord record, WorkflowPlan plan, ChildPlans children) {
    // An earlier failure can have stopped at a lasting effect.
    EffectRecord open = record.mapAll(it -> it.undoing() == Undoing.NONE ? it.withoutLimit() : it);
    return new PointsOfNoReturn(children, false).limit(plan, open, false);
  }

  /** Returns whether an instance with a record would keep some of its effects. */
  static boolean wouldKeep(InstanceDraft instance, EffectRecord record) {
    return instance.has(EngineFeature.SAFE_DEFAULTS)
        && new PointsOfNoReturn(instance.scope(), isAutomatic(instance))
                .obstacle(instance.plan(), record)
            != null;
  }

  /** Returns whether an instance fails inside a loop with {@code keep_going}. */
  private static boolean failsForRetry(InstanceDraft nested) {
    InstanceDraft outer = Causes.isCancelled(nested) ? null : outer(nested);
    return outer != null
        && (keepsGoing(outer.node(Objects.requireNonNull(nested.header().nesting).ordinal()))
            || failsForRetry(outer));
  }

  private static boolean keepsGoing(PlanNode node) {
    return node.work() instanceof PlanNode.Foreach loop && loop.keepGoing() > 0;
  }

  /** The record names only the step that is or contains a commit. */
  private String whyCommitted(@Nullable PlanNode step) {
    List<PlanNode> inside = step == null ? List.of() : step.inside(children);
    return step != null
            && (keepsGoing(step) || inside.stream().anyMatch(PointsOfNoReturn::keepsGoing))
            && inside.stream().noneMatch(it -> it.unnamed() == Unnamed.COMMIT)
        ? KEPT_GOING
        : COMMITTED;
  }

  private static boolean hasUndosAround(InstanceDraft nested) {
    InstanceDraft outer = outer(nested);
    return outer != null
        && isAutomatic(outer)
        && (outer.record().counts().hasUndos() || hasUndosAround(outer));
  }

  /** Returns the instance whose compensation can include a nested one, or null. */
  private static @Nullable InstanceDraft outer(InstanceDraft nested) {
    Nesting nesting = nested.header().nesting;
    InstanceState state = nesting == null ? null : nested.decision().instances.get(nesting.outer());
    return state == null || state.phase == Phase.ON_FAILURE ? null : nested.decision().view(state);
  }

  /** The innermost workflow that asks for undos decides, unless an {@code undo_on} orders them. */
  private static boolean isAutomatic(InstanceDraft instance) {
    InstanceDraft outer = instance.plan().compensates ? null : outer(instance);
    return (outer == null ? instance.plan().undoesUpToPoints() : isAutomatic(outer))
        && !Causes.isUndoneByWait(instance);
  }

  /**
   * Returns the record with its limit, if it has one.
   *
   * @param keepsOthers whether each point keeps effects of an outer instance. The run then keeps
   *     its steps too, so that a retry does not repeat the point
   */
  private EffectRecord limit(WorkflowPlan plan, EffectRecord record, boolean keepsOthers) {
    if (record.undoing() != Undoing.NONE || record.limit() != null) {
      return record;
    }
    List<Point> points = points(plan, record);
    if (points.isEmpty()) {
      return record;
    }
    String why = keepsOthers ? points.getFirst().why : obstacle(plan, record);
    if (why == null) {
      return record;
    }
    Set<String> steps = undoable(record);
    points.forEach(point -> steps.removeIf(keptBy(plan, point)));
    return record.with(new UndoLimit(why, List.copyOf(steps)));
  }

  /** Returns why a run cannot be undone completely, or null. */
  private @Nullable String obstacle(@Nullable WorkflowPlan plan, EffectRecord record) {
    Set<String> undoable = undoable(record);
    List<Point> points = points(plan, record);
    for (Point point : points) {
      if (point.isCommit
          || undoable.stream().filter(it -> !it.equals(point.step)).anyMatch(keptBy(plan, point))) {
        return point.why;
      }
    }
    for (Point point : points) {
      String why = undoable.contains(point.step) ? obstacleInside(plan, record, point.step) : null;
      if (why != null) {
        return why;
      }
    }
    return null;
  }

  /** Looks at each run of a step. A lasting effect also keeps the earlier rounds or elements. */
  private @Nullable String obstacleInside(
      @Nullable WorkflowPlan plan, EffectRecord record, String step) {
    WorkflowPlan inner = inner(plan, step);
    // Counted effects have lost their order, so each of them can be the last one.
    String later =
        counted(plan, record).stream()
            .filter(it -> it.step.equals(step))
            .map(Point::why)
            .findFirst()
            .orElse(null);
    List<EndedRun> runs =
        record.ended().list().stream()
            .filter(run -> run.place().step().equals(step))
            .sorted(Comparator.comparingInt(run -> run.place().number()))
            .toList();
    for (EndedRun run : runs.reversed()) {
      if (run.counts().hasUndos()) {
        String why = later == null ? obstacle(inner, run.record()) : later;
        if (why != null) {
          return why;
        }
      }
      if (later == null) {
        later = points(inner, run.record()).stream().map(Point::why).findFirst().orElse(null);
      }
    }
    return null;
  }

  private List<Point> points(@Nullable WorkflowPlan plan, EffectRecord record) {
    Set<Point> points = new LinkedHashSet<>();
    record
        .commits()
        .forEach(step -> points.add(new Point(step, true, whyCommitted(node(plan, step)))));
    for (Effect effect : record.own()) {
      if (effect.stands()
          && effect.undo() == null
          && !effect.is(Effect.ON_FAILURE)
          && lasts(plan, effect.step())) {
        points.add(lasting(effect.step(), effect.step(), effect.request().isCertain()));
      }
    }
    for (EndedRun run : record.ended().list()) {
      if (!run.place().onFailure()) {
        String step = run.place().step();
        UndoLimit limit = run.record().limit();
        if (limit != null) {
          // The run has stopped at its own point, and a retry must be able to continue it.
          points.add(new Point(step, true, limit.point()));
        }
        points(inner(plan, step), run.record())
            .forEach(it -> points.add(new Point(step, it.isCommit, it.why)));
      }
    }
    points.addAll(counted(plan, record));
    return List.copyOf(points);
  }

  private List<Point> counted(@Nullable WorkflowPlan plan, EffectRecord record) {
    List<Point> points = new ArrayList<>();
    record
        .counted()
        .forEach(
            (path, effects) -> {
              List<String> steps = CountedEffects.steps(path);
              WorkflowPlan inner = plan;
              for (String step : steps.subList(0, steps.size() - 1)) {
                inner = inner(inner, step);
              }
              if (effects.count() > 0 && !effects.onFailure() && lasts(inner, steps.getLast())) {
                points.add(lasting(steps.getFirst(), steps.getLast(), true));
              }
            });
    return points;
  }

  private static Point lasting(String step, String task, boolean certain) {
    return new Point(
        step,
        false,
        "'" + task + "' has no undo, and " + (certain ? "has" : "may have") + " had its effect");
  }

  /** The effect of a step that a move has removed lasts too. */
  private boolean lasts(@Nullable WorkflowPlan plan, String step) {
    PlanNode node = node(plan, step);
    return automatic && (node == null || !node.optional());
  }

  /** Returns the ids of the steps in which effects with an undo stand. */
  private static Set<String> undoable(EffectRecord record) {
    Set<String> steps = new TreeSet<>();
    record.own().stream()
        .filter(it -> it.awaitsUndo() || it.hasFailedUndo())
        .forEach(it -> steps.add(CountedEffects.steps(it.step()).getFirst()));
    record.ended().list().stream()
        .filter(it -> !it.place().onFailure() && it.counts().hasUndos())
        .forEach(it -> steps.add(it.place().step()));
    return steps;
  }

  /** Tells the steps that a point keeps. If a move has removed one of the two, the step is kept. */
  private static Predicate<String> keptBy(@Nullable WorkflowPlan plan, Point point) {
    PlanNode at = node(plan, point.step);
    if (plan == null || at == null) {
      return _ -> true;
    }
    BitSet behind = plan.followers(at.ordinal());
    return step -> {
      PlanNode node = plan.named(step);
      return node == null
          || node.ordinal() == at.ordinal()
          || (!behind.get(node.ordinal())
              && (!point.isCommit || plan.followers(node.ordinal()).get(at.ordinal())));
    };
  }

  private @Nullable WorkflowPlan inner(@Nullable WorkflowPlan plan, String step) {
    PlanNode node = node(plan, step);
    return node == null ? null : node.innerPlan(children);
  }

  private static @Nullable PlanNode node(@Nullable WorkflowPlan plan, String step) {
    if (plan == null) {
      return null;
    }
    PlanNode named = plan.named(step);
    // A commit has no name.
    return named != null
        ? named
        : Stream.of(plan.nodes).filter(it -> it.id().equals(step)).findFirst().orElse(null);
  }
}
