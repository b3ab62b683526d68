package io.distric.dsl.ast;

import io.distric.dsl.value.TextFunctions;
import io.distric.dsl.value.Value;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a large table, stored as bytes, with an index of their keys. They need about a tenth
 * of the memory of expressions; {@link #get} creates the expression of a row on demand. Immutable.
 */
public final class CompactRows extends AbstractList<Expr.MapOf> implements RandomAccess {

  /** Smaller tables stay expressions, because their rows are faster to read. */
  public static final int ROWS_MIN = 10_000;

  private final RowBytes rows;
  private final List<String> keyColumns;

  /** Hash table with open addressing. A slot has the position of a row plus 1, or 0 if free. */
  private final int[] slots;

  private int keys;

  private CompactRows(RowBytes rows, List<String> columns) {
    this.rows = rows;
    this.keyColumns = List.copyOf(columns);
    this.slots = new int[Integer.highestOneBit(rows.size()) * 4];
    for (int row = 0; row < rows.size(); row++) {
      String text = key(row);
      int slot = text == null ? -1 : slot(text);
      if (slot >= 0 && slots[slot] == 0) {
        slots[slot] = row + 1;
        keys++;
      }
    }
  }

  private @Nullable String key(int row) {
    if (keyColumns.size() == 1) {
      return rows.key(row, keyColumns.getFirst());
    }
    Value[] parts = new Value[keyColumns.size()];
    for (int i = 0; i < parts.length; i++) {
      String part = rows.key(row, keyColumns.get(i));
      parts[i] = part == null ? Value.Missing.MISSING : new Value.Text(part);
    }
    return TextFunctions.rowKey(parts) instanceof Value.Text(var text) ? text : null;
  }

  /** Returns the slot that has a key, or the free slot in which it belongs. */
  private int slot(String text) {
    // String.hashCode is equal for many similar texts, such as "Aa" and "BB".
    long hash = 0;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ hash >>> 29 ^ text.charAt(i)) * 0x9E3779B97F4A7C15L;
    }
    int slot = (int) (hash >>> 32) & (slots.length - 1);
    while (slots[slot] != 0 && !text.equals(key(slots[slot] - 1))) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  @Override
  public Expr.MapOf get(int index) {
    return rows.row(Objects.checkIndex(index, size()));
  }

  @Override
  public int size() {
    return rows.size();
  }

  /** The names of all columns that have a cell. */
  public List<String> columns() {
    return rows.columns();
  }

  /** Whether the index is for these columns, and each row has its own key in them. */
  public boolean hasUniqueKeys(List<String> columns) {
    return keyColumns.equals(columns) && keys == size();
  }

  /** Returns the cells of the first row with a key, or null if there is no such row. */
  public Value.@Nullable Fields find(String text) {
    int row = slots[slot(text)] - 1;
    return row < 0 ? null : rows.cells(row);
  }

  /** Returns the key and the cells of a row, which must have a key. Creates no expressions. */
  public Map.Entry<String, Value> entry(int index) {
    String text = key(Objects.checkIndex(index, size()));
    return Map.entry(Objects.requireNonNull(text, "the row has a key"), rows.cells(index));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CompactRows compact
        ? rows.hasRowsOf(compact.rows)
        : super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }

  /** Collects the rows of a table of any size. Used once, by one thread. */
  public static final class Builder {

    private final List<Expr.MapOf> plain = new ArrayList<>();
    private @Nullable RowBytes bytes;
    private boolean literals = true;

    /** Creates a builder without rows. */
    public Builder() {}

    /** Appends a row. */
    public void add(Expr.MapOf row) {
      literals = literals && RowBytes.canStore(row);
      RowBytes stored = bytes;
      if (stored != null && literals) {
        stored.add(row);
        return;
      }
      if (stored != null) {
        IntStream.range(0, stored.size()).mapToObj(stored::row).forEach(plain::add);
        bytes = null;
      }
      plain.add(row);
      if (literals && plain.size() >= ROWS_MIN) {
        RowBytes all = new RowBytes();
        plain.forEach(all::add);
        plain.clear();
        bytes = all;
      }
    }

    /** The number of rows so far. */
    public int size() {
      return bytes == null ? plain.size() : bytes.size();
    }

    /**
     * Returns the rows. They are compact if there are many, and if no cell is a list or a map.
     *
     * @param key names of the columns with the keys
     */
    public List<Expr.MapOf> build(List<String> key) {
      if (bytes == null) {
        return List.copyOf(plain);
      }
      bytes.trim();
      return new CompactRows(bytes, key);
    }
  }
}
