package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.meaning.Counting;
import io.distric.dsl.value.Value.Fields;
import io.distric.dsl.value.Value.Items;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads parts of values. The result is missing if the part does not exist. */
public final class Paths {

  /** Represents {@code [*]} in a list of steps. */
  public static final Object ANY = Any.ANY;

  private enum Any {
    ANY
  }

  /** The rows of a table by their keys. Unlike in other maps, {@link #ANY} leads to each value. */
  public static final class Rows extends AbstractMap<String, Value>
      implements SequencedMap<String, Value> {

    private final SequencedMap<String, Value> byKey;

    public Rows(Fields table) {
      byKey = table.fields();
    }

    @Override
    public @Nullable Value get(@Nullable Object key) {
      return byKey.get(key);
    }

    @Override
    public Value getOrDefault(@Nullable Object key, Value otherwise) {
      return byKey.getOrDefault(key, otherwise);
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
      return byKey.containsKey(key);
    }

    @Override
    public Set<Map.Entry<String, Value>> entrySet() {
      return byKey.entrySet();
    }

    @Override
    public SequencedMap<String, Value> reversed() {
      return byKey.reversed();
    }
  }

  private Paths() {}

  public static Value field(Value target, String name) {
    return target instanceof Fields fields ? fields.fields().getOrDefault(name, MISSING) : MISSING;
  }

  public static Value element(Value target, int position) {
    if (target instanceof Items items && position >= 0 && position < items.elements().size()) {
      return items.elements().get(position);
    }
    return MISSING;
  }

  /**
   * Returns a field or element by a computed key: a name for objects, a whole number for lists. A
   * negative position counts with the meaning of this thread, see {@link EarlierMeaning}.
   */
  public static Value at(Value target, Value key, Counting counting) {
    return switch (key) {
      case Text name -> field(target, name.value());
      case Num number when target instanceof Fields ->
          field(target, JsonWriter.spell(number.value()));
      case Num position when isIndex(position) ->
          counted(target, position.value().intValue(), counting);
      case Num _, Value.Bool _, Value.Time _, Value.Length _, Items _, Fields _ -> MISSING;
      case Value.Missing _, Value.Null _ -> MISSING;
    };
  }

  /**
   * Returns all values that a path with {@link #ANY} leads to, including missing ones.
   *
   * @param root the value at which the path starts
   * @param steps names as {@code String}, positions as {@code Integer}, and {@link #ANY}
   */
  public static Value[] all(Value root, Object[] steps) {
    List<Value> found = new ArrayList<>();
    collect(root, steps, 0, found);
    return found.toArray(Value[]::new);
  }

  /** Returns a list of the values that are not missing. */
  public static Value present(Value[] values) {
    List<Value> present = new ArrayList<>(values.length);
    for (Value value : values) {
      if (!(value instanceof Value.Missing)) {
        present.add(value);
      }
    }
    return ValueBudget.selected(new Items(present));
  }

  private static void collect(Value from, Object[] steps, int first, List<Value> found) {
    Value value = from;
    for (int i = first; i < steps.length; i++) {
      if (steps[i] instanceof Any) {
        for (Value element : elements(value)) {
          collect(element, steps, i + 1, found);
        }
        return;
      }
      value = steps[i] instanceof String name ? field(value, name) : element(value, (int) steps[i]);
    }
    found.add(value);
  }

  private static Collection<Value> elements(Value value) {
    if (value instanceof Items items) {
      return items.elements();
    }
    return value instanceof Fields(Rows rows) ? rows.values() : List.of();
  }

  private static Value counted(Value target, int position, Counting counting) {
    return position < 0
            && target instanceof Items(var elements)
            && counting.isFromEnd(EarlierMeaning.stage().positions())
        ? element(target, elements.size() + position)
        : element(target, position);
  }

  private static boolean isIndex(Num number) {
    return number.value().scale() <= 0 && number.value().precision() - number.value().scale() < 10;
  }
}
