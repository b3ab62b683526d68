package io.distric.verticle.ingest.batch;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.IngestConfig;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.telemetry.MessageLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps batches from the evaluator while the node has enough work. A burst and an overload begin
 * alike, and only the wait tells them apart. Messages in this room have had no effect, so they can
 * still be refused then. Has no clock. Confined to the context of the server.
 */
public final class WaitingRoom {

  private static final Problem WAITED_TOO_LONG =
      ProblemCode.OVERLOADED.retry(
          "the node is overloaded: it could not answer within ingest.queueAgeMax; try again", 1);

  /** A batch stays for at most {@code ingest.queueAgeMax} divided by this number. */
  private static final int STAY_DIVISOR = 3;

  private final Duration queueAgeMax;
  private final PendingTable pending;
  private final IngestMeters meters;
  private final Deque<Waiting> queue = new ArrayDeque<>();
  private int messages;

  /** Number of messages in the last batch that has gone to the evaluator. */
  private int lastPassed;

  /** A batch, and the time at which it has to leave. */
  private record Waiting(MessageBatch batch, long due) {
    int size() {
      return batch.messages().size();
    }
  }

  public WaitingRoom(IngestConfig config, PendingTable pending, IngestMeters meters) {
    this.queueAgeMax = config.queueAgeMax();
    this.pending = pending;
    this.meters = meters;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  /** Returns when the first batch has to leave. The room must not be empty. */
  long due() {
    return queue.element().due;
  }

  /**
   * Returns whether a new batch would have to wait.
   *
   * @param counted number of its messages that are already in the {@link PendingTable}
   */
  boolean wouldKeep(int counted, long nanos) {
    return !isEmpty() || hasEnoughWork(pending.size() - counted, nanos);
  }

  /** Returns true if a batch stays in this room, and false if it can go to the evaluator. */
  boolean keeps(MessageBatch batch, long nanos) {
    int size = batch.messages().size();
    if (!wouldKeep(size, nanos)) {
      lastPassed = size;
      return false;
    }
    queue.add(new Waiting(batch, nanos + queueAgeMax.toNanos() / STAY_DIVISOR));
    messages += size;
    return true;
  }

  /** Passes on batches until the node has enough work. Empties the room if its time is over. */
  void advance(long nanos, Consumer<MessageBatch> evaluator) {
    while (!isEmpty() && !hasEnoughWork(pending.size() - messages, nanos)) {
      pass(evaluator);
    }
    if (isEmpty() || nanos - due() < 0) {
      return;
    }
    if (isOverload(nanos)) {
      refuseAll(nanos);
    } else {
      while (!isEmpty()) {
        pass(evaluator);
      }
    }
  }

  /** One large batch is not enough, because it uses the stages of the node one after the other. */
  private boolean hasEnoughWork(int inWork, long nanos) {
    return inWork >= limit(nanos) && inWork > lastPassed;
  }

  /** Few messages that wait for a large batch, or one batch that waits alone, are no overload. */
  private boolean isOverload(long nanos) {
    int behindFirst = messages - queue.element().size();
    return pending.size() > OverloadLimit.BURST_MAX && behindFirst > limit(nanos);
  }

  private int limit(long nanos) {
    return pending.limit().messages(queueAgeMax, nanos);
  }

  private void pass(Consumer<MessageBatch> evaluator) {
    Waiting first = queue.remove();
    messages -= first.size();
    lastPassed = first.size();
    evaluator.accept(first.batch);
  }

  private void refuseAll(long nanos) {
    pending.limit().reached(pending.size(), nanos);
    meters.shed(MessageLimit.QUEUE_AGE, messages);
    // A reply can make its client send the next messages.
    List<Waiting> refused = List.copyOf(queue);
    queue.clear();
    messages = 0;
    for (Waiting waiting : refused) {
      for (InboundMessage message : waiting.batch.messages()) {
        pending.refuse(message.correlation(), WAITED_TOO_LONG);
      }
    }
  }
}
