package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The conditions of a DMN table, as columns and cells. A test that no cell can express gets a
 * boolean column of its own. Confined to one thread.
 */
final class TableConditions {
  private static final Cell IS_TRUE =
      new Cell(false, List.of(Cell.Range.of(Value.Bool.TRUE)), false);

  private final List<XmlElement> rules;
  private final Names names;
  private final List<Decision.Column> columns = new ArrayList<>();
  private final Map<Expr, Integer> computed = new HashMap<>();

  /** For each rule, its cells by the positions of their columns. */
  private final List<Map<Integer, Cell>> cells = new ArrayList<>();

  TableConditions(List<XmlElement> rules, Names names) {
    this.rules = rules;
    this.names = names;
    rules.forEach(_ -> cells.add(new HashMap<>()));
  }

  List<Decision.Column> columns() {
    return columns;
  }

  List<Cell> cells(int rule) {
    return IntStream.range(0, columns.size())
        .mapToObj(column -> cells.get(rule).getOrDefault(column, Cell.ANY))
        .toList();
  }

  /** True if a column holds the result of a test. Some combinations of values then never occur. */
  boolean hasComputed() {
    return !computed.isEmpty();
  }

  void add(XmlElement input, int position) throws DmnRefusal {
    XmlElement expression = input.first("inputExpression").orElse(input);
    String label = expression.textOf("text");
    Term value = value(input, expression, position);
    List<UnaryTests> tests = new ArrayList<>();
    for (int rule = 0; rule < rules.size(); rule++) {
      XmlElement entry = rules.get(rule).all("inputEntry").get(position);
      try {
        tests.add(FeelTests.read(entry.feel(), value, names));
      } catch (DmnRefusal e) {
        throw e.at(entry, DmnTable.place(names, rule, "input", position));
      }
    }
    FeelType type =
        tests.stream().flatMap(it -> it.constantType().stream()).findFirst().orElse(value.type());
    int column = columns.size();
    if (type.isScalar()) {
      columns.add(column(label, type, value.expr()));
    }
    for (int rule = 0; rule < rules.size(); rule++) {
      UnaryTests test = tests.get(rule);
      Optional<Cell> cell = test.excludesOnlyValues() ? Optional.empty() : test.cell(type);
      if (cell.isEmpty()) {
        String text = rules.get(rule).all("inputEntry").get(position).textOf("text");
        cells.get(rule).put(computed(label + ": " + text, test.condition()), IS_TRUE);
      } else if (!test.tests().isEmpty()) {
        cells.get(rule).put(column, cell.get());
      }
    }
  }

  private Term value(XmlElement input, XmlElement expression, int position) throws DmnRefusal {
    try {
      if (expression.feel().isEmpty()) {
        throw DmnRefusal.invalid("it has no expression", "write the name of an input");
      }
      String what = "'" + expression.feel() + "'";
      Term value = FeelParser.read(expression.feel(), names);
      value =
          names.translator().types().conform(value, expression.attribute("typeRef"), what, names);
      if (value.is(FeelType.Kind.TEMPORAL)) {
        throw DmnRefusal.unsupported(value.type().words(), "pass a number, such as an age in days");
      }
      names.restrict(value, input.first("inputValues"), what);
      return value;
    } catch (DmnRefusal e) {
      throw e.at(
          expression, "decision '%s', input %s".formatted(names.owner().label(), position + 1));
    }
  }

  private int computed(String label, Expr condition) throws DmnRefusal {
    names.budget().check(condition);
    if (computed.putIfAbsent(condition, columns.size()) == null) {
      columns.add(column(label, FeelType.BOOLEAN, condition));
      names.budget().check(Exprs.list(List.copyOf(computed.keySet())));
    }
    return computed.getOrDefault(condition, 0);
  }

  private static Decision.Column column(String name, FeelType type, Expr value) {
    Schema.Type scalar =
        type.equals(FeelType.NUMBER) ? Schema.Type.Scalar.DECIMAL : Schema.Type.Scalar.STRING;
    return new Decision.Column(
        name,
        type.equals(FeelType.BOOLEAN) ? Schema.Type.Scalar.BOOLEAN : scalar,
        false,
        Optional.of(value));
  }
}
