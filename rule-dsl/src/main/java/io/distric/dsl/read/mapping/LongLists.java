package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.ast.Table;
import io.distric.dsl.read.expression.JsonPointer;
import java.util.List;

/**
 * Converts the elements of long lists and tables while they are read, because their nodes would
 * need several times the memory. Confined to one thread.
 */
final class LongLists {

  private static final JsonPointer LISTS = JsonPointer.ROOT.then("lists");
  private static final JsonPointer TABLES = JsonPointer.ROOT.then("tables");

  private final ParameterReader parameters;

  /** The rows of the current table, if it is long. */
  private CompactRows.Builder rows = new CompactRows.Builder();

  LongLists(ParameterReader parameters) {
    this.parameters = parameters;
  }

  /**
   * Adds an element to a long list. The rows of a table are moved from the list to this object.
   *
   * @param list position of the list
   * @param elements nodes of the list so far
   */
  void add(Node element, JsonPointer list, List<Node> elements) {
    JsonPointer parent = list.parent();
    if (LISTS.equals(parent)) {
      elements.add(new Node.Written(parameters.value(element), list));
      return;
    }
    elements.add(element);
    if (parent != null && TABLES.equals(parent.parent()) && list.step().equals("rows")) {
      elements.forEach(row -> parameters.map(row, "a row").ifPresent(rows::add));
      elements.clear();
    }
  }

  /** Returns the table that was just read, with the rows that were moved to this object. */
  Table withRows(Table table) {
    CompactRows.Builder moved = rows;
    rows = new CompactRows.Builder();
    return moved.size() == 0 ? table : table.withRows(moved.build(table.keys()));
  }
}
