package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a {@code table.put} whose row is computed from the row that it replaces. Nothing locks the
 * row between the read and the write, so one of two close changes is lost. Used once.
 */
public final class LiveRowLint {

  /** Maximum number of workflows that are followed from one rule or workflow. */
  private static final int CALLS_MAX = 100;

  private final Model model;
  private final Findings findings;
  private final Set<String> live = new HashSet<>();
  private final Map<String, Workflow> workflows = new HashMap<>();
  private final Set<List<String>> reported = new HashSet<>();

  /** The workflows whose instances can run one after the other, and their children. */
  private final Set<String> serial = new HashSet<>();

  private int calls;

  /** A row of a live table. {@code key} has the fields and literals from which its key follows. */
  private record Row(String table, Set<String> key) {}

  /** The fields, literals and rows from which a value is computed. */
  private record Origin(Set<String> terms, Set<Row> rows) {
    Origin() {
      this(new HashSet<>(), new HashSet<>());
    }

    void add(Origin other) {
      terms.addAll(other.terms);
      rows.addAll(other.rows);
    }
  }

  public LiveRowLint(Model expanded, Findings findings) {
    this.model = expanded;
    this.findings = findings;
    model.tables().stream().filter(Table::live).forEach(it -> live.add(it.name()));
    model.workflows().forEach(it -> workflows.put(it.id(), it));
  }

  public void check() {
    if (live.isEmpty()) {
      return;
    }
    findSerial();
    model.rules().forEach(this::checkRule);
    for (Workflow workflow : model.workflows()) {
      calls = 0;
      checkCall(workflow.id(), List.of(), Map.of());
    }
  }

  private void findSerial() {
    model.workflows().stream()
        .filter(it -> !it.keyOptions().equals(Workflow.KeyOptions.NONE))
        .forEach(it -> addSerial(it.id()));
    Stream.concat(model.rules().stream(), model.schedules().stream().map(ScheduledRule::of))
        .flatMap(it -> Effect.parts(it.effects()).stream())
        .forEach(
            it -> {
              if (it instanceof Effect.Run run
                  && run.options().find(StartOptions.ON_RUNNING).isPresent()) {
                addSerial(run.workflow());
              }
            });
  }

  private void addSerial(String id) {
    Workflow workflow = workflows.get(id);
    if (workflow != null && serial.add(id)) {
      serial.addAll(
          WorkflowCalls.reachable(workflow, it -> Optional.ofNullable(workflows.get(it))));
    }
  }

  private void checkRule(Rule rule) {
    calls = 0;
    Map<String, Origin> names = new HashMap<>();
    rule.lets().forEach(it -> names.put(it.key(), origin(it.value(), names)));
    for (Effect effect : Effect.parts(rule.effects())) {
      if (effect instanceof Effect.SetField(var path, var value, _)) {
        names.put(ExpressionPrinter.print(path), origin(value, names));
      } else if (effect instanceof Effect.Run run) {
        checkCall(run.workflow(), run.params(), names);
      }
    }
  }

  private void checkCall(String id, List<Expr.Entry> input, Map<String, Origin> outer) {
    Workflow workflow = workflows.get(id);
    if (workflow == null || ++calls > CALLS_MAX) {
      return;
    }
    Map<String, Origin> names = new HashMap<>();
    input.forEach(it -> names.put("input." + it.key(), origin(it.value(), outer)));
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task) {
        checkTask(workflow, task, names);
      } else if (step instanceof Step.Child child) {
        checkCall(child.workflow(), child.params(), names);
      }
    }
  }

  private void checkTask(Workflow workflow, Step.Task task, Map<String, Origin> names) {
    Origin result = new Origin();
    result.terms.add(task.id());
    task.params().forEach(it -> result.rows.addAll(origin(it.value(), names).rows));
    Row row = rowOf(task, names);
    if (row != null && task.type().equals("table.get") && !serial.contains(workflow.id())) {
      result.rows.add(row);
    } else if (row != null && task.type().equals("table.put") && result.rows.contains(row)) {
      report(workflow, task, row);
    }
    names.put(task.id(), result);
  }

  private @Nullable Row rowOf(Step.Task task, Map<String, Origin> names) {
    Expr key = TaskConnection.find(task.params(), "key").orElse(null);
    return key != null
            && TaskConnection.find(task.params(), "table").orElse(null)
                instanceof Expr.Literal(Value.Text(var table), _)
            && live.contains(table)
        ? new Row(table, origin(key, names).terms)
        : null;
  }

  private Origin origin(Expr expr, Map<String, Origin> names) {
    Origin origin = new Origin();
    SubExpressions.of(expr).forEach(it -> origin.add(origin(it, names)));
    if (expr instanceof Expr.At(Expr.Path table, _, _, _) && live.contains(table.head())) {
      Set<String> key = new HashSet<>(origin.terms);
      key.remove(table.head());
      origin.rows.add(new Row(table.head(), key));
    } else if (expr instanceof Expr.Path || expr instanceof Expr.Literal) {
      addTerm(origin, ExpressionPrinter.print(expr), names);
    }
    return origin;
  }

  private static void addTerm(Origin origin, String term, Map<String, Origin> names) {
    names.forEach(
        (name, known) -> {
          if (term.equals(name) || term.startsWith(name + ".") || term.startsWith(name + "[")) {
            known.terms.forEach(it -> origin.terms.add(it + term.substring(name.length())));
            origin.rows.addAll(known.rows);
          } else if (name.startsWith(term + ".")) {
            origin.add(known);
          }
        });
    if (origin.terms.isEmpty()) {
      origin.terms.add(term);
    }
  }

  private void report(Workflow workflow, Step.Task task, Row row) {
    DiagnosticCode code = DiagnosticCode.ROW_FROM_ITSELF;
    if (!workflow.comments().intends(code.code())
        && reported.add(List.of(workflow.id(), task.id()))) {
      findings.add(
          DeclarationKind.WORKFLOW,
          workflow.id(),
          code,
          Severity.WARNING,
          task.span(),
          "'%s' writes a row of '%s' that is computed from the same row, so one of two close changes can be lost"
              .formatted(task.id(), row.table),
          code.unlessIntended(
              "read it with table.get in a workflow that has a key with on_running: \"wait\"; or"
                  + " keep a balance in a loop with carry, or count with a window"));
    }
  }
}
