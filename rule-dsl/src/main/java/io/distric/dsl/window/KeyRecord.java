package io.distric.dsl.window;

/**
 * The format of the state of one key.
 *
 * <pre>
 * header    hash of the key (16 bytes), end (8), newest step (8), number of steps (1)
 * steps     oldest first: step, count, and a decimal for each numeric aggregate; avg adds its
 *           count, and stddev its count and the sum of the squares
 * distinct  number of values, then for each value its hash (8 bytes) and its newest step
 * previous  step, size, value
 * </pre>
 *
 * <p>The sections of {@code distinct} and {@code previous} have the order of their aggregates.
 * After the header, a step is stored as its lowest byte: it is at most 60 steps before the newest
 * one.
 */
final class KeyRecord {

  /** Position of the number of steps. */
  static final int STEP_COUNT = 32;

  /** Size of a value of {@code distinct} with its step. */
  static final int DISTINCT_BYTES = 9;

  private KeyRecord() {}

  static long keyHigh(byte[] record) {
    return ByteReader.word(record, 0);
  }

  /** Returns a copy in which all bits of {@link #keyHigh} are inverted. */
  static byte[] withInvertedKeyHigh(byte[] record) {
    byte[] copy = record.clone();
    for (int i = 0; i < Long.BYTES; i++) {
      copy[i] = (byte) ~copy[i];
    }
    return copy;
  }

  static long keyLow(byte[] record) {
    return ByteReader.word(record, 8);
  }

  /** The first time at which the window holds no message of the record. */
  static long end(byte[] record) {
    return ByteReader.word(record, 16);
  }

  static long newestStep(byte[] record) {
    return ByteReader.word(record, 24);
  }

  /** Restores a step from its lowest byte. */
  static long step(long newestStep, int lowestByte) {
    return newestStep - (newestStep - lowestByte & 0xff);
  }
}
