package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The past decisions that a proposal would have changed.
 *
 * @param json the object as the node sent it; it also has examples and the matches of each rule
 */
public record ProposalReplay(JsonMap json) implements View {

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
