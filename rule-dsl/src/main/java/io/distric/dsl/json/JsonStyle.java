package io.distric.dsl.json;

import io.distric.dsl.value.JsonScanner;
import io.distric.dsl.value.JsonWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Writes indexed JSON without white space. Copies all parts that already have the wanted spelling.
 * Stored data and requests depend on both styles, so they must stay the same in all releases.
 */
public enum JsonStyle {

  /** The style of {@link JsonWriter#value}: numbers have no final zeros. */
  EXPRESSIONS(JsonIndex.FINAL_ZERO),

  /** The style of Jackson: numbers keep their decimal places, and surrogates are escaped. */
  TASKS(JsonScanner.SUPPLEMENTARY);

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  /** The marks of the tokens that cannot be copied. */
  private final int respelled;

  JsonStyle(int marks) {
    this.respelled = marks | JsonIndex.SPACED | JsonIndex.RARE_NUMBER | JsonScanner.RARE_ESCAPE;
  }

  /** Returns a value as JSON. */
  public byte[] bytes(JsonIndex index, int token) {
    if (!index.has(token, respelled)) {
      return Arrays.copyOfRange(index.bytes(), index.from(token), index.to(token));
    }
    JsonWriter out = new JsonWriter();
    write(index, token, out);
    return out.toByteArray();
  }

  /** Appends a value. */
  public void write(JsonIndex index, int token, JsonWriter out) {
    out.reserve(index.to(token) - index.from(token));
    token(index, token, out);
  }

  private void token(JsonIndex index, int token, JsonWriter out) {
    if (index.has(token, respelled)) {
      respell(index, token, out);
    } else {
      out.raw(index.bytes(), index.from(token), index.to(token));
    }
  }

  private void respell(JsonIndex index, int token, JsonWriter out) {
    switch (index.kind(token)) {
      case '{', '[' -> members(index, token, out);
      case '"' -> text(index.text(token), out);
      default -> number(index.number(token), out);
    }
  }

  private void members(JsonIndex index, int container, JsonWriter out) {
    boolean object = index.kind(container) == '{';
    out.raw(index.kind(container));
    int end = index.next(container);
    for (int member = index.first(container); member < end; member = index.next(member)) {
      if (object) {
        token(index, member++, out);
        out.raw(':');
      }
      token(index, member, out);
      out.raw(',');
    }
    out.close(object ? '}' : ']');
  }

  private void number(BigDecimal number, JsonWriter out) {
    String text = this == TASKS ? number.toString() : JsonWriter.spell(number.stripTrailingZeros());
    out.raw(text.getBytes(StandardCharsets.US_ASCII));
  }

  private void text(String text, JsonWriter out) {
    if (this == EXPRESSIONS) {
      out.text(text);
      return;
    }
    out.raw('"');
    int copied = 0;
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next < ' ' || next == '"' || next == '\\' || Character.isSurrogate(next)) {
        out.raw(text.substring(copied, i).getBytes(StandardCharsets.UTF_8));
        escape(next, out);
        copied = i + 1;
      }
    }
    out.raw(text.substring(copied).getBytes(StandardCharsets.UTF_8));
    out.raw('"');
  }

  private static void escape(char character, JsonWriter out) {
    int known = "\"\\\b\f\n\r\t".indexOf(character);
    out.raw('\\');
    if (known >= 0) {
      out.raw("\"\\bfnrt".charAt(known));
    } else {
      out.raw('u');
      for (int shift = 12; shift >= 0; shift -= 4) {
        out.raw(HEX.toLowHexDigit(character >> shift));
      }
    }
  }
}
