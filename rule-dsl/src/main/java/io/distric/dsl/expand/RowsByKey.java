package io.distric.dsl.expand;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.value.Value;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A view of a large table as a map from keys to rows. Each row must have its own key. Immutable.
 */
final class RowsByKey extends AbstractMap<String, Value> implements SequencedMap<String, Value> {

  private final CompactRows rows;

  RowsByKey(CompactRows rows) {
    this.rows = rows;
  }

  @Override
  public @Nullable Value get(@Nullable Object key) {
    return key instanceof String text ? rows.find(text) : null;
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return get(key) != null;
  }

  @Override
  public Set<Map.Entry<String, Value>> entrySet() {
    return new AbstractSet<>() {
      @Override
      public Iterator<Map.Entry<String, Value>> iterator() {
        return IntStream.range(0, rows.size()).mapToObj(rows::entry).iterator();
      }

      @Override
      public int size() {
        return rows.size();
      }
    };
  }

  @Override
  public SequencedMap<String, Value> reversed() {
    return new LinkedHashMap<>(this).reversed();
  }
}
