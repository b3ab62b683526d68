package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The shapes of the values that rules read from lookup tables and decision tables. */
final class TableShapes {

  /** The reader refuses texts among the numbers of a file, so its first rows tell enough. */
  private static final int SAMPLE_ROWS = 10_000;

  private TableShapes() {}

  /** Empty for a table whose columns are unknown: a live one, or one whose file was not read. */
  static Optional<ValueShape> rows(Table table, DeclaredNames declared) {
    List<String> columns = declared.table(table.name()).orElse(List.of());
    if (columns.size() <= table.keys().size() && table.columns().isEmpty()) {
      return Optional.empty();
    }
    Map<String, ValueShape> known = new LinkedHashMap<>();
    columns.forEach(name -> known.put(name, ValueShape.Unknown.ANY));
    List<Expr.MapOf> first = table.rows().stream().limit(SAMPLE_ROWS).toList();
    Map<String, Boolean> numbers = new HashMap<>();
    for (Expr.MapOf row : first) {
      for (Expr.Entry cell : row.entries()) {
        boolean isNumber = cell.value() instanceof Expr.Literal(Value.Num _, _);
        numbers.merge(cell.key(), isNumber, Boolean::logicalAnd);
      }
    }
    known.replaceAll(
        (name, any) ->
            numbers.getOrDefault(name, false) ? new ValueShape.Guessed(table.name(), name) : any);
    for (Decision.Column column : table.columns()) {
      known.put(column.name(), shape(column));
    }
    ValueShape.Others others = table.live() ? ValueShape.Others.ANY : ValueShape.Others.NONE;
    return Optional.of(new ValueShape.Rows(new ValueShape.Fields(known, others, false)));
  }

  private static ValueShape shape(Decision.Column column) {
    return column.type() == Schema.Type.Scalar.ANY
        ? ValueShape.Unknown.ANY
        : ValueShape.of(column.type(), ValueShape.Others.ANY);
  }

  /** A map of which only the names are known. */
  static ValueShape withNames(List<String> names) {
    Map<String, ValueShape> known = new LinkedHashMap<>();
    names.forEach(name -> known.put(name, ValueShape.Unknown.ANY));
    return new ValueShape.Fields(known, ValueShape.Others.NONE, false);
  }

  /** See {@link TrainedModel#results}. */
  static ValueShape result(TrainedModel model) {
    Map<String, ValueShape> known = new LinkedHashMap<>();
    for (String name : model.results()) {
      boolean isProbability = name.equals("probability");
      known.put(name, isProbability ? new ValueShape.Probability() : ValueShape.of(Kind.NUMBER));
    }
    return new ValueShape.Fields(known, ValueShape.Others.NONE, false);
  }

  /** See {@link Decision#result}. */
  static ValueShape result(Decision decision) {
    if (decision.dmn().isPresent()) {
      return decision
          .dmn()
          .flatMap(DmnSource::translation)
          .flatMap(DmnSource.Translation::fields)
          .map(TableShapes::withNames)
          .orElse(ValueShape.Unknown.ANY);
    }
    Map<String, ValueShape> known = new LinkedHashMap<>();
    for (Decision.Column column : decision.then()) {
      Kind kind = Kind.of(column.type());
      ValueShape cell =
          kind.isTemporal()
              ? ValueShape.of(kind)
              : ValueShape.of(column.type(), ValueShape.Others.ANY);
      known.put(
          column.name(),
          switch (decision.hit()) {
            case FIRST, UNIQUE -> cell;
            case ALL -> new ValueShape.Items(cell, false);
            case SUM -> ValueShape.of(Kind.NUMBER);
          });
    }
    return new ValueShape.Fields(known, ValueShape.Others.NONE, false);
  }
}
