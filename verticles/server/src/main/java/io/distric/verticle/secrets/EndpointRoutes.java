package io.distric.verticle.secrets;

import io.distric.access.EndpointClients;
import io.distric.catalog.CatalogReference;
import io.distric.codec.JsonText;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.endpoint.EndpointKeys;
import io.distric.secret.Secrets;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.Call;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Comparator;
import java.util.List;

/** Route that lists the endpoints, and whether this node has their secrets. */
record EndpointRoutes(CatalogReference catalogs, Secrets secrets, String namespace)
    implements Routes {

  @Override
  public void bind(Handlers handlers) {
    handlers.onFastPath("sendToEndpoint");
    handlers.onFastPath("sendToNamespaceEndpoint");
    handlers.on("listEndpoints", this::list);
  }

  private void list(Call call) {
    report(call.vertx())
        .onSuccess(report -> HttpResponses.json(call.request(), 200, report))
        .onFailure(call::fail);
  }

  Future<JsonText> report(Vertx vertx) {
    Context context = vertx.getOrCreateContext();
    List<Endpoint> endpoints =
        catalogs.get().model().endpoints().stream()
            .map(EndpointSettings::of)
            .sorted(Comparator.comparing(Endpoint::name))
            .toList();
    List<Future<EndpointKeys>> keys =
        endpoints.stream()
            .map(it -> Future.fromCompletionStage(EndpointKeys.read(it, secrets), context))
            .toList();
    return Future.all(keys).map(all -> json(endpoints, all.list()));
  }

  private JsonText json(List<Endpoint> endpoints, List<EndpointKeys> keys) {
    JsonText out = new JsonText(1024).object().name("endpoints").list();
    for (int i = 0; i < endpoints.size(); i++) {
      Endpoint endpoint = endpoints.get(i);
      out.object().name("name").text(endpoint.name());
      out.name("path").text(EndpointClients.path(namespace, endpoint.name()));
      out.name("scheme").text(endpoint.signature().scheme().word());
      out.name("roles").texts(endpoint.roles());
      out.name("ready").bool(!keys.get(i).keys().isEmpty());
      out.name("faults").texts(keys.get(i).faults()).endObject();
    }
    return out.endList().endObject();
  }
}
