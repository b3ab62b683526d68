package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The places at which a workflow reads each name. */
final class Reads {

  private final Map<String, List<Read>> byName = new HashMap<>();
  private final Map<List<Expr.Segment>, List<FlowStep>> testers = new HashMap<>();

  /**
   * A path in a workflow.
   *
   * @param step null for the output, and for other clauses of the workflow
   * @param decides whether the path is in a condition, or in the value of a switch
   * @param seesValue false if the expression only tests whether the path is present or null
   */
  record Read(Expr.Path path, @Nullable FlowStep step, boolean decides, boolean seesValue) {}

  Reads(Flow flow) {
    for (FlowStep step : flow.steps) {
      step.tests().forEach(test -> add(test, step, true));
      if (!step.isSwitch()) {
        WorkflowConstants.expressions(step.source).forEach(expr -> add(expr, step, false));
      }
    }
    flow.workflow.output().forEach(entry -> add(entry.value(), null, false));
    flow.workflow.state().forEach(entry -> add(entry.value(), null, false));
  }

  List<Read> of(String name) {
    return byName.getOrDefault(name, List.of());
  }

  /** Returns the steps that decide by exactly this path. */
  List<FlowStep> testers(Expr.Path path) {
    return testers.getOrDefault(path.segments(), List.of());
  }

  /** Returns whether a path begins with these names. */
  static boolean isField(Expr.Path path, String... names) {
    return path.segments().stream()
        .limit(names.length)
        .toList()
        .equals(Stream.of(names).map(Expr.Segment.Name::new).toList());
  }

  private void add(Expr expr, @Nullable FlowStep step, boolean decides) {
    Set<Expr> probed = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Expr part : SubExpressions.deep(expr)) {
      if (part instanceof Expr.Is test) {
        probed.add(test.operand());
      }
    }
    for (Expr.Path path : ReadPaths.of(expr)) {
      if (step == null || !step.hasElement(path.head())) {
        byName
            .computeIfAbsent(path.head(), _ -> new ArrayList<>())
            .add(new Read(path, step, decides, !probed.contains(path)));
        if (step != null && decides) {
          testers.computeIfAbsent(path.segments(), _ -> new ArrayList<>()).add(step);
        }
      }
    }
  }
}
