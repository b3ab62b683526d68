package io.distric.workflow.plan;

import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.FlowText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Describes in words when each step of a plan runs, such as "only if approve has completed", for
 * the graph of an instance. The first call analyses the workflow and keeps the texts. That can take
 * long, so the caller must not hold the lock of a partition. Thread-safe.
 */
public final class StepConditions {

  /** Maximum number of texts for a step. Without it, each step could name all steps before it. */
  private static final int LINES_MAX = 12;

  private final Workflow source;
  private final PlanNode[] nodes;
  private @Nullable Map<String, List<String>> lines;

  StepConditions(Workflow source, PlanNode[] nodes) {
    this.source = source;
    this.nodes = nodes;
  }

  /** Analyses a whole workflow, with the bodies of its loops. */
  public static FlowText analyse(Workflow workflow) {
    return new FlowText(new Flow(workflow), LINES_MAX);
  }

  /** Returns the conditions by the id of their step. */
  public synchronized Map<String, List<String>> byStep() {
    if (lines == null) {
      // The source has the defaults of its plan.
      FlowText flow = new FlowText(new Flow(source, UnaryOperator.identity()), LINES_MAX);
      Map<String, List<String>> all = new TreeMap<>();
      for (PlanNode node : nodes) {
        all.computeIfAbsent(node.id(), flow::conditions);
      }
      lines = Collections.unmodifiableMap(all);
    }
    return lines;
  }
}
