package io.distric.dsl.window;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Rows of live tables that do not change, as in a test or a file. Thread-safe. */
public final class FixedRows implements LiveRows {

  private final Map<String, Value.Fields> tables;
  private final Map<Search, Value.Fields> searched = new ConcurrentHashMap<>();

  /** The two catalogs of a replay can search one table in different ways. */
  private record Search(String table, KeyMatch match) {}

  /** Takes, for the name of each table, its rows by their keys as they are written. */
  public FixedRows(Map<String, Value.Fields> tables) {
    this.tables = Map.copyOf(tables);
  }

  @Override
  public Value row(String table, String key) {
    return row(table, KeyMatch.EXACT, key);
  }

  @Override
  public Value row(String table, KeyMatch match, String value) {
    Value.Fields rows = tables.get(table);
    if (rows == null) {
      return Value.Missing.MISSING;
    }
    return Paths.field(
        searched.computeIfAbsent(new Search(table, match), _ -> SearchedRows.of(match, rows)),
        value);
  }
}
