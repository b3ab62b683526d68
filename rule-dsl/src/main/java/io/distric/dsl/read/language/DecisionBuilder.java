package io.distric.dsl.read.language;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellDoubts;
import io.distric.dsl.read.mapping.CellParser;
import io.distric.dsl.read.mapping.CellValues;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import io.distric.grammar.DistricParser.CellContext;
import io.distric.grammar.DistricParser.DecisionClauseContext;
import io.distric.grammar.DistricParser.DecisionColumnsContext;
import io.distric.grammar.DistricParser.DecisionRowContext;
import io.distric.grammar.DistricParser.DecisionSettingContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Converts the syntax tree of a decision table to the model. */
record DecisionBuilder(ClauseParts parts, ClauseComments comments) {
  private static final Map<String, String> FORMS =
      Map.of(
          "when", "when { country: string, amount: decimal }",
          "then", "then { points: int }",
          "hit", "hit first, hit unique, hit all or hit sum",
          "sheet", "sheet \"Fees\"",
          "row", "row \"DE\", < 100 => 5");

  Decision decision(DistricParser.DecisionTableContext tree) {
    if (tree.origin != null && DmnSource.isDmn(parts.text(tree.origin))) {
      return new DmnBuilder(parts, comments).decision(tree);
    }
    boolean complete = !parts.errors().found();
    Map<String, DecisionClauseContext> single = new HashMap<>();
    List<DecisionRowContext> rows = new ArrayList<>();
    for (DecisionClauseContext clause : tree.decisionClause()) {
      parts.errors().beginPart();
      String word = clause.getStart().getText();
      if (!hasForm(word, clause)) {
        complete = false;
      } else if (clause instanceof DecisionRowContext row) {
        comments.clause("rows/" + rows.size(), row);
        rows.add(row);
      } else if (single.putIfAbsent(word, clause) == null) {
        comments.clause(word, clause);
      } else {
        parts.reportTwice(clause, "the decision already has '" + word + "'");
      }
    }
    for (String word : List.of("when", "then", "hit")) {
      parts.errors().beginPart();
      if (complete && !single.containsKey(word)) {
        parts.report(
            DiagnosticCode.MISSING_KEY,
            tree.getStart(),
            "the decision has no '" + word + "'",
            "add " + FORMS.get(word));
      }
    }
    Decision head = head(tree, single);
    boolean hasColumns = !head.when().isEmpty() && !head.then().isEmpty();
    List<Decision.Row> read = new ArrayList<>();
    for (int i = 0; hasColumns && i < rows.size(); i++) {
      row(head, rows.get(i), i + 1).ifPresent(read::add);
    }
    return head.withRows(read);
  }

  private boolean hasForm(String word, DecisionClauseContext clause) {
    boolean fits =
        switch (word) {
          case "when", "then" -> clause instanceof DecisionColumnsContext;
          case "hit" -> clause instanceof DecisionSettingContext it && it.plainText() == null;
          case "sheet" -> clause instanceof DecisionSettingContext it && it.plainText() != null;
          default -> word.equals("row") && clause instanceof DecisionRowContext;
        };
    if (DmnSource.WORDS.contains(word)) {
      parts.report(
          DiagnosticCode.UNKNOWN_CLAUSE,
          clause.getStart(),
          "'" + word + "' needs a DMN file",
          "write decision NAME from \"NAME.dmn\" { … }");
    } else if (!FORMS.containsKey(word)) {
      parts.report(
          DiagnosticCode.UNKNOWN_CLAUSE,
          clause.getStart(),
          "'" + word + "' is not a clause of a decision",
          Suggestion.hint(word, ClauseSplitter.Kind.DECISION.words()));
    } else if (!fits) {
      parts.report(
          DiagnosticCode.CLAUSE_SYNTAX,
          clause.getStart(),
          "'" + word + "' has another form",
          "write " + FORMS.get(word));
    }
    return fits;
  }

  private Decision head(
      DistricParser.DecisionTableContext tree, Map<String, DecisionClauseContext> clauses) {
    boolean titled = tree.plainText().size() > (tree.origin == null ? 0 : 1);
    return new Decision(
        parts.name(tree.id()),
        parts.title(titled ? tree.plainText(0) : null),
        Optional.ofNullable(tree.origin).map(parts::text),
        clauses.get("sheet") instanceof DecisionSettingContext sheet
            ? Optional.of(parts.text(sheet.plainText()))
            : Optional.empty(),
        columns(clauses.get("when")),
        columns(clauses.get("then")),
        clauses.get("hit") instanceof DecisionSettingContext hit ? hit(hit) : Decision.Hit.FIRST,
        List.of(),
        comments.byClause(),
        parts.span(tree));
  }

  private List<Column> columns(@Nullable DecisionClauseContext clause) {
    parts.errors().beginPart();
    return clause instanceof DecisionColumnsContext columns
        ? parts.expressions().columns(columns.fieldDeclaration())
        : List.of();
  }

  private Decision.Hit hit(DecisionSettingContext tree) {
    String word = tree.getStop().getText();
    if (Decision.Hit.WORDS.contains(word)) {
      return Decision.Hit.valueOf(word.toUpperCase(Locale.ROOT));
    }
    parts.errors().beginPart();
    parts.report(
        DiagnosticCode.BAD_VALUE,
        tree.getStop(),
        "'" + word + "' is not a hit policy",
        "write " + FORMS.get("hit"));
    return Decision.Hit.FIRST;
  }

  private Optional<Decision.Row> row(Decision head, DecisionRowContext tree, int number) {
    parts.errors().beginPart();
    List<CellContext> cells = new ArrayList<>(tree.cells(0).cell());
    int conditions = cells.size();
    cells.addAll(tree.cells(1).cell());
    List<Column> columns = head.columns();
    String row = "row %s of decision '%s'".formatted(number, head.name());
    if (conditions != head.when().size() || cells.size() != columns.size()) {
      parts.report(
          DiagnosticCode.BAD_CELL,
          tree.getStart(),
          "%s needs %s cells before => and %s after it"
              .formatted(row, head.when().size(), head.then().size()),
          "write any for all values, missing for no result, and lists in brackets");
      return Optional.empty();
    }
    List<Cell> when = new ArrayList<>();
    List<Value> then = new ArrayList<>();
    List<Decision.Result> computed = new ArrayList<>();
    for (int i = 0; i < cells.size(); i++) {
      CellValues values = new CellValues(columns.get(i), CellValues.Points.DECIMAL);
      try {
        boolean computes = BlockExpressions.isIn(cells.get(i));
        BlockExpressions expressions = new BlockExpressions(parts, values);
        if (i < conditions) {
          when.add(
              computes
                  ? expressions.condition(cells.get(i))
                  : condition(cells.get(i), values, row));
        } else if (computes) {
          computed.add(new Decision.Result(then.size(), expressions.result(cells.get(i))));
          then.add(Value.Missing.MISSING);
        } else {
          then.add(result(cells.get(i), values));
        }
      } catch (BadCell e) {
        String message =
            "%s, column '%s': %s".formatted(row, columns.get(i).name(), e.getMessage());
        parts.report(DiagnosticCode.BAD_CELL, cells.get(i).getStart(), message, e.hint());
        return Optional.empty();
      }
    }
    return Optional.of(new Decision.Row(when, then, computed, 0, parts.span(tree)));
  }

  private Cell condition(CellContext cell, CellValues values, String row) throws BadCell {
    return new CellDoubts(values, CellDoubts.Notation.BLOCK)
        .read(
            text(cell, values.column()),
            doubt -> {
              String message =
                  "%s, column '%s': %s".formatted(row, values.column().name(), doubt.getMessage());
              parts
                  .context()
                  .warning(DiagnosticCode.BAD_CELL, parts.span(cell), message, doubt.hint());
            });
  }

  private Value result(CellContext cell, CellValues values) throws BadCell {
    DistricParser.CellPartContext part = cell.cellPart(0);
    if (cell.getChildCount() == 1 && part.MISSING() != null) {
      return values.empty();
    }
    if (cell.getChildCount() > 1 || part.cellValue().size() != 1) {
      throw new BadCell("a result is a single value", "write a value, and a text in quotes");
    }
    DistricParser.PlainTextContext quoted = part.cellValue(0).plainText();
    return values.value(
        quoted != null && values.column().isText()
            ? parts.text(quoted)
            : text(part, values.column()));
  }

  /** Writes a cell in the notation that {@link CellParser} reads. */
  private String text(ParseTree tree, Column column) throws BadCell {
    if (tree instanceof DistricParser.CellValueContext value) {
      if (column.isText() != (value.plainText() != null)) {
        throw new BadCell(
            value.getText() + " does not have the type of the column",
            column.isText() ? "put it in quotes" : "write it without quotes");
      }
      return column.isText()
          ? CellParser.quoted(parts.text(value.plainText()))
          : value.getText().replace("_", "");
    }
    if (tree instanceof TerminalNode node) {
      return text(node.getSymbol());
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < tree.getChildCount(); i++) {
      text.append(text(tree.getChild(i), column));
    }
    return text.toString();
  }

  private static String text(Token token) throws BadCell {
    if (token.getType() == DistricLexer.NAME && !token.getText().equals("any")) {
      throw new BadCell(
          "'" + token.getText() + "' is a name, but the cell needs a value",
          "put a text in quotes and an expression in parentheses, or write any for all values");
    }
    return switch (token.getType()) {
      case DistricLexer.NOT, DistricLexer.AND, DistricLexer.COMMA -> " " + token.getText() + " ";
      default -> token.getText();
    };
  }
}
