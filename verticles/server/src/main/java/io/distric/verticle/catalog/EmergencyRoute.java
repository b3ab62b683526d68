package io.distric.verticle.catalog;

import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogChange.Emergency;
import io.distric.catalog.change.CatalogChange.Reversal;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Parameters;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Route that disables rules or rolls back at once, also if changes need approval. */
record EmergencyRoute(CatalogWrites writes, UploadBudget budget) {

  private static final int BODY_BYTES_MAX = 1 << 20;

  void handle(Call call) {
    CatalogBody.read(call, BODY_BYTES_MAX, budget, source -> writes.apply(call, change(source)));
  }

  private static Emergency change(SourceText source) {
    try {
      JsonObject body = new JsonObject(source.text());
      if (body.size() == 2 && body.getValue("reason") instanceof String given && !given.isBlank()) {
        String reason = CatalogRequest.line(given, "reason");
        if (body.containsKey("rollback")) {
          return new Emergency(rollback(body), reason);
        }
        if (body.getValue("disable") instanceof JsonArray ids
            && ids.stream().allMatch(String.class::isInstance)) {
          return new Emergency(disable(ids), reason);
        }
      }
    } catch (DecodeException e) {
      // Refused below, like a body with other fields.
    }
    throw Parameters.bad(
        "the body must be JSON such as {\"reason\": \"blocks all payments\", \"disable\":"
            + " [\"rule-1\"]} or {\"reason\": \"…\", \"rollback\": 3}");
  }

  private static Reversal rollback(JsonObject body) {
    return new CatalogChange.Rollback(
        Parameters.number(
            String.valueOf(body.getValue("rollback")), "\"rollback\" must be a version number"));
  }

  private static Reversal disable(JsonArray ids) {
    return new CatalogChange.Disable(ids.stream().map(String.class::cast).toList());
  }
}
