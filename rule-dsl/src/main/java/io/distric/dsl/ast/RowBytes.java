package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rows of literals in one array. A cell consists of the number of its column, its type, and its
 * value as a text in UTF-8 with its length. One thread adds all rows; then any thread may read
 * them.
 */
final class RowBytes {

  private static final int TEXT = 0;
  private static final int NUMBER = 1;
  private static final int BOOLEAN = 2;
  private static final int NULL = 3;
  private static final int TIME = 4;
  private static final int DURATION = 5;

  /** Each row has three numbers: the end of its bytes, and its line and column in the source. */
  private static final int MARKS = 3;

  private final List<String> columns = new ArrayList<>();
  private final Map<String, Integer> numbers = new HashMap<>();
  private byte[] bytes = new byte[1 << 16];
  private int[] marks = new int[MARKS << 10];
  private int length;
  private int size;

  static boolean canStore(Expr.MapOf row) {
    for (Expr.Entry cell : row.entries()) {
      if (!(cell.value() instanceof Expr.Literal(Value value, _))
          || value instanceof Value.Missing
          || value instanceof Value.Items
          || value instanceof Value.Fields) {
        return false;
      }
    }
    return true;
  }

  /** Appends a row for which {@link #canStore} is true. */
  void add(Expr.MapOf row) {
    for (Expr.Entry cell : row.entries()) {
      if (numbers.putIfAbsent(cell.key(), columns.size()) == null) {
        columns.add(cell.key());
      }
      write(numbers.getOrDefault(cell.key(), 0));
      write(((Expr.Literal) cell.value()).value());
    }
    if (marks.length == MARKS * size) {
      marks = Arrays.copyOf(marks, 2 * marks.length);
    }
    marks[MARKS * size] = length;
    marks[MARKS * size + 1] = row.span().line();
    marks[MARKS * size + 2] = row.span().column();
    size++;
  }

  private void write(Value value) {
    switch (value) {
      case Value.Text(var text) -> write(TEXT, text);
      case Value.Num(var number) -> write(NUMBER, number.toString());
      case Value.Bool(var truth) -> write(BOOLEAN, truth ? "1" : "");
      case Value.Null _ -> write(NULL, "");
      case Value.Time(var time) -> write(TIME, time.toString());
      case Value.Length(var duration) -> write(DURATION, duration.toString());
      case Value.Missing _, Value.Items _, Value.Fields _ ->
          throw new IllegalArgumentException("internal error: a cell is not a literal: " + value);
    }
  }

  private void write(int type, String text) {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    write(type);
    write(encoded.length);
    reserve(encoded.length);
    System.arraycopy(encoded, 0, bytes, length, encoded.length);
    length += encoded.length;
  }

  /** Writes seven bits to each byte. The highest bit says that another byte follows. */
  private void write(int number) {
    reserve(5);
    int rest = number;
    for (; rest > 0x7f; rest >>>= 7) {
      bytes[length++] = (byte) (rest | 0x80);
    }
    bytes[length++] = (byte) rest;
  }

  private void reserve(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.addExact(length, Math.max(more, length / 2)));
    }
  }

  /** Frees unused memory after the last row was added. */
  void trim() {
    bytes = Arrays.copyOf(bytes, length);
    marks = Arrays.copyOf(marks, MARKS * size);
  }

  int size() {
    return size;
  }

  List<String> columns() {
    return List.copyOf(columns);
  }

  boolean hasRowsOf(RowBytes other) {
    if (size != other.size || !columns.equals(other.columns)) {
      return false;
    }
    // Checks compare the tables of each catalog version with those of the previous one.
    return equals(other)
        || (Arrays.equals(bytes, other.bytes)
            && IntStream.range(0, size)
                .allMatch(row -> marks[MARKS * row] == other.marks[MARKS * row]));
  }

  /** Returns a row. It and its cells have the position of its first character. */
  Expr.MapOf row(int row) {
    int line = marks[MARKS * row + 1];
    int column = marks[MARKS * row + 2];
    Span span = new Span(line, column, line, column + 1);
    List<Expr.Entry> entries = new ArrayList<>();
    for (Cursor cell = new Cursor(row); cell.next(); ) {
      entries.add(new Expr.Entry(cell.column, new Expr.Literal(cell.value(), span)));
    }
    return new Expr.MapOf(entries, span);
  }

  Value.Fields cells(int row) {
    LinkedHashMap<String, Value> cells = new LinkedHashMap<>();
    for (Cursor cell = new Cursor(row); cell.next(); ) {
      cells.put(cell.column, cell.value());
    }
    return new Value.Fields(cells);
  }

  /** Returns the text or number in a cell as a key; null if there is none. */
  @Nullable String key(int row, String column) {
    for (Cursor cell = new Cursor(row); cell.next(); ) {
      if (cell.column.equals(column) && cell.type == TEXT) {
        return cell.text();
      }
      if (cell.column.equals(column) && cell.value() instanceof Value.Num(var number)) {
        return JsonWriter.spell(number);
      }
    }
    return null;
  }

  /** Reads the cells of one row. */
  private final class Cursor {

    private final int end;
    private int at;
    private String column = "";
    private int type;
    private int textBytes;

    Cursor(int row) {
      at = row == 0 ? 0 : marks[MARKS * (row - 1)];
      end = marks[MARKS * row];
    }

    boolean next() {
      at += textBytes;
      if (at == end) {
        return false;
      }
      column = columns.get(number());
      type = number();
      textBytes = number();
      return true;
    }

    private int number() {
      int number = 0;
      for (int shift = 0; ; shift += 7) {
        byte next = bytes[at++];
        number |= (next & 0x7f) << shift;
        if (next >= 0) {
          return number;
        }
      }
    }

    String text() {
      return new String(bytes, at, textBytes, StandardCharsets.UTF_8);
    }

    Value value() {
      return switch (type) {
        case TEXT -> new Value.Text(text());
        case NUMBER -> new Value.Num(new BigDecimal(text()));
        case BOOLEAN -> Value.Bool.of(textBytes > 0);
        case TIME -> new Value.Time(Instant.parse(text()));
        case DURATION -> new Value.Length(Duration.parse(text()));
        default -> Value.Null.NULL;
      };
    }
  }
}
