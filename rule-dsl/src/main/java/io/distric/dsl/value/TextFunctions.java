package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.format.Formats;
import io.distric.dsl.value.Value.Items;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The functions that cut, join and convert texts. Their work is linear in the length of the text.
 */
public final class TextFunctions {

  /** Maximum length of a text that a function makes longer, if there is no {@link ValueBudget}. */
  public static final int RESULT_CHARS_MAX = 1 << 20;

  /** Maximum length of a text to search for, which limits the work for each searched character. */
  public static final int SEARCH_CHARS_MAX = 256;

  /** Maximum number of parts that {@code split} returns. */
  public static final int PARTS_MAX = 100_000;

  /** Sorting a row of marks takes quadratic time. No language needs more than this number. */
  private static final int MARKS_MAX = 30;

  /** Leaves room for the lists and maps in which a rule or workflow puts the result. */
  private static final int JSON_DEPTH_MAX = 100;

  private TextFunctions() {}

  /** Returns the characters from one position up to another. Negative ones count from the end. */
  static Value substring(Value[] arguments) {
    if (!(arguments[0] instanceof Text(var text))) {
      return MISSING;
    }
    int length = text.codePointCount(0, text.length());
    int from = position(arguments[1], length);
    int to = arguments.length > 2 ? position(arguments[2], length) : length;
    if (from < 0 || to < 0) {
      return MISSING;
    }
    int start = text.offsetByCodePoints(0, from);
    return new Text(text.substring(start, text.offsetByCodePoints(start, Math.max(0, to - from))));
  }

  /** Returns a position from 0 to the length, or -1 if the value is no whole number. */
  static int position(Value value, int length) {
    if (!(value instanceof Num(var number)) || number.scale() > 0) {
      return -1;
    }
    int limited = Math.clamp((long) number.doubleValue(), -length, length);
    return limited < 0 ? length + limited : limited;
  }

  /** The arguments are a number, its places, and optionally its point and its separator. */
  static Value formatNumber(Value[] arguments) {
    int places = count(arguments[1], Arithmetic.DIGITS_MAX);
    return arguments[0] instanceof Num(var number)
            && places >= 0
            && optional(arguments, 2, ".") instanceof Text(var point)
            && optional(arguments, 3, "") instanceof Text(var separator)
            && point.length() + separator.length() <= SEARCH_CHARS_MAX
        ? new Text(Formats.number(number, places, point, separator))
        : MISSING;
  }

  /** The arguments are a text or a number, the length, and optionally the filler. */
  static Value pad(Value[] arguments, boolean left) {
    int length = count(arguments[1], Formats.LENGTH_MAX);
    if (length < 0
        || !(Functions.text(arguments[0]) instanceof Text(var text))
        || !(optional(arguments, 2, " ") instanceof Text(var filler))) {
      return MISSING;
    }
    int sign = arguments[0] instanceof Num && filler.equals("0") && text.startsWith("-") ? 1 : 0;
    int at = left ? sign : text.length();
    return Formats.padding(text, length, filler)
        .<Value>map(padding -> new Text(text.substring(0, at) + padding + text.substring(at)))
        .orElse(MISSING);
  }

  /** Returns a whole number from 0 to a maximum, or -1 for any other value. */
  public static int count(Value value, int max) {
    return value instanceof Num(var number)
            && number.scale() <= 0
            && number.signum() >= 0
            && number.doubleValue() <= max
        ? number.intValue()
        : -1;
  }

  private static Value optional(Value[] arguments, int position, String otherwise) {
    return position < arguments.length ? arguments[position] : new Text(otherwise);
  }

  static Value replace(Value whole, Value old, Value replacement) {
    if (!(whole instanceof Text(var text)
        && old instanceof Text(var part)
        && replacement instanceof Text(var other)
        && isSearchable(part))) {
      return MISSING;
    }
    long length = text.length() + (long) occurrences(text, part) * (other.length() - part.length());
    return length > text.length() && isTooLong(length)
        ? MISSING
        : new Text(text.replace(part, other));
  }

  /** Returns whether a result is missing. Within a budget it never is: the evaluation fails. */
  private static boolean isTooLong(long length) {
    return length > RESULT_CHARS_MAX && !ValueBudget.require(length);
  }

  static Value split(Value whole, Value separator) {
    if (!(whole instanceof Text(var text) && separator instanceof Text(var part))
        || !isSearchable(part)
        || occurrences(text, part) >= PARTS_MAX) {
      return MISSING;
    }
    List<Value> parts = new ArrayList<>();
    int from = 0;
    for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, from)) {
      parts.add(new Text(text.substring(from, at)));
      from = at + part.length();
    }
    parts.add(new Text(text.substring(from)));
    return new Items(parts);
  }

  /** Whether {@code replace} and {@code split} can search for a text. */
  public static boolean isSearchable(String part) {
    return !part.isEmpty() && part.length() <= SEARCH_CHARS_MAX;
  }

  private static int occurrences(String text, String part) {
    int count = 0;
    for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length())) {
      count++;
    }
    return count;
  }

  static Value join(Value list, Value separator) {
    if (!(list instanceof Items(var elements) && separator instanceof Text(var between))) {
      return MISSING;
    }
    StringBuilder joined = new StringBuilder();
    for (int i = 0; i < elements.size(); i++) {
      if (!(Functions.text(elements.get(i)) instanceof Text(var text))) {
        return MISSING;
      }
      if (isTooLong(joined.append(i == 0 ? "" : between).append(text).length())) {
        return MISSING;
      }
    }
    return new Text(joined.toString());
  }

  /** Removes the differences of case, accents, character width and spacing. */
  static Value normalize(Value value) {
    if (!(value instanceof Text(var text))) {
      return MISSING;
    }
    StringBuilder plain = new StringBuilder(text.length());
    int marks = 0;
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      String folded = folded(text.codePointAt(at));
      for (int i = 0; i < folded.length(); i = folded.offsetByCodePoints(i, 1)) {
        int next = folded.codePointAt(i);
        if (!isDropped(next)) {
          marks = isMark(next) ? marks + 1 : 0;
          if (marks <= MARKS_MAX) {
            append(plain, next);
          }
        }
      }
      if (plain.length() > text.length() && isTooLong(plain.length())) {
        return MISSING;
      }
    }
    return new Text(Normalizer.normalize(plain, Normalizer.Form.NFC).strip());
  }

  private static String folded(int character) {
    String one = Character.toString(character);
    if (character < 0x80) {
      return one.toLowerCase(Locale.ROOT);
    }
    // The way over upper case turns both forms of the sharp s into "ss".
    return Normalizer.normalize(one, Normalizer.Form.NFKD)
        .toLowerCase(Locale.ROOT)
        .toUpperCase(Locale.ROOT)
        .toLowerCase(Locale.ROOT);
  }

  /** Accents and invisible characters. The vowel signs of other scripts are kept. */
  private static boolean isDropped(int character) {
    return (character >= 0x300 && character <= 0x36F)
        || Character.getType(character) == Character.FORMAT;
  }

  private static boolean isMark(int character) {
    int type = Character.getType(character);
    return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
  }

  private static void append(StringBuilder plain, int character) {
    if (!Character.isWhitespace(character)) {
      plain.appendCodePoint(character);
    } else if (!plain.isEmpty() && plain.charAt(plain.length() - 1) != ' ') {
      plain.append(' ');
    }
  }

  static Value json(Value value) {
    if (!(value instanceof Text(var text))) {
      return MISSING;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    ValueBudget.require(ValueSize.of(bytes));
    try {
      return Json.parse(bytes, 0, bytes.length, JSON_DEPTH_MAX);
    } catch (MalformedJson e) {
      return MISSING;
    }
  }

  /**
   * Returns the key of a row in a table with several key columns, such as {@code ["DE","5411"]}.
   * Missing unless each part is a text or a number.
   */
  public static Value rowKey(Value[] parts) {
    List<Value> texts = new ArrayList<>(parts.length);
    for (Value part : parts) {
      if (!(part instanceof Text || part instanceof Num)) {
        return MISSING;
      }
      texts.add(Functions.text(part));
    }
    return new Text(Json.text(new Items(texts)));
  }

  /** Characters that XML 1.0 cannot contain become U+FFFD. */
  static Value escapeXml(Value value) {
    if (!(Functions.text(value) instanceof Text(var text))) {
      return MISSING;
    }
    long length = text.codePoints().mapToLong(c -> inXml(c).length()).sum();
    if (length > text.length() && isTooLong(length)) {
      return MISSING;
    }
    return new Text(text.codePoints().mapToObj(TextFunctions::inXml).collect(Collectors.joining()));
  }

  private static String inXml(int c) {
    return switch (c) {
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '"' -> "&quot;";
      case '\'' -> "&apos;";
      // Parsers would read these as spaces in an attribute.
      case '\t', '\n', '\r' -> "&#" + c + ";";
      default -> {
        boolean isIllegal =
            c < ' ' || c == 0xFFFE || c == 0xFFFF || Character.getType(c) == Character.SURROGATE;
        yield Character.toString(isIllegal ? 0xFFFD : c);
      }
    };
  }
}
