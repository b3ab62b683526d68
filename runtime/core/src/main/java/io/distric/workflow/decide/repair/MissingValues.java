package io.distric.workflow.decide.repair;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Definitions;
import io.distric.workflow.decide.draft.LastRound;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values that the next round of a loop reads from the round before, and would not get.
 * {@code ??} cannot tell this from the first round, so a move or a repair has to name them. Used
 * once.
 */
final class MissingValues {

  private final WorkflowLanguage language;

  /** The steps of the instances and of their stopped runs, by their ids. */
  private final Map<UUID, StepSet> runs = new TreeMap<>();

  private final Map<UUID, String> prefixes = new TreeMap<>();

  /**
   * Examines an instance with its open nested ones.
   *
   * @param prefix returns the beginning of the places of the steps in one of them
   */
  MissingValues(
      List<InstanceState> family,
      Definitions definitions,
      WorkflowLanguage language,
      Function<InstanceState, String> prefix) {
    this.language = language;
    for (InstanceState member : family) {
      StepSet.of(member)
          .edit(
              definitions.childrenOf(member.header.fields),
              steps -> {
                UUID id = steps.outer == null ? member.header.id() : steps.outer.run().id();
                runs.put(id, steps);
                prefixes.put(id, prefix.apply(member) + steps.prefix);
              });
    }
  }

  /** Returns an effect for each value. */
  List<MoveEffect> effects() {
    List<MoveEffect> found = new ArrayList<>();
    runs.forEach(
        (id, steps) -> {
          for (PlanNode node : steps.plan.nodes) {
            TaskState task = steps.tasks[node.ordinal()];
            NestedRuns loop = NestedRuns.of(task);
            if (task != null
                && loop != null
                && node.work() instanceof PlanNode.Repeat
                && !task.isFinished(node)) {
              readsOfLastRound(steps.plan, node)
                  .filter(path -> isMissing(loop, path))
                  .forEach(path -> found.add(effect(prefixes.get(id) + node.id(), node, path)));
            }
          }
        });
    return found;
  }

  private static MoveEffect effect(String place, PlanNode loop, List<String> path) {
    return MoveEffect.missing(place, loop.id() + ".result." + String.join(".", path));
  }

  /** Returns the paths below {@code LOOP.result} that the rounds of a loop read. */
  static Stream<List<String>> readsOfLastRound(WorkflowPlan plan, PlanNode loop) {
    List<Step> own =
        plan.source.allSteps().stream().filter(it -> it.id().equals(loop.id())).toList();
    return Step.all(own).stream()
        .flatMap(
            step -> Stream.concat(step.condition().stream(), WorkflowConstants.expressions(step)))
        .flatMap(expr -> ReadPaths.of(expr).stream())
        .map(MissingValues::names)
        .filter(path -> path.size() > 2 && path.subList(0, 2).equals(List.of(loop.id(), "result")))
        .map(path -> path.subList(2, path.size()))
        .distinct();
  }

  private static List<String> names(Expr.Path path) {
    return path.segments().stream()
        .takeWhile(Expr.Segment.Name.class::isInstance)
        .map(segment -> ((Expr.Segment.Name) segment).name())
        .toList();
  }

  /** The last round can lack a value, or the current one whose step has already finished. */
  private boolean isMissing(NestedRuns loop, List<String> path) {
    byte[] last = loop.results().get(LastRound.RESULTS);
    if (last != null && lacks(last, path)) {
      return true;
    }
    StepSet round = currentRound(loop);
    PlanNode step = round == null ? null : round.plan.named(path.getFirst());
    TaskState task = round == null || step == null ? null : round.tasks[step.ordinal()];
    return step != null
        && task != null
        && step.id().equals(path.getFirst())
        && task.isFinished(step)
        && (task.result() == null || lacks(task.result(), path.subList(1, path.size())));
  }

  private @Nullable StepSet currentRound(NestedRuns loop) {
    if (!loop.open().isEmpty()) {
      return runs.get(loop.open().getFirst());
    }
    StoppedRun stopped = loop.next() == 0 ? null : loop.stopped().get(loop.next() - 1);
    return stopped == null ? null : runs.get(stopped.id());
  }

  private boolean lacks(byte[] json, List<String> path) {
    Value value = language.parse(json);
    for (String name : path) {
      value = Paths.field(value, name);
    }
    return Comparison.isAbsent(value);
  }
}
