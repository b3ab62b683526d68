package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.api.Reply;
import io.distric.command.Command;
import io.distric.facts.Uncount;
import io.distric.protocol.EvaluatedBatch;
import io.distric.protocol.ReplyBatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the results of batches back until the windows have taken out the messages that rules
 * uncount. Results leave in the order of their arrival. Confined to the evaluator's context.
 */
final class UncountStage {

  static final Problem NOT_CONFIRMED =
      ProblemCode.OUTCOME_UNKNOWN.unknown(
          "the replicated log 'facts' has not confirmed the action 'uncount', so the message has"
              + " no reply and may still be counted; send it again with the same id",
          1);

  private final Deque<Held> queue = new ArrayDeque<>();
  private final UncountQueue uncounts;
  private final Runnable send;
  private final Outbox outbox;
  private final long timeoutNanos;

  /** The results for some messages of a batch, see {@link Outbox#send}. */
  record Results(Batch batch, int messages, List<EvaluatedBatch> evaluated, ReplyBatch replies) {}

  private record Held(Results results, Map<Long, UncountQueue.Pending> pending) {

    boolean isComplete() {
      return pending.values().stream().allMatch(UncountQueue.Pending::isComplete);
    }

    boolean hasFailed(long correlation) {
      UncountQueue.Pending own = pending.get(correlation);
      return own != null && !own.isApplied();
    }
  }

  /**
   * Creates the stage.
   *
   * @param send writes the messages of the queue to the log
   * @param timeout a message that is not taken out after this time is refused
   */
  UncountStage(UncountQueue uncounts, Runnable send, Outbox outbox, Duration timeout) {
    this.uncounts = uncounts;
    this.send = send;
    this.outbox = outbox;
    this.timeoutNanos = timeout.toNanos();
  }

  /** Takes results, and the changes of windows by the correlations of their messages. */
  void add(Results results, Map<Long, Uncount.Message> changes) {
    if (changes.isEmpty() && queue.isEmpty()) {
      outbox.send(results.batch(), results.messages(), results.evaluated(), results.replies());
      return;
    }
    long deadline = System.nanoTime() + timeoutNanos;
    Map<Long, UncountQueue.Pending> pending = new LinkedHashMap<>();
    changes.forEach((correlation, it) -> pending.put(correlation, uncounts.add(it, deadline)));
    queue.add(new Held(results, pending));
    send.run();
  }

  /** Passes on the first results that wait for nothing. */
  void release() {
    while (!queue.isEmpty() && queue.element().isComplete()) {
      Held held = queue.remove();
      Results results = held.results();
      List<EvaluatedBatch> evaluated =
          results.evaluated().stream()
              .map(batch -> refuseFailed(batch, held))
              .filter(batch -> !batch.messages().isEmpty())
              .toList();
      outbox.send(results.batch(), results.messages(), evaluated, replies(held));
    }
  }

  private static ReplyBatch replies(Held held) {
    ReplyBatch given = held.results().replies();
    List<Reply> replies = new ArrayList<>(given.replies());
    for (int i = 0; i < replies.size(); i++) {
      if (held.hasFailed(given.correlations()[i])) {
        replies.set(i, NOT_CONFIRMED);
      }
    }
    return new ReplyBatch(given.correlations(), replies);
  }

  /** Returns the other messages. A partition must not accept a message that is not settled. */
  private EvaluatedBatch refuseFailed(EvaluatedBatch batch, Held held) {
    SortedMap<Integer, Command.AcceptMessage> rest = new TreeMap<>();
    for (int i = 0; i < batch.messages().size(); i++) {
      if (held.hasFailed(batch.correlations()[i])) {
        outbox.refuse(batch, batch.correlations()[i], NOT_CONFIRMED);
      } else {
        rest.put(i, batch.messages().get(i));
      }
    }
    return rest.size() == batch.messages().size() ? batch : batch.part(rest);
  }
}
