package io.distric.sql;

import java.math.BigDecimal;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Passes values to a statement. A map becomes JSON. A list becomes an array if the database expects
 * one in its place, and JSON otherwise.
 */
final class SqlValues {

  private SqlValues() {}

  /**
   * Returns the parameter {@code values} as a list.
   *
   * @throws IllegalArgumentException if it is none
   */
  static List<?> of(@Nullable Object given) {
    return switch (given) {
      case null -> List.of();
      case List<?> list -> list;
      default ->
          throw new IllegalArgumentException(
              "'values' must be a list, with a value for each ? in 'sql'");
    };
  }

  /** Sets all parameters. For lists, this asks the database, and so can wait for a lock. */
  static void set(PreparedStatement statement, List<?> values) throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      set(statement, i + 1, values.get(i));
    }
    if (values.stream().noneMatch(List.class::isInstance)) {
      return;
    }
    ParameterMetaData expected = statement.getParameterMetaData();
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i) instanceof List<?> list
          && expected.getParameterType(i + 1) == Types.ARRAY) {
        boolean ofJson = expected.getParameterTypeName(i + 1).matches("_jsonb?");
        statement.setObject(i + 1, array(list, ofJson), Types.OTHER);
      }
    }
  }

  private static void set(PreparedStatement statement, int index, @Nullable Object value)
      throws SQLException {
    switch (value) {
      case null -> statement.setNull(index, Types.NULL);
      case String text -> statement.setString(index, text);
      case Boolean truth -> statement.setBoolean(index, truth);
      case BigDecimal number when isLong(number) ->
          statement.setLong(index, number.longValueExact());
      case BigDecimal number -> statement.setBigDecimal(index, number);
      default -> statement.setString(index, json(value));
    }
  }

  /** Whether a number can be sent as an integer, so that the database uses indexes of integers. */
  private static boolean isLong(BigDecimal number) {
    return number.scale() <= 0 && number.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0;
  }

  /** Writes an array in the syntax of PostgreSQL, with each element in quotes. */
  private static String array(List<?> list, boolean ofJson) {
    StringJoiner elements = new StringJoiner(",", "{", "}");
    for (Object element : list) {
      elements.add(
          switch (element) {
            case null -> "NULL";
            case List<?> inner when !ofJson -> array(inner, false);
            case String text when !ofJson -> element(text);
            default -> element(json(element));
          });
    }
    return elements.toString();
  }

  private static String element(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** The plugin can run in a process of its own, which has no library for JSON. */
  private static String json(@Nullable Object value) {
    return switch (value) {
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(field -> quoted(String.valueOf(field.getKey())) + ":" + json(field.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      case List<?> list ->
          list.stream().map(SqlValues::json).collect(Collectors.joining(",", "[", "]"));
      case String text -> quoted(text);
      case BigDecimal number when isLong(number) -> number.toPlainString();
      case null, default -> String.valueOf(value);
    };
  }

  private static String quoted(String text) {
    StringBuilder out = new StringBuilder(text.length() + 2).append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ') {
        out.append("\\u%04x".formatted((int) c));
      } else {
        out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
      }
    }
    return out.append('"').toString();
  }
}
