package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Optional;

/**
 * A lookup table. Rules read it by a key: {@code fx[currency].rate}.
 *
 * @param name unique in a catalog
 * @param from CSV or xlsx file with the rows, relative to the source; empty if the source contains
 *     the rows
 * @param keys names of the columns that form the key, at least one
 * @param by how a value is compared with the keys
 * @param live whether the rows are changed through the API, and are not a part of the catalog
 * @param columns the declared columns; the rows can have others too
 * @param rows the rows, in order; empty until the file has been read
 */
public record Table(
    String name,
    Optional<String> from,
    List<String> keys,
    KeyMatch by,
    boolean live,
    List<Decision.Column> columns,
    List<Expr.MapOf> rows,
    Comments comments,
    Span span)
    implements Commented<Table> {

  public Table {
    keys = List.copyOf(keys);
    columns = List.copyOf(columns);
    // CompactRows is immutable too, and a copy would need ten times the memory.
    rows = rows instanceof CompactRows ? rows : List.copyOf(rows);
  }

  /** The first column of the key. */
  public String key() {
    return keys.getFirst();
  }

  /** Finds a declared column. */
  public Optional<Decision.Column> column(String named) {
    return columns.stream().filter(it -> it.name().equals(named)).findFirst();
  }

  /** Returns a table that names no file, and has these rows. */
  public Table inline(List<Expr.MapOf> others) {
    return new Table(name, Optional.empty(), keys, by, live, columns, others, comments, span);
  }

  @Override
  public Table withComments(Comments others) {
    return new Table(name, from, keys, by, live, columns, rows, others, span);
  }

  public Table withRows(List<Expr.MapOf> others) {
    return new Table(name, from, keys, by, live, columns, others, comments, span);
  }
}
