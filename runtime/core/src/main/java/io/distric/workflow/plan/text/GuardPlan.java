package io.distric.workflow.plan.text;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.text.ServerText;
import io.distric.dsl.text.TaskText;
import io.distric.dsl.text.TextReader;
import io.distric.protocol.TaskReferences.TaskGuard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a {@link TaskGuard} that follows from the workflow. */
public record GuardPlan(String chooser, List<TaskGuard.Read> reads) {
  private static final String RESULT = "result";

  /** Returns the guard of a task in an instance. */
  public TaskGuard of(UUID instance) {
    return new TaskGuard(instance, chooser, List.of(), reads);
  }

  /** Confined to one thread. Creates the plans of one workflow. */
  public static final class Factory {
    private final Workflow workflow;

    /** The steps in each loop. */
    private final Map<String, List<Step>> inside = new LinkedHashMap<>();

    /** What is read of each step's result. Null until a task has secrets. */
    private @Nullable Map<String, List<TaskGuard.Read>> byStep;

    public Factory(Workflow workflow) {
      this.workflow = workflow;
    }

    /** Returns null for a task that has neither a server nor secrets. */
    public @Nullable GuardPlan of(String id, String type, List<Expr.Entry> params) {
      boolean isChosen =
          ServerText.parameter(type, params)
              .filter(it -> ServerText.of(TextReader.of(workflow, id), it).hasData())
              .isPresent();
      // A chosen address can be a sealed link, which has secrets too.
      if (isChosen
          || !SecretCalls.names(params).isEmpty()
          || TaskConnection.of(type, params).isPresent()) {
        return new GuardPlan(isChosen ? TaskGuard.name(workflow.id(), id) : "", reads(id));
      }
      return TaskText.isHttp(type) ? new GuardPlan("", List.of()) : null;
    }

    private List<TaskGuard.Read> reads(String id) {
      if (byStep == null) {
        byStep = new LinkedHashMap<>();
        workflow.allSteps().stream()
            .filter(it -> it instanceof Step.Foreach || it instanceof Step.Repeat)
            .forEach(it -> inside.put(it.id(), Step.all(it.inside().getFirst())));
        for (Step step : workflow.allSteps()) {
          Stream<Expr> all =
              Stream.concat(step.condition().stream(), WorkflowConstants.expressions(step));
          add(byStep, all, !(step instanceof Step.Finish));
        }
        add(byStep, workflow.output().stream().map(Expr.Entry::value), false);
      }
      return byStep.getOrDefault(id, List.of()).stream().distinct().toList();
    }

    private void add(Map<String, List<TaskGuard.Read>> all, Stream<Expr> exprs, boolean isStep) {
      exprs.flatMap(it -> ReadPaths.of(it).stream()).forEach(path -> add(all, names(path), isStep));
    }

    /** The result of a loop has the results of the steps inside it. */
    private void add(Map<String, List<TaskGuard.Read>> all, List<String> path, boolean isStep) {
      if (path.size() < 2 || !path.get(1).equals(RESULT)) {
        return;
      }
      List<String> rest = path.subList(2, path.size());
      all.computeIfAbsent(path.getFirst(), _ -> new ArrayList<>())
          .add(new TaskGuard.Read(rest, isStep));
      for (Step inner : inside.getOrDefault(path.getFirst(), List.of())) {
        if (rest.isEmpty() || rest.getFirst().equals(inner.id())) {
          Stream<String> own = Stream.concat(Stream.of(inner.id(), RESULT), rest.stream().skip(1));
          add(all, own.toList(), isStep);
        }
      }
    }

    private static List<String> names(Expr.Path path) {
      return path.segments().stream()
          .flatMap(
              it -> it instanceof Expr.Segment.Name(var name) ? Stream.of(name) : Stream.empty())
          .toList();
    }
  }
}
