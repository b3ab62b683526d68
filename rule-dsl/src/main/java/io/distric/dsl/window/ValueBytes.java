package io.distric.dsl.window;

import io.distric.dsl.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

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

  /** The usual size of a field with the values of a window. */
  private static final int FIELD_BYTES = 56;

  /** With more fields, a hash map finds them faster. */
  private static final int LAZY_FIELDS_MAX = 32;

  /** An object in its stored form, with the positions of its size and of each name. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record StoredFields(byte[] bytes, int start, int[] names) implements LazyFields.Source {

    @Override
    public @Nullable Value field(String name) {
      for (int position : names) {
        ByteReader in = new ByteReader(bytes, position);
        if (in.isText(name)) {
          return readLazily(bytes, in.position());
        }
      }
      return null;
    }

    @Override
    public SequencedMap<String, Value> all() {
      return fields(new ByteReader(bytes, start)).fields();
    }
  }

  private ValueBytes() {}

  public static byte[] write(Value value) {
    int parts = value instanceof Value.Fields(var fields) ? fields.size() : 1;
    ByteWriter out = new ByteWriter(FIELD_BYTES * Math.min(parts, LAZY_FIELDS_MAX));
    write(value, out);
    return out.toBytes();
  }

  /** Reads the result of {@link #write(Value)}. */
  public static Value read(byte[] bytes) {
    return read(new ByteReader(bytes, 0));
  }

  /** Does the same, but keeps the bytes, and decodes a field only when it is read. */
  public static Value readLazily(byte[] bytes) {
    return readLazily(bytes, 0);
  }

  private static Value readLazily(byte[] bytes, int position) {
    ByteReader in = new ByteReader(bytes, position);
    long size = in.octet() == FIELDS ? in.number() : 0;
    if (size <= 0 || size > LAZY_FIELDS_MAX) {
      return read(new ByteReader(bytes, position));
    }
    int[] names = new int[(int) size];
    for (int i = 0; i < names.length; i++) {
      names[i] = in.position();
      skipField(bytes, in);
    }
    return LazyFields.from(new StoredFields(bytes, position + 1, names));
  }

  private static void skipField(byte[] bytes, ByteReader in) {
    in.skip((int) in.number());
    switch (bytes[in.position()]) {
      case NUMBER -> {
        in.skip(1);
        in.skipDecimal();
      }
      case FIELDS -> {
        in.skip(1);
        for (long left = in.number(); left > 0; left--) {
          skipField(bytes, in);
        }
      }
      default -> read(in);
    }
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
      case TEXT -> new Value.Text(in.text());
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

  private static Value.Fields fields(ByteReader in) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    for (long left = in.number(); left > 0; left--) {
      fields.put(in.text(), read(in));
    }
    return new Value.Fields(fields);
  }
}
