package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A decision table. Rules read its results by its name: {@code fee.points}.
 *
 * @param name unique among constants, lists, tables, windows and decisions
 * @param title for people, may be empty
 * @param from CSV or xlsx file with the rows, relative to the source
 * @param sheet the sheet of an xlsx file
 * @param when the columns with conditions
 * @param then the columns with results
 * @param rows in order; empty until the file has been read
 * @param dmn present if it comes from a DMN file; then it has no columns and rows
 */
public record Decision(
    String name,
    String title,
    Optional<String> from,
    Optional<String> sheet,
    List<Column> when,
    List<Column> then,
    Hit hit,
    List<Row> rows,
    Comments comments,
    Span span,
    Optional<DmnSource> dmn)
    implements Commented<Decision> {

  /** Maximum number of rows. */
  public static final int ROWS_MAX = 50_000;

  /** Maximum number of columns in {@code when}, and in {@code then}. */
  public static final int COLUMNS_MAX = 32;

  /** Maximum number of different expressions in the cells. */
  public static final int EXPRESSIONS_MAX = 200;

  /** The key of {@link Row#line} in YAML and JSON. */
  public static final String LINE_KEY = "$line";

  public Decision {
    when = List.copyOf(when);
    then = List.copyOf(then);
    rows = List.copyOf(rows);
  }

  /** Creates a decision that does not come from a DMN file. */
  public Decision(
      String name,
      String title,
      Optional<String> from,
      Optional<String> sheet,
      List<Column> when,
      List<Column> then,
      Hit hit,
      List<Row> rows,
      Comments comments,
      Span span) {
    this(name, title, from, sheet, when, then, hit, rows, comments, span, Optional.empty());
  }

  @Override
  public Decision withComments(Comments others) {
    return new Decision(name, title, from, sheet, when, then, hit, rows, others, span, dmn);
  }

  public Decision withRows(List<Row> others) {
    return new Decision(name, title, from, sheet, when, then, hit, others, comments, span, dmn);
  }

  public Decision withDmn(DmnSource source) {
    return new Decision(
        name, title, from, sheet, when, then, hit, rows, comments, span, Optional.of(source));
  }

  /** The tables that are evaluated: this one, or those of its DMN file. */
  public List<Decision> tables() {
    return dmn.isEmpty()
        ? List.of(this)
        : dmn.get().translation().map(DmnSource.Translation::tables).orElse(List.of());
  }

  /** The columns of {@code when}, and then those of {@code then}. */
  public List<Column> columns() {
    return Stream.concat(when.stream(), then.stream()).toList();
  }

  /**
   * The expressions that give the columns of {@code when} their values. For a DMN file, the one
   * expression that it is compiled to.
   */
  public List<Expr> inputs() {
    if (dmn.isPresent()) {
      return dmn.get().translation().map(DmnSource.Translation::value).stream().toList();
    }
    return when.stream().map(column -> column.value().orElseGet(() -> field(column))).toList();
  }

  /** Whether a cell has an expression. */
  public boolean computes() {
    return rows.stream().anyMatch(row -> row.computesCondition() || !row.computed().isEmpty());
  }

  private Expr field(Column column) {
    Stream<String> names =
        column.name().equals(name) ? Stream.of("msg", name) : Stream.of(column.name());
    return new Expr.Path(names.<Expr.Segment>map(Expr.Segment.Name::new).toList(), span);
  }

  /** Names the row at a position from 0, with the number that its author sees. */
  public String rowName(int position) {
    int line = rows.get(position).line();
    return line > 0 && from.isPresent()
        ? "row %s of %s".formatted(line, from.get())
        : "row " + (position + 1);
  }

  /**
   * Returns the value that rules read, if no result is an expression.
   *
   * @param hits positions of all matching rows, in ascending order
   */
  public Value result(int[] hits) {
    return result(hits, _ -> Value.Missing.MISSING);
  }

  /**
   * Returns the value that rules read.
   *
   * @param hits positions of all matching rows, in ascending order
   * @param values gives the value of an expression in a cell
   */
  public Value result(int[] hits, Function<Expr, Value> values) {
    boolean single = hit == Hit.FIRST ? hits.length > 0 : hits.length == 1;
    if (!single && !hit.takesAll()) {
      return Value.Missing.MISSING;
    }
    LinkedHashMap<String, Value> fields = LinkedHashMap.newLinkedHashMap(then.size());
    for (int column = 0; column < then.size(); column++) {
      Value value =
          switch (hit) {
            case FIRST, UNIQUE -> result(hits[0], column, values);
            case ALL -> new Value.Items(results(hits, column, values).toList());
            case SUM -> results(hits, column, values).reduce(Scores.START, Scores::plus);
          };
      if (!(value instanceof Value.Missing)) {
        fields.put(then.get(column).name(), value);
      }
    }
    return new Value.Fields(fields);
  }

  private Value result(int position, int column, Function<Expr, Value> values) {
    Row row = rows.get(position);
    Expr expr = row.expression(column);
    return expr == null ? row.then().get(column) : then.get(column).typed(values.apply(expr));
  }

  private Stream<Value> results(int[] hits, int column, Function<Expr, Value> values) {
    return IntStream.of(hits)
        .mapToObj(row -> result(row, column, values))
        .filter(value -> !(value instanceof Value.Missing));
  }

  /** The hit policy: it turns the matching rows into a result. */
  public enum Hit {
    /** The results of the first row. */
    FIRST,
    /** The results of the only row. The checker refuses rows that overlap. */
    UNIQUE,
    /** For each column the list of the results. */
    ALL,
    /** For each column the sum of the results. */
    SUM;

    /** The words of all policies. */
    public static final List<String> WORDS = Stream.of(values()).map(Hit::word).toList();

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether all matching rows are a part of the result. */
    public boolean takesAll() {
      return this == ALL || this == SUM;
    }
  }

  /**
   * A column.
   *
   * @param optional in {@code when}, whether messages can lack the value; in {@code then}, whether
   *     cells can be empty
   * @param value the value of a column of {@code when}; if empty, that of its name
   * @param ip whether its texts are IP addresses, and its cells networks
   * @param notation how a file writes the cells: the arguments of a type such as {@code
   *     decimal("1.234,56")}; empty for the notation of the language
   */
  public record Column(
      String name,
      Schema.Type type,
      boolean optional,
      Optional<Expr> value,
      boolean ip,
      List<String> notation) {

    /** The word for the type of a column with IP addresses. Only tables have it. */
    public static final String IP = "ip";

    public Column {
      notation = List.copyOf(notation);
    }

    /** Creates a column that has neither the type {@code ip} nor a notation. */
    public Column(String name, Schema.Type type, boolean optional, Optional<Expr> value) {
      this(name, type, optional, value, false, List.of());
    }

    /** Returns a column with the type and the notation of this one. */
    public Column named(String other, boolean isOptional, Optional<Expr> source) {
      return new Column(other, type, isOptional, source, ip, notation);
    }

    /** Returns a column with another type and notation. */
    public Column as(Schema.Type other, List<String> written) {
      return new Column(name, other, optional, value, false, written);
    }

    /** Whether a cell of a lookup table fits this column. An absent one is null or missing. */
    public boolean takes(Value cell) {
      if (Functions.isAbsent(cell)) {
        return optional;
      }
      return ip
          ? cell instanceof Value.Text(var text) && Network.parse(text) != null
          : type == Schema.Type.Scalar.ANY || !(typed(cell) instanceof Value.Missing);
    }

    /** Returns a cell as it is tested: networks become ranges of numbers. */
    public Cell tested(Cell cell) {
      return ip
          ? new Cell(
              cell.negated(), cell.ranges().stream().map(Column::numbers).toList(), cell.missing())
          : cell;
    }

    /** Returns a value as it is tested: it is {@link #typed}, and an address becomes a number. */
    public Value tested(Value given) {
      return ip ? Network.exactNumber(given) : typed(given);
    }

    private static Cell.Range numbers(Cell.Range cell) {
      Network network = cell.single() instanceof Value.Text(var text) ? Network.parse(text) : null;
      return network == null
          ? cell
          : new Cell.Range(network.firstNumber(), false, network.lastNumber(), false);
    }

    /** Whether cells can have the type of this column. */
    public boolean hasCellType() {
      return type instanceof Schema.Type.Enumeration
          || (type instanceof Schema.Type.Scalar && type != Schema.Type.Scalar.ANY);
    }

    public boolean isText() {
      return type == Schema.Type.Scalar.STRING || type instanceof Schema.Type.Enumeration;
    }

    public boolean isNumber() {
      return type == Schema.Type.Scalar.INT || type == Schema.Type.Scalar.DECIMAL;
    }

    /** Whether cells can have ranges and comparisons. */
    public boolean isOrdered() {
      return !isText() && type != Schema.Type.Scalar.BOOLEAN;
    }

    /** Returns a value in the type of this column; missing for null and for other types. */
    public Value typed(Value given) {
      if (ip) {
        return Network.exactNumber(given) instanceof Value.Num ? given : Value.Missing.MISSING;
      }
      if (type instanceof Schema.Type.Scalar scalar) {
        return typed(given, scalar);
      }
      boolean listed =
          given instanceof Value.Text(var text)
              && type instanceof Schema.Type.Enumeration(var texts)
              && texts.contains(text);
      return listed ? given : Value.Missing.MISSING;
    }

    private static Value typed(Value given, Schema.Type.Scalar scalar) {
      Value converted =
          switch (scalar) {
            case TIMESTAMP ->
                given instanceof Value.Text(var text)
                    ? Times.instant(text).<Value>map(Value.Time::new).orElse(given)
                    : given;
            case DURATION -> Functions.durationOrSame(given);
            case STRING, INT, DECIMAL, BOOLEAN, ANY -> given;
          };
      boolean fits =
          switch (scalar) {
            case STRING -> converted instanceof Value.Text;
            case INT -> converted instanceof Value.Num(BigDecimal number) && number.scale() <= 0;
            case DECIMAL -> converted instanceof Value.Num;
            case BOOLEAN -> converted instanceof Value.Bool;
            case TIMESTAMP -> converted instanceof Value.Time;
            case DURATION -> converted instanceof Value.Length;
            case ANY -> false;
          };
      return fits ? converted : Value.Missing.MISSING;
    }
  }

  /**
   * A result that is an expression.
   *
   * @param column its position in {@code then}
   */
  public record Result(int column, Expr value) {}

  /**
   * A row. Equality ignores where it is written.
   *
   * @param when a cell for each column of {@code when}
   * @param then a value for each column of {@code then}; missing for an empty cell or an expression
   * @param computed the cells of {@code then} that are expressions, in the order of the columns
   * @param line number of the row in its file, from 1; 0 if the source contains the row
   */
  public record Row(List<Cell> when, List<Value> then, List<Result> computed, int line, Span span) {
    public Row {
      when = List.copyOf(when);
      then = List.copyOf(then);
      computed = List.copyOf(computed);
    }

    /** Creates a row whose results are all values. */
    public Row(List<Cell> when, List<Value> then, int line, Span span) {
      this(when, then, List.of(), line, span);
    }

    /** Returns the expression in a column of {@code then}, or null. */
    public @Nullable Expr expression(int column) {
      for (Result result : computed) {
        if (result.column() == column) {
          return result.value();
        }
      }
      return null;
    }

    /** Whether a cell of {@code when} has an expression. */
    public boolean computesCondition() {
      return when.stream().anyMatch(cell -> !cell.computed().isEmpty());
    }

    /** Whether both rows have the same cells in {@code then}. */
    public boolean hasResultsOf(Row other) {
      return then.equals(other.then) && computed.equals(other.computed);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Row row && when.equals(row.when) && hasResultsOf(row);
    }

    @Override
    public int hashCode() {
      return Objects.hash(when, then, computed);
    }
  }
}
