package io.distric.workflow.state.effects;

import io.distric.command.Entry;
import io.distric.dsl.ast.Locality;

/**
 * Where an agent has run a task that requires labels.
 *
 * @param commands the commands that the agent offered then, see {@link Entry.Offer}
 */
public record Site(Locality locality, String commands) {

  private static final long OVERHEAD = 200;

  /** Returns whether an undo of a type can run there. */
  public boolean offers(String type) {
    return Entry.Offer.has(commands, type);
  }

  long bytes() {
    return OVERHEAD + locality.toString().length() + commands.length();
  }
}
