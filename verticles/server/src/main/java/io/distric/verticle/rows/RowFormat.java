package io.distric.verticle.rows;

import io.distric.api.ProblemCode;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.table.Misfit;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.TextFunctions;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.BadKeyException;
import io.distric.dsl.window.LiveRows;
import io.distric.dsl.window.RangeKeys;
import io.distric.dsl.window.StoredKeys;
import io.distric.facts.FactsOutcome;
import io.distric.facts.LiveRow;
import io.distric.verticle.refusal.RefusedException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Checks the keys and rows that users send for a live table, and converts them to the stored form.
 * The methods throw a {@link RefusedException} for invalid ones.
 *
 * @param columns the key columns of the table
 * @param declared the columns with a declared type
 */
public record RowFormat(String table, List<String> columns, KeyMatch by, List<Column> declared) {

  public static final Duration TTL_MAX = Duration.ofDays(3650);

  private static final int KEY_CHARS_MAX = 512;
  private static final int ROW_BYTES_MAX = 16 << 10;

  public RowFormat(Table table) {
    this(table.name(), table.keys(), table.by(), table.columns());
  }

  /**
   * Returns the stored form of a key.
   *
   * @param key a text or a number; for several columns a list of them, or this list as JSON text
   */
  public String key(Value key) {
    return joined(parts(key), "the key");
  }

  /**
   * Finds a row as a rule does, and returns the result of {@code table.get} as JSON.
   *
   * @param key as for {@link #key}; for a searched table the value to search for
   */
  public byte[] lookUp(LiveRows rows, Value key) {
    boolean isList = by == KeyMatch.EXACT && columns.size() > 1;
    String text =
        switch (isList ? TextFunctions.rowKey(parts(key).toArray(Value[]::new)) : key) {
          case Value.Text(String written) -> written;
          case Value.Num(var number) -> JsonWriter.spell(number);
          // Otherwise a missing value would look like a row that does not exist.
          default ->
              throw RefusedException.badParameter(
                  "the key for table '%s' must %s, but is %s"
                      .formatted(
                          table,
                          isList ? "have only texts and numbers" : "be a text or a number",
                          Functions.isAbsent(key) ? "missing" : "another value"),
                  "key");
        };
    Value row = rows.row(table, by, text);
    Value found = Value.Bool.of(row instanceof Value.Fields);
    return Json.write(Functions.map(new String[] {"found", "row"}, new Value[] {found, row}));
  }

  /** Returns a row with a key. Adds the cells of the key that it lacks. */
  public LiveRow row(Value key, Value.Fields cells, long expiresAt) {
    if (cells.fields().containsKey(LiveRow.EXPIRY_FIELD)) {
      throw RefusedException.badParameter(
          "only a load reads %s as an expiry, and no cell can have this name; remove it from the row, and give a ttl"
              .formatted(LiveRow.EXPIRY_FIELD),
          LiveRow.EXPIRY_FIELD);
    }
    List<Value> parts = parts(key);
    LinkedHashMap<String, Value> all = new LinkedHashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      all.put(columns.get(i), asDeclared(columns.get(i), parts.get(i)));
    }
    all.putAll(cells.fields());
    String wanted = joined(parts, "the key");
    LiveRow row = row(new Value.Fields(all), expiresAt, "the row");
    if (!row.key().equals(wanted)) {
      throw RefusedException.badParameter(
          "the row has another value in %s than its key; correct it, or leave it out"
              .formatted(String.join(" or ", columns)),
          "key");
    }
    return row;
  }

  /** A key in a URL is always a text, and a number finds the same row as its text. */
  private Value asDeclared(String name, Value part) {
    Column column = declared.stream().filter(it -> it.name().equals(name)).findFirst().orElse(null);
    if (column != null && column.isNumber() && part instanceof Value.Text(String text)) {
      return parsed(text) instanceof Value.Num number ? number : part;
    }
    return column != null && column.isText() && part instanceof Value.Num(var number)
        ? new Value.Text(JsonWriter.spell(number))
        : part;
  }

  /**
   * Returns a row that contains its key.
   *
   * @param what names the row in errors
   */
  public LiveRow row(Value row, long expiresAt, String what) {
    List<Value> parts = new ArrayList<>(columns.size());
    for (String column : columns) {
      parts.add(Paths.field(row, column));
    }
    String key = joined(parts, what);
    Optional<Misfit> misfit = Misfit.in(declared, row);
    if (misfit.isPresent()) {
      throw RefusedException.badParameter(
          "in %s for table '%s', %s".formatted(what, table, misfit.get().sentence()), "rows");
    }
    byte[] json = Json.write(row);
    if (json.length > ROW_BYTES_MAX) {
      throw RefusedException.badParameter(
          "%s has %d bytes, but %d are allowed".formatted(what, json.length, ROW_BYTES_MAX),
          "rows");
    }
    return new LiveRow(key, json, expiresAt);
  }

  /** Returns when a row expires that is written at a time, in milliseconds since the epoch. */
  public static long expiry(Optional<Duration> ttl, long now) {
    if (ttl.filter(it -> it.toSeconds() < 1 || it.compareTo(TTL_MAX) > 0).isPresent()) {
      throw RefusedException.badParameter("ttl must be from 1s to 3650d", "ttl");
    }
    return ttl.map(it -> now + it.toMillis()).orElse(LiveRow.NEVER);
  }

  /** Returns the refusal of a range that overlaps another one. */
  public static RefusedException refusal(String table, FactsOutcome.Overlap overlap) {
    String why =
        RangeKeys.overlap(StoredKeys.written(overlap.other()), StoredKeys.written(overlap.key()))
            .sentence();
    return new RefusedException(
        ProblemCode.RANGES_OVERLAP.problem("table '" + table + "' is unchanged, because " + why));
  }

  private List<Value> parts(Value key) {
    if (columns.size() == 1) {
      return List.of(key);
    }
    Value list = key instanceof Value.Text(String text) ? parsed(text) : key;
    if (list instanceof Value.Items(List<Value> parts) && parts.size() == columns.size()) {
      return parts;
    }
    throw RefusedException.badParameter(
        "the key of table '%s' is a JSON list with a value for each of %s"
            .formatted(table, String.join(", ", columns)),
        "key");
  }

  private static Value parsed(String text) {
    try {
      return Json.parse(text.getBytes(StandardCharsets.UTF_8));
    } catch (MalformedJson notAList) {
      return Value.Missing.MISSING;
    }
  }

  private String joined(List<Value> parts, String what) {
    Value key =
        parts.size() == 1 ? parts.getFirst() : TextFunctions.rowKey(parts.toArray(Value[]::new));
    String text =
        switch (key) {
          case Value.Text(String written) -> written;
          case Value.Num(var number) -> JsonWriter.spell(number);
          default -> "";
        };
    if (text.isEmpty() || text.length() > KEY_CHARS_MAX) {
      throw RefusedException.badParameter(
          "%s needs a text or a number with 1 to %d characters for %s"
              .formatted(what, KEY_CHARS_MAX, String.join(" and ", columns)),
          "key");
    }
    try {
      return StoredKeys.of(by, text);
    } catch (BadKeyException bad) {
      throw RefusedException.badParameter(
          "%s does not fit table '%s': %s".formatted(what, table, bad.sentence()), "key");
    }
  }
}
