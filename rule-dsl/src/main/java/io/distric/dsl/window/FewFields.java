package io.distric.dsl.window;

import io.distric.dsl.value.Value;
import java.util.AbstractMap;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread until it is complete. The fields of a small object, in one array. For the
 * few values of a window, this takes much less memory and time than a hash map. Its views are
 * copies.
 */
public final class FewFields extends AbstractMap<String, Value>
    implements SequencedMap<String, Value> {

  /** With more fields, a hash map finds them faster. */
  private static final int FIELDS_MAX = 16;

  /** Each name is followed by its value. */
  private Object[] entries;

  private int end;

  private FewFields(int capacity) {
    entries = new Object[2 * capacity];
  }

  /** Returns an empty map for a {@link Value.Fields} with about so many fields. */
  public static SequencedMap<String, Value> withRoomFor(int fields) {
    return fields > FIELDS_MAX ? LinkedHashMap.newLinkedHashMap(fields) : new FewFields(fields);
  }

  @Override
  public @Nullable Value put(String name, Value value) {
    int at = find(name);
    if (at == entries.length) {
      entries = Arrays.copyOf(entries, at + 2);
    }
    Value old = (Value) entries[at + 1];
    entries[at] = name;
    entries[at + 1] = value;
    end = Math.max(end, at + 2);
    return old;
  }

  /** Returns the position of a name, or the end. */
  private int find(@Nullable Object name) {
    int hash = name instanceof String text ? text.hashCode() : 0;
    int at = 0;
    while (at < end
        && !(entries[at] instanceof String key && key.hashCode() == hash && key.equals(name))) {
      at += 2;
    }
    return at;
  }

  @Override
  public @Nullable Value get(@Nullable Object name) {
    int at = find(name);
    return at == end ? null : (Value) entries[at + 1];
  }

  @Override
  public Value getOrDefault(@Nullable Object key, Value absent) {
    Value found = get(key);
    return found == null ? absent : found;
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return find(name) < end;
  }

  @Override
  public int size() {
    return end / 2;
  }

  @Override
  public void forEach(BiConsumer<? super String, ? super Value> action) {
    for (int at = 0; at < end; at += 2) {
      action.accept((String) entries[at], (Value) entries[at + 1]);
    }
  }

  @Override
  public Set<Map.Entry<String, Value>> entrySet() {
    return copy().entrySet();
  }

  @Override
  public SequencedMap<String, Value> reversed() {
    return copy().reversed();
  }

  private SequencedMap<String, Value> copy() {
    SequencedMap<String, Value> copy = new LinkedHashMap<>();
    forEach(copy::put);
    return copy;
  }
}
