package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Test;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.testing.PlayedStory.InvalidTimeException;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.Trial;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the instances of a test with an expectation. */
record WorkflowExpectations(PlayedStory story) {

  /** An instance that does not meet an expectation. */
  private record Miss(Run run, Failure failure) {

    /** Adds what the engine says about the end of the instance. */
    Failure explained() {
      List<String> details = new ArrayList<>(failure.details());
      run.reason().ifPresent(it -> details.add("reason: " + it.text()));
      run.recorded().troubles().stream()
          .limit(PlayedStory.SHOWN_MAX)
          .forEach(it -> details.add("trouble: " + it.sentence()));
      return new Failure(failure.span(), failure.sentence(), details);
    }
  }

  /**
   * Returns the failure of an expectation; empty if it is met. If no instance meets it, the failure
   * shows the one with the fewest differences.
   */
  Optional<Failure> check(Expectation.Ended expected)
      throws MalformedMessage, InvalidTimeException {
    boolean isOpen = expected.ending() == Test.Ending.OPEN;
    long at = expected.at().isPresent() ? story.time(expected.at().get()) : story.script().end();
    List<Run> runs =
        story.runs().stream().filter(it -> it.workflow().equals(expected.workflow())).toList();
    List<Miss> failures = new ArrayList<>();
    for (Run run : runs) {
      check(expected, run, at).ifPresent(it -> failures.add(new Miss(run, it)));
    }
    int found = runs.size() - failures.size();
    Optional<Failure> incomplete = story.incomplete(expected.span(), isOpen ? at : Long.MAX_VALUE);
    if (expected.times().isPresent()) {
      return expected.times().get() == found
          ? incomplete
          : Optional.of(withNotes(miscounted(expected, runs, found), incomplete));
    }
    if (found > 0) {
      return Optional.empty();
    }
    String sentence =
        "expected workflow '" + expected.workflow() + "' to run, but no rule started it";
    return failures.stream()
        .min(Comparator.comparingInt(it -> it.failure.details().size()))
        .map(nearest -> withNotes(nearest.explained(), Optional.empty()))
        .or(
            () ->
                Optional.of(
                    withNotes(new Failure(expected.span(), sentence, List.of()), incomplete)));
  }

  private Failure withNotes(Failure failure, Optional<Failure> incomplete) {
    List<String> details = new ArrayList<>(failure.details());
    incomplete.map(Failure::sentence).ifPresent(details::add);
    details.addAll(story.notes());
    return new Failure(failure.span(), failure.sentence(), details);
  }

  private Failure miscounted(Expectation.Ended expected, List<Run> runs, int found) {
    String noun =
        expected.ending() == Test.Ending.STARTED
            ? "instance"
            : expected.ending().word() + " instance";
    return new Failure(
        expected.span(),
        "expected %s of workflow '%s'%s, found %d"
            .formatted(
                PlayedStory.count(expected.times().orElseThrow(), noun),
                expected.workflow(),
                expected.reason().map(it -> " with the reason '" + it + "'").orElse(""),
                found),
        runs.stream()
            .limit(PlayedStory.SHOWN_MAX)
            .map(run -> describe(run) + run.reason().map(it -> "; reason: " + it.text()).orElse(""))
            .toList());
  }

  private String describe(Run run) {
    String end =
        switch (run.trial()) {
          case Trial.Ended ended -> word(ended.ending()) + " at " + story.shown(run.until());
          case Trial.Refused _ -> "could not go on at " + story.shown(run.until());
          case Trial.Open _ -> "stays open";
        };
    return "an instance was created at " + story.shown(run.from()) + ", and " + end;
  }

  private Optional<Failure> check(Expectation.Ended expected, Run run, long at)
      throws MalformedMessage {
    boolean isOpen = expected.ending() == Test.Ending.OPEN;
    long until = isOpen ? at : Long.MAX_VALUE;
    if (run.trial() instanceof Trial.Refused(String why) && run.until() <= until) {
      return Optional.of(PlayedStory.couldNotRun(expected.span(), run, why));
    }
    if (run.trial() instanceof Trial.Open && !isOpen && expected.ending() != Test.Ending.STARTED) {
      return Optional.of(PlayedStory.couldNotRun(expected.span(), run, PlayedStory.stuck(run)));
    }
    List<String> details = new ArrayList<>();
    if (!isOpen) {
      details.addAll(result(expected, run));
    }
    details.addAll(state(expected, run, until));
    if (isOpen
        ? run.from() > at || run.until() <= at
        : expected.at().isPresent() && run.until() != at) {
      details.add(
          "expected %s at %s; %s"
              .formatted(expected.ending().word(), story.shown(at), describe(run)));
    }
    details.addAll(steps(expected, PlayedStory.ran(run, until)));
    String sentence =
        "workflow '"
            + expected.workflow()
            + (isOpen ? "' was not open as expected" : "' did not end as expected");
    return details.isEmpty()
        ? Optional.empty()
        : Optional.of(new Failure(expected.span(), sentence, details));
  }

  private List<String> result(Expectation.Ended expected, Run run) throws MalformedMessage {
    Trial.Ended ended =
        run.trial() instanceof Trial.Ended end
            ? end
            : new Trial.Ended(
                Test.Ending.OPEN, Value.Missing.MISSING, Optional.empty(), Optional.empty());
    Value.Fields output =
        ended.output() instanceof Value.Fields fields ? fields : TestExpressions.EMPTY;
    return Stream.concat(
            ending(expected, ended).stream(),
            ExpectationChecker.differences(
                    expected.expectedOutput(), story.expected(expected, run), output)
                .stream()
                .map(difference -> "output." + difference))
        .toList();
  }

  private List<String> state(Expectation.Ended expected, Run run, long at) throws MalformedMessage {
    if (!(story.expectedState(expected, run) instanceof Value.Fields wanted)) {
      return List.of();
    }
    Map.Entry<Long, Value> last = run.states().floorEntry(at);
    if (last != null && last.getValue() instanceof Value.Text(String error)) {
      return List.of(error);
    }
    Value.Fields found =
        last != null && last.getValue() instanceof Value.Fields it ? it : TestExpressions.EMPTY;
    return ExpectationChecker.differences(expected.expectedState(), wanted, found).stream()
        .map(difference -> "state." + difference)
        .toList();
  }

  private static List<String> steps(Expectation.Ended expected, List<String> ran) {
    return Stream.concat(
            expected.ran().stream()
                .filter(step -> !ran.contains(step))
                .map(step -> step + ": expected to run; " + shown(ran)),
            expected.notRun().stream()
                .filter(ran::contains)
                .map(step -> step + ": expected not to run; " + shown(ran)))
        .toList();
  }

  private static List<String> ending(Expectation.Ended expected, Trial.Ended ended) {
    String error =
        ended.error().map(e -> " with error '" + e.code() + "': " + e.sentence()).orElse("");
    if (expected.ending() != Test.Ending.STARTED && ended.ending() != expected.ending()) {
      return List.of(
          "expected " + expected.ending().word() + ", but it " + word(ended.ending()) + error);
    }
    if (expected.error().isPresent()
        && ended.error().filter(e -> e.is(expected.error().get())).isEmpty()) {
      String found = error.isEmpty() ? " without an error" : error;
      return List.of("expected error '" + expected.error().get() + "', but it ended" + found);
    }
    return expected.reason().stream()
        .filter(it -> ended.reason().filter(found -> found.is(it)).isEmpty())
        .map(
            it ->
                "expected the reason '%s', but it has %s"
                    .formatted(it, ended.reason().isEmpty() ? "none" : "another one"))
        .toList();
  }

  private static String word(Test.Ending ending) {
    return switch (ending) {
      case COMPENSATED -> "failed and was compensated";
      case CANCELLED -> "was cancelled";
      case COMPLETED, FAILED, OPEN, STARTED -> ending.word();
    };
  }

  private static String shown(List<String> ran) {
    return ran.isEmpty()
        ? "no task has run"
        : "tasks that have run: "
            + String.join(", ", ran.subList(0, Math.min(PlayedStory.SHOWN_MAX, ran.size())));
  }
}
