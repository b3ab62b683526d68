package io.distric.sql;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A text of SQL with its values.
 *
 * @param changed number of rows that it must change; null: any number
 */
record SqlStatement(String sql, SqlText text, List<?> values, @Nullable BigDecimal changed) {

  private static final int STATEMENTS_MAX = 1000;
  private static final Set<String> KEYS = Set.of("sql", "values", "changed");

  /**
   * Creates a statement that can change any number of rows.
   *
   * @throws IllegalArgumentException if the values are no list
   */
  static SqlStatement of(String sql, @Nullable Object values) {
    return new SqlStatement(sql, SqlText.of(sql), SqlValues.of(values), null);
  }

  /**
   * Reads the parameter {@code statements}.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static List<SqlStatement> all(@Nullable Object given) {
    if (!(given instanceof List<?> list) || list.size() > STATEMENTS_MAX) {
      throw new IllegalArgumentException(
          "'statements' must be a list of at most %d maps such as { sql: \"…\", values: [1] }"
              .formatted(STATEMENTS_MAX));
    }
    List<SqlStatement> all = new ArrayList<>();
    for (Object element : list) {
      try {
        all.add(read(element));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("statements[" + all.size() + "]: " + e.getMessage(), e);
      }
    }
    return all;
  }

  private static SqlStatement read(@Nullable Object given) {
    if (!(given instanceof Map<?, ?> map)
        || !(map.get("sql") instanceof String sql)
        || !KEYS.containsAll(map.keySet())) {
      throw new IllegalArgumentException(
          "it must be a map with the text 'sql', and can also have 'values' and 'changed'");
    }
    SqlText text = SqlText.of(sql);
    if (text.verbs().size() != 1 || text.controlsTransaction()) {
      throw new IllegalArgumentException(
          "'sql' must be one statement that does not begin or end a transaction");
    }
    Object changed = map.get("changed");
    if (map.containsKey("changed") && !(changed instanceof BigDecimal)) {
      throw new IllegalArgumentException("'changed' must be a number of rows");
    }
    return new SqlStatement(sql, text, SqlValues.of(map.get("values")), (BigDecimal) changed);
  }
}
