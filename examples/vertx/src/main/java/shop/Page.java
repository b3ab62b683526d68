package shop;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.StaticHandler;
import java.util.Set;

/** Serves the page, and tickets for its WebSocket. The access key never reaches the browser. */
final class Page extends VerticleBase {

  private static final String STREAM = "/api/v1/stream";
  private static final long TIMEOUT_MILLIS = 10_000;
  private static final Set<String> LOCAL_NAMES = Set.of("127.0.0.1", "localhost");

  @Override
  public Future<?> start() {
    return vertx
        .fileSystem()
        .readFile(config().getString("keyFile"))
        .compose(key -> listen(key.toString().strip()));
  }

  private Future<?> listen(String key) {
    HttpClient client = vertx.createHttpClient();
    Router router = Router.router(vertx);
    router.route().handler(Page::admit);
    router.post("/ticket").respond(request -> ticket(client, key));
    router.get().handler(StaticHandler.create("page").setCachingEnabled(false));
    return vertx
        .createHttpServer()
        .requestHandler(router)
        .listen(config().getInteger("port"), "127.0.0.1");
  }

  /**
   * Refuses other sites whose name points to this machine. Check a login here before you serve the
   * page to other machines.
   */
  private static void admit(RoutingContext request) {
    HostAndPort authority = request.request().authority();
    if (authority != null && LOCAL_NAMES.contains(authority.host())) {
      request.next();
    } else {
      request.response().setStatusCode(403).end("Open this page at 127.0.0.1 or localhost.");
    }
  }

  /** Returns the URL of a WebSocket that shows only the events of orders. */
  private Future<JsonObject> ticket(HttpClient client, String key) {
    String node = config().getString("node");
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setAbsoluteURI(node + "/api/v1/tickets")
            .putHeader("X-API-Key", key)
            .setTimeout(TIMEOUT_MILLIS);
    JsonObject wanted =
        JsonObject.of("path", STREAM, "filter", JsonObject.of("workflow_id", "order"));
    String url = node.replaceFirst("^http", "ws") + STREAM + "?ticket=";
    return client
        .request(options)
        .compose(request -> request.send(wanted.toBuffer()))
        .expecting(HttpResponseExpectation.SC_SUCCESS)
        .compose(HttpClientResponse::body)
        .map(body -> JsonObject.of("url", url + body.toJsonObject().getString("ticket")));
  }
}
