package io.distric.verticle.ingest.batch;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.ClientPriorities;
import io.distric.config.NodeConfig;
import io.distric.protocol.InboundMessage;
import io.distric.protocol.MessageBatch;
import io.distric.telemetry.MessageLimit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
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

  /** While replies arrive, a batch stays for {@code ingest.queueAgeMax} divided by this number. */
  private static final int STAY_DIVISOR = 3;

  private final Duration queueAgeMax;
  private final long stayNanosMax;

  /** If clients have priorities, only these decide who is refused. */
  private final boolean isUsed;

  private final PendingTable pending;
  private final IngestMeters meters;
  private final Deque<Waiting> queue = new ArrayDeque<>();
  private int messages;

  /** Number of messages in the last batch that has gone to the evaluator. */
  private int lastPassed;

  /** A batch, and the time at which it has to leave. */
  private static final class Waiting {
    private final MessageBatch batch;
    private long due;
    private boolean sawReplies;

    Waiting(MessageBatch batch, long due) {
      this.batch = batch;
      this.due = due;
    }

    int size() {
      return batch.messages().size();
    }
  }

  public WaitingRoom(NodeConfig config, PendingTable pending, IngestMeters meters) {
    this.queueAgeMax = config.ingest().queueAgeMax();
    this.stayNanosMax =
        Math.min(queueAgeMax.toNanos(), config.coordinate().proposalTimeout().toNanos());
    this.isUsed = new ClientPriorities(config.ingest()).areEqual();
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
    return isUsed && (!isEmpty() || hasEnoughWork(pending.size() - counted, nanos));
  }

  /** Returns true if a batch stays in this room, and false if it can go to the evaluator. */
  boolean keeps(MessageBatch batch, long nanos) {
    int size = batch.messages().size();
    if (!wouldKeep(size, nanos)) {
      lastPassed = size;
      return false;
    }
    queue.add(new Waiting(batch, nanos + stayNanosMax));
    messages += size;
    return true;
  }

  /** The short stay of a batch begins with the next replies, because a pause is no overload. */
  void onReplies(long nanos) {
    long due = nanos + queueAgeMax.toNanos() / STAY_DIVISOR;
    for (Waiting waiting : queue.reversed()) {
      if (waiting.sawReplies) {
        return;
      }
      waiting.sawReplies = true;
      waiting.due += Math.min(0, due - waiting.due);
    }
  }

  /**
   * Passes on batches until the node has enough work. A batch whose time is over is refused, unless
   * only a few messages wait behind it.
   */
  void advance(long nanos, Consumer<MessageBatch> evaluator) {
    while (!isEmpty()) {
      boolean isBusy = hasEnoughWork(pending.size() - messages, nanos);
      if (isBusy && nanos - due() < 0) {
        return;
      }
      Waiting first = queue.remove();
      messages -= first.size();
      if (isBusy && (messages > OverloadLimit.MESSAGES_MIN || limit().isOverloaded(nanos))) {
        refuse(first, nanos);
      } else {
        lastPassed = first.size();
        evaluator.accept(first.batch);
      }
    }
  }

  /** One large batch is not enough, because it uses the stages of the node one after the other. */
  private boolean hasEnoughWork(int inWork, long nanos) {
    return inWork >= Math.max(OverloadLimit.BURST_MAX, limit().messages(queueAgeMax, nanos))
        && inWork > lastPassed;
  }

  private OverloadLimit limit() {
    return pending.limit();
  }

  private void refuse(Waiting waiting, long nanos) {
    limit().reached(pending.size(), nanos);
    meters.shed(MessageLimit.QUEUE_AGE, waiting.size());
    for (InboundMessage message : waiting.batch.messages()) {
      pending.refuse(message.correlation(), WAITED_TOO_LONG);
    }
  }
}
