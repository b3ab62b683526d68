package io.distric.dsl.explore;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Confined to one thread. Records what the stories of all tests have reached, and their cost. */
final class Reach {

  private final Map<String, Value> answers = new HashMap<>();
  private final Set<String> steps = new HashSet<>();
  private final Set<String> failed = new HashSet<>();
  private final Set<String> unmocked = new TreeSet<>();
  private final Set<String> limits = new LinkedHashSet<>();

  /** For each workflow: the sets of steps with which its instances have completed. */
  private final Map<String, Set<Set<String>>> ways = new HashMap<>();

  private final Set<String> undos = new HashSet<>();
  private final Set<String> assumed = new TreeSet<>();
  private final Map<List<String>, SignalSample> samples = new LinkedHashMap<>();
  private long work;
  private int cut;

  Reach(Application application) {
    application.tasks().stream().filter(TaskFacts::isUndo).forEach(it -> undos.add(it.name()));
  }

  /** Keeps the results of the mocks of a test, for the other tests. */
  void noteAnswers(Playback playback) {
    playback.effects().calls().stream()
        .filter(it -> it.source() == Call.Source.MOCK && it.result() != Value.Missing.MISSING)
        .forEach(it -> answers.putIfAbsent(it.task(), it.result()));
  }

  /** Keeps the signals of a test, for the other tests. */
  void noteSamples(Played played) {
    SignalSample.in(played)
        .forEach(it -> samples.putIfAbsent(List.of(it.workflow(), it.name()), it));
  }

  List<SignalSample> samples() {
    return List.copyOf(samples.values());
  }

  /** Returns the result of another test. Nothing reads that of an undo, so it can be empty. */
  Optional<Value> borrow(String task) {
    if (undos.contains(task) && !answers.containsKey(task)) {
      assumed.add(task);
      return Optional.of(new Value.Fields(new LinkedHashMap<>()));
    }
    return answer(task);
  }

  Optional<Value> answer(String task) {
    return Optional.ofNullable(answers.get(task));
  }

  void countWork(Playback playback) {
    work += playback.steps();
  }

  /** Returns the number of steps that the engine has taken. */
  long work() {
    return work;
  }

  void note(Playback playback) {
    cut += playback.isCut() ? 1 : 0;
    for (Run run : playback.runs()) {
      Set<String> way = run.steps().stream().map(StepRun::name).collect(Collectors.toSet());
      steps.addAll(way);
      run.steps().stream().filter(StepRun::failed).forEach(it -> failed.add(it.name()));
      if (run.ending() == Test.Ending.COMPLETED) {
        ways.computeIfAbsent(run.workflow(), _ -> new HashSet<>()).add(way);
      }
    }
    playback.effects().calls().stream()
        .filter(it -> it.source() == Call.Source.NONE)
        .forEach(it -> unmocked.add(it.task()));
  }

  void noteLimit(String sentence) {
    limits.add(sentence);
  }

  /** Returns the first elements and the last one, and notes the limit if there are more. */
  <T> List<T> limited(List<T> all, int max, String what) {
    if (all.size() <= max) {
      return all;
    }
    noteLimit("only %d %s were tried".formatted(max, what));
    return Stream.concat(all.stream().limit(max - 1), Stream.of(all.getLast())).toList();
  }

  List<String> limits() {
    List<String> all = new ArrayList<>(limits);
    if (cut > 0) {
      all.add(cut + " stories ran too long and were cut; their open instances were not judged");
    }
    return all;
  }

  List<String> unmocked() {
    return Stream.concat(unmocked.stream(), assumed.stream())
        .filter(it -> !answers.containsKey(it))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the steps that have not run, and the conditions that no instance has bypassed. */
  List<String> unreached(Model model) {
    List<String> all = new ArrayList<>();
    for (Workflow workflow : model.workflows()) {
      List<String> names = names(workflow, workflow.allSteps());
      if (!names.isEmpty() && Collections.disjoint(names, steps)) {
        all.add("workflow " + workflow.id());
        continue;
      }
      names.stream().filter(it -> !steps.contains(it)).forEach(all::add);
      addBypasses(workflow, workflow.steps(), all);
    }
    return all;
  }

  /** Leaves out loops, because one instance can take both ways there. */
  private void addBypasses(Workflow workflow, List<Step> block, List<String> all) {
    for (Step step : block) {
      List<String> inside = names(workflow, Step.all(List.of(step)));
      Set<Set<String>> known = ways.getOrDefault(workflow.id(), Set.of());
      if (step instanceof Control.OnTimeout && inside.size() == 1 && !failed.containsAll(inside)) {
        all.add("the time-out of " + inside.getFirst());
      }
      if (canBeBypassed(step)
          && !inside.isEmpty()
          && !known.isEmpty()
          && known.stream().noneMatch(way -> Collections.disjoint(way, inside))) {
        all.add("the case without " + inside.getFirst());
      }
      if (!(step instanceof Step.Foreach || step instanceof Step.Repeat)) {
        step.inside().forEach(inner -> addBypasses(workflow, inner, all));
      }
    }
  }

  private static boolean canBeBypassed(Step step) {
    return step.condition().isPresent()
        || (step instanceof Control.If choice && choice.otherwise().isEmpty())
        || (step instanceof Step.Switch cases && cases.otherwise().isEmpty());
  }

  private static List<String> names(Workflow workflow, List<Step> steps) {
    List<String> ids = new ArrayList<>();
    for (Step step : steps) {
      if (!(step instanceof Control || step instanceof Step.Switch)) {
        ids.add(step.id());
      }
      if (step instanceof Step.Task task) {
        task.undo().ifPresent(undo -> ids.add(undo.id()));
      }
    }
    return ids.stream().map(id -> workflow.id() + "." + id).toList();
  }
}
