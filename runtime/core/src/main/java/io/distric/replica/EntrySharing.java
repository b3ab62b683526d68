package io.distric.replica;

import java.util.List;

/**
 * Lets the leader of a log join the entries of several senders into one, and return their results.
 * The entries that it joins are called parts. Thread-safe.
 */
public interface EntrySharing {

  /** Returns an entry with the effect of the parts, in their order. */
  byte[] join(List<byte[]> parts);

  /** Divides the result of a joined entry into the results of its parts. */
  List<Object> split(List<byte[]> parts, Object result);

  /** Encodes the result of a part for another member. */
  byte[] encode(Object result);

  /** Reads the bytes of {@link #encode}. */
  Object decode(byte[] result);

  /**
   * Returns the index that a member must have applied before it uses a result, because it reads
   * other parts of the state from its own replica.
   */
  long requiredIndex();
}
