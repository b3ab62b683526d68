package io.distric.facts;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.LiveRows;
import io.distric.dsl.window.OrderedRows;
import io.distric.dsl.window.StoredKeys;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows of all live tables at one moment. Immutable.
 *
 * @param byName the tables that have rows
 */
public record LiveTables(Map<String, SortedRows> byName) {

  static final LiveTables EMPTY = new LiveTables(Map.of());

  public SortedRows rows(String table) {
    return byName.getOrDefault(table, SortedRows.EMPTY);
  }

  /** Returns the rows for the rules of a message, without those that have expired at its time. */
  public LiveRows at(long time) {
    return new LiveRows() {
      @Override
      public Value row(String table, String key) {
        return row(table, KeyMatch.EXACT, key);
      }

      @Override
      public Value row(String table, KeyMatch match, String value) {
        return StoredKeys.find(match, new Alive(rows(table), time), value);
      }
    };
  }

  private record Alive(SortedRows rows, long time) implements OrderedRows {
    @Override
    public @Nullable String keyBefore(String text) {
      return rows.keyBefore(text);
    }

    @Override
    public Value row(String key) {
      LiveRow row = rows.find(key);
      return row != null && row.isAliveAt(time) ? Json.trusted(row.json()) : Value.Missing.MISSING;
    }
  }

  LiveTables with(String table, SortedRows rows) {
    Map<String, SortedRows> all = new HashMap<>(byName);
    all.compute(table, (_, _) -> rows.size() == 0 ? null : rows);
    return new LiveTables(Map.copyOf(all));
  }
}
