package io.distric.verticle.evaluate;

import io.distric.catalog.ActiveCatalog;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.protocol.ReplyBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A batch of messages on its way through the stages. Confined to the evaluator's context. */
final class Batch {

  /** Receives the replies; null: they go to the event-bus address in the messages. */
  final @Nullable Consumer<ReplyBatch> replies;

  /** See {@link PartitionChooser#begin}. */
  final Map<PartitionChooser.SentId, Integer> partitions;

  private MessageBatch open;
  private @Nullable ActiveCatalog catalog;
  private @Nullable BatchFacts facts;
  private boolean rest;

  Batch(MessageBatch messages, @Nullable Consumer<ReplyBatch> replies) {
    this(messages, replies, new HashMap<>());
  }

  private Batch(
      MessageBatch messages,
      @Nullable Consumer<ReplyBatch> replies,
      Map<PartitionChooser.SentId, Integer> partitions) {
    this.partitions = partitions;
    this.open = messages;
    this.replies = replies;
  }

  /** Returns the messages that are neither evaluated nor refused. */
  MessageBatch open() {
    return open;
  }

  int size() {
    return open.messages().size();
  }

  /** Removes all other messages. Call it before the {@link CountStage}. */
  void retain(List<InboundMessage> messages) {
    open = new MessageBatch(open.replyTo(), open.receivedAt(), List.copyOf(messages));
  }

  /** Moves the messages from a position to a new batch. Call it before they have values. */
  Batch cut(int position) {
    Batch tail = new Batch(open, replies, partitions);
    tail.retain(open.messages().subList(position, size()));
    tail.catalog = catalog;
    retain(open.messages().subList(0, position));
    return tail;
  }

  /** Removes some messages, with the values of their windows. */
  void remove(Predicate<InboundMessage> selected) {
    List<InboundMessage> all = open.messages();
    int[] kept = IntStream.range(0, all.size()).filter(i -> !selected.test(all.get(i))).toArray();
    retain(IntStream.of(kept).mapToObj(all::get).toList());
    if (facts != null) {
      facts.retain(kept);
    }
  }

  /** Removes the first messages, which are evaluated. */
  void skip(int messages) {
    retain(open.messages().subList(messages, size()));
    rest = true;
    if (facts != null) {
      facts.skip(messages);
    }
  }

  /** Whether a part of the batch is evaluated. */
  boolean isRest() {
    return rest;
  }

  /** See {@link Expansions#holdsMemory}. */
  boolean holdsMemory() {
    return Expansions.holdsMemory(open);
  }

  /** Sets the version of the rules for the following stages. */
  void use(ActiveCatalog rules) {
    catalog = rules;
  }

  ActiveCatalog catalog() {
    return Objects.requireNonNull(catalog, "the batch is admitted");
  }

  void setFacts(BatchFacts values) {
    facts = values;
  }

  /** Returns the values of the windows, or null if the batch has skipped the {@link CountStage}. */
  @Nullable BatchFacts facts() {
    return facts;
  }
}
