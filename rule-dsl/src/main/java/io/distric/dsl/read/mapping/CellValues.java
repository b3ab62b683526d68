package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.print.ColumnText;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.expression.NotationHints;
import io.distric.dsl.read.expression.Notations;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.IsoDurations;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Reads single values in the cells of a table, by the type and the notation of their column. The
 * locale has no effect: without a notation, a text whose meaning depends on it is an error.
 *
 * @param points which numbers with a point are in doubt
 */
public record CellValues(Decision.Column column, Points points) {
  private static final int SHOWN_MAX = 60;
  private static final int NUMBER_LENGTH_MAX = 600;
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?[0-9]+(?:\\.[0-9]+)?(?:[eE][-+]?[0-9]{1,3})?");
  private static final Pattern LEADING_ZERO = Pattern.compile("[-+]?0[0-9].*");
  private static final Pattern THOUSANDS = Pattern.compile("[-+]?[1-9][0-9]{0,2}\\.[0-9]{3}");

  /** Whether the point in a number such as 1.250 can separate thousands. */
  public enum Points {
    /** Never: the number is in a rule file, or a spreadsheet has stored it as a number. */
    DECIMAL,
    /** Only before a last zero, which programs leave out of a fraction. */
    MOSTLY_DECIMAL,
    /** Always. */
    UNKNOWN;

    /** Whether the point in a number can separate thousands. */
    public boolean isAmbiguous(String digits) {
      return this != DECIMAL
          && THOUSANDS.matcher(digits).matches()
          && (this == UNKNOWN || digits.endsWith("0"));
    }
  }

  /** Reads a value that is not empty. */
  public Value value(String text) throws BadCell {
    if (column.ip() && Network.parse(text) == null) {
      throw isNot(text, "an address or a network", "write 10.0.0.1, 10.0.0.0/8 or 2001:db8::/32");
    }
    if (column.type() instanceof Schema.Type.Enumeration(var texts) && !texts.contains(text)) {
      throw new BadCell(shown(text) + " is not in the enum", Suggestion.hint(text, texts));
    }
    try {
      if (hasNotation()) {
        return inNotation(text);
      }
      return column.type() instanceof Schema.Type.Scalar scalar
          ? value(text, scalar)
          : new Value.Text(text);
    } catch (BadCell fault) {
      throw explained(fault, text);
    }
  }

  /** Rule files, and the numbers that a spreadsheet has stored, ignore a notation. */
  boolean hasNotation() {
    return points != Points.DECIMAL && !column.notation().isEmpty();
  }

  private Value inNotation(String text) throws BadCell {
    return Notations.read(column, text)
        .filter(column::takes)
        .orElseThrow(
            () ->
                new BadCell(
                    shown(text) + " does not fit `" + ColumnText.declaration(column) + "`",
                    "correct the cell"));
  }

  /** Adds the declarations with which a cell of a file can be read. */
  private BadCell explained(BadCell fault, String text) {
    String others = points == Points.DECIMAL ? "" : NotationHints.of(column, text);
    return others.isEmpty()
        ? fault
        : new BadCell(String.valueOf(fault.getMessage()), fault.hint() + "; or declare " + others);
  }

  private Value value(String text, Schema.Type.Scalar scalar) throws BadCell {
    return switch (scalar) {
      case STRING, ANY -> new Value.Text(text);
      case INT, DECIMAL -> number(text);
      case BOOLEAN -> bool(text);
      case TIMESTAMP ->
          new Value.Time(
              Times.instant(text.startsWith("@") ? text.substring(1) : text)
                  .orElseThrow(
                      () -> isNot(text, "a time", "write 2026-01-31, or 2026-01-31T12:00:00Z")));
      case DURATION ->
          new Value.Length(
              Times.length(text).orElseThrow(() -> isNot(text, "a duration", durationHint(text))));
    };
  }

  private static String durationHint(String text) {
    return IsoDurations.hasMonths(text) ? IsoDurations.MONTHS_HINT : "write 30s, 5m, 1h30m or 7d";
  }

  /** Returns the value of an empty cell of {@code then}. */
  public Value empty() throws BadCell {
    if (!column.optional()) {
      throw new BadCell(
          "the result is missing",
          "write a value, or declare the column with a question mark: " + column.name() + "?");
    }
    return Value.Missing.MISSING;
  }

  private static Value bool(String text) throws BadCell {
    if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
      throw isNot(text, "a boolean", "write true or false, in English");
    }
    return Value.Bool.of(text.equalsIgnoreCase("true"));
  }

  private Value number(String text) throws BadCell {
    boolean percent = text.endsWith("%");
    String digits = (percent ? text.substring(0, text.length() - 1) : text).strip();
    if (digits.length() > NUMBER_LENGTH_MAX || !NUMBER.matcher(digits).matches()) {
      throw isNot(
          text,
          "a number",
          "write it as in 1500 or -0.5: with a decimal point, and without separators or units");
    }
    if (LEADING_ZERO.matcher(digits).matches()) {
      throw new BadCell(
          shown(text) + " begins with a zero",
          "remove the zero from a number; for a code, declare the column as string");
    }
    if (points.isAmbiguous(digits) && !percent) {
      throw new BadCell(
          "the point in " + shown(text) + " can be a decimal point or separate thousands",
          "write %s for thousands, or %s0 for a decimal point"
              .formatted(digits.replace(".", ""), digits));
    }
    Value number = Arithmetic.number(new BigDecimal(digits).movePointLeft(percent ? 2 : 0));
    if (!(number instanceof Value.Num)) {
      throw new BadCell(shown(text) + " has too many digits", "write a shorter number");
    }
    if (column.typed(number) instanceof Value.Missing) {
      throw isNot(text, "a whole number", "correct it, or declare the column as decimal");
    }
    return number;
  }

  private static BadCell isNot(String text, String expected, String hint) {
    return new BadCell(shown(text) + " is not " + expected, hint);
  }

  static String shown(String text) {
    return "'" + ExpressionPrinter.shortened(text, SHOWN_MAX) + "'";
  }
}
