package io.distric.dsl.explore;

import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.LastingEffects;
import io.distric.dsl.explore.Outcome.Ending;
import io.distric.dsl.explore.Outcome.Label;
import io.distric.dsl.explore.Outcome.Why;
import io.distric.dsl.testing.StoryEffects;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.testing.WorkflowTrials.Trial;
import io.distric.dsl.testing.WorkflowTrials.Trouble;
import io.distric.dsl.testing.WorkflowTrials.Unused;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the outcome of one instance, with its children, from a played story. Immutable. */
final class InstanceOutcome {

  /** The number of an element or a round in the place of a step. */
  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

  private final Application application;
  private final StoryEffects effects;
  private final Run run;

  /** The steps that have started, in written order. */
  private final List<Ran> started = new ArrayList<>();

  /**
   * A step, its name in the row, and its runs.
   *
   * @param caller the step that has started its workflow as a child
   */
  private record Ran(Step step, String shown, List<StepRun> runs, Optional<Ran> caller) {
    boolean has(StepRun.Stage stage) {
      return runs.stream().anyMatch(it -> it.stage() == stage);
    }
  }

  private InstanceOutcome(Application application, Played played, Run run) {
    this.application = application;
    this.effects = played.effects();
    this.run = run;
    add(
        application.workflow(run.workflow()).orElseThrow(),
        Optional.empty(),
        List.of(),
        run.steps().stream()
            .collect(Collectors.groupingBy(StepRun::name, HashMap::new, Collectors.toList())));
  }

  /** Returns the instances of a story. A child belongs to its parent, unless it is detached. */
  static List<InstanceOutcome> all(Application application, Played played) {
    return played.runs().stream()
        .filter(it -> !it.child() || application.isDetached(it.workflow()))
        .filter(it -> application.workflow(it.workflow()).isPresent())
        .map(it -> new InstanceOutcome(application, played, it))
        .toList();
  }

  /**
   * Adds the steps of a workflow, and takes their runs out of a map.
   *
   * @param callers the ids of the steps that have led to the workflow
   */
  private void add(
      Workflow workflow,
      Optional<Ran> caller,
      List<String> callers,
      Map<String, List<StepRun>> runs) {
    String prefix = caller.map(it -> prefix(workflow, it)).orElse("");
    for (Step step : workflow.allSteps()) {
      String name = workflow.id() + "." + step.id();
      List<StepRun> left = runs.getOrDefault(name, List.of());
      List<StepRun> own = left.stream().filter(it -> endAlike(it.callers(), callers)).toList();
      if (!own.isEmpty()) {
        runs.put(name, left.stream().filter(it -> !endAlike(it.callers(), callers)).toList());
        Ran ran = new Ran(step, prefix + Outcome.escaped(step.id()), own, caller);
        started.add(ran);
        if (step instanceof Step.Child child) {
          List<String> path = Stream.concat(callers.stream(), Stream.of(step.id())).toList();
          application
              .workflow(child.workflow())
              .ifPresent(it -> add(it, Optional.of(ran), path, runs));
        }
      }
    }
  }

  /** The callers of a run also have the steps that have led to a detached workflow. */
  private static boolean endAlike(List<String> one, List<String> other) {
    int size = Math.min(one.size(), other.size());
    return one.reversed().subList(0, size).equals(other.reversed().subList(0, size));
  }

  /** Two steps that call one child have different effects, such as a debit and a credit. */
  private String prefix(Workflow child, Ran caller) {
    return (application.isCalledTwice(child.id(), run.workflow())
            ? caller.shown
            : Outcome.escaped(child.id()))
        + ".";
  }

  Run run() {
    return run;
  }

  /**
   * Returns the outcome.
   *
   * @param unused the lost signals that were meant for this instance
   */
  Outcome outcome(List<Unused> unused) {
    Map<Label, List<String>> facts = new EnumMap<>(Label.class);
    Ending ending = ending();
    if (ending == Ending.KEPT_REQUEST) {
      return new Outcome(run.workflow(), ending, facts);
    }
    if (ending == Ending.UNKNOWN) {
      put(facts, Label.WITHOUT_MOCK, withoutMock());
      return new Outcome(run.workflow(), ending, facts);
    }
    List<StoryEffects.Dispute> disputes = effects.disputed(steps().toList(), run.recorded());
    put(facts, Label.UNKNOWN_TO_ENGINE, disputed(disputes, true));
    put(facts, Label.ASSUMED_BY_ENGINE, disputed(disputes, false));
    List<String> inEffect = inEffect(_ -> true);
    List<String> mayStay = inEffect(LastingEffects::mayStay);
    // The second effect of a step is worth a row of its own.
    mayStay.removeIf(it -> it.endsWith(Outcome.TWICE));
    boolean isHalfDone = ending == Ending.FAILED && !mayStay.containsAll(inEffect);
    List<Trouble> troubles = run.recorded().troubles();
    // A dead letter shows its effects to an operator, so they need not tell rows apart.
    if (troubles.stream().anyMatch(Trouble::isFailedUndo)) {
      put(facts, Label.TROUBLE, kinds(troubles.stream().filter(Trouble::isFailedUndo)));
    } else {
      put(facts, Label.TROUBLE, kinds(troubles.stream()));
      if (isHalfDone) {
        facts.put(Label.UNDONE, undone());
      }
    }
    boolean showsAll = ending != Ending.FAILED || facts.containsKey(Label.UNKNOWN_TO_ENGINE);
    if (showsAll) {
      put(facts, Label.RECEIVED, signals((ran, name) -> ran.signal().equals(Optional.of(name))));
      put(facts, Label.SKIPPED, names(this::isSkipped));
    }
    if (showsAll || (!isHalfDone && troubles.isEmpty())) {
      facts.put(Label.IN_EFFECT, inEffect);
      put(facts, Label.PERHAPS, mayStay);
    }
    put(facts, Label.UNUSED, shown(unused, it -> it.at() <= run.until()));
    put(facts, Label.UNUSED_AFTER_END, shown(unused, it -> it.at() > run.until()));
    if (ending == Ending.WAITS_FOR_EVER) {
      put(facts, Label.WAITING_FOR, signals((ran, _) -> waitsWithoutLimit(ran)));
    }
    Why why = run.reason().map(Why::of).orElse(Why.NONE);
    return new Outcome(run.workflow(), ending, why, facts);
  }

  private static List<String> shown(List<Unused> signals, Predicate<Unused> chosen) {
    return signals.stream()
        .filter(chosen)
        .map(it -> it.name().isEmpty() ? "a cancellation" : Outcome.escaped(it.name()))
        .distinct()
        .sorted()
        .toList();
  }

  private static List<String> kinds(Stream<Trouble> troubles) {
    return troubles.map(it -> it.kind().replace('_', ' ')).distinct().sorted().toList();
  }

  private Ending ending() {
    return switch (run.ending()) {
      case COMPLETED -> Ending.COMPLETED;
      case COMPENSATED -> Ending.COMPENSATED;
      case CANCELLED -> Ending.CANCELLED;
      case FAILED -> isKeptRequest(run) ? Ending.KEPT_REQUEST : Ending.FAILED;
      case OPEN, STARTED ->
          run.trial() instanceof Trial.Refused ? Ending.UNKNOWN : Ending.WAITS_FOR_EVER;
    };
  }

  /** A step that starts a detached workflow can fail with the same code. */
  static boolean isKeptRequest(Run run) {
    return run.steps().isEmpty()
        && run.trial() instanceof Trial.Ended ended
        && ended.error().filter(it -> it.code().equals("input_differs")).isPresent();
  }

  private static void put(Map<Label, List<String>> facts, Label label, List<String> names) {
    if (!names.isEmpty()) {
      facts.put(label, names);
    }
  }

  private Stream<StepRun> steps() {
    return started.stream().flatMap(it -> it.runs.stream());
  }

  /** Returns the names of the steps of which a run passes a test. */
  private List<String> names(BiPredicate<Step, StepRun> test) {
    return started.stream()
        .filter(ran -> ran.runs.stream().anyMatch(it -> test.test(ran.step, it)))
        .map(Ran::shown)
        .toList();
  }

  private List<String> withoutMock() {
    return names((_, ran) -> ran.calls().stream().anyMatch(it -> it.source() == Call.Source.NONE));
  }

  private List<String> disputed(List<StoryEffects.Dispute> disputes, boolean stands) {
    return names((_, ran) -> disputes.contains(new StoryEffects.Dispute(ran, stands)));
  }

  /** Returns the signals for which a run of their wait passes a test. */
  private List<String> signals(BiPredicate<StepRun, String> test) {
    List<String> names = new ArrayList<>();
    for (Ran ran : started) {
      if (ran.step instanceof Step.Wait wait) {
        wait.signals().stream()
            .filter(name -> ran.runs.stream().anyMatch(it -> test.test(it, name)))
            .forEach(names::add);
      }
    }
    return names.stream().distinct().map(Outcome::escaped).toList();
  }

  private List<String> inEffect(Predicate<Step> chosen) {
    List<String> names = new ArrayList<>();
    for (Ran ran : started.stream().filter(it -> chosen.test(it.step)).toList()) {
      List<Long> counts = ran.runs.stream().map(it -> standing(ran.step, it)).toList();
      if (counts.stream().anyMatch(it -> it > 1)) {
        names.add(ran.shown + Outcome.TWICE);
      } else if (counts.contains(1L)) {
        names.add(ran.shown + (counts.contains(0L) || !isInEachElement(ran) ? Outcome.SOME : ""));
      }
    }
    return names;
  }

  /** The start of a detached workflow is an effect too, which nothing undoes. */
  private long standing(Step step, StepRun ran) {
    if (step instanceof Step.Detached) {
      return ran.stage() == StepRun.Stage.COMPLETED ? 1 : 0;
    }
    return effects.of(ran).stream().filter(effects::stands).count();
  }

  /** Returns whether the loops around a step have completed, and it has run in each element. */
  private boolean isInEachElement(Ran ran) {
    if (ran.caller
        .filter(it -> it.runs.size() > ran.runs.size() || !isInEachElement(it))
        .isPresent()) {
      return false;
    }
    StepRun first = ran.runs.getFirst();
    String shape = INDEX.matcher(first.place()).replaceAll("[]");
    for (Ran loop : started) {
      if (("." + shape).contains("." + loop.step.id() + "[]")
          && loop.caller.equals(ran.caller)
          && (loop.has(StepRun.Stage.OPEN) || loop.has(StepRun.Stage.FAILED))) {
        return false;
      }
    }
    Set<String> places = ran.runs.stream().map(StepRun::place).collect(Collectors.toSet());
    return steps()
        .filter(it -> it.workflow().equals(first.workflow()))
        .filter(it -> it.callers().equals(first.callers()))
        .map(StepRun::place)
        .allMatch(it -> places.contains(it) || !INDEX.matcher(it).replaceAll("[]").equals(shape));
  }

  private boolean isSkipped(Step step, StepRun ran) {
    return step.optional()
        && !(step instanceof Step.Wait)
        && ran.failed()
        && standing(step, ran) == 0;
  }

  private boolean waitsWithoutLimit(StepRun ran) {
    return ran.stage() == StepRun.Stage.OPEN
        && application.signalWait(ran).filter(it -> !it.timesOut()).isPresent();
  }

  private List<String> undone() {
    return names((_, ran) -> effects.of(ran).stream().anyMatch(it -> !effects.stands(it)));
  }

  /** Returns what the instance has done, as one line. */
  String narration() {
    Map<String, Step> steps = new HashMap<>();
    started.forEach(ran -> steps.put(ran.runs.getFirst().name(), ran.step));
    return new Narration(application, effects, run, steps).text();
  }

  /** Returns the tasks that have been called, and can change something. */
  Stream<TaskFacts> tasks() {
    return steps()
        .filter(it -> !it.calls().isEmpty())
        .filter(it -> StoryEffects.canChange(application.task(it.name()), it.params()))
        .map(StepRun::name)
        .distinct()
        .map(application::task);
  }

  /** Returns the effects that each task has had, also the undone ones, by its name in a row. */
  Map<String, List<Call>> changes() {
    Map<String, List<Call>> changes = new LinkedHashMap<>();
    for (Ran ran : started) {
      changes.put(
          ran.shown,
          ran.runs.stream()
              .flatMap(it -> effects.of(it).stream())
              .filter(it -> !application.task(it.task()).isIdempotent(it.params()))
              .toList());
    }
    return changes;
  }
}
