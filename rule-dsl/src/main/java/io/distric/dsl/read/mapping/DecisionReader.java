package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads a decision table from YAML or JSON. */
record DecisionReader(ReadContext context, ParameterReader parameters) {
  static final Set<String> KEYS =
      Keys.of(
          "name", "title", "from", "sheet", "when", "then", "hit", "rows", "use", "engine",
          "inputs", "content");

  private static final Set<String> COLUMN = Keys.of("type", "expr");
  private static final String WHAT = "the decision";

  Decision decision(CheckedMap section) {
    Optional<String> from = section.get("from").map(node -> context.text(node, "from"));
    if (from.filter(DmnSource::isDmn).isPresent()) {
      return dmn(section, from);
    }
    refuse(section, DmnSource.WORDS, "needs a DMN file in 'from'");
    Decision head =
        new Decision(
            section.requiredName("name", WHAT),
            section.text("title"),
            from,
            section.get("sheet").map(node -> context.text(node, "sheet")),
            columns(section, "when"),
            columns(section, "then"),
            section
                .require("hit", WHAT)
                .flatMap(node -> context.word(node, "hit", Decision.Hit.WORDS))
                .map(word -> Decision.Hit.valueOf(word.toUpperCase(Locale.ROOT)))
                .orElse(Decision.Hit.FIRST),
            List.of(),
            Comments.NONE,
            section.node().span());
    return head.withRows(section.get("rows").map(node -> rows(head, node)).orElse(List.of()));
  }

  private Decision dmn(CheckedMap section, Optional<String> from) {
    refuse(section, List.of("sheet", "when", "then", "hit", "rows"), "does not fit a DMN file");
    return new DmnSource(
            section.get("use").map(node -> context.text(node, "use")),
            section.get("engine").flatMap(this::engine),
            parameters.entries(section, "inputs"),
            section.get("content").map(node -> context.text(node, "content")),
            Optional.empty())
        .declared(
            section.requiredName("name", WHAT), section.text("title"), from, section.node().span());
  }

  private Optional<String> engine(Node node) {
    String word = context.text(node, "engine");
    Optional<String> engine = DmnEngine.named(word).map(DmnEngine::word);
    if (engine.isEmpty() && node instanceof Node.Scalar(Value.Text _, _, _)) {
      context.error(
          DiagnosticCode.BAD_VALUE,
          node,
          "'" + word + "' is not a DMN engine",
          DmnEngine.hint(word));
    }
    return engine;
  }

  private void refuse(CheckedMap section, List<String> keys, String reason) {
    for (String key : keys) {
      section
          .get(key)
          .ifPresent(
              node ->
                  context.error(
                      DiagnosticCode.CONFLICTING_KEYS,
                      node,
                      "'" + key + "' " + reason,
                      FixHint.REMOVE.of("")));
    }
  }

  private List<Column> columns(CheckedMap section, String key) {
    return section.require(key, WHAT).map(node -> columns(node, key)).orElse(List.of());
  }

  /** Reads the columns of a decision table or a lookup table. */
  List<Column> columns(Node node, String key) {
    if (node instanceof Node.Fields fields) {
      return fields.members().stream()
          .filter(member -> !context.takeComment(member))
          .map(this::column)
          .toList();
    }
    context.wrongShape(node, key, "a map of columns and their types");
    return List.of();
  }

  private Column column(Node.Member member) {
    boolean optional = member.key().endsWith("?");
    String name = member.key().substring(0, member.key().length() - (optional ? 1 : 0));
    if (!(member.value() instanceof Node.Fields fields)) {
      return column(name, Optional.of(member.value()), optional, Optional.empty());
    }
    CheckedMap column = CheckedMap.check(fields, "a column", COLUMN, context);
    return column(
        name,
        column.require("type", "the column"),
        optional,
        column.get("expr").map(parameters::expression));
  }

  private Column column(String name, Optional<Node> type, boolean optional, Optional<Expr> value) {
    return type.flatMap(this::type)
        .map(it -> it.named(name, optional, value))
        .orElse(new Column(name, Schema.Type.Scalar.ANY, optional, value));
  }

  private Optional<Column> type(Node node) {
    if (node instanceof Node.Scalar scalar && scalar.value() instanceof Value.Text) {
      return context.column(scalar);
    }
    context.wrongShape(node, "a type", "a word such as string");
    return Optional.empty();
  }

  private List<Decision.Row> rows(Decision head, Node node) {
    Set<String> keys = new LinkedHashSet<>(head.columns().stream().map(Column::name).toList());
    keys.add(Decision.LINE_KEY);
    List<Decision.Row> rows = new ArrayList<>();
    int line = 0;
    for (CheckedMap row :
        context.list(
            node, "rows", "a list of maps", it -> CheckedMap.of(it, "a row", keys, context))) {
      line = row.count(Decision.LINE_KEY).orElse(line == 0 ? 0 : line + 1);
      rows.add(row(head, row, rows.size() + 1, line));
    }
    return rows;
  }

  private Decision.Row row(Decision head, CheckedMap row, int number, int line) {
    List<Cell> when = new ArrayList<>();
    List<Value> then = new ArrayList<>();
    List<Decision.Result> computed = new ArrayList<>();
    for (Column column : head.columns()) {
      boolean isCondition = when.size() < head.when().size();
      CellValues values = new CellValues(column, CellValues.Points.DECIMAL);
      Optional<Node> node =
          row.get(column.name()).filter(it -> !(it instanceof Node.Scalar(Value.Null _, _, _)));
      Cell cell = Cell.ANY;
      Value result = Value.Missing.MISSING;
      Node at = node.orElse(row.node());
      try {
        if (node.orElse(null) instanceof Node.Fields fields) {
          if (isCondition) {
            cell = comparisons(fields, values);
          } else {
            computed.add(new Decision.Result(then.size(), expression(fields)));
          }
        } else if (!isCondition) {
          result = node.isEmpty() ? values.empty() : values.value(text(node.get(), column));
        } else if (node.isPresent()) {
          cell =
              new CellDoubts(values, CellDoubts.Notation.DATA)
                  .read(
                      condition(at, column),
                      it ->
                          context.warning(
                              DiagnosticCode.BAD_CELL,
                              at,
                              message(head, number, column, it),
                              it.hint()));
        }
      } catch (BadCell e) {
        context.error(DiagnosticCode.BAD_CELL, at, message(head, number, column, e), e.hint());
      }
      var _ = isCondition ? when.add(cell) : then.add(result);
    }
    return new Decision.Row(when, then, computed, line, row.node().span());
  }

  private Cell comparisons(Node.Fields fields, CellValues values) throws BadCell {
    List<Cell.Computed> tests = new ArrayList<>();
    for (Node.Member member : fields.members()) {
      tests.add(ComputedCells.test(member.key(), parameters.expression(member.value())));
    }
    return new ComputedCells(values).cell(tests);
  }

  private Expr expression(Node.Fields fields) throws BadCell {
    if (fields.members().size() != 1 || !fields.members().getFirst().key().equals("expr")) {
      throw new BadCell("the cell is " + fields.kind(), "write a value, or {expr: amount * 2}");
    }
    return parameters.expression(fields.members().getFirst().value());
  }

  private static String message(Decision head, int row, Column column, BadCell fault) {
    return "row %s of decision '%s', column '%s': %s"
        .formatted(row, head.name(), column.name(), fault.getMessage());
  }

  /** The texts of a list are plain values. */
  private static String condition(Node node, Column column) throws BadCell {
    if (!(node instanceof Node.Items items)) {
      return text(node, column);
    }
    List<String> texts = new ArrayList<>();
    for (Node element : items.elements()) {
      String text = text(element, column);
      texts.add(column.isText() ? CellParser.quoted(text) : text);
    }
    return "[" + String.join(", ", texts) + "]";
  }

  private static String text(Node node, Column column) throws BadCell {
    if (node instanceof Node.Scalar(Value.Text(var text), _, _)) {
      return text;
    }
    if (node instanceof Node.Scalar scalar && !column.isText()) {
      return Json.text(scalar.value());
    }
    throw new BadCell("the cell is " + node.kind(), "write a text in quotes");
  }
}
