package io.distric.verticle.evaluate;

import io.distric.api.Reply;
import io.distric.command.Command;
import io.distric.facts.Uncount;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.ReplyBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the replies and the commands for the messages of one batch after the other. Confined to
 * the evaluator's context.
 */
final class BatchResults {

  private final KeptMessages[] kept;
  private long[] correlations = new long[64];
  private List<Reply> replies = List.of();
  private boolean keepsAny;
  private final Map<Long, Uncount.Message> uncounts = new LinkedHashMap<>();
  private long expanded;

  BatchResults(int partitions) {
    kept = new KeptMessages[partitions];
    Arrays.setAll(kept, _ -> new KeptMessages());
  }

  void begin(int messages) {
    expanded = 0;
    keepsAny = false;
    uncounts.clear();
    replies = new ArrayList<>();
    if (correlations.length < messages) {
      correlations = new long[2 * messages];
    }
  }

  /** Answers a message that does not go into the log of a partition. */
  void reply(InboundMessage message, Reply reply) {
    correlations[replies.size()] = message.correlation();
    replies.add(reply);
  }

  /**
   * Adds a command for the log of a partition.
   *
   * @param sent the message in its original format
   */
  void keep(int partition, InboundMessage sent, Command.AcceptMessage command) {
    kept[partition].add(sent, command);
    keepsAny = true;
    expanded += Expansions.of(sent, command);
  }

  /** Notes a change of windows that must precede the result of a message, if there is one. */
  void uncount(InboundMessage message, Uncount.@Nullable Message change) {
    if (change != null) {
      uncounts.put(message.correlation(), change);
    }
  }

  /** Returns these changes by the correlations of their messages; valid until the next batch. */
  Map<Long, Uncount.Message> uncounts() {
    return uncounts;
  }

  /** Returns the bytes of the commands that their servers have not counted. */
  long expanded() {
    return expanded;
  }

  ReplyBatch replies() {
    return new ReplyBatch(Arrays.copyOf(correlations, replies.size()), replies);
  }

  /** Removes the commands, and returns them as one batch for each partition. */
  List<EvaluatedBatch> evaluated(MessageBatch batch, long catalogVersion) {
    if (!keepsAny) {
      return List.of();
    }
    List<EvaluatedBatch> batches = new ArrayList<>(kept.length);
    for (int partition = 0; partition < kept.length; partition++) {
      if (!kept[partition].isEmpty()) {
        batches.add(kept[partition].drain(batch, partition, catalogVersion));
      }
    }
    return batches;
  }
}
