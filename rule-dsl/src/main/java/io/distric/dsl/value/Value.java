package io.distric.dsl.value;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/** The value of an expression: JSON, a timestamp, a duration, or missing. Immutable. */
public sealed interface Value {

  /** The field does not exist. Tests of it are unknown. */
  enum Missing implements Value {
    MISSING
  }

  /** The field exists and is null. Tests of it are unknown. */
  enum Null implements Value {
    NULL
  }

  /** True or false. */
  record Bool(boolean value) implements Value {
    public static final Bool TRUE = new Bool(true);

    public static final Bool FALSE = new Bool(false);

    public static Bool of(boolean value) {
      return value ? TRUE : FALSE;
    }
  }

  /**
   * An exact decimal number: {@code 1}, {@code 1.0} and {@code 1e0} are equal.
   *
   * @param value without trailing zeros
   */
  record Num(BigDecimal value) implements Value {
    private static final Num[] SMALL =
        IntStream.range(0, 256).mapToObj(i -> new Num(BigDecimal.valueOf(i))).toArray(Num[]::new);

    /** Removes trailing zeros, so that equal numbers are equal records. */
    public Num {
      value = value.stripTrailingZeros();
    }

    /** A whole number. */
    public static Num of(long value) {
      return value >= 0 && value < SMALL.length
          ? SMALL[(int) value]
          : new Num(BigDecimal.valueOf(value));
    }
  }

  /** A text of Unicode code points. */
  record Text(String value) implements Value {}

  /** A timestamp. */
  record Time(Instant value) implements Value {}

  /** A duration. */
  record Length(Duration value) implements Value {}

  /** A list. Its elements can be {@link Null}, but not {@link Missing}. */
  record Items(List<Value> elements) implements Value {
    public Items {
      elements = elements instanceof Json.Encoded ? elements : List.copyOf(elements);
    }
  }

  /**
   * An object. It keeps the order of its fields, which equality ignores.
   *
   * @param fields fields by name, in the order of their source, which is the same on every replica
   */
  record Fields(SequencedMap<String, Value> fields) implements Value {
    /** Wraps a map that the caller must not change any more. */
    public Fields {
      fields =
          fields instanceof Json.Encoded || fields instanceof Paths.Rows
              ? fields
              : java.util.Collections.unmodifiableSequencedMap(fields);
    }
  }
}
