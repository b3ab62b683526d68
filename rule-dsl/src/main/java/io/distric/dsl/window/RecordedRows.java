package io.distric.dsl.window;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Confined to one thread. Remembers the live rows that rules read for one message. All rules see
 * the same row for a key, also if the table changes meanwhile.
 */
public final class RecordedRows implements LiveRows {

  private final LiveRows source;
  private final Map<List<String>, Read> reads = new LinkedHashMap<>();

  /**
   * A lookup.
   *
   * @param key the value for which the rule has asked
   * @param row missing if the table had no row for the key
   */
  public record Read(String table, KeyMatch match, String key, Value row) {

    /** A lookup of an exact key. */
    public Read(String table, String key, Value row) {
      this(table, KeyMatch.EXACT, key, row);
    }
  }

  public RecordedRows(LiveRows source) {
    this.source = source;
  }

  @Override
  public Value row(String table, String key) {
    return row(table, KeyMatch.EXACT, key);
  }

  @Override
  public Value row(String table, KeyMatch match, String value) {
    return reads
        .computeIfAbsent(
            List.of(table, value),
            _ -> new Read(table, match, value, source.row(table, match, value)))
        .row();
  }

  /** Returns each lookup once, in the order in which rules made them. */
  public List<Read> reads() {
    return List.copyOf(reads.values());
  }
}
