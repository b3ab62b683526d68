package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The shapes of the values that rules read from lookup tables and decision tables. */
final class TableShapes {

  private TableShapes() {}

  /** Empty for a live table, and for one whose file has not been read. */
  static Optional<ValueShape> rows(Table table, DeclaredNames declared) {
    List<String> columns = declared.table(table.name()).orElse(List.of());
    if (columns.size() <= table.keys().size()) {
      return Optional.empty();
    }
    return Optional.of(new ValueShape.Rows(withNames(columns)));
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
