package io.distric.dsl.check;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Set;

/**
 * Checks the tables that the tasks of a workflow change. It only warns, because the task type can
 * be a user's own.
 */
record TableSteps(Model model, ItemDiagnostics diagnostics) {

  private static final Set<String> TYPES = Set.of("table.put", "table.delete");

  void check(Workflow workflow) {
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
          DiagnosticCode.NOT_LIVE,
          span,
          "there is no live table '%s', so %s fails".formatted(name, type),
          Suggestion.nearest(name, live)
              .map(near -> "did you mean " + near + "?")
              .orElse("declare it as in table " + name + " key id live"));
    }
  }
}
