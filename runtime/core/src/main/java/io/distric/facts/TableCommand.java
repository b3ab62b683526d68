package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;

/** A change of a live table. Repeating it at once has no further effect. */
public sealed interface TableCommand extends FactsCommand {

  String table();

  /** Adds or replaces a row. */
  record Put(String table, LiveRow row) implements TableCommand {}

  /** Deletes a row, if it exists. */
  record Delete(String table, String key) implements TableCommand {}

  /** Adds rows to a load, which begins with its first part. Rules do not see them yet. */
  record LoadPart(String table, String load, List<LiveRow> rows) implements TableCommand {}

  /**
   * Replaces all rows of a table by those of a load.
   *
   * @param rows the number of rows that the load must have
   */
  record FinishLoad(String table, String load, int rows) implements TableCommand {}

  /** Writes the command in its stored format. */
  default void write(WireWriter out) {
    out.text(table());
    switch (this) {
      case Put(_, LiveRow row) -> {
        out.u8('P');
        row.write(out);
      }
      case Delete(_, String key) -> {
        out.u8('D');
        out.text(key);
      }
      case LoadPart(_, String load, List<LiveRow> rows) -> {
        out.u8('L');
        out.text(load);
        out.varint(rows.size());
        rows.forEach(row -> row.write(out));
      }
      case FinishLoad(_, String load, int rows) -> {
        out.u8('F');
        out.text(load);
        out.varint(rows);
      }
    }
  }

  /** Reads what {@link #write} has written. */
  static TableCommand read(WireReader in) {
    String table = in.text();
    int kind = in.u8();
    return switch (kind) {
      case 'P' -> new Put(table, LiveRow.read(in));
      case 'D' -> new Delete(table, in.text());
      case 'L' -> new LoadPart(table, in.text(), in.list(3, () -> LiveRow.read(in)));
      case 'F' -> new FinishLoad(table, in.text(), in.varintIn(0, Integer.MAX_VALUE));
      default -> throw in.unknown("command for tables " + kind);
    };
  }
}
