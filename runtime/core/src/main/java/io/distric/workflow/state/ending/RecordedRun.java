package io.distric.workflow.state.ending;

import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.effects.Undoing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance as a verdict reads it. Immutable.
 *
 * @param plan null if a move has removed the step that has run it
 */
public record RecordedRun(@Nullable WorkflowPlan plan, EffectRecord record, ChildPlans children) {

  RecordedRun inner(EndedRun run) {
    return new RecordedRun(innerPlan(plan, run.place().step()), run.record(), children);
  }

  @Nullable PlanNode node(String step) {
    if (plan == null) {
      return null;
    }
    PlanNode named = plan.named(step);
    return named == null ? plan.withId(step) : named;
  }

  /** Returns whether an end has stopped the instance, and has left the decision to an outer one. */
  boolean isCut() {
    EndCause cause = record.cause();
    return cause != null && !cause.isDecided();
  }

  /** Returns whether only its {@code on_failure} is unfinished. */
  boolean hasFailedHandler() {
    return record.undoing() == Undoing.UNFINISHED
        && record.isHandled()
        && !record.hasFailedUndo()
        && record.ended().allMatch(it -> it.counts().unfinished() == 0);
  }

  /** Such a doubt is undone at once if its task fails before an end, so no point keeps it. */
  boolean isOptionalDoubt(Effect effect) {
    PlanNode node = node(effect.step());
    return node != null
        && node.optional()
        && effect.isInDoubt()
        && effect.equals(record.last(effect.step()));
  }

  /** Returns whether an effect without an undo may stay. That of a removed step may not. */
  boolean mayStay(String path) {
    List<String> steps = CountedEffects.steps(path);
    WorkflowPlan inner = plan;
    for (String step : steps.subList(0, steps.size() - 1)) {
      inner = innerPlan(inner, step);
    }
    PlanNode node = inner == null ? null : inner.named(steps.getLast());
    return node != null && node.mayStay();
  }

  private @Nullable WorkflowPlan innerPlan(@Nullable WorkflowPlan outer, String step) {
    PlanNode node = outer == null ? null : outer.named(step);
    return node == null ? null : node.innerPlan(children);
  }

  /** Returns its points of no return at any depth, for each policy and each end. */
  List<Point> points() {
    return points(record.ended().list());
  }

  /** Does the same, but looks only into some of its nested instances. */
  List<Point> points(List<EndedRun> runs) {
    List<Point> points = new ArrayList<>(record.points());
    for (Effect effect : record.own()) {
      if (effect.stands()
          && effect.undo() == null
          && !effect.is(Effect.ON_FAILURE)
          && !mayStay(effect.step())) {
        points.add(
            new Point(effect.step(), effect.isInDoubt() ? Point.Kind.DOUBT : Point.Kind.EFFECT));
      }
    }
    record
        .counted()
        .forEach(
            (path, effects) -> {
              if (effects.count() > 0 && !effects.onFailure() && !mayStay(path)) {
                List<String> steps = CountedEffects.steps(path);
                new Point(
                        steps.getFirst(),
                        Point.Kind.EFFECT,
                        steps.getLast(),
                        Point.WHOLE,
                        Point.WHOLE)
                    .mergeInto(points);
              }
            });
    for (EndedRun run : runs) {
      if (!run.place().onFailure()) {
        inner(run).pointsForOuter().forEach(it -> it.at(run.place()).mergeInto(points));
      }
    }
    return points;
  }

  /** An escalation counts only as far out as its end has not been decided. */
  private List<Point> pointsForOuter() {
    List<Point> points = points();
    points.removeIf(it -> it.kind() == Point.Kind.ESCALATION && !isCut());
    EndCause cause = record.cause();
    if (cause != null && cause.hasEscalated()) {
      points.add(
          new Point(
              Objects.requireNonNull(cause.requireEnd().reason()).name(), Point.Kind.ESCALATION));
    }
    return points;
  }

  /** Returns the id of a task with a contested effect, at any depth, or null. */
  @Nullable String contested() {
    return Stream.concat(
            record.own().stream().filter(Effect::isContested).map(Effect::step),
            record.ended().list().stream()
                .filter(run -> !run.place().onFailure())
                .flatMap(run -> Stream.ofNullable(inner(run).contested())))
        .findFirst()
        .orElse(null);
  }
}
