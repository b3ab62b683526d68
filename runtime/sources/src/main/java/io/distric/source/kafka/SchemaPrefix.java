package io.distric.source.kafka;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Removes the bytes that serializers for a schema registry put before a value: a zero, the id of
 * the schema in four bytes, and for Protobuf the indexes of the message type.
 */
final class SchemaPrefix {

  private static final int BYTES = 5;

  private SchemaPrefix() {}

  /**
   * Returns the value without its prefix. Values of formats that can begin with a zero stay as they
   * are.
   *
   * @param contentType null: JSON
   * @return null if the value has a prefix, and the rest does not have this type
   */
  static byte @Nullable [] strip(byte[] value, @Nullable String contentType) {
    // JSON in UTF-16 can begin with one zero, but not with two. Ids of schemas are small.
    if (value.length <= BYTES || value[0] != 0 || value[1] != 0) {
      return value;
    }
    String type = contentType == null ? "json" : contentType.toLowerCase(Locale.ROOT);
    if (type.contains("json")) {
      return value[BYTES] == '{' ? Arrays.copyOfRange(value, BYTES, value.length) : null;
    }
    return type.contains("proto") && !type.contains("delimited") ? afterIndexes(value) : value;
  }

  /** Returns the id of the schema in a value that has a prefix. */
  static int schemaId(byte[] value) {
    return ByteBuffer.wrap(value).getInt(1);
  }

  /** The number of indexes comes first. All numbers are varints of twice their value. */
  private static byte @Nullable [] afterIndexes(byte[] value) {
    int count = value[BYTES];
    if (count < 0 || count % 2 != 0) {
      return null;
    }
    int position = BYTES + 1;
    for (int left = count / 2; left > 0; position++) {
      if (position == value.length) {
        return null;
      }
      left -= value[position] < 0 ? 0 : 1;
    }
    return Arrays.copyOfRange(value, position, value.length);
  }
}
