package io.distric.dsl.ast;

import io.distric.dsl.source.Span;
import java.util.List;

/**
 * Connects rules to a directed acyclic graph. A rule in a chain is only evaluated if an edge to it
 * is taken.
 *
 * @param id unique in a catalog
 * @param title for people, may be empty
 * @param mode when the evaluation of the chain ends
 */
public record Chain(
    String id, String title, Mode mode, List<Edge> edges, Comments comments, Span span)
    implements Commented<Chain> {

  public Chain {
    edges = List.copyOf(edges);
  }

  /** A chain without comments. */
  public Chain(String id, String title, Mode mode, List<Edge> edges, Span span) {
    this(id, title, mode, edges, Comments.NONE, span);
  }

  @Override
  public Chain withComments(Comments others) {
    return new Chain(id, title, mode, edges, others, span);
  }

  /** When a chain ends. */
  public enum Mode {
    /** After the first matching rule that starts a workflow, signals, emits or replies. */
    FIRST,
    /** After all reachable rules. */
    ALL
  }

  /** When an edge is taken. */
  public enum On {
    /** If the rule at its start has matched. */
    MATCHED,
    /** If the rule at its start has not matched. */
    UNMATCHED
  }

  /**
   * An edge of a chain, such as {@code high_value -> mid_value if unmatched}.
   *
   * @param from id of the rule at its start
   * @param to id of the rule at its end
   * @param on when the edge is taken
   */
  public record Edge(String from, String to, On on, Span span) {}
}
