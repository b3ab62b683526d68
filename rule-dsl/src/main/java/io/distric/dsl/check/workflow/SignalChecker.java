package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.TimeOptionChecker;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks the actions {@code signal} and {@code cancel} of a rule. */
public record SignalChecker(
    DeclaredNames declared, ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  private static final Duration KEEP_MAX = Duration.ofDays(365);

  public void check(Effect.Signal signal) {
    expressions.entries(signal.payload());
    checkReceiver(signal.workflow(), signal.name(), signal.span());
    checkSelection(
        "the signal '" + signal.name() + "'",
        signal.workflow(),
        signal.key(),
        signal.labels(),
        signal.span());
    signal
        .computedKeep()
        .ifPresent(it -> new TimeOptionChecker(expressions, diagnostics).checkDuration("keep", it));
    if ((signal.keep().isPresent() || signal.computedKeep().isPresent())
        && !signal.labels().isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_SELECTION,
          signal.span(),
          "a signal with labels cannot have keep, because it reaches only instances that are open",
          "remove keep, or select the instance by its key");
    }
    if (signal.keep().filter(keep -> keep.compareTo(KEEP_MAX) > 0).isPresent()) {
      diagnostics.error(
          DiagnosticCode.BAD_VALUE,
          signal.span(),
          "keep can be at most 365d",
          "write the longest time by which the signal can precede its instance, such as keep: 1h");
    }
  }

  public void check(Effect.StartingSignal starting) {
    Effect.Signal signal = starting.signal();
    check(signal);
    if (!signal.labels().isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_SELECTION,
          signal.span(),
          "a signal with labels cannot have start, because the new instance needs a business key",
          "remove start, or select the instance by its key");
    } else if (signal.keep().isPresent() || signal.computedKeep().isPresent()) {
      diagnostics.error(
          DiagnosticCode.BAD_SELECTION,
          signal.span(),
          "a signal with start cannot have keep, because it starts the instance that it needs",
          "remove keep");
    }
  }

  public void check(Effect.Cancel cancel) {
    var _ = workflow(cancel.workflow(), cancel.span());
    checkSelection(
        "the cancellation", cancel.workflow(), cancel.key(), cancel.labels(), cancel.span());
  }

  private void checkSelection(
      String action, String workflow, Optional<Expr> key, List<Expr.Entry> labels, Span at) {
    key.ifPresent(this::checkKey);
    new LabelChecker(expressions, diagnostics).checkSelection(labels, declared.workflow(workflow));
    if (key.isEmpty() && labels.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.SIGNAL_WITHOUT_KEY,
          at,
          "%s has no key, which selects an instance of '%s'".formatted(action, workflow),
          "add the business key, as in with { key: order_id }");
    } else if (key.isPresent() && !labels.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_SELECTION,
          at,
          action + " has both key and labels",
          "keep one of them");
    }
  }

  /** Checks that an expression can be a business key. */
  void checkKey(Expr key) {
    Kind kind = expressions.kind(key);
    if (kind != Kind.ANY && kind != Kind.TEMPORAL && !kind.isOneOf(Kind.TEXT, Kind.NUMBER)) {
      diagnostics.error(
          DiagnosticCode.BAD_VALUE,
          key.span(),
          "key cannot be " + kind.words(),
          "use a text or a number");
    }
  }

  /** An unknown signal can be intended for the open instances of an earlier version. */
  public void checkReceiver(String id, String name, Span span) {
    Optional<Workflow> workflow = workflow(id, span);
    if (workflow.isEmpty()) {
      return;
    }
    Set<String> awaited = awaited(workflow.get());
    if (!awaited.contains(name)) {
      diagnostics.doubt(
          DiagnosticCode.UNKNOWN_SIGNAL,
          span,
          "workflow '%s' never waits for the signal '%s'".formatted(id, name),
          awaited.isEmpty()
              ? "add a step such as wait answer: signal(\"" + name + "\")"
              : Suggestion.hint(name, awaited));
    }
  }

  /** Returns a workflow, and warns if it does not exist. */
  public Optional<Workflow> workflow(String id, Span span) {
    Optional<Workflow> workflow = declared.workflow(id);
    if (workflow.isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.UNKNOWN_WORKFLOW,
          span,
          "there is no workflow '" + id + "'",
          declared.workflowHint(id));
    }
    return workflow;
  }

  /** Returns the signals for which a workflow or one of its child workflows waits. */
  public Set<String> awaited(Workflow workflow) {
    Set<String> names = new TreeSet<>();
    waits(workflow, declared).forEach(pause -> names.addAll(pause.signals()));
    return names;
  }

  /** Returns the waits of a workflow and of its child workflows. */
  public static Stream<Step.Wait> waits(Workflow workflow, DeclaredNames declared) {
    return WorkflowCalls.waits(workflow, declared::workflow);
  }
}
