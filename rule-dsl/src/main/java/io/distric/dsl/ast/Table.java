package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Optional;

/**
 * A lookup table. Rules read it by a key: {@code fx[currency].rate}.
 *
 * @param name unique in a catalog
 * @param from CSV file with the rows, relative to the source; empty if the source contains the rows
 * @param key name of the column with the keys
 * @param rows the rows, in order; empty until the CSV file has been read
 */
public record Table(
    String name,
    Optional<String> from,
    String key,
    List<Expr.MapOf> rows,
    Comments comments,
    Span span)
    implements Commented<Table> {

  public Table {
    // CompactRows is immutable too, and a copy would need ten times the memory.
    rows = rows instanceof CompactRows ? rows : List.copyOf(rows);
  }

  /** A table without comments. */
  public Table(String name, Optional<String> from, String key, List<Expr.MapOf> rows, Span span) {
    this(name, from, key, rows, Comments.NONE, span);
  }

  @Override
  public Table withComments(Comments others) {
    return new Table(name, from, key, rows, others, span);
  }

  public Table withRows(List<Expr.MapOf> others) {
    return new Table(name, from, key, others, comments, span);
  }
}
