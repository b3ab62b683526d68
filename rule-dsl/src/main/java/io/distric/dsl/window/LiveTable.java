package io.distric.dsl.window;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Value;
import java.util.AbstractMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A live table as a map that only answers lookups. Rules cannot list its rows. */
final class LiveTable extends AbstractMap<String, Value> implements SequencedMap<String, Value> {

  private final String name;
  private final KeyMatch match;
  private final LiveRows rows;

  LiveTable(String name, KeyMatch match, LiveRows rows) {
    this.match = match;
    this.name = name;
    this.rows = rows;
  }

  @Override
  public @Nullable Value get(@Nullable Object key) {
    return key instanceof String text && rows.row(name, match, text) instanceof Value.Fields row
        ? row
        : null;
  }

  @Override
  public Value getOrDefault(@Nullable Object key, Value absent) {
    Value found = get(key);
    return found == null ? absent : found;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return get(key) != null;
  }

  @Override
  public Set<Map.Entry<String, Value>> entrySet() {
    return Set.of();
  }

  @Override
  public SequencedMap<String, Value> reversed() {
    return this;
  }
}
