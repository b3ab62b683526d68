package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    String label = input.first("inputExpression").orElse(input).textOf("text");
    String variable = input.attribute(XmlElement.INPUT_VARIABLE);
    variable = variable.isEmpty() ? "cellInput" : variable;
    Term value = value(input, variable, position);
    Names inCells =
        switch (names.engine()) {
          case CAMUNDA_7 -> names.with(variable, value);
          case CAMUNDA_8 -> names.with("cellInput", value);
          case STANDARD, DROOLS, FLOWABLE -> names;
        };
    List<UnaryTests> tests = tests(value, position, inCells);
    FeelType type =
        tests.stream().flatMap(it -> it.constantType().stream()).findFirst().orElse(value.type());
    int column = columns.size();
    if (type.isScalar()) {
      columns.add(column(label, type, value.expr()));
    }
    int withNull = -1;
    for (int rule = 0; rule < rules.size(); rule++) {
      UnaryTests test = tests.get(rule);
      Optional<Cell> cell = test.cell(type);
      if (test.acceptsNull() && !test.excludesOnlyValues()) {
        names.depart("lets null pass a negated cell");
      }
      boolean sharesColumn = !type.equals(FeelType.BOOLEAN);
      if (cell.isPresent() && test.excludesOnlyValues() && sharesColumn) {
        withNull = withNull >= 0 ? withNull : withOtherForNull(label, type, value, tests);
        cells.get(rule).put(withNull, cell.get());
      } else if (cell.isEmpty() || test.acceptsNull()) {
        String text = rules.get(rule).all("inputEntry").get(position).textOf("text");
        int own = computed(label + ": " + text, FeelType.BOOLEAN, test.condition());
        cells.get(rule).put(own, IS_TRUE);
      } else if (!test.tests().isEmpty()) {
        cells.get(rule).put(column, cell.get());
      }
    }
  }

  /**
   * Adds the column for all cells like {@code not("a")}. No negated cell accepts null, so the
   * column replaces it by a value that none of them excludes.
   */
  private int withOtherForNull(String label, FeelType type, Term value, List<UnaryTests> tests)
      throws DmnRefusal {
    Set<Cell.Range> excluded = new HashSet<>();
    tests.forEach(cell -> cell.tests().forEach(test -> excluded.add(test.range())));
    Value other =
        IntStream.iterate(0, i -> i + 1)
            .<Value>mapToObj(
                i -> type.equals(FeelType.NUMBER) ? Value.Num.of(i) : new Value.Text("null " + i))
            .filter(it -> !excluded.contains(Cell.Range.of(it)))
            .findFirst()
            .orElseThrow();
    Expr column = Exprs.orElse(value.expr(), Exprs.literal(other));
    return computed(label + ", or another value for null", type, column);
  }

  private List<UnaryTests> tests(Term value, int position, Names inCells) throws DmnRefusal {
    List<UnaryTests> tests = new ArrayList<>();
    for (int rule = 0; rule < rules.size(); rule++) {
      XmlElement entry = rules.get(rule).all("inputEntry").get(position);
      try {
        boolean isJuel = names.engine() == DmnEngine.FLOWABLE;
        String text = isJuel ? FlowableText.test(entry.feel()) : entry.feel();
        tests.add(FeelTests.read(text, value, inCells));
      } catch (DmnRefusal e) {
        throw e.in(names.owner(), entry, DmnTable.place(names, rule, "input", position));
      }
    }
    return tests;
  }

  /** Without an expression, Camunda 7 tests the variable of the column, and ignores its type. */
  private Term value(XmlElement input, String variable, int position) throws DmnRefusal {
    XmlElement expression = input.first("inputExpression").orElse(input);
    try {
      String text = expression.feel();
      if (text.isEmpty() && names.engine().isCamunda()) {
        return variable.equals("cellInput") ? Term.NULL : names.read(variable);
      }
      if (text.isEmpty()) {
        throw DmnRefusal.invalid("it has no expression", "write the name of an input");
      }
      if (names.engine() == DmnEngine.FLOWABLE) {
        FlowableText.checkInput(text);
      }
      String what = "'" + text + "'";
      Term value = FeelParser.read(text, names);
      value =
          names.translator().types().convert(value, expression.attribute("typeRef"), what, names);
      names.restrict(names.usable(value, what), input.first("inputValues"), what);
      if (names.engine() == DmnEngine.FLOWABLE && value.is(FeelType.Kind.BOOLEAN)) {
        Expr isMissing = new Expr.Is(value.expr(), Expr.Presence.MISSING, false, Span.NONE);
        return Term.condition(Exprs.choice(isMissing, Exprs.FALSE, value.expr()));
      }
      return value;
    } catch (DmnRefusal e) {
      throw e.in(
          names.owner(),
          expression,
          "decision '%s', input %s".formatted(names.owner().label(), position + 1));
    }
  }

  private int computed(String label, FeelType type, Expr condition) throws DmnRefusal {
    names.budget().check(condition);
    if (computed.putIfAbsent(condition, columns.size()) == null) {
      columns.add(column(label, type, condition));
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
