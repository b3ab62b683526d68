package io.distric.dsl.match;

import org.jspecify.annotations.Nullable;

/**
 * The compiled rules of one catalog version. Immutable and shared by all threads. Each catalog
 * version has its own matcher.
 */
public interface Matcher {

  long catalogVersion();

  /** Returns the number of enabled rules. */
  int size();

  /** Creates a reusable view that reads messages for this matcher. Confined to one thread. */
  MessageView newView();

  /**
   * Creates a view that takes over the memory of another one. The caller must not use the other
   * view again. This saves most of the work if the matchers differ only in a few rules.
   *
   * @param previous a view of any matcher, or null
   */
  default MessageView newView(@Nullable MessageView previous) {
    return newView();
  }

  /**
   * Returns the step before the rules. If it has windows or live tables, the caller passes their
   * values to {@link MessageView#setFacts} before it calls {@link #match}.
   */
  default WindowPlan windows() {
    return WindowPlan.none();
  }

  /** Creates a reusable object for results. Confined to one thread. */
  Matches newMatches();

  /**
   * Evaluates all rules in their total order.
   *
   * @param message a message that a view of this matcher has read
   * @param matches receives the result; earlier content is removed
   */
  void match(MessageView message, Matches matches);
}
