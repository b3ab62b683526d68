package io.distric.catalog.change.running;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of a step's result that a workflow reads.
 *
 * @param paths field names below {@code result}; an empty path is the whole result
 */
record Reads(List<List<String>> paths) {

  private static final String RESULT = "result";

  static Reads of(Workflow workflow, Step step) {
    List<String> loops =
        workflow.allSteps().stream()
            .filter(it -> it instanceof Step.Foreach || it instanceof Step.Repeat)
            .filter(it -> Step.all(List.of(it)).stream().map(Step::id).anyMatch(step.id()::equals))
            .map(Step::id)
            .toList();
    List<List<String>> paths = new ArrayList<>();
    for (Expr expr : WorkflowConstants.expressions(workflow)) {
      for (Expr.Path path : ReadPaths.of(expr)) {
        List<String> names = names(path);
        if (names.size() < 2 || !names.get(1).equals(RESULT)) {
          continue;
        }
        List<String> rest = names.subList(2, names.size());
        if (path.head().equals(step.id()) || (loops.contains(path.head()) && rest.isEmpty())) {
          paths.add(rest);
        } else if (loops.contains(path.head()) && rest.contains(step.id())) {
          // The result of a loop has the results of its steps under their ids.
          paths.add(rest.subList(rest.indexOf(step.id()) + 1, rest.size()));
        }
      }
    }
    return new Reads(paths);
  }

  private static List<String> names(Expr.Path path) {
    List<String> names = new ArrayList<>();
    for (Expr.Segment segment : path.segments()) {
      if (segment instanceof Expr.Segment.Name(String name)) {
        names.add(name);
      }
    }
    return names;
  }

  /** Whether the workflow reads a field, a part of it, or an object that contains it. */
  boolean includes(List<String> field) {
    return paths.stream()
        .anyMatch(
            path -> {
              int common = Math.min(path.size(), field.size());
              return path.subList(0, common).equals(field.subList(0, common));
            });
  }
}
