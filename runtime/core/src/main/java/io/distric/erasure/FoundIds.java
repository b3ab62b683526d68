package io.distric.erasure;

import io.distric.access.Sha256;
import io.distric.command.Erasure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The ids that an erasure has found, as hashes that are salted with its key. A backup can have this
 * data without the label, key or subject by which it was found. Immutable.
 */
public final class FoundIds {

  public static final FoundIds NONE = new FoundIds("", new long[0]);

  private final String salt;
  private final long[] sorted;

  /** The kinds of ids. Their names are part of the stored hashes. */
  public enum Kind {
    /** The id of an instance. */
    INSTANCE,
    /** The id that hides a message at one time, see {@code ErasedIds.ofMessage}. */
    EVENT,
    /** The client and the id of a message. */
    MESSAGE,
    /** The client and the id of a message, and the workflow and the key of one of its signals. */
    SIGNAL,
    /** A business key or the id of a message, as other texts can quote it. */
    TEXT,
    /** A workflow and a business key that only erased instances have. */
    KEY,
    /** The id of a bulk action. */
    BULK_ACTION
  }

  private FoundIds(String salt, long[] hashes) {
    this.salt = salt;
    Arrays.sort(hashes);
    this.sorted =
        IntStream.range(0, hashes.length)
            .filter(i -> i == 0 || hashes[i] != hashes[i - 1])
            .mapToLong(i -> hashes[i])
            .toArray();
  }

  /** Joins results of {@link #toBytes}, or pieces of them whose sizes are multiples of 8. */
  public static FoundIds read(Erasure erasure, Collection<byte[]> pieces) {
    LongStream.Builder hashes = LongStream.builder();
    for (byte[] piece : pieces) {
      for (ByteBuffer in = ByteBuffer.wrap(piece); in.hasRemaining(); ) {
        hashes.add(in.getLong());
      }
    }
    return new FoundIds(erasure.key(), hashes.build().toArray());
  }

  public boolean hasInstance(UUID instance) {
    return has(Kind.INSTANCE, instance);
  }

  boolean has(Kind kind, UUID id) {
    return !isEmpty() && has(kind, List.of(id.toString()));
  }

  /** Returns whether it has the id that consists of some texts. */
  public boolean has(Kind kind, List<String> id) {
    return !isEmpty() && Arrays.binarySearch(sorted, hash(salt, kind, id)) >= 0;
  }

  public boolean isEmpty() {
    return sorted.length == 0;
  }

  /** Returns the ids of both sets, which must belong to the same erasure. */
  public FoundIds with(FoundIds more) {
    return new FoundIds(
        salt, LongStream.concat(Arrays.stream(sorted), Arrays.stream(more.sorted)).toArray());
  }

  /** Returns the ids that another set of the same erasure lacks. */
  public FoundIds without(FoundIds known) {
    return new FoundIds(
        salt,
        Arrays.stream(sorted).filter(it -> Arrays.binarySearch(known.sorted, it) < 0).toArray());
  }

  /** Returns 8 bytes for each id. */
  public byte[] toBytes() {
    ByteBuffer out = ByteBuffer.allocate(sorted.length * Long.BYTES);
    out.asLongBuffer().put(sorted);
    return out.array();
  }

  /** The function must not change. */
  private static long hash(String salt, Kind kind, List<String> id) {
    StringBuilder text = new StringBuilder(salt).append(' ').append(kind.name());
    id.forEach(part -> text.append(' ').append(part.length()).append(':').append(part));
    MessageDigest digest = Sha256.digest();
    return ByteBuffer.wrap(digest.digest(text.toString().getBytes(StandardCharsets.UTF_8)))
        .getLong();
  }

  /** Collects the ids of one erasure. Confined to one thread. */
  public static final class Builder {

    private final String salt;
    private final LongStream.Builder hashes = LongStream.builder();

    public Builder(Erasure erasure) {
      this.salt = erasure.key();
    }

    void add(Kind kind, UUID id) {
      add(kind, List.of(id.toString()));
    }

    /** Adds the id that consists of some texts. */
    public void add(Kind kind, List<String> id) {
      hashes.add(hash(salt, kind, id));
    }

    /** Returns the ids. Call it once. */
    public FoundIds build() {
      return new FoundIds(salt, hashes.build().toArray());
    }
  }
}
