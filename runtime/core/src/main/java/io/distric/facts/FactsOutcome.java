package io.distric.facts;

import java.util.List;

/** The result of a {@link FactsCommand}. Only the node that has sent the command gets it. */
public sealed interface FactsOutcome {

  /** The command was applied. */
  record Done() implements FactsOutcome {}

  /**
   * The result of {@link FactsCommand.Maintain}.
   *
   * @param complete false if more data has expired than one command frees
   */
  record Maintained(boolean complete) implements FactsOutcome {}

  /**
   * The result of {@link FactsCommand.Count}.
   *
   * @param messages one result for each message
   */
  record Counted(List<WindowValues> messages) implements FactsOutcome {}
}
