package io.distric.dsl.input;

import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * An undeclared field that a rule uses as a number, or in another way that needs a certain type.
 *
 * @param path begins with a name, and can contain {@code [*]}
 * @param partner for {@link Use#PAIRED} the path in the test {@code path < partner}, else empty
 */
public record NumberField(List<Segment> path, Use use, List<Segment> partner) {

  /** The type that the field needs, and how certain this is. */
  public enum Use {
    /** As in {@code amount > 1000}. */
    NUMBER,
    /** As in {@code amount > limit}, where both can also be times. */
    ORDERED,
    /** As in {@code used > allowed}, where two durations would be compared as texts. */
    PAIRED,
    /** As in {@code code == 17}, which is simply false for {@code "none"}. */
    EQUAL,
    /** As in {@code number(amount) > 1000}, also for a declared text. An empty one is absent. */
    CONVERTED,
    /** As in {@code key card} of a window, which cannot be a list or an object. */
    KEY;

    /** Whether a value can have a wrong type for this use. */
    public boolean suspects(Value value) {
      if (value instanceof Value.Num || Comparison.isAbsent(value)) {
        return false;
      }
      return switch (this) {
        case NUMBER -> true;
        case KEY -> value instanceof Value.Items || value instanceof Value.Fields;
        case ORDERED -> !(value instanceof Value.Text(var text) && Times.resemblesTime(text));
        case PAIRED -> value instanceof Value.Text(var text) && isDuration(text);
        case EQUAL -> value instanceof Value.Text(var text) && isNumeral(text);
        case CONVERTED ->
            !(value instanceof Value.Text(var text) && text.isBlank())
                && Comparison.isAbsent(
                    Builtin.NUMBER.apply(Value.Missing.MISSING, new Value[] {value}));
      };
    }

    /** Most of these texts are dates and timestamps, which the first test excludes quickly. */
    private static boolean isDuration(String text) {
      return text.indexOf('-', 1) < 0 && Times.length(text).isPresent();
    }

    private static boolean isNumeral(String text) {
      for (int at = 0; at < text.length(); at++) {
        if ("0123456789.+-eE ".indexOf(text.charAt(at)) < 0) {
          return false;
        }
      }
      return !text.isEmpty();
    }
  }

  public NumberField {
    path = List.copyOf(path);
    partner = List.copyOf(partner);
  }

  public NumberField(List<Segment> path, Use use) {
    this(path, use, List.of());
  }

  /** Returns the other field of a pair. */
  public NumberField other() {
    return new NumberField(partner, use);
  }

  /** Whether {@code one < other} has another result after both values are converted. */
  public static boolean changesOrder(Value one, Value other, UnaryOperator<Value> conversion) {
    int less = Comparison.less(conversion.apply(one), conversion.apply(other));
    return less != Truth.UNKNOWN && less != Comparison.less(one, other);
  }

  /** Returns the suspect values in the value behind some steps of the path. */
  public Set<Value> suspects(Value value, int step) {
    if (step == path.size()) {
      return use.suspects(value) ? Set.of(value) : Set.of();
    }
    Map<Value, String> found = new HashMap<>();
    collect(value, step, "", found);
    return found.keySet();
  }

  /** Whether {@link #collect} finds something in the value behind some steps of the path. */
  public boolean hasSuspect(Value value, int step) {
    if (step == path.size()) {
      return use.suspects(value);
    }
    return switch (path.get(step)) {
      case Segment.Name(var name) -> hasSuspect(Paths.field(value, name), step + 1);
      case Segment.Index(int at) -> hasSuspect(Paths.element(value, at), step + 1);
      case Segment.Any _ when value instanceof Value.Fields(var fields) ->
          fields.values().stream().anyMatch(it -> hasSuspect(it, step + 1));
      case Segment.Any _ ->
          value instanceof Value.Items(var all)
              && all.stream().anyMatch(it -> hasSuspect(it, step + 1));
    };
  }

  /** Adds the values of this field that are suspect, each with its first JSON pointer. */
  public void collect(Value message, Map<Value, String> suspects) {
    collect(message, 0, "", suspects);
  }

  private void collect(Value value, int step, String pointer, Map<Value, String> suspects) {
    if (step == path.size()) {
      if (use.suspects(value)) {
        suspects.putIfAbsent(value, pointer);
      }
      return;
    }
    switch (path.get(step)) {
      case Segment.Name(var name) ->
          collect(Paths.field(value, name), step + 1, pointer + Json.pointerTo(name), suspects);
      case Segment.Index(int at) ->
          collect(Paths.element(value, at), step + 1, pointer + "/" + at, suspects);
      case Segment.Any _ -> {
        // A computed key can also choose a field of an object.
        if (value instanceof Value.Fields(var fields)) {
          fields.forEach(
              (name, it) -> collect(it, step + 1, pointer + Json.pointerTo(name), suspects));
        }
        List<Value> all = value instanceof Value.Items(var elements) ? elements : List.of();
        for (int at = 0; at < all.size(); at++) {
          collect(all.get(at), step + 1, pointer + "/" + at, suspects);
        }
      }
    }
  }
}
