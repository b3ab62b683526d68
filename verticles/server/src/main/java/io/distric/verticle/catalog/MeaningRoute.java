package io.distric.verticle.catalog;

import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.item.ItemKey;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalLong;

/** The route that gives items today's meaning. */
record MeaningRoute(CatalogWrites writes, UploadBudget budget) implements Routes {

  private static final String FORM =
      "the body must be {} for all items, or JSON such as {\"items\": [{\"kind\": \"rule\", \"id\":"
          + " \"large\"}]}";

  @Override
  public void bind(Handlers handlers) {
    handlers.on("adoptMeaning", this::adopt);
  }

  private void adopt(Call call) {
    OptionalLong expected = CatalogRequest.catalogVersion(call.request());
    CatalogBody.read(
        call,
        NamedItems.BODY_BYTES_MAX,
        budget,
        source -> writes.apply(call, new CatalogChange.Adopt(items(source), expected)));
  }

  private static List<ItemKey> items(SourceText source) {
    JsonObject body = NamedItems.body(source, FORM);
    if (body.size() > (body.containsKey("items") ? 1 : 0)) {
      throw NamedItems.malformed(FORM);
    }
    return body.isEmpty() ? List.of() : NamedItems.in(body, FORM);
  }
}
