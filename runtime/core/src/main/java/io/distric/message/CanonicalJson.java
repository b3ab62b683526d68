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
    List<byte[]> fields = new ArrayList<>();
    int at = scanner.blank(from);
    while (scanner.at(at) != '}') {
      int colon = scanner.blank(text(at));
      at = afterComma(value(colon + 1));
      fields.add(Arrays.copyOfRange(out.buffer(), start, out.size()));
      out.truncate(start);
    }
    fields.sort(Arrays::compareUnsigned);
    fields.forEach(field -> out.raw(field, 0, field.length));
    out.u8('}');
    return at + 1;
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
    BigDecimal number = scanner.decimal().stripTrailingZeros();
    out.u8('#');
    out.signed(number.scale());
    out.bytes(number.unscaledValue().toByteArray());
    return end;
  }
}
