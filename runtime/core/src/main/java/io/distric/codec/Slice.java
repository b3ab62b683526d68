package io.distric.codec;

import java.util.Arrays;

/** A part of an array. It is no copy, so it is valid only until the array is overwritten. */
public record Slice(byte[] array, int offset, int length) {

  /** Returns all of an array. */
  public static Slice of(byte[] array) {
    return new Slice(array, 0, array.length);
  }

  public WireReader reader() {
    return new WireReader(array, offset, length);
  }

  public byte[] toByteArray() {
    return Arrays.copyOfRange(array, offset, offset + length);
  }
}
