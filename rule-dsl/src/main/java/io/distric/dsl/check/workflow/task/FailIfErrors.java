package io.distric.dsl.check.workflow.task;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.FailIf;
import java.util.ArrayList;
import java.util.List;

/** Finds the errors in the form of {@code fail_if}. */
public final class FailIfErrors {
  private FailIfErrors() {}

  /** Checks the value of the option or setting, but not the content of its conditions. */
  public static List<Fault> of(Expr value) {
    List<Fault> faults = new ArrayList<>();
    if (value instanceof Expr.ListOf list && list.elements().isEmpty()) {
      faults.add(fault(value, "fail_if has no condition", "add one, or remove fail_if"));
    }
    for (Expr one : FailIf.written(value)) {
      if (one instanceof Expr.MapOf map) {
        checkKeys(map, faults);
      }
    }
    return faults;
  }

  private static void checkKeys(Expr.MapOf map, List<Fault> faults) {
    if (TaskConnection.find(map.entries(), FailIf.WHEN).isEmpty()) {
      faults.add(
          fault(
              map,
              "this case of fail_if has no 'when'",
              "write { when: not result.body.ok, effect: false }"));
    }
    for (Expr.Entry entry : map.entries()) {
      String key = entry.key();
      if (!FailIf.KEYS.contains(key)) {
        faults.add(
            fault(
                entry.value(),
                "fail_if has no key '" + key + "'",
                Suggestion.hint(key, FailIf.KEYS)));
      } else if (!key.equals(FailIf.WHEN) && Options.constant(entry.value()).isEmpty()) {
        faults.add(
            fault(
                entry.value(),
                "'" + key + "' in fail_if must be true or false",
                "to treat results differently, write a list of cases"));
      }
    }
  }

  private static Fault fault(Expr at, String message, String hint) {
    return new Fault(DiagnosticCode.BAD_VALUE, at.span(), message, hint);
  }
}
