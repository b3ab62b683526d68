package io.distric.dsl.check.table;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.DecisionReads;
import io.distric.dsl.expand.DecisionSpace;
import io.distric.dsl.source.DiagnosticCode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Checks the columns and rows of a decision table. The readers check its cells. */
record DecisionChecker(Decision decision, DeclaredNames declared, ItemDiagnostics diagnostics) {
  private static final int OVERLAPS_MAX = 20;

  void check(DecisionReads reads) {
    if (decision.dmn().isPresent()) {
      checkDmn(decision.dmn().get());
    } else {
      checkColumns();
      checkInputs();
      new CellChecker(decision, declared, diagnostics).check();
    }
    if (decision.name().equals(RuleScope.MESSAGE)) {
      error("has the name of the message", "give it another name");
    }
    if (!reads.canExpand(decision)) {
      error(
          "has columns %sthat read the decision itself, or have more than %s parts"
              .formatted(decision.computes() ? "or cells " : "", DecisionReads.PARTS_MAX),
          "a column can read other decisions, but not in a cycle");
    }
    if (decision.dmn().isEmpty()) {
      checkRows();
    }
    if (diagnostics.errors() == 0 && decision.hit() == Decision.Hit.UNIQUE) {
      checkOverlaps();
    }
  }

  private void checkDmn(DmnSource dmn) {
    ExpressionChecker expressions =
        new ExpressionChecker(new RuleScope(declared, Optional.empty()), diagnostics);
    dmn.inputs().forEach(input -> expressions.kind(input.value()));
    if (dmn.translation().isEmpty()) {
      diagnostics.error(
          DiagnosticCode.DECISION_FILE,
          decision.span(),
          "the file '%s' of decision '%s' was not found"
              .formatted(decision.from().orElse(""), decision.name()),
          "put it into the folder of the rule file, and send both with distric apply");
    }
  }

  private void checkColumns() {
    for (List<Column> side : List.of(decision.when(), decision.then())) {
      if (side.isEmpty() || side.size() > Decision.COLUMNS_MAX) {
        error(
            "has %s columns in 'when' and %s in 'then'"
                .formatted(decision.when().size(), decision.then().size()),
            "declare 1 to " + Decision.COLUMNS_MAX + " columns in each");
        return;
      }
    }
    Set<String> names = new HashSet<>(Set.of(Decision.LINE_KEY));
    for (Column column : decision.columns()) {
      if (!names.add(column.name()) || column.name().endsWith("?")) {
        error("has two columns '" + column.name() + "', or a reserved name", "rename the column");
      } else if (!column.hasCellType()) {
        error(
            "has the column '" + column.name() + "' with a type that cells cannot have",
            "use string, int, decimal, boolean, timestamp, duration, ip or enum(…)");
      }
    }
    for (Column column : decision.then()) {
      if (column.value().isPresent()) {
        error(
            "gives the result '" + column.name() + "' an expression",
            "results come from the rows; for a default, add a last row with any in all cells");
      } else if (column.ip()) {
        error("gives the result '" + column.name() + "' the type ip", "use string for a result");
      } else if (decision.hit() == Decision.Hit.SUM && !column.isNumber()) {
        error(
            "sums the column '" + column.name() + "', which has no numbers",
            "remove the column from 'then', or use hit all");
      }
    }
  }

  private void checkInputs() {
    ExpressionChecker expressions =
        new ExpressionChecker(new RuleScope(declared, Optional.empty()), diagnostics);
    List<Expr> inputs = decision.inputs();
    for (int i = 0; i < inputs.size(); i++) {
      Column column = decision.when().get(i);
      Kind kind = expressions.kind(inputs.get(i));
      if (column.hasCellType() && !kind.canEqual(Kind.of(column.type()))) {
        diagnostics.error(
            DiagnosticCode.BAD_DECISION,
            inputs.get(i).span(),
            "the column '%s' of decision '%s' needs %s, but its value is %s"
                .formatted(
                    column.name(), decision.name(), Kind.of(column.type()).words(), kind.words()),
            "correct its type, or name its value as in %1$s: string = msg.%1$s"
                .formatted(column.name()));
      }
    }
  }

  private void checkRows() {
    String file = decision.from().orElse("").toLowerCase(Locale.ROOT);
    if (decision.sheet().isPresent() && !file.endsWith(".xlsx")) {
      error("names a sheet, but no xlsx file", "remove 'sheet'");
    }
    if (decision.rows().size() > Decision.ROWS_MAX) {
      error("has more than " + Decision.ROWS_MAX + " rows", "split the table");
    } else if (decision.rows().isEmpty() && file.isEmpty()) {
      error("has no rows", "add a row, or name a file: decision NAME from \"NAME.csv\" { … }");
    } else if (decision.rows().isEmpty()) {
      boolean readable = file.endsWith(".csv") || file.endsWith(".xlsx");
      diagnostics.error(
          DiagnosticCode.DECISION_FILE,
          decision.span(),
          "decision '%s' has no rows, because file '%s' %s"
              .formatted(
                  decision.name(),
                  decision.from().orElse(""),
                  readable ? "was not found" : "is neither CSV nor xlsx"),
          readable
              ? "put it into the folder of the rule file, and send both with distric apply"
              : "save it with the extension .csv or .xlsx, and name that file here");
    }
  }

  private void checkOverlaps() {
    DecisionSpace space = new DecisionSpace(decision);
    space.overlaps(
        (one, other) -> {
          boolean computed =
              decision.rows().get(one).computesCondition()
                  || decision.rows().get(other).computesCondition();
          diagnostics.error(
              DiagnosticCode.NOT_UNIQUE,
              decision.rows().get(other).span(),
              "decision '%s' has hit unique, but %s and %s %s match if %s"
                  .formatted(
                      decision.name(),
                      decision.rowName(one),
                      decision.rowName(other),
                      computed ? "can both" : "both",
                      space.common(one, other)),
              "narrow one of the rows, or use hit first; "
                  + (computed
                      ? "only opposite tests of the same expression exclude each other"
                      : "10..20 includes 20, and 10..<20 does not"));
          return diagnostics.errors() < OVERLAPS_MAX;
        });
  }

  private void error(String problem, String hint) {
    diagnostics.error(
        DiagnosticCode.BAD_DECISION,
        decision.span(),
        "decision '" + decision.name() + "' " + problem,
        hint);
  }
}
