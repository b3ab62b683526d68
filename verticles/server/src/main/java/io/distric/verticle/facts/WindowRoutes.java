package io.distric.verticle.facts;

import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogReference;
import io.distric.codec.JsonText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/** Routes that list time windows, and show the values of a key. Thread-safe. */
final class WindowRoutes implements Routes {

  private final FactsReads facts;
  private final CatalogReference catalogs;
  private final BlockingReads reads;

  WindowRoutes(FactsReads facts, CatalogReference catalogs, BlockingReads reads) {
    this.facts = facts;
    this.catalogs = catalogs;
    this.reads = reads;
  }

  @Override
  public void bind(Handlers handlers) {
    handlers.on("listWindows", call -> reads.json(call, this::list));
    handlers.on("getWindow", this::show);
  }

  private JsonText list() {
    ActiveCatalog catalog = catalogs.get();
    facts.catchUp();
    JsonText out = new JsonText(256).object().name("windows").list();
    for (String name : FactsReads.windows(catalog)) {
      out.object().name("window").text(name);
      facts.completeness(catalog, name, facts.clock().millis()).ifPresent(it -> write(out, it));
      out.endObject();
    }
    return out.endList().endObject();
  }

  private static void write(JsonText out, FactsReads.Completeness known) {
    out.name("complete_since").time(known.since()).name("complete").bool(known.complete());
  }

  private void show(Call call) {
    String name = call.pathParam("id");
    HttpServerRequest request = call.request();
    List<String> key = request.getParam("key") == null ? List.of() : request.params().getAll("key");
    reads.json(call, () -> json(name, key));
  }

  private JsonText json(String name, List<String> key) {
    long now = facts.clock().millis();
    ActiveCatalog catalog = catalogs.get();
    Value values = facts.window(catalog, name, key, now);
    JsonText out = new JsonText(256).object();
    out.name("window").text(name);
    out.name("key").texts(key);
    out.name("at").time(now);
    out.name("values").raw(Json.write(values));
    facts.completeness(catalog, name, now).ifPresent(it -> write(out, it));
    return out.endObject();
  }
}
