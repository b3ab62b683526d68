package io.distric.verticle.catalog;

import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Parameters;
import io.distric.verticle.route.Routes;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The route that rolls single items back. It is not an option of the rollback of a whole version,
 * because a node of an older release would ignore the option and roll everything back.
 */
record ItemRollbackRoute(CatalogWrites writes, UploadBudget budget) implements Routes {

  private static final int BODY_BYTES_MAX = 1 << 20;
  private static final int ITEMS_MAX = 1_000;

  @Override
  public void bind(Handlers handlers) {
    handlers.on("rollbackItems", this::rollback);
  }

  private void rollback(Call call) {
    OptionalLong expected = CatalogRequest.catalogVersion(call.request());
    CatalogBody.read(
        call, BODY_BYTES_MAX, budget, source -> writes.apply(call, change(source, expected)));
  }

  private static CatalogChange change(SourceText source, OptionalLong expected) {
    try {
      JsonObject body = new JsonObject(source.text());
      if (body.size() == 2
          && body.getValue("items") instanceof JsonArray items
          && !items.isEmpty()
          && items.size() <= ITEMS_MAX) {
        long to =
            Parameters.number(
                String.valueOf(body.getValue("to")), "\"to\" must be a version number");
        return new CatalogChange.RollbackItems(
            to, items.stream().map(ItemRollbackRoute::key).toList(), expected);
      }
    } catch (DecodeException e) {
      // Refused below, like a body with other fields.
    }
    throw malformed();
  }

  private static ItemKey key(@Nullable Object item) {
    if (!(item instanceof JsonObject fields
        && fields.size() == 2
        && fields.getValue("kind") instanceof String kind
        && fields.getValue("id") instanceof String id)) {
      throw malformed();
    }
    return new ItemKey(ItemKind.find(kind).orElseThrow(ItemRollbackRoute::unknownKind), id);
  }

  private static RefusedException unknownKind() {
    List<String> kinds = Arrays.stream(ItemKind.values()).map(ItemKind::word).toList();
    return Parameters.bad("the \"kind\" of an item must be one of " + String.join(", ", kinds));
  }

  private static RefusedException malformed() {
    return Parameters.bad(
        ("the body must be JSON such as {\"to\": 3, \"items\": [{\"kind\": \"rule\", \"id\":"
                + " \"large\"}]}, with 1 to %d items")
            .formatted(ITEMS_MAX));
  }
}
