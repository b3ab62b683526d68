package io.distric.workflow.state.steps;

import io.distric.protocol.AttemptId;
import io.distric.workflow.state.collections.SortedTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link UnendedAttempt}s of a partition at one moment. Immutable. */
public final class UnendedList {

  public static final UnendedList EMPTY = new UnendedList(new SortedTree<>());

  private final SortedTree<AttemptId, UnendedAttempt> attempts;

  private UnendedList(SortedTree<AttemptId, UnendedAttempt> attempts) {
    this.attempts = attempts;
  }

  public @Nullable UnendedAttempt get(AttemptId id) {
    return attempts.get(id);
  }

  public List<UnendedAttempt> values() {
    return attempts.values();
  }

  /** Returns a copy with an attempt; null removes it. */
  public UnendedList with(AttemptId id, @Nullable UnendedAttempt attempt) {
    return new UnendedList(attempts.with(id, attempt));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof UnendedList list && values().equals(list.values());
  }

  @Override
  public int hashCode() {
    return values().hashCode();
  }
}
