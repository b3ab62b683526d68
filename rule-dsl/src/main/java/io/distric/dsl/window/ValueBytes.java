package io.distric.dsl.window;

import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;

/** A stored format of values. Unlike JSON, it keeps timestamps, durations and missing values. */
public final class ValueBytes {

  private static final int MISSING = 0;
  private static final int NULL = 1;
  private static final int FALSE = 2;
  private static final int TRUE = 3;
  private static final int NUMBER = 4;
  private static final int TEXT = 5;
  private static final int TIME = 6;
  private static final int LENGTH = 7;
  private static final int ITEMS = 8;
  private static final int FIELDS = 9;

  private ValueBytes() {}

  public static byte[] write(Value value) {
    ByteWriter out = new ByteWriter();
    write(value, out);
    return out.toBytes();
  }

  /** Reads the result of {@link #write(Value)}. */
  public static Value read(byte[] bytes) {
    return read(new ByteReader(bytes, 0));
  }

  static void write(Value value, ByteWriter out) {
    switch (value) {
      case Value.Missing _ -> out.octet(MISSING);
      case Value.Null _ -> out.octet(NULL);
      case Value.Bool(var truth) -> out.octet(truth ? TRUE : FALSE);
      case Value.Num(var number) -> {
        out.octet(NUMBER);
        out.decimal(number);
      }
      case Value.Text(var text) -> {
        out.octet(TEXT);
        out.text(text);
      }
      case Value.Time(var time) -> {
        out.octet(TIME);
        out.signed(time.getEpochSecond());
        out.number(time.getNano());
      }
      case Value.Length(var length) -> {
        out.octet(LENGTH);
        out.signed(length.getSeconds());
        out.number(length.getNano());
      }
      case Value.Items(var elements) -> {
        out.octet(ITEMS);
        out.number(elements.size());
        elements.forEach(element -> write(element, out));
      }
      case Value.Fields(var fields) -> {
        out.octet(FIELDS);
        out.number(fields.size());
        fields.forEach(
            (name, field) -> {
              out.text(name);
              write(field, out);
            });
      }
    }
  }

  static Value read(ByteReader in) {
    int kind = in.octet();
    return switch (kind) {
      case MISSING -> Value.Missing.MISSING;
      case NULL -> Value.Null.NULL;
      case FALSE, TRUE -> Value.Bool.of(kind == TRUE);
      case NUMBER -> new Value.Num(Objects.requireNonNull(in.decimal()));
      case TEXT -> new Value.Text(text(in));
      case TIME -> new Value.Time(Instant.ofEpochSecond(in.signed(), in.number()));
      case LENGTH -> new Value.Length(Duration.ofSeconds(in.signed(), in.number()));
      case ITEMS -> items(in);
      case FIELDS -> fields(in);
      default -> throw new IllegalArgumentException("a stored value has the unknown kind " + kind);
    };
  }

  private static Value items(ByteReader in) {
    List<Value> elements = new ArrayList<>();
    for (long left = in.number(); left > 0; left--) {
      elements.add(read(in));
    }
    return new Value.Items(elements);
  }

  private static Value fields(ByteReader in) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    for (long left = in.number(); left > 0; left--) {
      fields.put(text(in), read(in));
    }
    return new Value.Fields(fields);
  }

  private static String text(ByteReader in) {
    return new String(in.sized(), StandardCharsets.UTF_8);
  }
}
