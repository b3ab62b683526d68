package io.distric.command;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.UUID;

/**
 * A piece of data that an erasure removes. Its id reveals no value.
 *
 * @param id the id of an instance; for the other kinds a time and a hash, see {@link #idOf}
 */
public record ErasureTarget(Kind kind, UUID id) {

  private static final Kind[] KINDS = Kind.values();

  /** The kinds of data. Ordinals are part of the stored format: only append. */
  public enum Kind {
    /** An instance that has ended, with its events, its dead letter and its late log lines. */
    INSTANCE,
    /** The events of one message at one time. */
    MESSAGE,
    /** The stored answer to a message, or to a signal with an idempotency key. */
    RECEIPT,
    KEPT_SIGNAL,
    COOLDOWN,
    /** An instance that ends at once, without undos and guards. It is not erased yet. */
    OPEN_INSTANCE,
    /** The business key that {@code once} keeps. Its id is that of the instance. */
    USED_KEY,
    /** A dead letter that is not an instance. */
    DEAD_REQUEST
  }

  /** Returns the id of something that has no id of its own. The function must not change. */
  public static UUID idOf(long time, String text) {
    long hash = text.length();
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0xFF51_AFD7_ED55_8CCDL;
      hash ^= hash >>> 32;
    }
    return new UUID(time, hash);
  }

  @SuppressWarnings("EnumOrdinal") // It is part of the stored format, see Kind.
  void writeTo(WireWriter out) {
    out.varint(kind.ordinal());
    out.uuid(id);
  }

  static ErasureTarget readFrom(WireReader in) {
    return new ErasureTarget(KINDS[in.varintIn(0, KINDS.length - 1)], in.uuid());
  }
}
