package io.distric.dsl.read;

import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Schema.Type.Scalar;
import io.distric.dsl.ast.Table;
import io.distric.dsl.print.ColumnText;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.expression.NotationHints;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellDamage;
import io.distric.dsl.read.mapping.CellValues;
import io.distric.dsl.read.mapping.CellValues.Points;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cells of one column of a lookup table. Without a declared type, it guesses the type of
 * each cell, and finds the cells that can mean something else. Confined to one thread.
 */
final class CsvColumn {

  private static final int SHOWN_MAX = 60;

  /** Numbers are an accident in a column with more texts than this for each of them. */
  private static final int TEXTS_PER_NUMBER_MAX = 10;

  private static final String MIDNIGHT = "T00:00:00Z";

  /** An undeclared column has the type {@code any}. */
  private final Column column;

  private final boolean declared;
  private final boolean key;
  private final Cells numbers = new Cells();
  private final Cells booleans = new Cells();
  private final Cells texts = new Cells();

  /** Those of the texts that are a boolean in another language. */
  private final Cells translated = new Cells();

  /** Numbers such as 1.500, whose point may separate thousands. */
  private final Cells ambiguous = new Cells();

  private boolean decimalPoints;
  private boolean hasGaps;

  /** Texts that are a number or a date in another notation. */
  private final Cells misread = new Cells();

  /** Cells with the traces of a spreadsheet, whatever the type of the column is. */
  private final Cells damaged = new Cells();

  /** Cells that do not fit the declared type. */
  private final Cells unfit = new Cells();

  /** Keys that are a date in another notation. */
  private final Cells otherDates = new Cells();

  private String lastKey = "";
  private int lastLine;
  private int keys;

  /** The unit of all texts so far, as in "40 pts"; empty if they have none in common. */
  private String unit = "";

  /**
   * A finding about cells.
   *
   * @param line line of the first of them
   * @param canBeMeant whether no declaration cures it, but a comment can
   */
  record Doubt(DiagnosticCode code, int line, String found, String hint, boolean canBeMeant) {}

  /** Counts the cells of one kind, and remembers the first. */
  private static final class Cells {
    int count;
    int line;
    String first = "";
    String hint = "";

    void add(String cell, int at) {
      add(cell, at, "");
    }

    void add(String cell, int at, String cure) {
      if (count++ == 0) {
        first = cell;
        line = at;
        hint = cure;
      }
    }
  }

  /** Creates a column without cells. */
  CsvColumn(String name, Table table) {
    this.column = table.column(name).orElse(new Column(name, Scalar.ANY, true, Optional.empty()));
    this.declared = table.column(name).isPresent();
    this.key = table.keys().contains(name);
  }

  String name() {
    return column.name();
  }

  /** Returns the value of a cell. It is missing if the cell is empty. */
  Value read(String written, int line, Points points) {
    // Some programs save accents as separate characters, unlike those of most messages.
    String cell =
        key || column.isText() ? Normalizer.normalize(written, Normalizer.Form.NFC) : written;
    if (cell.isEmpty()) {
      hasGaps = true;
      if (!column.optional()) {
        String optional = ColumnText.declaration(column.named(name(), true, Optional.empty()));
        unfit.add(cell, line, "write a value, or declare `" + optional + "`");
      }
      return Value.Missing.MISSING;
    }
    if (key) {
      lastKey = cell;
      lastLine = line;
      keys++;
    }
    boolean guesses = column.type() == Scalar.ANY;
    if (guesses || column.isText()) {
      String damage = key ? damageOfKey(cell) : damageOfValue(cell);
      if (!damage.isEmpty()) {
        damaged.add(cell, line, damage);
        return guesses ? new Value.Text(cell) : typed(cell, line, points);
      }
    }
    return guesses ? guessed(cell, line, points) : typed(cell, line, points);
  }

  /** Times and durations are texts, as in the rows of a live table. */
  private Value typed(String cell, int line, Points points) {
    try {
      return switch (new CellValues(column, points).value(cell)) {
        case Value.Time(var time) -> new Value.Text(time.toString().replace(MIDNIGHT, ""));
        case Value.Length(var length) -> new Value.Text(Times.spell(length));
        case Value other -> other;
      };
    } catch (BadCell fault) {
      unfit.add(cell, line, fault.hint());
      return new Value.Text(cell);
    }
  }

  private Value guessed(String cell, int line, Points points) {
    if (key) {
      if (CellNotations.isOtherDate(cell)) {
        otherDates.add(cell, line);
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
    if (!decimalPoints && cell.indexOf('.') >= 0) {
      decimalPoints = !points.isAmbiguous(cell);
      ambiguous.add(cell, line);
    }
    return number;
  }

  /** Returns the finding for keys that no date finds, if there are some. */
  Optional<Doubt> dateKeys() {
    if (declared || otherDates.count == 0) {
      return Optional.empty();
    }
    String found = found(otherDates, "is read as a text that no date finds");
    String hint = cure(otherDates, Scalar.TIMESTAMP, "write it as in 2026-01-31");
    return Optional.of(new Doubt(DiagnosticCode.DATE_KEY, otherDates.line, found, hint, true));
  }

  private String damageOfKey(String cell) {
    if (!declared && CellDamage.isNetwork(cell)) {
      return "a key is compared as a whole, so no address finds it; add 'by network' to the key";
    }
    String hint = CellNotations.ofKey(cell);
    return hint.isEmpty() ? CellDamage.ofKey(cell) : hint;
  }

  private static String damageOfValue(String cell) {
    String hint = CellDamage.ofValue(cell);
    return hint.isEmpty() ? CellNotations.invisible(cell) : hint;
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
    if (CellNotations.isOtherNotation(cell)) {
      misread.add(cell, line);
      return new Value.Text(cell);
    }
    if (texts.count == 0 || !unit.isEmpty()) {
      String own = CellNotations.unit(cell);
      unit = texts.count == 0 || own.equals(unit) ? own : "";
    }
    texts.add(cell, line);
    if (CellNotations.isTranslatedBoolean(cell)) {
      translated.add(cell, line);
    }
    return new Value.Text(cell);
  }

  /** Returns the findings for the cells that were read, one for each kind of mistake. */
  List<Doubt> doubts() {
    List<Doubt> doubts = new ArrayList<>();
    String total = keys > 1 ? CellDamage.ofLastRow(lastKey) : "";
    if (!total.isEmpty()) {
      damaged.add(lastKey, lastLine, total);
    }
    if (damaged.count > 0) {
      String found = found(damaged, "is read as text");
      doubts.add(new Doubt(DiagnosticCode.TABLE_FILE, damaged.line, found, damaged.hint, true));
    }
    if (!declared) {
      guessedWrongly().ifPresent(doubts::add);
    }
    return doubts;
  }

  /** Returns the finding for cells that do not fit the declared type, if there are some. */
  Optional<Doubt> misfit() {
    String declaration = "`" + ColumnText.declaration(column) + "`";
    String found =
        unfit.first.isEmpty()
            ? "no value for " + declaration
            : found(unfit, "is ambiguous or invalid for " + declaration);
    return Optional.of(new Doubt(DiagnosticCode.CELL_TYPE, unfit.line, found, unfit.hint, false))
        .filter(_ -> unfit.count > 0);
  }

  /** A declaration cures all of these at once, so only the first is reported. */
  private Optional<Doubt> guessedWrongly() {
    if (misread.count > 0) {
      return doubt(misread, "text", Scalar.ANY, "write it as in -1500.5 or 2026-01-31");
    }
    if (ambiguous.count > 0 && !decimalPoints) {
      String number = new BigDecimal(ambiguous.first).stripTrailingZeros().toPlainString();
      return doubt(ambiguous, "the number " + number, Scalar.DECIMAL, "");
    }
    if (texts.count > 0
        && numbers.count > 0
        && texts.count / TEXTS_PER_NUMBER_MAX <= numbers.count) {
      String readAs = "text, although line %d has a number there".formatted(numbers.line);
      return doubt(texts, readAs, Scalar.DECIMAL, "write a number, or leave the cell empty");
    }
    if (texts.count > 0 && booleans.count >= texts.count) {
      String readAs = "text, although line %d has a boolean there".formatted(booleans.line);
      return doubt(texts, readAs, Scalar.BOOLEAN, "write true or false, or leave the cell empty");
    }
    if (translated.count > texts.count / 2) {
      return doubt(
          translated, "text", Scalar.BOOLEAN, "name both words, as in boolean(\"yes\", \"no\")");
    }
    return unit.isEmpty()
        ? Optional.empty()
        : doubt(texts, "text", Scalar.DECIMAL, "write it without '" + unit + "'");
  }

  private Optional<Doubt> doubt(Cells cells, String readAs, Scalar meant, String otherwise) {
    String found = found(cells, "is read as " + readAs);
    String hint = cure(cells, meant, otherwise);
    return Optional.of(new Doubt(DiagnosticCode.TABLE_FILE, cells.line, found, hint, false));
  }

  /**
   * Returns a hint with the declarations that the first cell can need.
   *
   * @param otherwise the advice if no usual notation of the type reads the cell
   */
  private String cure(Cells cells, Scalar meant, String otherwise) {
    String found =
        NotationHints.of(
            column.as(meant, List.of()).named(name(), hasGaps, Optional.empty()), cells.first);
    return (found.isEmpty() ? otherwise : "declare " + found)
        + "; for texts, declare `"
        + as(Scalar.STRING)
        + "`";
  }

  private String as(Scalar type) {
    return ColumnText.declaration(new Column(name(), type, hasGaps, Optional.empty()));
  }

  private String found(Cells cells, String what) {
    String more = cells.count == 1 ? "" : " (%d such cells in all)".formatted(cells.count);
    return "the cell '%s' in column '%s', which %s%s"
        .formatted(ExpressionPrinter.shortened(cells.first, SHOWN_MAX), name(), what, more);
  }
}
