package io.distric.dsl.explore;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.match.Matches;
import io.distric.dsl.testing.Playback;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The cases of the check {@code repeated} in which no task has a second effect. */
record Bookings(Application application, Experiment experiment) {

  List<Harm> harms() {
    List<Harm> harms = new ArrayList<>();
    if (experiment.depth() == 1 && experiment.change() instanceof Change.Repeated change) {
      experiment
          .played()
          .message(change.copy())
          .filter(copy -> followsAtOnce(change, copy))
          .ifPresent(copy -> copy.signals().forEach(it -> carried(it).ifPresent(harms::add)));
    }
    return harms;
  }

  /** A later copy can be a new event, and so can one of several equal messages in a minute. */
  private boolean followsAtOnce(Change.Repeated change, Playback.Message copy) {
    return !copy.rules().isEmpty()
        && experiment
            .played()
            .message(change.original())
            .filter(it -> copy.at() - it.at() <= Disturbances.SECOND)
            .isPresent()
        && experiment.expected().playback().messages().stream()
                .filter(it -> it.fields().equals(copy.fields()))
                .filter(
                    it ->
                        Math.abs(copy.at() - it.at()) <= Disturbances.MINUTE + Disturbances.SECOND)
                .count()
            == 1;
  }

  /** Finds a signal that a loop carries twice. The test says which values matter. */
  private Optional<Harm> carried(Matches.Signal signal) {
    String workflow = signal.workflow();
    Stage stage = experiment.stage();
    List<Expectation> values =
        stage.test().expectations().stream().filter(it -> hasValues(it, workflow)).toList();
    if (values.isEmpty()
        || !isCarried(signal)
        || !experiment.played().knows(workflow)
        || stage.meets(experiment.played().story(), values)
        || !stage.meets(experiment.expected().story(), values)) {
      return Optional.empty();
    }
    Rule rule = application.rule(signal);
    return Optional.of(
        new Harm(
            new Harm.Cause(Check.REPEATED, "rule " + rule.id()),
            new Harm.Subject(Exploration.Place.of(rule), List.of(rule.id(), workflow), 2),
            "A loop of '%s' takes both signals, which changes the values that the test expects."
                .formatted(workflow),
            Repetitions.window(rule) + Repetitions.WITH_ID,
            values));
  }

  private boolean isCarried(Matches.Signal signal) {
    return application.workflow(signal.workflow()).stream()
        .flatMap(it -> it.allSteps().stream())
        .filter(it -> it instanceof Step.Repeat loop && !loop.values().isEmpty())
        .flatMap(it -> Step.all(List.of(it)).stream())
        .anyMatch(it -> it instanceof Step.Wait wait && wait.signals().contains(signal.name()));
  }

  /** A copy can rightly shift an end, or add a round that ignores it. */
  private static boolean hasValues(Expectation expectation, String workflow) {
    return expectation instanceof Expectation.Ended it
        && it.workflow().equals(workflow)
        && (it.at().isEmpty() || it.ending() == Test.Ending.OPEN)
        && it.notRun().isEmpty()
        && !(it.expectedOutput().isEmpty() && it.expectedState().isEmpty());
  }
}
