package io.distric.dsl.explore;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.explore.Experiment.Change;
import io.distric.dsl.explore.Story.Beat;
import io.distric.dsl.testing.LiteralValues;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Confined to one thread. Sends each signal of an instance before its start, at each later wait and
 * after its end. Answers to approvals follow their question, so they are left out.
 */
final class UntimelySignals {

  private static final int WAITS_MAX = 8;

  /** A mock answers after this time, so that its wait is open when the signal comes. */
  private static final Expr PATIENCE =
      LiteralValues.expression(new Value.Length(Duration.ofSeconds(2)));

  private final Application application;
  private final Reach reach;
  private final Experiment parent;
  private final Played played;
  private final Story story;
  private final Run run;
  private final List<Step.Wait> declared;

  /**
   * A signal for the instance.
   *
   * @param own the beat with which the story already sends it
   */
  private record Sent(String name, Test.Given given, Optional<Beat> own) {}

  private UntimelySignals(Application application, Reach reach, Experiment parent, Run run) {
    this.application = application;
    this.reach = reach;
    this.parent = parent;
    this.played = parent.played();
    this.story = played.story();
    this.run = run;
    this.declared = application.waits(run.workflow());
  }

  /** Returns the experiments for the first instance of each workflow. */
  static List<Experiment> of(Application application, Reach reach, Experiment parent) {
    Map<String, Run> firsts = new LinkedHashMap<>();
    parent.played().runs().forEach(it -> firsts.putIfAbsent(it.workflow(), it));
    return firsts.values().stream()
        .flatMap(it -> new UntimelySignals(application, reach, parent, it).derive().stream())
        .toList();
  }

  private List<Experiment> derive() {
    List<SignalSample> own = SignalSample.in(played);
    List<Experiment> all = new ArrayList<>();
    for (String name : names()) {
      Optional<SignalSample> inStory = find(own, name);
      Optional<SignalSample> sample = inStory.or(() -> find(reach.samples(), name));
      if (sample.isPresent()) {
        all.addAll(
            play(new Sent(name, sample.get().to(run.key()), inStory.map(SignalSample::beat))));
      } else if (!name.isEmpty() && !run.child() && !application.drops(run.workflow(), name)) {
        // The payload is a guess, so a story that uses it proves nothing.
        atWaits(new Sent(name, guessed(name), Optional.empty()), behindWaitsFor(name)).stream()
            .filter(it -> !it.unused().isEmpty())
            .forEach(all::add);
      }
    }
    return all;
  }

  /** The empty name stands for a cancellation. */
  private List<String> names() {
    Stream<String> signals =
        declared.stream()
            .filter(it -> !it.answer().isApproval())
            .flatMap(it -> it.signals().stream());
    return Stream.concat(signals.distinct(), Stream.of("")).toList();
  }

  private Optional<SignalSample> find(List<SignalSample> samples, String name) {
    return samples.stream()
        .filter(it -> it.workflow().equals(run.workflow()) && it.name().equals(name))
        .findFirst();
  }

  /** Returns the steps that start behind the last wait for a signal. */
  private List<StepRun> behindWaitsFor(String name) {
    return run.steps().reversed().stream()
        .takeWhile(
            it -> application.pause(it).filter(wait -> wait.signals().contains(name)).isEmpty())
        .toList()
        .reversed();
  }

  /** Returns a direct signal with the constant payload of a mock, or with none. */
  private Test.Given guessed(String name) {
    Test.Given given = Test.Given.of(SignalSample.direct(run.workflow(), name, run.key()));
    for (Test.Mock mock : story.mocks()) {
      if (mock.task().equals(name)
          && mock.answer() instanceof Test.Answer.Value(Expr.MapOf payload)
          && SubExpressions.deep(payload).stream().allMatch(UntimelySignals::isSpelled)) {
        return given.with(payload, Duration.ZERO, 1);
      }
    }
    return given;
  }

  private static boolean isSpelled(Expr expr) {
    return expr instanceof Expr.Literal
        || expr instanceof Expr.MapOf
        || expr instanceof Expr.ListOf;
  }

  /** A direct signal without an open instance is refused, so its sender knows. */
  private List<Experiment> play(Sent signal) {
    if (signal.given.direct().isPresent()) {
      return atWaits(signal);
    }
    return Stream.of(
            beforeStart(signal).stream(), atWaits(signal).stream(), afterEnd(signal).stream())
        .flatMap(it -> it)
        .toList();
  }

  private Optional<Experiment> beforeStart(Sent signal) {
    Story others = story.without(signal.own.map(it -> Set.of(it.id())).orElse(Set.of()));
    Sent moved = new Sent(signal.name, signal.given, Optional.empty());
    return others.beats().stream()
        .filter(
            it ->
                played.message(it.id()).filter(one -> one.position() == run.message()).isPresent())
        .findFirst()
        .map(start -> experiment(moved, others.before(start, signal.given), "before the start"));
  }

  private List<Experiment> atWaits(Sent signal) {
    return atWaits(signal, run.steps());
  }

  private List<Experiment> atWaits(Sent signal, List<StepRun> steps) {
    Map<String, StepRun> waits = new LinkedHashMap<>();
    steps.stream()
        .filter(it -> application.pause(it).filter(declared::contains).isPresent())
        .filter(it -> offset(it.at()) >= signal.own.map(Beat::at).orElse(0L))
        .filter(it -> it.at() < run.until() || !withPatience(it).equals(story))
        .forEach(it -> waits.putIfAbsent(it.name(), it));
    return reach.limited(List.copyOf(waits.values()), WAITS_MAX, "waits for a signal").stream()
        .map(
            wait ->
                experiment(
                    signal,
                    withPatience(wait).plus(signal.given, offset(wait.at()) + Disturbances.SECOND),
                    "during the wait '" + wait.step() + "'"))
        .toList();
  }

  private Story withPatience(StepRun wait) {
    List<String> signals = application.pause(wait).map(Step.Wait::signals).orElse(List.of());
    return new Story(
        story.beats(),
        story.mocks().stream()
            .map(
                it ->
                    (it.task().equals(wait.name()) || signals.contains(it.task()))
                            && it.takes().isEmpty()
                            && it.answer() instanceof Test.Answer.Value
                        ? it.taking(PATIENCE)
                        : it)
            .toList());
  }

  /** A dead letter keeps its signals for a repair. */
  private Optional<Experiment> afterEnd(Sent signal) {
    if (run.ending() == Test.Ending.OPEN || run.ending() == Test.Ending.FAILED) {
      return Optional.empty();
    }
    long time = offset(run.until()) + Disturbances.MINUTE;
    return Optional.of(experiment(signal, story.plus(signal.given, time), "after the end"));
  }

  private long offset(long time) {
    return Disturbances.wholeSeconds(parent.stage().offset(time));
  }

  private Experiment experiment(Sent signal, Story disturbed, String when) {
    String what = signal.name.isEmpty() ? "cancellation" : "signal '" + signal.name + "'";
    return parent.then(
        disturbed,
        story,
        new Change.Untimely(run.workflow(), signal.name),
        "%s %s for '%s' comes %s."
            .formatted(signal.own.isPresent() ? "Another" : "The", what, run.workflow(), when));
  }
}
