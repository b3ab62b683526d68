package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.Optional;

/**
 * The effect of a change of the catalog.
 *
 * @param json the object as the node sent it
 */
public record CatalogChange(JsonMap json) implements View {

  public long catalogVersion() {
    return json.number("catalog_version");
  }

  public boolean isDryRun() {
    return json.flag("dry_run");
  }

  public List<ItemChange> changes() {
    return json.objects("changes", ItemChange::new);
  }

  /** The warnings about the definitions. */
  public List<Diagnostic> diagnostics() {
    return json.objects("diagnostics", Diagnostic::new);
  }

  /** The proposal, if a second person has to approve the change. */
  public Optional<Proposal> proposal() {
    return json.findObject("proposal").map(Proposal::new);
  }
}
