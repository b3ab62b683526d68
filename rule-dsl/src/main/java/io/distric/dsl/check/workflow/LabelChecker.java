package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Label;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Checks the labels that a workflow declares, and those by which a rule selects instances. */
record LabelChecker(ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  void checkDeclared(Workflow workflow, WorkflowScope scope) {
    checkCount(workflow.labels());
    for (Expr.Entry label : workflow.labels()) {
      ReadPaths.of(label.value()).stream()
          .filter(path -> scope.needsInstance(path.head()))
          .findFirst()
          .ifPresentOrElse(late -> reportLate(label, late), () -> check(label));
    }
  }

  /** An unknown name can be intended for the instances of an earlier version. */
  void checkSelection(List<Expr.Entry> labels, Optional<Workflow> workflow) {
    checkCount(labels);
    labels.forEach(this::check);
    workflow.ifPresent(known -> labels.forEach(label -> checkKnown(label, known)));
  }

  private void checkKnown(Expr.Entry label, Workflow workflow) {
    List<String> names = workflow.labels().stream().map(Expr.Entry::key).toList();
    if (!names.contains(label.key())) {
      diagnostics.doubt(
          DiagnosticCode.UNKNOWN_LABEL,
          label.value().span(),
          "workflow '%s' does not declare the label '%s'".formatted(workflow.id(), label.key()),
          names.isEmpty()
              ? "add labels { %s: … } to the workflow".formatted(label.key())
              : Suggestion.hint(label.key(), names));
    }
  }

  private void reportLate(Expr.Entry label, Expr.Path late) {
    diagnostics.error(
        DiagnosticCode.BAD_LABEL,
        late.span(),
        "the label '%s' reads '%s', which has no value before the instance starts"
            .formatted(label.key(), late.head()),
        "compute the label from input or message, as in labels { customer: input.customer }");
  }

  private void checkCount(List<Expr.Entry> labels) {
    if (labels.size() > Label.COUNT_MAX) {
      diagnostics.error(
          DiagnosticCode.BAD_LABEL,
          labels.get(Label.COUNT_MAX).value().span(),
          "there are %s labels, but the limit is %s".formatted(labels.size(), Label.COUNT_MAX),
          "keep only the labels by which you search");
    }
  }

  private void check(Expr.Entry label) {
    Span at = label.value().span();
    if (!Label.isName(label.key())) {
      diagnostics.error(
          DiagnosticCode.BAD_LABEL,
          at,
          "'%s' cannot be the name of a label".formatted(label.key()),
          "use " + Label.NAMES);
    }
    Kind kind = expressions.kind(label.value());
    String fault =
        label.value() instanceof Expr.Literal(Value value, var _) ? Label.fault(value) : null;
    if (fault == null && (kind == Kind.LIST || kind == Kind.MAP)) {
      fault = "is " + kind.words();
    }
    if (fault != null) {
      diagnostics.error(
          DiagnosticCode.BAD_LABEL,
          at,
          "the label '%s' %s".formatted(label.key(), fault),
          "use a number, or a text of 1 to %s characters".formatted(Label.VALUE_CHARACTERS_MAX));
    }
  }
}
