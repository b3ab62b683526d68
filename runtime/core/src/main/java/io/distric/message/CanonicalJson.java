package io.distric.message;

import io.distric.codec.WireWriter;
import io.distric.dsl.value.JsonScanner;
import io.distric.dsl.value.MalformedJson;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes JSON in a binary form that is equal exactly for equal values. Spaces, escapes, the order
 * of keys and the spelling of numbers do not change it. Idempotency keys depend on the form, so it
 * must stay the same in all releases.
 */
final class CanonicalJson {

  private final JsonScanner scanner = new JsonScanner();
  private final WireWriter out;

  /** The position of a written field. */
  private record Field(int from, int to) {}

  private CanonicalJson(WireWriter out) {
    this.out = out;
  }

  /** Writes valid JSON. */
  static void write(WireWriter out, byte[] bytes, int offset, int length) {
    CanonicalJson json = new CanonicalJson(out);
    json.scanner.reset(bytes, offset, length, Integer.MAX_VALUE);
    try {
      var _ = json.value(offset);
    } catch (MalformedJson e) {
      throw new IllegalStateException("internal error: the JSON to hash is invalid", e);
    }
  }

  /** Writes the value at a position, and returns the position after it. */
  private int value(int from) throws MalformedJson {
    int at = scanner.blank(from);
    return switch (scanner.at(at)) {
      case '{' -> object(at + 1);
      case '[' -> list(at + 1);
      case '"' -> text(at);
      case 't' -> word(at, "true");
      case 'f' -> word(at, "false");
      case 'n' -> word(at, "null");
      default -> number(at);
    };
  }

  private int object(int from) throws MalformedJson {
    out.u8('{');
    int start = out.size();
    List<Field> fields = new ArrayList<>();
    int at = scanner.blank(from);
    while (scanner.at(at) != '}') {
      int field = out.size();
      int colon = scanner.blank(text(at));
      at = afterComma(value(colon + 1));
      fields.add(new Field(field, out.size()));
    }
    if (fields.size() > 1) {
      sort(fields, start);
    }
    out.u8('}');
    return at + 1;
  }

  /** Appends the fields in the order of their bytes, and moves them back to their start. */
  private void sort(List<Field> fields, int start) {
    byte[] written = out.buffer();
    int end = out.size();
    fields.sort((one, other) -> compare(written, one, other));
    for (Field field : fields) {
      out.raw(written, field.from, field.to - field.from);
    }
    System.arraycopy(out.buffer(), end, out.buffer(), start, end - start);
    out.truncate(end);
  }

  private static int compare(byte[] bytes, Field one, Field other) {
    // Each field begins with a quote and the length of its key, which often decides.
    int order = Byte.compareUnsigned(bytes[one.from + 1], bytes[other.from + 1]);
    return order != 0
        ? order
        : Arrays.compareUnsigned(bytes, one.from, one.to, bytes, other.from, other.to);
  }

  private int list(int from) throws MalformedJson {
    out.u8('[');
    int at = scanner.blank(from);
    while (scanner.at(at) != ']') {
      at = afterComma(value(at));
    }
    out.u8(']');
    return at + 1;
  }

  private int afterComma(int from) {
    int at = scanner.blank(from);
    return scanner.at(at) == ',' ? scanner.blank(at + 1) : at;
  }

  private int text(int at) throws MalformedJson {
    int end = scanner.text(at);
    byte[] content = scanner.contentBytes();
    int length = scanner.contentTo() - scanner.contentFrom();
    out.u8('"');
    out.varint(length);
    out.raw(content, scanner.contentFrom(), length);
    return end;
  }

  private int word(int at, String word) throws MalformedJson {
    out.u8(word.charAt(0));
    return scanner.word(at, word);
  }

  private int number(int at) throws MalformedJson {
    int end = scanner.number(at);
    out.u8('#');
    if (scanner.isShort() && scanner.digits() % 10 != 0) {
      out.signed(scanner.scale());
      digits(scanner.digits());
    } else {
      BigDecimal number = scanner.decimal().stripTrailingZeros();
      out.signed(number.scale());
      out.bytes(number.unscaledValue().toByteArray());
    }
    return end;
  }

  /** Writes the bytes of {@link java.math.BigInteger#toByteArray} and their number. */
  private void digits(long digits) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(digits < 0 ? ~digits : digits);
    int length = bits / Byte.SIZE + 1;
    out.varint(length);
    for (int i = length - 1; i >= 0; i--) {
      out.u8((int) (digits >> (i * Byte.SIZE)));
    }
  }
}
