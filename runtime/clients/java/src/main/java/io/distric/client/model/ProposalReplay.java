package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The past decisions that a proposal would have changed.
 *
 * @param json the object as the node sent it; it also has examples and the matches of each rule
 */
public record ProposalReplay(JsonMap json) implements View {

  /**
   * The state of a replay that is still running.
   *
   * @param json the object as the node sent it
   */
  public record Progress(JsonMap json) implements View {

    /** The number of messages so far. */
    public long messages() {
      return json.number("messages");
    }

    /** The estimated share of the period that is done, from 0 to 99. */
    public long percent() {
      return json.number("percent");
    }
  }

  /** The number of evaluated messages. */
  public long messages() {
    return json.number("messages");
  }

  /** The number of messages whose decision differs. */
  public long changed() {
    return json.number("changed");
  }

  /** Notes on the differences between the replay and the real run. */
  public List<String> notes() {
    return json.texts("notes");
  }
}
