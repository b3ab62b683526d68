package io.distric.dsl.read.mapping;

import static io.distric.dsl.read.mapping.CellValues.shown;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Cell.Range;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the text of a cell with a condition. Files, YAML and blocks share this notation. */
public record CellParser(CellValues values) {
  private static final int ITEM_LENGTH_MAX = 2_000;
  private static final Set<String> ANY = Set.of("", "-", "*", "any");
  private static final Pattern NOT =
      Pattern.compile("(?:!=|<>|\u2260|not(?=[\\s\\[\"]))\\s*", Pattern.CASE_INSENSITIVE);
  private static final Pattern INTERVAL = Pattern.compile("([\\[(])(.+?)\\.\\.([^<]+)([\\])])");
  private static final Pattern BOUND = Pattern.compile("([<>]=?)(.*)");
  private static final Pattern AND = Pattern.compile("\\sand\\s", Pattern.CASE_INSENSITIVE);
  private static final Pattern LIKE_A_CONDITION =
      Pattern.compile("^[<>=!\u2264\u2265\\[]|\\.\\.|[*;|\"]|\\sor\\s", Pattern.CASE_INSENSITIVE);

  /** Reads a cell. */
  public Cell cell(String written) throws BadCell {
    String text = written.strip();
    if (ANY.contains(text.toLowerCase(Locale.ROOT))) {
      return Cell.ANY;
    }
    Matcher not = NOT.matcher(text);
    boolean negated = not.lookingAt();
    String rest = negated ? text.substring(not.end()) : text;
    if (negated && Character.isLetter(text.charAt(0)) && canBeText(rest)) {
      throw new BadCell(
          shown(text) + " can be a text or a condition",
          "write != in place of not for all other texts, or put the text in double quotes");
    }
    boolean listed = rest.startsWith("[") && rest.endsWith("]");
    List<Range> ranges = new ArrayList<>();
    boolean missing = false;
    for (String item : items(listed ? rest.substring(1, rest.length() - 1) : rest, hasCommas())) {
      if (item.equalsIgnoreCase("missing")) {
        missing = !negated;
      } else {
        ranges.add(range(item));
      }
    }
    return new Cell(negated, ranges, missing);
  }

  private boolean canBeText(String rest) {
    return values.column().type() == Schema.Type.Scalar.STRING
        && !values.column().ip()
        && !rest.equalsIgnoreCase("missing")
        && !rest.startsWith("[")
        && !rest.startsWith("\"");
  }

  /** Whether a comma between two digits is a part of a number. */
  private boolean hasCommas() {
    return values.hasNotation()
        && values.column().isNumber()
        && values.column().notation().getFirst().contains(",");
  }

  /** Puts a text in quotes, so that no part of it is read as a condition. */
  public static String quoted(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }

  /** Splits a list at the commas and line breaks outside of quotes. */
  static List<String> items(String text, boolean numbersHaveCommas) throws BadCell {
    List<String> items = new ArrayList<>();
    boolean inQuotes = false;
    int start = 0;
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      inQuotes ^= c == '"';
      if (inQuotes || (c != ',' && c != '\n')) {
        continue;
      }
      if (c == ',' && isDigit(text, at - 1) && isDigit(text, at + 1)) {
        if (numbersHaveCommas) {
          continue;
        }
        throw new BadCell(
            "the comma in " + shown(text) + " can be a part of a number or separate two values",
            "write numbers as in 1.5 and 1500, ranges with two points, and lists with a space after"
                + " each comma: 1, 5; or declare the notation of a file, as in"
                + " decimal(\"1.234,56\")");
      }
      items.add(text.substring(start, at).strip());
      start = at + 1;
    }
    items.add(text.substring(start).strip());
    items.removeIf(String::isEmpty);
    if (inQuotes || items.isEmpty()) {
      throw inQuotes
          ? new BadCell(
              "a double quote in " + shown(text) + " is not closed",
              "close it; inside quotes, write a double quote twice")
          : new BadCell("the list has no values", "write a value, or any for all values");
    }
    return items;
  }

  private static boolean isDigit(String text, int at) {
    return at >= 0 && at < text.length() && Character.isDigit(text.charAt(at));
  }

  private Range range(String item) throws BadCell {
    if (values.column().isText()) {
      // The hints for texts do not fit addresses.
      boolean address = values.column().ip() && !item.startsWith("\"");
      return Range.of(values.value(address ? item : text(item)));
    }
    if (!values.column().isOrdered() || item.length() > ITEM_LENGTH_MAX) {
      return Range.of(values.value(item));
    }
    Range range = ordered(item.replace("\u2264", "<=").replace("\u2265", ">="));
    Value low = range.low();
    Value high = range.high();
    if (low != null
        && high != null
        && Comparison.less(low, high) != Truth.TRUE
        && !range.equals(Range.of(low))) {
      throw new BadCell(shown(item) + " contains no value", "write the lower bound first");
    }
    return range;
  }

  private static String text(String item) throws BadCell {
    if (item.length() > 1 && item.startsWith("\"") && item.endsWith("\"")) {
      String inside = item.substring(1, item.length() - 1);
      if (!inside.replace("\"\"", "").contains("\"")) {
        return inside.replace("\"\"", "\"");
      }
    }
    // Spreadsheets replace typed quotes by these, and people copy texts with single quotes.
    boolean otherQuotes = "\u201C\u201E\u201D\u2018'".indexOf(item.charAt(0)) >= 0;
    if (otherQuotes || item.equalsIgnoreCase("any") || LIKE_A_CONDITION.matcher(item).find()) {
      throw new BadCell(
          shown(item) + " looks like a condition, but texts are only compared as a whole",
          "separate several texts by commas; if it is one text, put it in straight double quotes");
    }
    return item;
  }

  private Range ordered(String item) throws BadCell {
    Matcher interval = INTERVAL.matcher(item);
    if (interval.matches()) {
      return new Range(
          value(interval.group(2)),
          interval.group(1).equals("("),
          value(interval.group(3)),
          interval.group(4).equals(")"));
    }
    int dots = item.indexOf("..");
    if (dots >= 0) {
      boolean open = item.startsWith("<", dots + 2);
      Value high = value(item.substring(dots + (open ? 3 : 2)));
      return new Range(value(item.substring(0, dots)), false, high, open);
    }
    String[] parts = AND.split(item, 2);
    if (parts.length == 1) {
      return bound(item);
    }
    Range first = bound(parts[0].strip());
    Range second = bound(parts[1].strip());
    Range lower = first.high() == null ? first : second;
    Range upper = first.high() == null ? second : first;
    if (lower.high() != null || upper.low() != null) {
      throw new BadCell(
          shown(item) + " needs a lower and an upper bound",
          "write it as in > 10 and <= 20, or separate alternatives by commas");
    }
    return new Range(lower.low(), lower.lowOpen(), upper.high(), upper.highOpen());
  }

  private Range bound(String text) throws BadCell {
    Matcher bound = BOUND.matcher(text);
    if (!bound.matches()) {
      return Range.of(value(text));
    }
    boolean open = bound.group(1).length() == 1;
    Value value = value(bound.group(2));
    return text.startsWith("<")
        ? new Range(null, false, value, open)
        : new Range(value, open, null, false);
  }

  private Value value(String text) throws BadCell {
    return values.value(text.strip());
  }
}
