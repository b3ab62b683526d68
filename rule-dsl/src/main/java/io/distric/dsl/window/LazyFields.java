package io.distric.dsl.window;

import io.distric.dsl.value.Value;
import java.util.AbstractMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Immutable. The fields of an object, each of which is computed whenever a rule reads it. */
public final class LazyFields extends AbstractMap<String, Value>
    implements SequencedMap<String, Value> {

  private final Source source;

  /** Computes the fields. */
  public interface Source {
    /** Returns null if the object lacks the field. */
    @Nullable Value field(String name);

    SequencedMap<String, Value> all();
  }

  private LazyFields(Source source) {
    this.source = source;
  }

  /** Returns an object whose source must always give the same values. */
  public static Value.Fields from(Source source) {
    return new Value.Fields(new LazyFields(source));
  }

  @Override
  public @Nullable Value get(@Nullable Object key) {
    return key instanceof String name ? source.field(name) : null;
  }

  @Override
  public Value getOrDefault(@Nullable Object key, Value absent) {
    Value found = get(key);
    return found == null ? absent : found;
  }

  @Override
  public Set<Map.Entry<String, Value>> entrySet() {
    return source.all().entrySet();
  }

  @Override
  public SequencedMap<String, Value> reversed() {
    return source.all().reversed();
  }
}
