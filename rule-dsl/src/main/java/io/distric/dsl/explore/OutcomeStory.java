package io.distric.dsl.explore;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.explore.Outcome.Ending;
import io.distric.dsl.explore.Outcome.Label;
import io.distric.dsl.source.Span;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.TestRunner;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.testing.WorkflowTrials.Unused;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A story that leads to an outcome.
 *
 * @param instance the position of its instance in {@link InstanceOutcome#all}; -1 if the outcome is
 *     about a request
 */
record OutcomeStory(Outcome outcome, Experiment experiment, int instance) {

  /** The order does not depend on that of the files. */
  static final Comparator<OutcomeStory> SHORTEST_FIRST =
      Comparator.comparingInt((OutcomeStory it) -> it.experiment.depth())
          .thenComparing(it -> it.experiment.trouble())
          .thenComparingInt(it -> it.experiment.story().beats().size());

  /** An instance that is open this long after its last step counts as waiting for ever. */
  private static final Duration FOR_EVER = Duration.ofDays(3650);

  /**
   * Returns the outcomes of an experiment.
   *
   * @param undisturbed the story without its last disturbance
   */
  static List<OutcomeStory> all(
      Application application, Experiment experiment, Played undisturbed) {
    Played played = experiment.played();
    List<InstanceOutcome> instances = InstanceOutcome.all(application, played);
    List<OutcomeStory> all = new ArrayList<>();
    for (int i = 0; i < instances.size(); i++) {
      Run run = instances.get(i).run();
      List<Unused> unused =
          experiment.unused().stream()
              .filter(
                  it -> played.receiver(it).filter(own -> isIn(own, run, application)).isPresent())
              .toList();
      all.add(new OutcomeStory(instances.get(i).outcome(unused), experiment, i));
    }
    for (String workflow : played.playback().dropped()) {
      String option = application.workflow(workflow).flatMap(Workflow::otherInput).orElse("");
      Ending ending = option.equals("skip") ? Ending.DROPPED_REQUEST : Ending.KEPT_REQUEST;
      all.add(new OutcomeStory(new Outcome(workflow, ending, Map.of()), experiment, -1));
    }
    if (experiment.change() instanceof Change.Repeated
        || experiment.change() instanceof Change.Raced) {
      List<InstanceOutcome> usual = InstanceOutcome.all(application, undisturbed);
      for (String workflow :
          instances.stream().map(it -> it.run().workflow()).distinct().toList()) {
        List<String> twice = doneTwice(of(workflow, instances), of(workflow, usual));
        if (!twice.isEmpty()) {
          Outcome outcome =
              new Outcome(workflow, Ending.REPEATED_REQUEST, Map.of(Label.DONE_TWICE, twice));
          all.add(new OutcomeStory(outcome, experiment, -1));
        }
      }
    }
    return all;
  }

  /** A child has no row of its own, unless it is detached. */
  private static boolean isIn(Run receiver, Run run, Application application) {
    return receiver.child() && !application.isDetached(receiver.workflow())
        ? !run.child()
            && run.message() == receiver.message()
            && application.withStarted(run.workflow()).anyMatch(receiver.workflow()::equals)
        : receiver.equals(run);
  }

  private static List<InstanceOutcome> of(String workflow, List<InstanceOutcome> instances) {
    return instances.stream().filter(it -> it.run().workflow().equals(workflow)).toList();
  }

  /** A task counts if a further instance has run it, or if it has the same parameters again. */
  private static List<String> doneTwice(List<InstanceOutcome> found, List<InstanceOutcome> usual) {
    Map<String, Set<Call>> known = changes(usual);
    List<String> names = new ArrayList<>();
    changes(found)
        .forEach(
            (name, calls) -> {
              Set<Call> before = known.getOrDefault(name, Set.of());
              if (calls.size() > 1
                  && (copies(calls) > copies(before)
                      || (found.size() > usual.size() && calls.size() > before.size()))) {
                names.add(name);
              }
            });
    return names;
  }

  private static Map<String, Set<Call>> changes(List<InstanceOutcome> instances) {
    Map<String, Set<Call>> all = new LinkedHashMap<>();
    for (InstanceOutcome instance : instances) {
      instance
          .changes()
          .forEach(
              (name, calls) -> all.computeIfAbsent(name, _ -> new LinkedHashSet<>()).addAll(calls));
    }
    return all;
  }

  private static long copies(Set<Call> calls) {
    return calls.size() - calls.stream().map(Call::params).distinct().count();
  }

  /** Returns the story with the row that its outcome belongs to. */
  OutcomeStory in(Map<Outcome, Outcome> rows) {
    return new OutcomeStory(rows.getOrDefault(outcome, outcome), experiment, instance);
  }

  /** Returns the disturbances, or else the name of the test. */
  String cause() {
    return experiment.depth() == 0
        ? "As in the test \"" + experiment.stage().test().name() + "\"."
        : String.join(" ", experiment.sentences());
  }

  /** Returns what the instance has done; empty if the outcome is about a request. */
  String steps(Application application) {
    return instance < 0
        ? ""
        : InstanceOutcome.all(application, experiment.played()).get(instance).narration();
  }

  /** Counts the first steps that the story shares with its test; 0 if its cause names the test. */
  int lead(Application application) {
    if (experiment.depth() == 0) {
      return 0;
    }
    String steps = OutcomeTable.oneLine(steps(application));
    Played written = Experiment.written(experiment.stage()).played();
    return of(outcome.workflow(), InstanceOutcome.all(application, written)).stream()
        .mapToInt(it -> OutcomeTable.commonSteps(steps, OutcomeTable.oneLine(it.narration())))
        .max()
        .orElse(0);
  }

  /** Returns a test that plays the story, and expects its outcome. */
  Test test(Application application, TestRunner runner, Instant today) {
    List<Expectation> expected = expectations(application);
    // With 'always', a wait needs no mock.
    List<Expectation> patient = new ArrayList<>(expected);
    patient.add(new Expectation.Always(new Expr.Literal(Value.Bool.TRUE, Span.NONE), Span.NONE));
    List<Test> candidates =
        experiment.stage().beginnings().stream()
            .flatMap(at -> Stream.of(test(at, expected), test(at, patient)))
            .toList();
    return candidates.stream()
        .filter(it -> runner.passes(it, today))
        .findFirst()
        .orElse(candidates.getFirst());
  }

  private Test test(Optional<Instant> at, List<Expectation> expectations) {
    Story story = experiment.played().story();
    return new Test(
        outcome.text(),
        at,
        experiment.stage().test().rows(),
        story.givens(),
        story.mocks(),
        expectations,
        Comments.NONE,
        Span.NONE);
  }

  private List<Expectation> expectations(Application application) {
    Played played = experiment.played();
    List<InstanceOutcome> all = InstanceOutcome.all(application, played);
    List<InstanceOutcome> own =
        instance < 0 ? of(outcome.workflow(), all) : List.of(all.get(instance));
    List<Expectation> expected = new ArrayList<>();
    if (instance < 0 || outcome.ending() == Ending.UNKNOWN) {
      int started = played.instances(outcome.workflow(), Test.Ending.STARTED);
      expected.add(
          Expectation.Ended.count(
              outcome.workflow(), Test.Ending.STARTED, started, Optional.empty()));
    } else {
      expected.add(ended(played, own.getFirst().run()));
    }
    own.stream()
        .flatMap(InstanceOutcome::tasks)
        .distinct()
        .forEach(task -> expected.add(Harm.effectsAsIn(played, task)));
    played.playback().unused().stream()
        .map(it -> unused(it.workflow(), it.name()))
        .distinct()
        .forEach(expected::add);
    return expected;
  }

  /** Expects that a signal is lost, or for an empty name a cancellation. */
  static Expectation unused(String workflow, String name) {
    return name.isEmpty()
        ? new Expectation.Cancel(workflow, Optional.empty(), List.of(), true, Span.NONE)
        : new Expectation.Signal(
            workflow, name, List.of(), Optional.empty(), List.of(), true, Span.NONE);
  }

  private Expectation ended(Played played, Run run) {
    long last = played.steps().mapToLong(StepRun::at).max().orElse(run.from());
    Duration later = FOR_EVER.plusDays(Duration.ofMillis(experiment.stage().offset(last)).toDays());
    Optional<String> reason = run.reason().map(it -> Outcome.Why.of(it).texts().getFirst());
    return Expectation.Ended.count(
        run.workflow(),
        run.ending(),
        reason,
        (int)
            played.runs().stream()
                .filter(it -> it.workflow().equals(run.workflow()) && it.ending() == run.ending())
                .filter(
                    it ->
                        reason.isEmpty()
                            || it.reason().filter(own -> own.is(reason.get())).isPresent())
                .count(),
        Optional.of(LiteralValues.expression(new Value.Length(later)))
            .filter(_ -> run.ending() == Test.Ending.OPEN));
  }
}
