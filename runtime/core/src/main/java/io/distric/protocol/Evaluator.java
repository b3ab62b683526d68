package io.distric.protocol;

import java.util.function.Consumer;

/**
 * Direct access to the rule evaluation for a server on the same event loop. Without the event bus,
 * a message that matches no rule gets its reply immediately. Must be called on this event loop.
 */
public interface Evaluator {

  /** Returns whether the current thread is the event loop of the evaluator. */
  boolean isHere();

  /**
   * Returns the memory that messages without a reply take in addition to the bytes that were sent.
   * Any thread.
   */
  long expandedBytes();

  /**
   * Evaluates a batch after all earlier ones. Evaluates it immediately if no other batch is waiting
   * and the time limit allows this.
   *
   * @param batch messages of a server on this event loop
   * @param replies receives the replies to messages that are not stored, on this event loop
   * @param nanosMax maximum time in nanoseconds for which the call can block; 0 or less: only add
   *     the batch to the queue
   * @return used time in nanoseconds
   */
  long take(MessageBatch batch, Consumer<ReplyBatch> replies, long nanosMax);
}
