package io.distric.facts;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;

/**
 * The values that windows return for a message.
 *
 * @param sequence position of the message among all counted ones, from 1; a repeated message has
 *     that of its first copy; 0: the message was not counted
 * @param results encoded values, one for each access of the message
 * @param conflict whether another message has used the id; then there are no results
 * @param firstReceivedAt for a repeated message the time of receipt of its first copy, in
 *     milliseconds since the epoch; otherwise 0
 * @param uncounted for a repeated message the ids of the windows out of which it was taken
 * @param erased whether the message repeats one that was erased
 */
public record WindowValues(
    long sequence,
    List<byte[]> results,
    boolean conflict,
    long firstReceivedAt,
    List<Long> uncounted,
    boolean erased) {

  static final WindowValues CONFLICT = new WindowValues(0, List.of(), true);

  /** Creates the values of a message that is not repeated. */
  public WindowValues(long sequence, List<byte[]> results, boolean conflict) {
    this(sequence, results, conflict, 0, List.of(), false);
  }

  /** Returns the size of the results. */
  long bytes() {
    long bytes = 0;
    for (int i = 0; i < results.size(); i++) {
      bytes += results.get(i).length;
    }
    return bytes;
  }

  /** Writes the values for the coordinator that has sent the message. */
  void write(WireWriter out) {
    out.varint(sequence);
    out.varint(results.size());
    results.forEach(out::bytes);
    out.flag(conflict);
    out.signed(firstReceivedAt);
    out.varint(uncounted.size());
    uncounted.forEach(out::i64);
    out.flag(erased);
  }

  static WindowValues read(WireReader in) {
    return new WindowValues(
        in.varint(),
        in.list(1, in::bytes),
        in.flag(),
        in.signed(),
        in.list(Long.BYTES, in::i64),
        in.flag());
  }

  /** Returns the time that belongs to these values, for a message that was received at a time. */
  public long timeOf(long receivedAt) {
    return firstReceivedAt == 0 ? receivedAt : firstReceivedAt;
  }
}
