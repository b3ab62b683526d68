package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema.Type.Scalar;
import io.distric.dsl.print.ColumnText;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the declarations with which a cell can be read, by trying the usual notations. */
public final class NotationHints {
  private static final int LENGTH_MAX = 48;
  private static final Pattern UNITS = Pattern.compile("-?([^0-9]*?)-?[0-9](?:.*[0-9])?([^0-9]*)");
  private static final Pattern UNIT = Pattern.compile("[\\p{L}\\p{Sc}%\\h]*|\\p{L}+\\.\\h?");

  private static final List<String> NUMBERS =
      List.of("1.234,56", "1,234.56", "1 234,56", "1 234.56", "1'234.56");

  private static final List<String> DATES =
      List.of(
          "dd.MM.yyyy",
          "dd.MM.yy",
          "dd/MM/yyyy",
          "MM/dd/yyyy",
          "dd/MM/yy",
          "MM/dd/yy",
          "dd-MM-yyyy",
          "MM-dd-yyyy",
          "yyyy-MM-dd",
          "yyyy/MM/dd",
          "yyyy.MM.dd",
          "yyyyMMdd",
          "dd-MMM-yyyy",
          "dd-MMM-yy",
          "dd MMM yyyy",
          "MMM d, yyyy",
          "dd MMMM yyyy",
          "MMMM d, yyyy");

  private static final List<String> TIMES = List.of(" HH:mm", " HH:mm:ss", " h:mm a", " h:mm:ss a");

  private static final List<List<String>> WORDS =
      List.of(
          List.of("yes", "no"),
          List.of("y", "n"),
          List.of("1", "0"),
          List.of("ja", "nein"),
          List.of("wahr", "falsch"),
          List.of("vrai", "faux"),
          List.of("verdadero", "falso"));

  private NotationHints() {}

  /**
   * Returns a declaration for each value that a cell can mean; an empty text if there is none.
   *
   * @param column only its type is tried; for {@code any}, all types are
   */
  public static String of(Column column, String cell) {
    Map<Value, String> found = new LinkedHashMap<>();
    for (Column other : cell.length() > LENGTH_MAX ? List.<Column>of() : candidates(column, cell)) {
      Notations.read(other, cell)
          .filter(other::takes)
          .ifPresent(
              value ->
                  found.putIfAbsent(
                      value,
                      "`%s` if it means %s"
                          .formatted(
                              ColumnText.declaration(other),
                              ExpressionPrinter.print(new Expr.Literal(value, Span.NONE)))));
    }
    return String.join(", or ", found.values());
  }

  private static List<Column> candidates(Column column, String cell) {
    List<Column> all = new ArrayList<>();
    boolean any = column.type() == Scalar.ANY;
    Matcher units = UNITS.matcher(cell);
    if ((any || column.isNumber())
        && units.matches()
        && UNIT.matcher(units.group(1)).matches()
        && UNIT.matcher(units.group(2)).matches()) {
      for (String number : NUMBERS) {
        List<String> example = List.of(units.group(1) + number + units.group(2));
        all.add(column.as(any ? Scalar.DECIMAL : column.type(), example));
      }
    }
    if (any || column.type() == Scalar.TIMESTAMP) {
      for (String date : DATES) {
        all.add(column.as(Scalar.TIMESTAMP, List.of(date)));
        TIMES.forEach(time -> all.add(column.as(Scalar.TIMESTAMP, List.of(date + time, "UTC"))));
      }
    }
    if (any || column.type() == Scalar.BOOLEAN) {
      WORDS.forEach(words -> all.add(column.as(Scalar.BOOLEAN, words)));
    }
    return all;
  }
}
