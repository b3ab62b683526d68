package io.distric.dsl.window;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Value;
import java.util.AbstractMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A table as a map whose lookups search for a prefix, a network or a range. Its entries have the
 * keys as they are written. Immutable.
 */
public final class SearchedRows extends AbstractMap<String, Value>
    implements SequencedMap<String, Value> {

  private final KeyMatch match;
  private final Value.Fields rows;
  private final OrderedRows ordered;

  private SearchedRows(KeyMatch match, Value.Fields rows, OrderedRows ordered) {
    this.match = match;
    this.rows = rows;
    this.ordered = ordered;
  }

  /** Takes rows by their written keys. Rows whose keys a check would refuse are never found. */
  public static Value.Fields of(KeyMatch match, Value.Fields rows) {
    if (match == KeyMatch.EXACT) {
      return rows;
    }
    KeyIndex index = KeyIndex.of(match, rows.fields().keySet(), (_, _) -> {});
    return new Value.Fields(new SearchedRows(match, rows, index.over(rows)));
  }

  @Override
  public @Nullable Value get(@Nullable Object key) {
    return key instanceof String text
            && StoredKeys.find(match, ordered, text) instanceof Value.Fields row
        ? row
        : null;
  }

  @Override
  public Value getOrDefault(@Nullable Object key, Value otherwise) {
    Value row = get(key);
    return row == null ? otherwise : row;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return get(key) != null;
  }

  @Override
  public Set<Map.Entry<String, Value>> entrySet() {
    return rows.fields().entrySet();
  }

  @Override
  public SequencedMap<String, Value> reversed() {
    return new SearchedRows(match, new Value.Fields(rows.fields().reversed()), ordered);
  }
}
