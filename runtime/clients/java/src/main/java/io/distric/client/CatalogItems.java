package io.distric.client;

import io.distric.client.model.CatalogChange;
import io.distric.client.model.CatalogItem;
import io.distric.client.model.ItemOutcome;

/** The rules, the workflows, the schedules or the descriptor sets of the catalog. */
public final class CatalogItems {

  private final Transport transport;

  /** The kind of items, as in paths and pages. */
  private final String kind;

  CatalogItems(Transport transport, String kind) {
    this.transport = transport;
    this.kind = kind;
  }

  /** Lists the items. */
  public Listing<CatalogItem> list() {
    return Listing.of(transport, "/" + kind, kind, CatalogItem::new);
  }

  /** Reads an item. */
  public CatalogItem get(String id) {
    return transport.call(Request.get("/{}/{}", kind, id), CatalogItem::new);
  }

  /** Creates or replaces an item. */
  public ItemOutcome put(String id, Definition definition, ChangeOptions options) {
    Request request = definition.addTo(Request.put("/{}/{}", kind, id));
    return transport.call(options.addTo(request), ItemOutcome::new);
  }

  /** Deletes an item. */
  public CatalogChange delete(String id, ChangeOptions options) {
    return transport.call(options.addTo(Request.delete("/{}/{}", kind, id)), CatalogChange::new);
  }
}
