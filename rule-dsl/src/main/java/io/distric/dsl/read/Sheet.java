package io.distric.dsl.read;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellValues.Points;
import io.distric.dsl.source.DiagnosticCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * The cells of a CSV file, or of one sheet of a workbook.
 *
 * @param name empty for a CSV file
 * @param hidden whether a spreadsheet does not show it
 * @param lines the rows that have cells
 * @param hiddenColumns the columns that a spreadsheet does not show, from 0
 */
record Sheet(String name, boolean hidden, List<Line> lines, BitSet hiddenColumns) {

  static final String AS_TEXT = "format the column as text, and enter the cell again";

  /** A row with its number from 1. */
  record Line(int number, List<Entry> cells) {
    Entry cell(int column) {
      return column < cells.size() ? cells.get(column) : Entry.EMPTY;
    }
  }

  /** How a file stores a cell. */
  enum Kind {
    /** Characters in a file whose numbers probably have decimal points. */
    PLAIN,
    /** Characters in any other file. */
    TEXT,
    NUMBER,
    /** A number that is shown in another form, such as 007 or 5 %. */
    FORMATTED,
    /** A whole number with more digits than a spreadsheet keeps. */
    ROUNDED,
    DATE,
    /** The cell is merged with the one to its left. */
    MERGED,
    /** The cell has no usable value, and its text gives the reason. */
    ERROR;

    Points points() {
      return switch (this) {
        case PLAIN -> Points.MOSTLY_DECIMAL;
        case TEXT -> Points.UNKNOWN;
        case NUMBER, FORMATTED, ROUNDED, DATE, MERGED, ERROR -> Points.DECIMAL;
      };
    }
  }

  /** A cell, without spaces around its text. */
  record Entry(Kind kind, String text) {
    static final Entry EMPTY = new Entry(Kind.TEXT, "");

    Entry {
      text = text.replace('\u00A0', ' ').replace('\u202F', ' ').strip();
    }

    /**
     * Returns the text. Refuses a cell that a spreadsheet has probably changed, or shows
     * differently.
     *
     * @param asText whether the column has texts that are compared with fields
     * @param takesDates whether the column can have a date
     */
    String usable(boolean asText, boolean takesDates) throws BadCell {
      if (kind == Kind.ERROR) {
        throw new BadCell(text, "correct the cell in a spreadsheet, and save the file again");
      }
      if (kind == Kind.MERGED) {
        throw new BadCell(
            "the cell is merged with another column",
            "unmerge it, and give each column its own cell");
      }
      if (kind == Kind.DATE && !takesDates) {
        throw new BadCell("the spreadsheet has stored the date or time " + text, AS_TEXT);
      }
      if ((kind == Kind.FORMATTED || kind == Kind.ROUNDED) && asText) {
        throw new BadCell(
            "the spreadsheet has stored the number " + text + ", not a text", AS_TEXT);
      }
      return text;
    }

    /** A stored number has no notation, but it can stand for a date or a boolean. */
    Points points(Column column) {
      return column.isNumber() || column.notation().isEmpty() ? kind.points() : Points.UNKNOWN;
    }

    /** Returns the text for a declared column. A stored date is in the zone of its notation. */
    String usable(Column column) throws BadCell {
      String usable = usable(column.isText(), column.type() == Schema.Type.Scalar.TIMESTAMP);
      return kind == Kind.DATE && !column.notation().isEmpty() ? usable.replace("Z", "") : usable;
    }
  }

  /** Reads a CSV file with a separator. */
  static Sheet ofCsv(String csv, char separator, int linesMax) throws BadCell {
    List<Line> lines = new ArrayList<>();
    try (CsvRows file = CsvRows.withoutHeader(csv, separator)) {
      for (List<String> cells = file.next();
          !cells.isEmpty() && lines.size() < linesMax;
          cells = file.next()) {
        List<Entry> entries = new ArrayList<>();
        for (String cell : cells) {
          boolean plain = separator == ',' && !file.isQuoted(entries.size());
          entries.add(new Entry(plain ? Kind.PLAIN : Kind.TEXT, cell));
        }
        lines.add(new Line(file.row(), entries));
      }
    } catch (JsonProcessingException e) {
      int last = lines.isEmpty() ? 0 : lines.getLast().number();
      throw new BadCell(
          "after row %s: %s".formatted(last, e.getOriginalMessage()),
          "close every double quote; to write one inside a cell, double it");
    } catch (IOException e) {
      throw new BadCell(String.valueOf(e.getMessage()), "");
    }
    return new Sheet("", false, lines, new BitSet());
  }

  /** Describes the first of some columns that is hidden, although the table reads it. */
  Optional<BadCell> hiddenColumn(Line header, List<Integer> positions, DiagnosticCode code) {
    return positions.stream()
        .filter(hiddenColumns::get)
        .findFirst()
        .map(
            at ->
                new BadCell(
                    "the column '%s' (cell %s of sheet '%s') is hidden, but is read"
                        .formatted(header.cell(at).text(), address(at, header.number()), name),
                    code.unlessIntended("show the column, or give its name to a visible one")));
  }

  /** Returns an address such as B7. Columns count from 0. */
  static String address(int column, int row) {
    StringBuilder letters = new StringBuilder();
    for (int rest = column + 1; rest > 0; rest = (rest - 1) / 26) {
      letters.insert(0, (char) ('A' + (rest - 1) % 26));
    }
    return letters.toString() + row;
  }
}
