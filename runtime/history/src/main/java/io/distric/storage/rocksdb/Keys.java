package io.distric.storage.rocksdb;

import io.distric.api.InstanceRecord;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Labels;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/**
 * The keys of the database. They begin with a letter for their kind, and are sorted by their bytes.
 * The bytes of instance ids have the same order as {@link UUID#compareTo}.
 */
final class Keys {

  /** Followed by the id of an instance. The value is the instance. */
  static final byte INSTANCE = 'i';

  /**
   * Followed by the time at which an instance ended, and its id. The value has its labels and ends
   * with its size.
   */
  static final byte ENDED = 'e';

  /** Followed by a label as {@code NAME:VALUE}, the byte 0 and the id of an instance. No value. */
  static final byte LABEL = 'l';

  /** Followed by the number of a partition. The value is the position. */
  static final byte POSITION = 'p';

  /** Followed by the number of a partition and the first log index. The value is the last one. */
  static final byte GAP = 'g';

  /** Followed by the time at which an instance expires with its workflow, and its id. No value. */
  static final byte EXPIRY = 'x';

  /** Present while the files can have deleted instances. No value. */
  static final byte[] DELETED = {'d'};

  /** The total size of all instances. */
  static final byte[] SIZE = {'s'};

  private Keys() {}

  static byte[] instance(UUID id) {
    return buffer(INSTANCE, 16)
        .putLong(id.getMostSignificantBits())
        .putLong(id.getLeastSignificantBits())
        .array();
  }

  static UUID id(byte[] key) {
    ByteBuffer id = ByteBuffer.wrap(key, key.length - 16, 16);
    return new UUID(id.getLong(), id.getLong());
  }

  static byte[] ended(InstanceRecord instance) {
    return timed(ENDED, instance.completedAt(), instance.id());
  }

  static byte[] expiry(InstanceRecord instance) {
    return timed(EXPIRY, instance.expiresAt(), instance.id());
  }

  private static byte[] timed(byte kind, long time, UUID id) {
    return buffer(kind, 24)
        .putLong(time)
        .putLong(id.getMostSignificantBits())
        .putLong(id.getLeastSignificantBits())
        .array();
  }

  /** The value of an {@link #ENDED} key. Without labels, it consists of the size. */
  static byte[] endedValue(Labels labels, long size) {
    WireWriter out = new WireWriter(32);
    if (!labels.isEmpty()) {
      labels.writeTo(out);
    }
    out.raw(number(size), 0, Long.BYTES);
    return out.toByteArray();
  }

  /** The labels in a result of {@link #endedValue}. */
  static Labels labels(byte[] endedValue) {
    return endedValue.length == Long.BYTES
        ? Labels.NONE
        : Labels.readFrom(new WireReader(endedValue));
  }

  static byte[] label(String label, UUID id) {
    byte[] text = (label + '\0').getBytes(StandardCharsets.UTF_8);
    return buffer(LABEL, text.length + 16)
        .put(text)
        .putLong(id.getMostSignificantBits())
        .putLong(id.getLeastSignificantBits())
        .array();
  }

  /** Returns whether two keys differ at most in the ids at their ends. */
  static boolean differOnlyInId(byte[] left, byte[] right) {
    return left.length == right.length
        && Arrays.equals(left, 0, left.length - 16, right, 0, right.length - 16);
  }

  /** The time in a key of the kind {@link #ENDED} or {@link #EXPIRY}. */
  static long time(byte[] key) {
    return ByteBuffer.wrap(key).getLong(1);
  }

  static byte[] position(int partition) {
    return buffer(POSITION, 4).putInt(partition).array();
  }

  static byte[] gap(int partition, long from) {
    return buffer(GAP, 12).putInt(partition).putLong(from).array();
  }

  /** The partition of a key that {@link #gap} has created. */
  static int partition(byte[] gap) {
    return ByteBuffer.wrap(gap).getInt(1);
  }

  static byte[] number(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
  }

  /** Reads a value, or the number at the end of a key. */
  static long number(byte[] value) {
    return ByteBuffer.wrap(value).getLong(value.length - Long.BYTES);
  }

  private static ByteBuffer buffer(byte kind, int length) {
    return ByteBuffer.allocate(1 + length).put(kind);
  }
}
