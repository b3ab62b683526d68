package io.distric.facts;

import io.distric.dsl.window.WindowAccess;
import java.util.List;

/**
 * A message as windows see it. It contains no field of the message as a key, only hashes.
 *
 * @param id identifies the message among those of its client
 * @param bodyHash tells a repeated message from another one with the same id; 0 for a generated id
 * @param receivedAt time of receipt, in milliseconds since the epoch
 * @param time time at which the message is counted
 * @param accesses the keys that the message counts or reads
 * @param basis a hash of all that the rules read besides windows and the time. Copies with one
 *     basis get the same decision. 0 if no rule can uncount the message
 */
public record WindowedMessage(
    String client,
    String id,
    Origin origin,
    long bodyHash,
    long receivedAt,
    long time,
    List<WindowAccess> accesses,
    long basis) {

  /** No command is written whose {@link #answerBytesMax} add up to more than this. */
  public static final int ANSWER_BYTES_MAX = 8 << 20;

  /** Bytes of an answer, and of each result, without the values. */
  private static final int FIXED_BYTES = 24;

  /** Creates a message that no rule can uncount. */
  public WindowedMessage(
      String client,
      String id,
      Origin origin,
      long bodyHash,
      long receivedAt,
      long time,
      List<WindowAccess> accesses) {
    this(client, id, origin, bodyHash, receivedAt, time, accesses, 0);
  }

  /** Returns this message with another {@link #basis}. */
  public WindowedMessage withBasis(long hash) {
    return new WindowedMessage(client, id, origin, bodyHash, receivedAt, time, accesses, hash);
  }

  /** Returns the largest size of the {@link WindowValues} of this message, in bytes. */
  public long answerBytesMax() {
    long bytes = FIXED_BYTES;
    for (int i = 0; i < accesses.size(); i++) {
      bytes += FIXED_BYTES + accesses.get(i).window().resultBytesMax();
    }
    return bytes;
  }

  /** Where the id comes from. The order of the constants is stored. */
  public enum Origin {
    /** The client or the source chose the id. */
    SENT,
    /** The node chose the id. It is remembered only as long as the node can repeat the message. */
    GENERATED,
    /** A partition has accepted a message with this id, so that it must not be counted again. */
    ACCEPTED
  }
}
