package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds kept signals that can answer the approval of another instance. Used once, for a model whose
 * macros are expanded.
 */
public final class ApprovalLint {

  private final Model model;
  private final Findings findings;
  private final Map<String, Workflow> workflows = new HashMap<>();

  /** For each workflow: its approvals, and those of its children. */
  private final Map<String, List<Step.Wait>> known = new HashMap<>();

  public ApprovalLint(Model model, Findings findings) {
    this.model = model;
    this.findings = findings;
    model.workflows().forEach(workflow -> workflows.put(workflow.id(), workflow));
  }

  public void check() {
    for (Rule rule : model.rules()) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Signal signal && signal.keep().isPresent()) {
          checkKept(rule, signal);
        }
      }
    }
  }

  private void checkKept(Rule rule, Effect.Signal signal) {
    known.computeIfAbsent(signal.workflow(), id -> approvals(steps(id))).stream()
        .filter(wait -> wait.signals().contains(signal.name()))
        .findFirst()
        .ifPresent(
            wait ->
                findings.add(
                    DeclarationKind.RULE,
                    rule.id(),
                    DiagnosticCode.ANSWER_KEPT,
                    Severity.WARNING,
                    signal.span(),
                    (wait.answer().approval().isPresent()
                            ? "rule '%s' keeps the signal '%s', but the approval '%s' takes no"
                                + " early answer"
                            : "rule '%s' keeps the signal '%s', so it can answer the approval '%s'"
                                + " in a later instance with the same key")
                        .formatted(rule.id(), signal.name(), wait.id()),
                    "remove 'keep'"));
  }

  /** Returns the approvals in some steps, in their loops and in their children. */
  private List<Step.Wait> approvals(List<Step> steps) {
    List<Step.Wait> found = new ArrayList<>();
    Set<String> visited = new HashSet<>();
    ArrayDeque<Step> open = new ArrayDeque<>(steps);
    while (!open.isEmpty()) {
      Step step = open.remove();
      step.inside().forEach(open::addAll);
      if (step instanceof Step.Wait wait && wait.answer().isApproval()) {
        found.add(wait);
      } else if (step instanceof Step.Child child && visited.add(child.workflow())) {
        open.addAll(steps(child.workflow()));
      }
    }
    return found;
  }

  private List<Step> steps(String id) {
    Workflow workflow = workflows.get(id);
    if (workflow == null) {
      return List.of();
    }
    Stream<Step> onFailure = workflow.onFailure().stream().flatMap(it -> it.steps().stream());
    return Stream.concat(workflow.steps().stream(), onFailure).toList();
  }
}
