package io.distric.dsl.window;

import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. Remembers the live rows that rules read for one message. All rules see
 * the same row for a key, also if the table changes meanwhile.
 */
public final class RecordedRows implements LiveRows {

  /** Further lookups are found by a hash map. Most messages cause only one or two. */
  private static final int SCANNED_MAX = 8;

  private final LiveRows source;
  private final List<Read> reads = new ArrayList<>(2);
  private @Nullable Map<List<String>, Read> further;

  /**
   * A lookup.
   *
   * @param key the value for which the rule has asked
   * @param row missing if the table had no row for the key
   */
  public record Read(String table, KeyMatch match, String key, Value row) {}

  public RecordedRows(LiveRows source) {
    this.source = source;
  }

  @Override
  public Value row(String table, String key) {
    return row(table, KeyMatch.EXACT, key);
  }

  @Override
  public Value row(String table, KeyMatch match, String value) {
    Read read = find(table, value);
    if (read == null) {
      read = new Read(table, match, value, source.row(table, match, value));
      reads.add(read);
      if (reads.size() > SCANNED_MAX) {
        further = further == null ? new HashMap<>() : further;
        further.put(List.of(table, value), read);
      }
    }
    return read.row();
  }

  private @Nullable Read find(String table, String value) {
    for (int i = 0; i < Math.min(reads.size(), SCANNED_MAX); i++) {
      Read read = reads.get(i);
      if (read.key().equals(value) && read.table().equals(table)) {
        return read;
      }
    }
    return further == null ? null : further.get(List.of(table, value));
  }

  /** Returns each lookup once, in the order in which rules made them. */
  public List<Read> reads() {
    return List.copyOf(reads);
  }
}
