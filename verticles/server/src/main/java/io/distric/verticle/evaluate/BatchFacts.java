package io.distric.verticle.evaluate;

import io.distric.api.Problem;
import org.jspecify.annotations.Nullable;

/**
 * The values of the windows for the messages of a batch, by their positions in {@link Batch#open}.
 * Confined to the evaluator's context.
 */
final class BatchFacts {

  private final @Nullable MessageFacts[] messages;
  private final @Nullable Problem[] refused;
  private @Nullable MessageFacts lastSent;
  private int skipped;

  BatchFacts(int size) {
    this.messages = new MessageFacts[size];
    this.refused = new Problem[size];
  }

  void add(int position, MessageFacts facts) {
    messages[skipped + position] = facts;
    lastSent = facts.isComplete() ? lastSent : facts;
  }

  /** Refuses a message before it is counted. */
  void refuse(int position, Problem problem) {
    refused[skipped + position] = problem;
  }

  /** Keeps only the messages at some positions, which must be in ascending order. */
  void retain(int[] positions) {
    for (int i = 0; i < positions.length; i++) {
      messages[skipped + i] = messages[skipped + positions[i]];
      refused[skipped + i] = refused[skipped + positions[i]];
    }
  }

  /** See {@link Batch#skip}. */
  void skip(int count) {
    skipped += count;
  }

  /** Whether all messages have values or a refusal. The log answers them in their order. */
  boolean isComplete() {
    return lastSent == null || lastSent.isComplete();
  }

  /** Returns null for a message that is invalid or refused, or that needs no rules. */
  @Nullable MessageFacts of(int position) {
    return messages[skipped + position];
  }

  @Nullable Problem refusal(int position) {
    MessageFacts facts = of(position);
    return facts == null ? refused[skipped + position] : facts.refusal();
  }
}
