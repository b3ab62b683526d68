package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A workflow that a rule, a schedule or another workflow starts, directly or as a child.
 *
 * @param inputs the printed expression of each input, in the terms of the first starter
 * @param otherInputs what stands before the name of an input that was not passed
 * @param locals the names of steps and loop variables, which mean something else in other workflows
 */
record Reach(
    Workflow workflow, Map<String, String> inputs, String otherInputs, Set<String> locals) {

  private static final Pattern INPUT = Pattern.compile("(?<![\\w.])(?:input\\.(\\w+)|message\\.)");
  private static final Pattern INSERTED_TEXT = Pattern.compile("\\$\\{\"([^\"]*)\"}");

  // The paths to a workflow, and the expressions on them, can grow exponentially.
  private static final int VISITS_MAX = 8;
  private static final int CHARS_MAX = 2000;

  /** Returns a workflow as it sees itself. */
  static Reach of(Workflow workflow) {
    Set<String> locals = new HashSet<>();
    for (Step step : workflow.allSteps()) {
      locals.add(step.id());
      if (step instanceof Step.Foreach loop) {
        locals.add(loop.as());
      }
    }
    return new Reach(workflow, Map.of(), workflow.id() + ":input.", locals);
  }

  /** Returns the terms of a rule that starts a workflow. */
  static Reach ofRule(Workflow started) {
    return new Reach(started, Map.of(), "input.", Set.of());
  }

  /** Returns the workflows that this one reaches by starting another, with all their children. */
  List<Reach> start(String id, List<Expr.Entry> params, Map<String, Workflow> workflows) {
    List<Reach> found = new ArrayList<>(call(workflows.get(id), params).stream().toList());
    Map<String, Set<Map<String, String>>> visits = new HashMap<>();
    for (int i = 0; i < found.size(); i++) {
      Reach outer = found.get(i);
      for (Effect.Run child : children(outer.workflow)) {
        Set<Map<String, String>> seen =
            visits.computeIfAbsent(child.workflow(), _ -> new HashSet<>());
        outer
            .call(workflows.get(child.workflow()), child.params())
            .filter(it -> seen.size() < VISITS_MAX && seen.add(it.inputs))
            .ifPresent(found::add);
      }
    }
    return found;
  }

  private Optional<Reach> call(@Nullable Workflow other, List<Expr.Entry> params) {
    Map<String, String> passed = new HashMap<>();
    params.forEach(it -> passed.put(it.key(), text(it.value())));
    return Optional.ofNullable(other)
        .map(Reach::of)
        .map(it -> new Reach(it.workflow, passed, it.otherInputs, it.locals));
  }

  /** Returns the steps that start child workflows and detached ones. */
  static List<Effect.Run> children(Workflow workflow) {
    List<Effect.Run> all = new ArrayList<>();
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Child it) {
        all.add(new Effect.Run(it.workflow(), it.params(), Options.NONE, it.span()));
      } else if (step instanceof Step.Detached it) {
        all.add(new Effect.Run(it.workflow(), it.params(), Options.NONE, it.span()));
      }
    }
    return all;
  }

  /** Prints an expression in the terms of the first starter, so that equal values look alike. */
  String text(Expr value) {
    String text =
        INPUT
            .matcher(ExpressionPrinter.print(qualified(value)))
            .replaceAll(
                it ->
                    it.group(1) == null
                        ? ""
                        : Matcher.quoteReplacement(
                            inputs.getOrDefault(it.group(1), otherInputs + it.group(1))));
    return ExpressionPrinter.shortened(INSERTED_TEXT.matcher(text).replaceAll("$1"), CHARS_MAX);
  }

  private Expr qualified(Expr value) {
    if (value instanceof Expr.Path path && locals.contains(path.head())) {
      List<Segment> segments = new ArrayList<>(path.segments());
      segments.add(1, new Segment.Name("in " + workflow.id()));
      return new Expr.Path(segments, path.span());
    }
    return ExpressionRewriter.parts(value, this::qualified);
  }

  /** Returns the tasks and the undos. */
  List<Task> tasks() {
    List<Task> all = new ArrayList<>();
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task) {
        all.add(new Task(task.id(), task.type(), task.options(), task.span(), null));
        task.undo()
            .ifPresent(
                it -> all.add(new Task(it.id(), it.type(), it.options(), task.span(), task)));
      }
    }
    return all;
  }

  /**
   * A task or an undo.
   *
   * @param undone the task of an undo, else null
   */
  record Task(String id, String type, Options options, Span span, Step.@Nullable Task undone) {}
}
