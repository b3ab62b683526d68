package io.distric.dsl.explore;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.TaskTraits;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Something that has gone wrong in one story.
 *
 * @param expectations fail in the story, and pass after the cure
 */
record Harm(
    Cause cause, Subject subject, String sentence, String cure, List<Expectation> expectations) {

  static final String ALWAYS = "always";

  /** Is equal for all harms with one cure. */
  record Cause(String check, String id) {
    Cause(Check check, String id) {
      this(check.word(), id);
    }
  }

  /**
   * The place to change.
   *
   * @param names the names with which {@code accept} can refer to it; the usual one first
   * @param rank among the harms of one cause, the report shows one with the lowest rank
   */
  record Subject(Exploration.Place place, List<String> names, int rank) {

    static Subject of(TaskFacts task) {
      return new Subject(Exploration.Place.of(task), List.of(task.name(), task.workflow().id()), 0);
    }

    static Subject of(Rule rule, TaskFacts task, int rank) {
      return new Subject(
          Exploration.Place.of(rule), List.of(rule.id(), task.workflow().id(), task.name()), rank);
    }
  }

  /** Expects a number of standing effects, among the runs with some parameters. */
  static Expectation effects(TaskFacts task, List<Expr.Entry> params, int number) {
    Expr.Entry option =
        new Expr.Entry("effects", new Expr.Literal(Value.Num.of(number), Span.NONE));
    return new Expectation.Task(
        task.workflow().id(), task.id(), params, Optional.empty(), List.of(option), Span.NONE);
  }

  /** Expects as many standing effects as another story has. */
  static Expectation effectsAsIn(Played other, TaskFacts task) {
    return effects(task, List.of(), other.standing(task.name()));
  }

  /** Returns the end of a cure, for a task that may have no effect at all. */
  static String readOnly(TaskFacts task) {
    boolean writes =
        task.owner().undo().isPresent()
            || task.isIdempotent(Value.Missing.MISSING)
            || TaskTraits.effect(task.type()) == TaskTraits.Effect.SENDS;
    return writes ? "" : "; if '%s' only reads, give it read_only: true".formatted(task.id());
  }

  static String time(long millis) {
    Duration all = Duration.ofMillis(millis);
    Duration hours = Duration.ofHours(all.toHours());
    return hours.isZero() || hours.equals(all)
        ? Times.spell(all)
        : Times.spell(hours) + " " + Times.spell(all.minus(hours));
  }
}
