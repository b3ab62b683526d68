package io.distric.facts;

import io.distric.access.Sha256;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.LiveRows;
import io.distric.dsl.window.RecordedRows;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The live rows that rules found for a message, in the form in which a {@link KeptMessage} stores
 * them. A key can be a field that a rule has removed, so only its keyed hash is stored.
 */
public final class UsedRows {

  public static final Value.Fields NONE = new Value.Fields(new LinkedHashMap<>());

  private UsedRows() {}

  /**
   * Returns the rows by the hashes of table and key, without the cells of the key if they tell the
   * value that was looked up.
   *
   * @param keyColumns the key columns of each table
   */
  public static Value.Fields of(
      List<RecordedRows.Read> reads, Map<String, List<String>> keyColumns, byte[] secret) {
    LinkedHashMap<String, Value> rows = null;
    for (int i = 0; i < reads.size(); i++) {
      RecordedRows.Read read = reads.get(i);
      if (secret.length > 0 && read.row() instanceof Value.Fields(var cells)) {
        LinkedHashMap<String, Value> others = new LinkedHashMap<>(cells);
        List<String> columns = keyColumns.getOrDefault(read.table(), List.of());
        if (tellsValue(read, columns)) {
          columns.forEach(others::remove);
        }
        rows = rows == null ? new LinkedHashMap<>() : rows;
        rows.put(hash(read.table(), read.key(), secret), new Value.Fields(others));
      }
    }
    return rows == null ? NONE : new Value.Fields(rows);
  }

  private static boolean tellsValue(RecordedRows.Read read, List<String> columns) {
    List<String> key =
        columns.stream()
            .map(column -> Functions.text(Paths.field(read.row(), column)))
            .map(cell -> cell instanceof Value.Text(var text) ? text : "")
            .toList();
    return switch (read.match()) {
      case EXACT -> true;
      case PREFIX -> key.contains(read.key());
      case NETWORK ->
          key.stream()
              .map(Network::parse)
              .anyMatch(it -> it != null && it.equals(Network.parse(read.key())));
      case RANGE -> key.stream().distinct().count() == 1;
    };
  }

  /** Returns the rows of {@link #of} for the rules. */
  public static LiveRows lookup(Value.Fields rows, byte[] secret) {
    return rows.fields().isEmpty()
        ? LiveRows.NONE
        : (table, key) -> Paths.field(rows, hash(table, key, secret));
  }

  /** Returns the name under which a message stores a row. */
  public static String hash(String table, String key, byte[] secret) {
    return HexFormat.of().formatHex(Sha256.sign(secret, table + "\n" + key), 0, 12);
  }
}
