package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Set;

/**
 * Checks the tables that the tasks of a workflow use. It only warns, because the task type can be a
 * user's own.
 */
public record TableSteps(Model model, ItemDiagnostics diagnostics) {

  private static final Set<String> TYPES = Set.of("table.get", "table.put", "table.delete");

  public void check(Workflow workflow) {
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task) {
        check(task.type(), task.params());
        task.undo().ifPresent(undo -> check(undo.type(), undo.params()));
      }
    }
  }

  private void check(String type, List<Expr.Entry> params) {
    if (!TYPES.contains(type)
        || !(TaskConnection.find(params, "table").orElse(null)
            instanceof Expr.Literal(Value.Text(var name), var span))) {
      return;
    }
    List<String> live = model.tables().stream().filter(Table::live).map(Table::name).toList();
    if (!live.contains(name)) {
      diagnostics.doubt(
          TaskDescriptions.warningCode(type, DiagnosticCode.NOT_LIVE),
          span,
          "there is no live table '%s', so %s fails".formatted(name, type),
          Suggestion.nearest(name, live)
              .map(FixHint.MEANT::of)
              .orElse("declare it as in table " + name + " key id live"));
    } else if (type.equals(TaskDescriptions.TABLE_GET)) {
      Table table =
          model.tables().stream().filter(it -> it.name().equals(name)).findFirst().orElseThrow();
      TaskConnection.find(params, "key").ifPresent(key -> checkKey(table, key));
    }
  }

  private void checkKey(Table table, Expr key) {
    boolean needsList = table.by() == KeyMatch.EXACT && table.keys().size() > 1;
    boolean fits =
        key instanceof Expr.ListOf(var parts, _)
            ? needsList && parts.size() == table.keys().size()
            : !(key instanceof Expr.MapOf);
    if (!fits) {
      diagnostics.doubt(
          DiagnosticCode.BAD_READING_TASK,
          key.span(),
          "the key does not fit table '%s', so table.get fails".formatted(table.name()),
          needsList
              ? "write a list with a value for each of " + String.join(", ", table.keys())
              : "write one text or number");
    }
  }
}
