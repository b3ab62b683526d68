package io.distric.dsl.read;

import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.mapping.CellDamage;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cells of one column of a lookup table, and finds those that are probably not read as
 * their author meant them. They are not converted, because their meaning depends on the country.
 * Confined to one thread.
 */
final class CsvColumn {

  private static final int SHOWN_MAX = 60;

  /** Numbers are an accident in a column with more texts than this for each of them. */
  private static final int TEXTS_PER_NUMBER_MAX = 10;

  private static final Pattern POINT_OR_THOUSANDS = Pattern.compile("-?[1-9][0-9]{0,2}\\.[0-9]{3}");

  private final String name;
  private final boolean key;
  private final char separator;
  private final Cells numbers = new Cells();
  private final Cells booleans = new Cells();
  private final Cells texts = new Cells();

  /** Those of the texts that are a boolean in another language. */
  private final Cells translated = new Cells();

  /** Numbers such as 1.500, whose point may separate thousands. */
  private final Cells ambiguous = new Cells();

  private boolean decimalPoints;

  /** Whether the name and all numbers so far fit a column of dates that have lost their format. */
  private boolean serials;

  /** Texts that are a number or a date in another notation. */
  private final Cells misread = new Cells();

  private String misreadHint = "";

  /** Keys that are a date in another notation. */
  private final Cells otherDates = new Cells();

  /** Keys that {@link DateKeys#possibleDate can be a date}, as long as all keys are such. */
  private final Cells possibleDates = new Cells();

  private final boolean namesDateKeys;

  private String lastKey = "";
  private int lastLine;
  private int keys;

  /** The unit of all texts so far, as in "40 pts"; empty if they have none in common. */
  private String unit = "";

  /**
   * A warning about cells.
   *
   * @param line line of the first of them
   */
  record Doubt(int line, String found, String hint) {}

  /** Counts the cells of one kind, and remembers the first. */
  private static final class Cells {
    int count;
    int line;
    String first = "";

    void add(String cell, int at) {
      if (count++ == 0) {
        first = cell;
        line = at;
      }
    }
  }

  /**
   * Creates a column without cells.
   *
   * @param key whether it has the keys of the table, which are always texts
   */
  CsvColumn(String name, boolean key, char separator) {
    this.name = name;
    this.key = key;
    this.separator = separator;
    this.namesDateKeys = key && DateKeys.isNameOfDates(name);
    this.serials = DateSerials.isNameOfDates(name);
  }

  String name() {
    return name;
  }

  /**
   * Returns the value of a cell that is not empty.
   *
   * @param quoted whether the file has it in double quotes
   */
  Value read(String cell, int line, boolean quoted) {
    if (key) {
      lastKey = cell;
      lastLine = line;
      keys++;
      if (!note(cell, line, hintForKey(cell))) {
        noteDateKey(cell, line);
      }
      return new Value.Text(cell);
    }
    if (cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false")) {
      booleans.add(cell, line);
      return Value.Bool.of(cell.equalsIgnoreCase("true"));
    }
    Value.Num number = number(cell);
    if (number == null) {
      return text(cell, line);
    }
    numbers.add(cell, line);
    serials = serials && DateSerials.date(number.value()).isPresent();
    if (!decimalPoints && cell.indexOf('.') >= 0) {
      decimalPoints = !POINT_OR_THOUSANDS.matcher(cell).matches();
      // Where a point separates thousands, spreadsheets use other separators, or quotes.
      if (separator != ',' || quoted) {
        ambiguous.add(cell, line);
      }
    }
    return number;
  }

  private void noteDateKey(String cell, int line) {
    if (CellNotations.isOtherDate(cell)) {
      otherDates.add(cell, line);
    } else if (possibleDates.count == keys - 1
        && DateKeys.possibleDate(cell, namesDateKeys).isPresent()) {
      possibleDates.add(cell, line);
    }
  }

  /** Returns the warning for keys that no date finds, if there are some. */
  Optional<Doubt> dateKeys() {
    String hint = "to find the row by a date, write year-month-day";
    if (otherDates.count > 0) {
      return Optional.of(doubt(otherDates, "text", hint + ", such as 2026-01-31"));
    }
    return possibleDates.count < keys
        ? Optional.empty()
        : DateKeys.possibleDate(possibleDates.first, namesDateKeys)
            .map(date -> doubt(possibleDates, "text", hint + ": " + date));
  }

  private static String hintForKey(String cell) {
    if (CellDamage.isNetwork(cell)) {
      return "a key is compared as a whole, so no address finds it; put networks into a list";
    }
    String hint = CellNotations.ofKey(cell);
    return hint.isEmpty() ? CellDamage.ofKey(cell) : hint;
  }

  private static Value.@Nullable Num number(String cell) {
    // Most other texts are recognised here, because an exception for each of them would be slow.
    if (!CellNotations.isJsonNumber(cell)) {
      return null;
    }
    try {
      return Json.parse(cell.getBytes(StandardCharsets.UTF_8)) instanceof Value.Num number
          ? number
          : null;
    } catch (MalformedJson beyondLimits) {
      return null;
    }
  }

  private Value text(String cell, int line) {
    if (!note(cell, line, CellDamage.ofValue(cell))
        && !note(cell, line, CellNotations.ofValue(cell, separator))) {
      if (texts.count == 0 || !unit.isEmpty()) {
        String own = CellNotations.unit(cell);
        unit = texts.count == 0 || own.equals(unit) ? own : "";
      }
      texts.add(cell, line);
      if (CellNotations.isTranslatedBoolean(cell)) {
        translated.add(cell, line);
      }
    }
    return new Value.Text(cell);
  }

  private boolean note(String cell, int line, String hint) {
    if (!hint.isEmpty()) {
      misreadHint = misread.count == 0 ? hint : misreadHint;
      misread.add(cell, line);
    }
    return !hint.isEmpty();
  }

  /** Returns the warnings for the cells that were read, one for each kind of mistake. */
  List<Doubt> doubts() {
    List<Doubt> doubts = new ArrayList<>();
    String total = keys > 1 ? CellDamage.ofLastRow(lastKey) : "";
    if (!total.isEmpty()) {
      Cells last = new Cells();
      last.add(lastKey, lastLine);
      doubts.add(doubt(last, "a key", total));
    }
    if (ambiguous.count > 0 && !decimalPoints) {
      String cell = ambiguous.first;
      doubts.add(
          doubt(
              ambiguous,
              "the number " + new BigDecimal(cell).stripTrailingZeros().toPlainString(),
              "write %s if the point separates thousands, or %s0 if it is a decimal point"
                  .formatted(cell.replace(".", ""), cell)));
    }
    if (serials && numbers.count > 0) {
      doubts.add(
          doubt(
              numbers,
              "a number",
              "if it is the date %s, format the column as dates, or write them in this form"
                  .formatted(DateSerials.date(new BigDecimal(numbers.first)).orElseThrow())));
    }
    if (misread.count > 0) {
      doubts.add(doubt(misread, "text", misreadHint));
    }
    if (texts.count > 0
        && numbers.count > 0
        && texts.count / TEXTS_PER_NUMBER_MAX <= numbers.count) {
      doubts.add(
          doubt(
              texts,
              "text, although line %d has a number there".formatted(numbers.line),
              "write only the number, or leave the cell empty; a text is never equal to a number,"
                  + " nor greater or less"));
    } else if (texts.count > 0 && booleans.count >= texts.count) {
      doubts.add(
          doubt(
              texts,
              "text, although line %d has a boolean there".formatted(booleans.line),
              "write true or false, or leave the cell empty"));
    } else if (translated.count > texts.count / 2) {
      doubts.add(doubt(translated, "text", "write true or false, in English"));
    } else if (!unit.isEmpty()) {
      doubts.add(doubt(texts, "text", "if it is a number, write it without '" + unit + "'"));
    }
    return doubts;
  }

  private Doubt doubt(Cells cells, String readAs, String hint) {
    String more = cells.count == 1 ? "" : " (%d such cells in all)".formatted(cells.count);
    return new Doubt(
        cells.line,
        "the cell '%s' in column '%s', which is read as %s%s"
            .formatted(ExpressionPrinter.shortened(cells.first, SHOWN_MAX), name, readAs, more),
        hint);
  }
}
