package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.value.Value.Fields;
import io.distric.dsl.value.Value.Items;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Implements the functions and literals of the language. */
public final class Functions {

  private static final int NUMBER_CHARS_MAX = 512;

  private Functions() {}

  /** Returns whether {@code value ?? other} gives the other value. */
  public static boolean isAbsent(Value value) {
    return Comparison.isAbsent(value);
  }

  /** Creates a list. Missing elements become null. */
  public static Value list(Value[] elements) {
    Value[] present = elements.clone();
    for (int i = 0; i < present.length; i++) {
      if (present[i] instanceof Value.Missing) {
        present[i] = Value.Null.NULL;
      }
    }
    return ValueBudget.built(new Items(Arrays.asList(present)), elements);
  }

  /** Creates a map. Missing values are omitted. */
  public static Value map(String[] keys, Value[] values) {
    LinkedHashMap<String, Value> fields = LinkedHashMap.newLinkedHashMap(keys.length);
    for (int i = 0; i < keys.length; i++) {
      if (!(values[i] instanceof Value.Missing)) {
        fields.put(keys[i], values[i]);
      }
    }
    return ValueBudget.built(new Fields(fields), values);
  }

  /** Joins the parts of a text template. Missing if one of them is missing or null. */
  public static Value template(Value[] parts) {
    StringBuilder joined = new StringBuilder();
    for (Value part : parts) {
      if (!(text(part) instanceof Text(var text))) {
        return MISSING;
      }
      ValueBudget.require((long) joined.length() + text.length());
      joined.append(text);
    }
    return ValueBudget.built(new Text(joined.toString()), parts);
  }

  public static Value text(Value value) {
    return switch (value) {
      case Text text -> text;
      case Value.Bool bool -> new Text(bool.value() ? "true" : "false");
      case Num number -> new Text(JsonWriter.spell(number.value()));
      case Value.Time time -> new Text(time.value().toString());
      case Value.Length length -> new Text(Times.spell(length.value()));
      case Items _, Fields _ -> new Text(Json.text(value));
      case Value.Missing _, Value.Null _ -> MISSING;
    };
  }

  /**
   * Converts a field that the schema declares as a timestamp. A date, or a time without seconds,
   * remains a text, so that rules forward it unchanged; comparisons convert it.
   */
  public static Value timestampOrSame(Value value) {
    return value instanceof Text(var text)
        ? Times.completeInstant(text).<Value>map(Value.Time::new).orElse(value)
        : value;
  }

  /** Converts a text to a duration if it is one. Other values remain unchanged. */
  public static Value durationOrSame(Value value) {
    return value instanceof Text(var text)
        ? Times.length(text).<Value>map(Value.Length::new).orElse(value)
        : value;
  }

  /** Converts a text to a timestamp. Missing if the value is neither. */
  public static Value timestamp(Value value) {
    return Times.instantOrSame(value) instanceof Value.Time time ? time : MISSING;
  }

  static Value duration(Value value) {
    return durationOrSame(value) instanceof Value.Length length ? length : MISSING;
  }

  static Value number(Value value) {
    if (value instanceof Num) {
      return value;
    }
    if (!(value instanceof Text(var text)) || text.length() > NUMBER_CHARS_MAX) {
      return MISSING;
    }
    try {
      return Json.parse(text.getBytes(StandardCharsets.UTF_8)) instanceof Num number
          ? number
          : MISSING;
    } catch (MalformedJson e) {
      return MISSING;
    }
  }

  static Value day(Value now) {
    return now instanceof Value.Time(var instant)
        ? new Value.Time(instant.truncatedTo(ChronoUnit.DAYS))
        : MISSING;
  }

  static Value round(Value operand, Value places) {
    if (!(places instanceof Num(var number)) || number.scale() > 0) {
      return MISSING;
    }
    return number.abs().compareTo(BigDecimal.valueOf(Arithmetic.SCALE_MAX)) > 0
        ? MISSING
        : Arithmetic.round(operand, number.intValue());
  }

  static Value whole(Value operand, RoundingMode mode) {
    return operand instanceof Num(var number)
        ? Arithmetic.number(number.setScale(0, mode))
        : MISSING;
  }

  static Value extreme(Value[] arguments, boolean greatest) {
    List<Value> values = Arrays.asList(arguments);
    if (values.size() == 1 && values.getFirst() instanceof Items(var elements)) {
      values = elements;
    }
    Value best = values.isEmpty() ? MISSING : values.getFirst();
    for (Value value : values) {
      int less = greatest ? Comparison.less(best, value) : Comparison.less(value, best);
      if (less == Truth.UNKNOWN) {
        return MISSING;
      }
      best = less == Truth.TRUE ? value : best;
    }
    return best;
  }

  static Value sum(Value list) {
    if (!(list instanceof Items(var elements))) {
      return MISSING;
    }
    Value sum = elements.isEmpty() ? Num.of(0) : elements.getFirst();
    for (Value element : elements.subList(Math.min(1, elements.size()), elements.size())) {
      sum = Arithmetic.add(sum, element);
    }
    return sum instanceof Num || sum instanceof Value.Length ? sum : MISSING;
  }

  static Value chunk(Value list, Value size) {
    if (!(list instanceof Items(var elements)) || !isChunkSize(size)) {
      return MISSING;
    }
    int step = ((Num) size).value().min(BigDecimal.valueOf(elements.size())).intValue();
    List<Value> parts = new ArrayList<>();
    for (int from = 0; from < elements.size(); from += step) {
      parts.add(new Items(elements.subList(from, Math.min(elements.size(), from + step))));
    }
    return new Items(parts);
  }

  /** Returns whether {@code chunk} accepts a size: a whole number of at least 1. */
  public static boolean isChunkSize(Value size) {
    return size instanceof Num(var number)
        && number.signum() > 0
        && number.stripTrailingZeros().scale() <= 0;
  }

  static Value flatten(Value list) {
    if (!(list instanceof Items(var elements))) {
      return MISSING;
    }
    List<Value> joined = new ArrayList<>();
    for (Value element : elements) {
      List<Value> part = element instanceof Items(var inner) ? inner : List.of(element);
      // The elements can be the same large list many times.
      ValueBudget.require(((long) joined.size() + part.size()) * ValueSize.PART_BYTES);
      joined.addAll(part);
    }
    return new Items(joined);
  }

  static Value append(Value[] arguments) {
    List<Value> added = Arrays.asList(arguments).subList(1, arguments.length);
    return added.contains(MISSING) ? MISSING : concat(new Value[] {arguments[0], new Items(added)});
  }

  static Value concat(Value[] lists) {
    return Arrays.stream(lists).allMatch(Items.class::isInstance)
        ? flatten(new Items(Arrays.asList(lists)))
        : MISSING;
  }

  static Value slice(Value[] arguments) {
    if (!(arguments[0] instanceof Items(var elements))) {
      return MISSING;
    }
    int size = elements.size();
    int from = TextFunctions.position(arguments[1], size);
    int to = arguments.length > 2 ? TextFunctions.position(arguments[2], size) : size;
    return from < 0 || to < 0 ? MISSING : new Items(elements.subList(from, Math.max(from, to)));
  }

  /**
   * Sorts a list. Elements with equal keys keep their order. Missing if the keys have no order.
   *
   * @param keys a list with one key for each element
   */
  public static Value sort(Value list, Value keys) {
    if (!(list instanceof Items(var elements) && keys instanceof Items(var given))) {
      return MISSING;
    }
    // Two texts compare by their characters, so beside a time they would have no total order.
    Value sample =
        given.stream().filter(it -> !(it instanceof Text)).findFirst().orElse(new Text(""));
    boolean times = sample instanceof Value.Time || sample instanceof Value.Length;
    List<Value> ranks = times ? given.stream().map(it -> Times.like(sample, it)).toList() : given;
    if (ranks.stream().anyMatch(it -> Comparison.order(sample, it) == Comparison.UNORDERED)) {
      return MISSING;
    }
    return new Items(
        IntStream.range(0, elements.size())
            .boxed()
            .sorted((a, b) -> Comparison.order(ranks.get(a), ranks.get(b)))
            .map(elements::get)
            .toList());
  }

  static Value reverse(Value list) {
    return list instanceof Items(var elements) ? new Items(elements.reversed()) : MISSING;
  }

  static Value merge(Value[] maps) {
    LinkedHashMap<String, Value> merged = new LinkedHashMap<>();
    for (Value map : maps) {
      if (!(map instanceof Fields(var fields))) {
        return MISSING;
      }
      merged.putAll(fields);
    }
    return new Fields(merged);
  }

  static Value put(Value map, Value key, Value value) {
    String name = fieldName(key);
    if (!(map instanceof Fields(var fields)) || name == null || value instanceof Value.Missing) {
      return MISSING;
    }
    LinkedHashMap<String, Value> changed = new LinkedHashMap<>(fields);
    changed.put(name, value);
    return new Fields(changed);
  }

  static Value remove(Value map, Value key) {
    String name = fieldName(key);
    if (!(map instanceof Fields(var fields)) || name == null) {
      return MISSING;
    }
    LinkedHashMap<String, Value> changed = new LinkedHashMap<>(fields);
    changed.remove(name);
    return new Fields(changed);
  }

  /** Returns the field that {@code map[key]} reads; null if the value cannot be a key. */
  private static @Nullable String fieldName(Value key) {
    return (key instanceof Num ? text(key) : key) instanceof Text(var name) ? name : null;
  }

  static Value size(Value value) {
    return switch (value) {
      case Text(var text) -> Num.of(text.codePointCount(0, text.length()));
      case Items(var elements) -> Num.of(elements.size());
      case Fields(var fields) -> Num.of(fields.size());
      case Num _, Value.Bool _, Value.Time _, Value.Length _ -> MISSING;
      case Value.Missing _, Value.Null _ -> MISSING;
    };
  }
}
