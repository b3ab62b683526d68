package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;

/**
 * Whether changes of the catalog need the approval of a second person.
 *
 * @param json the object as the node sent it
 */
public record Approval(JsonMap json) implements View {

  public boolean isRequired() {
    return json.flag("approval_required");
  }

  /** The proposal to end the approval, if the request has created one. */
  public Optional<Proposal> proposal() {
    return json.findObject("proposal").map(Proposal::new);
  }
}
