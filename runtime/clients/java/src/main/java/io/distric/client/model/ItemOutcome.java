package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;

/**
 * The effect of a request that creates or replaces one item of the catalog.
 *
 * @param json the object as the node sent it
 */
public record ItemOutcome(JsonMap json) implements View {

  /** The proposal, if a second person has to approve the change. */
  public Optional<Proposal> proposal() {
    return json.findObject("proposal").map(Proposal::new);
  }

  /** The item; empty if the change waits for approval. */
  public Optional<CatalogItem> item() {
    return json.findText("origin").map(origin -> new CatalogItem(json));
  }
}
