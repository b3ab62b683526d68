package io.distric.verticle.evaluate;

import io.distric.facts.Uncount;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that the {@link FactsSender} has to take out of windows. They stay here until the
 * log has applied them or their time is over. Confined to the evaluator's context.
 */
final class UncountQueue {

  private final Deque<Pending> waiting = new ArrayDeque<>();

  /** Number of messages at the head of the queue that are in the last entry. */
  private int sent;

  /** A message in the queue. Messages leave it in their order. */
  static final class Pending {
    private final Uncount.Message message;
    private final long deadline;
    private boolean applied;
    private boolean expired;

    private Pending(Uncount.Message message, long deadline) {
      this.message = message;
      this.deadline = deadline;
    }

    boolean isComplete() {
      return applied || expired;
    }

    boolean isApplied() {
      return applied;
    }
  }

  /** Adds a message that is given up at a deadline, by {@link System#nanoTime}. */
  Pending add(Uncount.Message message, long deadline) {
    Pending pending = new Pending(message, deadline);
    waiting.add(pending);
    return pending;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Returns the command for the next entry; null if no message waits. */
  @Nullable Uncount next(int bytesMax) {
    List<Uncount.Message> messages = new ArrayList<>();
    int bytes = 0;
    for (Pending pending : waiting) {
      bytes += pending.message.size();
      if (bytes > bytesMax && !messages.isEmpty()) {
        break;
      }
      messages.add(pending.message);
    }
    sent = messages.size();
    return messages.isEmpty() ? null : new Uncount(messages);
  }

  /** The log has applied the last result of {@link #next}. */
  void onApplied() {
    for (; sent > 0; sent--) {
      waiting.remove().applied = true;
    }
  }

  /** Gives up the messages whose time is over, or all. No entry may be in flight. */
  void expire(boolean all) {
    long now = System.nanoTime();
    while (!waiting.isEmpty() && (all || now - waiting.element().deadline > 0)) {
      waiting.remove().expired = true;
    }
  }
}
