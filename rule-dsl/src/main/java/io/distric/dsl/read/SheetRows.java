package io.distric.dsl.read;

import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellValues.Points;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The rows of a lookup table in an xlsx file, with the texts that a CSV file would have. Columns
 * without a name are ignored. Confined to one thread.
 */
final class SheetRows implements FileRows {
  private static final String MIDNIGHT = "T00:00:00Z";

  private final String sheet;
  private final Table table;
  private final List<Integer> positions;
  private final List<String> columns;
  private final Iterator<Sheet.Line> rows;
  private final Optional<BadCell> hidden;
  private Sheet.Line current;

  SheetRows(String base64, Table table, Header header) throws BadCell {
    Sheet found = header.sheet(Workbook.read(base64), "hide or delete all but one of them");
    Sheet.Line first = found.lines().isEmpty() ? new Sheet.Line(0, List.of()) : header.line(found);
    this.sheet = found.name();
    this.table = table;
    this.positions =
        IntStream.range(0, first.cells().size())
            .filter(at -> !first.cell(at).text().isEmpty())
            .boxed()
            .toList();
    this.columns = header.columns(positions.stream().map(at -> first.cell(at).text()).toList());
    this.rows = found.lines().stream().filter(it -> it.number() > first.number()).iterator();
    this.hidden = found.hiddenColumn(first, positions, DiagnosticCode.TABLE_FILE);
    this.current = first;
  }

  /** Describes the first column that is read although it is hidden. */
  Optional<BadCell> hiddenColumn() {
    return hidden;
  }

  @Override
  public List<String> columns() {
    return columns;
  }

  @Override
  public List<String> next() throws BadCell {
    List<String> cells = new ArrayList<>();
    while (cells.isEmpty() && rows.hasNext()) {
      current = rows.next();
      for (int i = 0; i < positions.size(); i++) {
        cells.add(text(positions.get(i), columns.get(i)));
      }
      while (!cells.isEmpty() && cells.getLast().isEmpty()) {
        cells.removeLast();
      }
    }
    return cells;
  }

  private String text(int position, String name) throws BadCell {
    Sheet.Entry entry = current.cell(position);
    try {
      Column column =
          table.column(name).filter(it -> it.type() != Schema.Type.Scalar.ANY).orElse(null);
      String text =
          column == null ? entry.usable(table.keys().contains(name), true) : entry.usable(column);
      return entry.kind() == Sheet.Kind.DATE ? text.replace(MIDNIGHT, "") : text;
    } catch (BadCell e) {
      throw new BadCell(
          "sheet '%s', cell %s: %s"
              .formatted(sheet, Sheet.address(position, line()), e.getMessage()),
          e.hint());
    }
  }

  @Override
  public int line() {
    return current.number();
  }

  @Override
  public String place(int line) {
    return "row %d of sheet '%s'".formatted(line, sheet);
  }

  @Override
  public char separator() {
    return ',';
  }

  @Override
  public Points points(int column) {
    Sheet.Entry entry = current.cell(positions.get(column));
    return table.column(columns.get(column)).map(entry::points).orElse(entry.kind().points());
  }

  @Override
  public void close() {}
}
