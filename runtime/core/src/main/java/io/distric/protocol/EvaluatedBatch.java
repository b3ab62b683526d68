package io.distric.protocol;

import io.distric.command.Command;
import io.distric.command.Entry;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Messages that go into the log of one partition.
 *
 * @param replyTo event-bus address that takes the replies
 * @param catalogVersion version of the rules that were used
 * @param correlations identify the messages for the receiver of the replies
 * @param messages the evaluated messages
 * @param receivedAt time of their arrival, in milliseconds since the epoch
 * @param inbound the same messages as they arrived, to evaluate them again if the rules change;
 *     empty if another node or a schedule created the batch
 * @param relayed set if another node or a schedule created the batch, or if it goes to another
 *     node; otherwise null
 */
public record EvaluatedBatch(
    String replyTo,
    int partition,
    long catalogVersion,
    long[] correlations,
    List<Command.AcceptMessage> messages,
    long receivedAt,
    List<InboundMessage> inbound,
    @Nullable Relayed relayed) {

  /**
   * Additional data for a leader on another node.
   *
   * @param definitions workflow definitions that the partition may not know
   * @param byteHashes for each message, the hash of its original bytes
   * @param connections for each message, its {@link InboundMessage#connection}
   */
  public record Relayed(List<Entry.Definition> definitions, long[] byteHashes, int[] connections) {

    /** Creates the data of messages that have no order with others. */
    public Relayed(List<Entry.Definition> definitions, long[] byteHashes) {
      this(definitions, byteHashes, new int[byteHashes.length]);
    }
  }

  /** Returns a copy with the additional data for a leader on another node. */
  public EvaluatedBatch relay(List<Entry.Definition> definitions) {
    long[] hashes = new long[messages.size()];
    int[] connections = new int[hashes.length];
    for (int i = 0; i < hashes.length; i++) {
      hashes[i] = byteHash(i);
      connections[i] = connection(i);
    }
    return new EvaluatedBatch(
        replyTo,
        partition,
        catalogVersion,
        correlations,
        messages,
        receivedAt,
        inbound,
        new Relayed(definitions, hashes, connections));
  }

  /** Returns a copy in which each message is replaced by the one at its position. */
  public EvaluatedBatch withMessages(List<Command.AcceptMessage> others) {
    return new EvaluatedBatch(
        replyTo, partition, catalogVersion, correlations, others, receivedAt, inbound, relayed);
  }

  /** Returns a copy whose replies go to another address. */
  public EvaluatedBatch withReplyTo(String address) {
    return new EvaluatedBatch(
        address, partition, catalogVersion, correlations, messages, receivedAt, inbound, relayed);
  }

  /** Returns a copy whose replies go to another address, with other correlations. */
  public EvaluatedBatch withReplyTo(String address, long[] others) {
    return new EvaluatedBatch(
        address, partition, catalogVersion, others, messages, receivedAt, inbound, relayed);
  }

  /**
   * Returns a batch with some of the messages.
   *
   * @param part the messages by their position in this batch
   */
  public EvaluatedBatch part(SortedMap<Integer, Command.AcceptMessage> part) {
    int[] positions = part.keySet().stream().mapToInt(Integer::intValue).toArray();
    Relayed some =
        relayed == null
            ? null
            : new Relayed(
                relayed.definitions,
                Arrays.stream(positions).mapToLong(p -> relayed.byteHashes[p]).toArray(),
                Arrays.stream(positions).map(p -> relayed.connections[p]).toArray());
    return new EvaluatedBatch(
        replyTo,
        partition,
        catalogVersion,
        Arrays.stream(positions).mapToLong(p -> correlations[p]).toArray(),
        List.copyOf(part.values()),
        receivedAt,
        inbound.isEmpty() ? inbound : Arrays.stream(positions).mapToObj(inbound::get).toList(),
        some);
  }

  /**
   * Returns the hash of a message's original bytes. The first release of DistriC stored this hash,
   * later ones store a hash of the JSON value. Repetitions of messages that the first release
   * accepted are recognized by it.
   */
  public long byteHash(int position) {
    return relayed == null ? inbound.get(position).hash() : relayed.byteHashes()[position];
  }

  /** Returns the {@link InboundMessage#connection} of a message. */
  public int connection(int position) {
    return relayed == null ? inbound.get(position).connection() : relayed.connections()[position];
  }
}
