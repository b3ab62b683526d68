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

  /** For each ASCII character, whether an occurrence can begin with it. */
  private final boolean[] begins = new boolean[128];

  /** Prepares the search for a text that is not empty. */
  EscapedText(String text) {
    this.characters = text.codePoints().toArray();
    this.anyCase = characters.length >= ANY_CASE_MIN;
    for (char first = 0; first < begins.length; first++) {
      begins[first] = beginsEscape(first) || isSame(first, characters[0]);
    }
  }

  /** Returns the length of the shortest possible occurrence. */
  int lengthMin() {
    return characters.length;
  }

  /** Adds the positions of all occurrences in a text. */
  void find(String text, BitSet found) {
    for (int at = 0; at <= text.length() - characters.length; at++) {
      char first = text.charAt(at);
      if ((first >= begins.length || begins[first]) && isPossible(text, at)) {
        found.set(at, at + occurrence(text, at));
      }
    }
  }

  /** Compares the characters before the first escape, which rules out most positions cheaply. */
  private boolean isPossible(String text, int start) {
    int at = start;
    for (int i = 0;
        i < characters.length && at < text.length() && !beginsEscape(text.charAt(at));
        i++) {
      int length = plain(text, at, characters[i]);
      if (length == 0) {
        return false;
      }
      at += length;
    }
    return true;
  }

  private static boolean beginsEscape(char first) {
    return first == '+' || first == '%' || first == '\\' || first == '&';
  }

  /**
   * Returns the length of the longest occurrence at a position, or 0. Follows all readings, because
   * {@code %25} can be one character or three.
   */
  private int occurrence(String text, int start) {
    BitSet ends = new BitSet();
    ends.set(0);
    for (int character : characters) {
      BitSet next = new BitSet();
      for (int end = ends.nextSetBit(0);
          end >= 0 && start + end < text.length();
          end = ends.nextSetBit(end + 1)) {
        int at = start + end;
        int twice = text.startsWith("%25", at) ? percent(text, at, character, "%25") : 0;
        add(next, end, plain(text, at, character));
        add(next, end, escaped(text, at, character));
        add(next, end, twice);
      }
      if (next.isEmpty()) {
        return 0;
      }
      ends = next;
    }
    return ends.length() - 1;
  }

  private static void add(BitSet ends, int end, int length) {
    if (length > 0) {
      ends.set(end + length);
    }
  }

  private int plain(String text, int at, int character) {
    int found = text.codePointAt(at);
    return isSame(found, character) ? Character.charCount(found) : 0;
  }

  private boolean isSame(int found, int character) {
    return found == character
        || (anyCase && Character.toLowerCase(found) == Character.toLowerCase(character));
  }

  /** Returns the length of an escape of the character at a position, or 0. */
  private static int escaped(String text, int at, int character) {
    return switch (text.charAt(at)) {
      case '+' -> character == ' ' ? 1 : 0;
      case '%' -> percent(text, at, character, "%");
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
