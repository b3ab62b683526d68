package io.distric.sql;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the rows of a result to values that workflows can read. */
final class Rows {

  /** Maximum number of rows in a result. */
  static final int MAX = 10_000;

  /** In JSON, each name has two quotes, a colon, and a comma or bracket after its value. */
  private static final int PUNCTUATION_BYTES = 4;

  private Rows() {}

  /**
   * Reads all rows as maps by column name.
   *
   * @param bytesMax maximum size of the rows as JSON
   * @throws UnusableResultException if the rows are too many or too large, or two columns have one
   *     name
   */
  static List<Map<String, @Nullable Object>> read(ResultSet rows, int bytesMax)
      throws SQLException, UnusableResultException {
    ResultSetMetaData columns = rows.getMetaData();
    List<Map<String, @Nullable Object>> all = new ArrayList<>();
    long bytes = 0;
    while (rows.next()) {
      if (all.size() == MAX) {
        throw UnusableResultException.of(
            "the statement returns more than " + MAX + " rows; add a 'limit' to it");
      }
      Map<String, @Nullable Object> row = new LinkedHashMap<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        String name = columns.getColumnLabel(i);
        if (row.containsKey(name)) {
          throw UnusableResultException.of(
              "two columns of the result are called '" + name + "'; rename one with 'as'");
        }
        Object value = value(rows, i, columns);
        bytes += name.length() + PUNCTUATION_BYTES + valueBytesMin(value);
        if (bytes > bytesMax) {
          throw UnusableResultException.tooLarge(bytesMax);
        }
        row.put(name, value);
      }
      all.add(row);
    }
    return all;
  }

  /** Returns a lower bound of the size of rows in JSON. */
  static long bytesMin(List<Map<String, @Nullable Object>> rows) {
    return rows.stream()
        .flatMap(row -> row.entrySet().stream())
        .mapToLong(
            cell -> cell.getKey().length() + PUNCTUATION_BYTES + valueBytesMin(cell.getValue()))
        .sum();
  }

  /** Returns a lower bound of the size in JSON. The worker checks the exact size. */
  private static long valueBytesMin(@Nullable Object value) {
    return switch (value) {
      case String text -> text.length() + 2L;
      case byte[] bytes -> bytes.length * 4L / 3;
      case null, default -> String.valueOf(value).length();
    };
  }

  /** Avoids the time classes of java.sql, which use the zone of the JVM and the Julian calendar. */
  private static @Nullable Object value(ResultSet rows, int column, ResultSetMetaData columns)
      throws SQLException {
    return switch (columns.getColumnType(column)) {
      case Types.DATE, Types.TIMESTAMP, Types.TIMESTAMP_WITH_TIMEZONE ->
          dated(rows, column, columns);
      case Types.TIME, Types.TIME_WITH_TIMEZONE -> rows.getString(column);
      // The driver for PostgreSQL takes money for a double, but cannot parse all amounts.
      case Types.DOUBLE ->
          columns.getColumnTypeName(column).equals("money")
              ? rows.getString(column)
              : plain(rows, column);
      default -> plain(rows, column);
    };
  }

  private static @Nullable Object plain(ResultSet rows, int column) throws SQLException {
    Object value = rows.getObject(column);
    return switch (value) {
      case null -> null;
      case Double number when !Double.isFinite(number) -> number.toString();
      case Float number when !Float.isFinite(number) -> number.toString();
      case Boolean _, Number _, byte[] _ -> value;
      default -> rows.getString(column);
    };
  }

  private static @Nullable String dated(ResultSet rows, int column, ResultSetMetaData columns)
      throws SQLException {
    String text = rows.getString(column);
    if (text == null || text.endsWith("infinity")) {
      return text;
    }
    int type = columns.getColumnType(column);
    if (type == Types.DATE) {
      return rows.getObject(column, LocalDate.class).toString();
    }
    boolean zoned =
        type == Types.TIMESTAMP_WITH_TIMEZONE
            || columns.getColumnTypeName(column).equals("timestamptz");
    return zoned
        ? rows.getObject(column, OffsetDateTime.class).toInstant().toString()
        : rows.getObject(column, LocalDateTime.class).toString();
  }
}
