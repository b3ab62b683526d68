package io.distric.verticle.catalog;

import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.item.ItemKey;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalLong;

/** The route that rolls single items back. */
record ItemRollbackRoute(CatalogWrites writes, UploadBudget budget) implements Routes {

  private static final String FORM =
      "the body must be JSON such as {\"to\": 3, \"items\": [{\"kind\": \"rule\", \"id\":"
          + " \"large\"}]}";

  @Override
  public void bind(Handlers handlers) {
    handlers.on("rollbackItems", this::rollback);
  }

  private void rollback(Call call) {
    OptionalLong expected = CatalogRequest.catalogVersion(call.request());
    CatalogBody.read(
        call,
        NamedItems.BODY_BYTES_MAX,
        budget,
        source -> writes.apply(call, change(source, expected)));
  }

  private static CatalogChange change(SourceText source, OptionalLong expected) {
    JsonObject body = NamedItems.body(source, FORM);
    if (body.size() != 2) {
      throw NamedItems.malformed(FORM);
    }
    List<ItemKey> items = NamedItems.in(body, FORM);
    long to =
        Parameters.number(String.valueOf(body.getValue("to")), "\"to\" must be a version number");
    return new CatalogChange.RollbackItems(to, items, expected);
  }
}
