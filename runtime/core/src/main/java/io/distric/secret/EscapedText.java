package io.distric.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.BitSet;
import java.util.HexFormat;
import java.util.Map;

/**
 * Finds a text in which any character can be escaped as in URLs, JSON or HTML. Encoders differ in
 * the characters that they escape, so a list of encoded forms would miss some. Immutable.
 */
final class EscapedText {

  /** In a shorter text, another case is more likely to be another word. */
  private static final int ANY_CASE_MIN = 12;

  private static final Map<Integer, String> ENTITIES =
      Map.of(
          (int) '&',
          "&amp;",
          (int) '<',
          "&lt;",
          (int) '>',
          "&gt;",
          (int) '"',
          "&quot;",
          (int) '\'',
          "&apos;");

  private final int[] characters;
  private final boolean anyCase;

  /** Prepares the search for a text that is not empty. */
  EscapedText(String text) {
    this.characters = text.codePoints().toArray();
    this.anyCase = characters.length >= ANY_CASE_MIN;
  }

  /** Adds the positions of all occurrences in a text. */
  void find(String text, BitSet found) {
    for (int at = 0; at <= text.length() - characters.length; at++) {
      // The text itself can contain "%25" or two backslashes, which look like escapes.
      int end = Math.max(end(text, at, true), end(text, at, false));
      if (end > 0) {
        found.set(at, end);
      }
    }
  }

  /** Returns the end of an occurrence that begins at a position, or -1. */
  private int end(String text, int start, boolean escapesFirst) {
    int at = start;
    for (int character : characters) {
      if (at >= text.length()) {
        return -1;
      }
      int plain = plain(text, at, character);
      int length =
          plain > 0 && !escapesFirst ? plain : Math.max(plain, escaped(text, at, character));
      if (length == 0) {
        return -1;
      }
      at += length;
    }
    return at;
  }

  private int plain(String text, int at, int character) {
    int found = text.codePointAt(at);
    boolean same =
        found == character
            || (anyCase && Character.toLowerCase(found) == Character.toLowerCase(character));
    return same ? Character.charCount(found) : 0;
  }

  /** Returns the length of an escape of the character at a position, or 0. */
  private static int escaped(String text, int at, int character) {
    return switch (text.charAt(at)) {
      case '+' -> character == ' ' ? 1 : 0;
      case '%' -> Math.max(percent(text, at, character, "%"), percent(text, at, character, "%25"));
      case '\\' -> backslash(text, at, character);
      case '&' -> entity(text, at, character);
      default -> 0;
    };
  }

  private static int percent(String text, int at, int character, String prefix) {
    byte[] bytes = Character.toString(character).getBytes(UTF_8);
    return length(text, at, HexFormat.of().withPrefix(prefix).formatHex(bytes));
  }

  private static int backslash(String text, int at, int character) {
    StringBuilder unicode = new StringBuilder();
    for (char unit : Character.toChars(character)) {
      unicode.append("\\u").append(HexFormat.of().toHexDigits(unit));
    }
    int control = "\n\r\t\b\f".indexOf(character);
    String letter = Character.toString(control < 0 ? character : "nrtbf".charAt(control));
    return Math.max(length(text, at, unicode.toString()), length(text, at, "\\" + letter));
  }

  private static int entity(String text, int at, int character) {
    int named = length(text, at, ENTITIES.getOrDefault(character, ""));
    if (named > 0 || !text.startsWith("&#", at)) {
      return named;
    }
    boolean hex = text.regionMatches(true, at + 2, "x", 0, 1);
    int digits = at + (hex ? 3 : 2);
    while (text.startsWith("0", digits)) {
      digits++;
    }
    int rest = length(text, digits, Integer.toString(character, hex ? 16 : 10) + ";");
    return rest == 0 ? 0 : digits - at + rest;
  }

  private static int length(String text, int at, String escape) {
    return text.regionMatches(true, at, escape, 0, escape.length()) ? escape.length() : 0;
  }
}
