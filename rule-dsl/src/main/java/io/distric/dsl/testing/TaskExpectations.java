package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.testing.PlayedStory.InvalidTimeException;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the runs of a step, in all instances of a test, with an expectation. */
record TaskExpectations(PlayedStory story) {

  /**
   * The times at which runs count.
   *
   * @param at null: any
   * @param isComplete whether {@code at} lists all runs
   */
  private record Period(@Nullable List<Long> at, boolean isComplete, long after, long before) {

    boolean contains(long time) {
      return time >= after && time < before && (at == null || isComplete || at.contains(time));
    }
  }

  /** Returns the failure of an expectation; empty if it is met. */
  Optional<Failure> check(Expectation.Task expected) throws MalformedMessage, InvalidTimeException {
    Period period = period(expected);
    List<String> details = new ArrayList<>();
    List<Long> found = new ArrayList<>();
    List<Call> calls = new ArrayList<>();
    TaskOverlaps overlaps = new TaskOverlaps(story, expected);
    for (Run run : story.runs().stream().filter(it -> !it.child()).toList()) {
      for (StepRun step : run.steps()) {
        if (step.workflow().equals(expected.workflow()) && step.step().equals(expected.step())) {
          Map<String, Value> labels = story.labels(expected, run);
          List<String> notes = new ArrayList<>(differences(expected, run, step));
          notes.addAll(TaskOverlaps.differences(labels, step));
          if (notes.isEmpty()
              && period.contains(step.at())
              && overlaps.selects(step, labels, notes)) {
            found.add(step.at());
            calls.addAll(step.calls());
          }
          details.add(describe(step, notes));
        }
      }
    }
    found.sort(null);
    String fault = fault(expected, period, found);
    boolean counts = expected.times().isPresent() || period.isComplete;
    if (expected.effects().isPresent() && (fault == null || !counts)) {
      return effects(expected, calls);
    }
    Optional<Failure> incomplete = story.incomplete(expected.span(), period.before - 1);
    if (fault == null) {
      return incomplete
          .filter(_ -> counts)
          .or(
              () ->
                  found.isEmpty()
                      ? story.unstarted(expected.span(), expected.workflow())
                      : Optional.empty())
          .or(() -> found.isEmpty() ? overlaps.unproven(details) : Optional.empty());
    }
    List<String> lines =
        Stream.of(
                details.stream().limit(PlayedStory.SHOWN_MAX),
                incomplete.map(Failure::sentence).stream(),
                story.notes().stream())
            .flatMap(some -> some)
            .toList();
    return Optional.of(new Failure(expected.span(), fault, lines));
  }

  private Optional<Failure> effects(Expectation.Task expected, List<Call> calls) {
    List<Call> standing = calls.stream().filter(story.effects()::stands).toList();
    int wanted = expected.effects().orElseThrow();
    Optional<Failure> incomplete =
        story.incompleteFor(expected.span(), expected.workflow()::equals);
    if (incomplete.isPresent() || standing.size() == wanted) {
      return incomplete;
    }
    String sentence =
        "expected %s of task '%s.%s' to stand, found %d"
            .formatted(
                PlayedStory.count(wanted, expected.params().isEmpty() ? "effect" : "such effect"),
                expected.workflow(),
                expected.step(),
                standing.size());
    Stream<String> times =
        standing.stream()
            .limit(PlayedStory.SHOWN_MAX)
            .map(it -> "had an effect at " + story.shown(it.at()));
    return Optional.of(
        new Failure(
            expected.span(), sentence, Stream.concat(times, story.notes().stream()).toList()));
  }

  private Period period(Expectation.Task expected) throws MalformedMessage, InvalidTimeException {
    List<Long> at = null;
    boolean isList = false;
    long after = Long.MIN_VALUE;
    long before = Long.MAX_VALUE;
    for (Expr.Entry option : expected.timing()) {
      switch (option.key()) {
        case "after" -> after = story.time(option.value());
        case "before" -> before = story.time(option.value());
        case "at" -> {
          at = story.times(option.value()).stream().sorted().toList();
          isList = at.size() != 1 || option.value() instanceof Expr.ListOf;
        }
        default -> {}
      }
    }
    return new Period(at, isList && expected.times().isEmpty(), after, before);
  }

  private List<String> differences(Expectation.Task expected, Run run, StepRun step)
      throws MalformedMessage {
    if (expected.params().isEmpty()) {
      return List.of();
    }
    Value.Fields sent =
        step.params() instanceof Value.Fields fields ? fields : TestExpressions.EMPTY;
    return RequestExpectations.differences(expected.params(), story.expected(expected, run), sent);
  }

  private String describe(StepRun step, List<String> differences) {
    return Stream.concat(Stream.of("ran at " + story.shown(step.at())), differences.stream())
        .collect(Collectors.joining("; "));
  }

  private @Nullable String fault(Expectation.Task expected, Period period, List<Long> found) {
    String name = "task '" + expected.workflow() + "." + expected.step() + "'";
    if (period.isComplete && period.at != null) {
      return found.equals(period.at)
          ? null
          : "expected %s to run at %s, found %s".formatted(name, shown(period.at), shown(found));
    }
    if (expected.times().map(times -> times == found.size()).orElse(!found.isEmpty())) {
      return null;
    }
    String noun = expected.params().isEmpty() && expected.timing().isEmpty() ? "run" : "such run";
    String count =
        expected.times().map(times -> PlayedStory.count(times, noun)).orElse("at least 1 " + noun);
    return "expected %s of %s, found %d".formatted(count, name, found.size());
  }

  private List<String> shown(List<Long> times) {
    return times.stream().limit(PlayedStory.SHOWN_MAX).map(story::shown).toList();
  }
}
