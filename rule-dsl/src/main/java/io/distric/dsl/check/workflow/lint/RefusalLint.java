package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import java.util.List;

/** Suggests {@code on refusal} for each optional task whose failure decides a branch. */
public record RefusalLint(Workflow workflow, Findings findings) {

  private static final DiagnosticCode CODE = DiagnosticCode.REFUSAL_SUGGESTED;

  public void check() {
    List<Step> optional =
        workflow.allSteps().stream()
            .filter(it -> it instanceof Step.Task && it.optional())
            .toList();
    if (!workflow.isOrdered() || optional.isEmpty() || workflow.comments().intends(CODE.code())) {
      return;
    }
    Flow flow = new Flow(workflow);
    optional.forEach(task -> flow.branchOnFailure(task.id()).ifPresent(it -> suggest(task, it)));
  }

  private void suggest(Step task, String branch) {
    findings.add(
        DeclarationKind.WORKFLOW,
        workflow.id(),
        CODE,
        Severity.WARNING,
        task.span(),
        "'%s' can run after any failure of '%s', also after an outage or a wrong login"
            .formatted(branch, task.id()),
        CODE.unlessIntended(
            ("if it is meant for a refusal, remove 'optional' and the tests of the failure, and"
                    + " write task %s: … on refusal { … continue }%s")
                .formatted(task.id(), Flow.keepGoingAdvice(workflow, task))));
  }
}
