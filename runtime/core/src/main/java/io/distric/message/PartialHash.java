package io.distric.message;

/**
 * The stored hash of a message without some of its values. It has a mark of 16 bits, 16 bits that
 * stand for the omitted fields, and 32 bits of the {@link JsonHash}. So a repeated message is not
 * taken for another one when the rules begin to remove other fields.
 */
public final class PartialHash {

  private static final long MARK = 0xD15CL << 48;
  private static final long MARK_BITS = 0xFFFFL << 48;
  private static final long FIELD_BITS = 0xFFFFL << 32;
  private static final long CONTENT_BITS = 0xFFFF_FFFFL;

  private PartialHash() {}

  /** Combines a hash of the omitted fields with that of the rest of the message. */
  public static long of(long fields, long content) {
    return MARK | (fields & FIELD_BITS) | (content & CONTENT_BITS);
  }

  /** Returns whether a stored hash leaves values out. */
  public static boolean isPartial(long hash) {
    return (hash & MARK_BITS) == MARK;
  }

  /** Returns whether two stored hashes cover the same fields, so that they can be compared. */
  public static boolean areComparable(long one, long other) {
    return (!isPartial(one) && !isPartial(other)) || ((one ^ other) & ~CONTENT_BITS) == 0;
  }
}
