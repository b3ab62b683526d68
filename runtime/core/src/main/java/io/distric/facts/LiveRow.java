package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.Arrays;

/**
 * A row of a live table.
 *
 * @param key the key as text; for several key columns a JSON list of texts; for networks and ranges
 *     see {@link io.distric.dsl.window.StoredKeys}
 * @param json the cells as a JSON object, including those of the key; must not be changed
 * @param expiresAt milliseconds since the epoch, or {@link #NEVER}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record LiveRow(String key, byte[] json, long expiresAt) {

  public static final long NEVER = Long.MAX_VALUE;

  /** In a file or a load, this field of a row has its expiry. It is not a cell. */
  public static final String EXPIRY_FIELD = "$expires_at";

  /** Memory of the four objects of a row, without their content. */
  private static final int OVERHEAD_BYTES = 96;

  public boolean isAliveAt(long time) {
    return time < expiresAt;
  }

  long bytes() {
    return OVERHEAD_BYTES + 2L * key.length() + json.length;
  }

  long checksum() {
    return (key.hashCode() * 31L + Arrays.hashCode(json)) * 0x9e3779b97f4a7c15L + expiresAt;
  }

  void write(WireWriter out) {
    out.text(key);
    out.bytes(json);
    out.varint(expiresAt == NEVER ? 0 : expiresAt);
  }

  static LiveRow read(WireReader in) {
    String key = in.text();
    byte[] json = in.bytes();
    long expiresAt = in.varint();
    return new LiveRow(key, json, expiresAt == 0 ? NEVER : expiresAt);
  }
}
