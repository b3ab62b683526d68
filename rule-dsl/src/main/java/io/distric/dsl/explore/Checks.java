package io.distric.dsl.explore;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.testing.Failure;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies all checks to an experiment. */
record Checks(Application application, Repetitions repetitions) {

  List<Harm> harms(Experiment experiment) {
    List<Harm> harms =
        new ArrayList<>(
            switch (experiment.change()) {
              case Change.Repeated change -> repetitions.check(experiment, change);
              case Change.Stale change -> repetitions.check(experiment, change);
              case Change.Raced change -> repetitions.check(experiment, change);
              case Change.Spoiled change -> InvalidValues.check(application, experiment, change);
              case Change.Unavailable change -> fragile(experiment, change);
              case Change.Other _, Change.Untimely _ -> List.<Harm>of();
            });
    harms.addAll(repetitions.checkAny(experiment));
    harms.addAll(new Bookings(application, experiment).harms());
    // A refusal of the task shows the same leftovers, and does so also after it has got a retry.
    if (!(experiment.change() instanceof Change.Unavailable)) {
      harms.addAll(Leftovers.check(application, experiment));
    }
    // A leftover can also be in the undisturbed story, so its cure may not fit.
    String cure =
        harms.stream()
            .filter(it -> !it.cause().check().equals(Check.LEFTOVER.word()))
            .filter(it -> application.accepts(it).isEmpty())
            .map(Harm::cure)
            .findFirst()
            .orElseGet(() -> advice(experiment.change()));
    experiment
        .played()
        .playback()
        .violations()
        .forEach((always, failure) -> harms.add(violated(experiment, always, failure, cure)));
    return harms;
  }

  /**
   * The check {@code fragile}. Only a task that is not repeated counts, because a retry shifts
   * times.
   */
  private List<Harm> fragile(Experiment experiment, Change.Unavailable change) {
    Played played = experiment.played();
    TaskFacts task = application.task(change.task());
    String workflow = task.workflow().id();
    List<Call> calls = played.calls(task.name());
    if (calls.size() < change.call()
        || hasRetry(task)
        || task.options().isSet(Options.OPTIONAL)
        || task.options().isSet(Options.AT_MOST_ONCE)
        || task.workflow().taskDefaults().isSet(Options.AT_MOST_ONCE)
        || played
            .steps()
            .noneMatch(
                it -> it.failed() && it.calls().equals(List.of(calls.get(change.call() - 1))))) {
      return List.of();
    }
    Played expected = experiment.expected();
    if (!played.knows(workflow) || !expected.knows(workflow)) {
      return List.of();
    }
    List<Expectation> expectations = new ArrayList<>();
    String harm = "its effect is lost";
    for (Test.Ending ending :
        List.of(Test.Ending.COMPLETED, Test.Ending.COMPENSATED, Test.Ending.CANCELLED)) {
      int usual = expected.instances(workflow, ending);
      if (played.instances(workflow, ending) < usual) {
        expectations.add(Expectation.Ended.count(workflow, ending, usual, Optional.empty()));
        harm = "'%s' does not end as %s".formatted(workflow, ending.word());
      }
    }
    int rank = expectations.isEmpty() ? 1 : 0;
    List<TaskFacts> differing = repetitions.differing(played, expected);
    if (expectations.isEmpty() && differing.isEmpty()) {
      return List.of();
    }
    expectations.add(
        Harm.effectsAsIn(
            expected,
            differing.isEmpty() || differing.contains(task) ? task : differing.getFirst()));
    boolean hasOwn = task.options().retry().isPresent();
    String cure =
        hasOwn
            ? "let the 'retry' of this task repeat this error, or set at_most_once"
            : "write retry: { attempts: 5 } in the defaults of workflow '%s'".formatted(workflow);
    return List.of(
        new Harm(
            new Harm.Cause(Check.FRAGILE, hasOwn ? task.name() : workflow),
            new Harm.Subject(Exploration.Place.of(task), List.of(task.name(), workflow), rank),
            "The task has no retry, so " + harm + ".",
            cure,
            expectations));
  }

  /** Such a task ends after one attempt only because its instance is already stopping. */
  private static boolean hasRetry(TaskFacts task) {
    String code = TaskDisturbances.temporaryError(task);
    return task.options()
        .retry()
        .or(() -> task.workflow().taskDefaults().retry())
        .map(
            it ->
                it.attempts() > 1
                    && (task.isHttp()
                        || it.on().isEmpty()
                        || it.on().stream().anyMatch(named -> TaskError.selects(named, code))))
        .orElse(Application.isOn(task.workflow(), Options.AUTO_RETRY));
  }

  private static Harm violated(
      Experiment experiment, Expectation.Always always, Failure failure, String cure) {
    String condition = ExpressionPrinter.print(always.condition());
    Exploration.Place place =
        new Exploration.Place(
            DeclarationKind.TEST, experiment.stage().test().name(), always.span());
    return new Harm(
        new Harm.Cause(Harm.ALWAYS, condition),
        new Harm.Subject(place, List.of(condition), 0),
        "The condition is not true: " + String.join("; ", failure.details()) + ".",
        cure,
        List.of(always));
  }

  private static String advice(Change change) {
    return switch (change) {
      case Change.Repeated _ ->
          "give the message an id, or let its rule ignore the copies that a window counts";
      case Change.Stale _ -> Repetitions.WITHOUT_KEEP;
      case Change.Raced _ ->
          "decide in a window, or in one instance for each key, and not by a live row";
      case Change.Spoiled it ->
          "declare '%s' in a 'message', so that nodes refuse other values"
              .formatted(String.join(".", it.field()));
      case Change.Unavailable it ->
          "give task '%s' a retry, and let the steps that depend on it wait for it"
              .formatted(it.task());
      case Change.Untimely _ -> "handle this order of events";
      case Change.Other it -> it.advice();
    };
  }
}
