package shop;

import io.distric.vertx.TaskVerticle;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.WebClient;

/** A worker whose task calls a {@link Greeter} in another process. */
public final class ClusteredShop extends TaskVerticle {

  @Override
  public Future<?> start() {
    WebClient web = WebClient.create(vertx);
    task("shop.greet", JsonObject.class, (guest, task) -> greet(web, guest.getString("name")));
    return Future.succeededFuture();
  }

  private Future<JsonObject> greet(WebClient web, String name) {
    return vertx
        .eventBus()
        .<Integer>request("port", "")
        .compose(port -> web.get(port.body(), "127.0.0.1", "/").send())
        .map(answer -> JsonObject.of("text", answer.bodyAsString() + " " + name));
  }
}
