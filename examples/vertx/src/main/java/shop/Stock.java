package shop;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.Map;

/** An ordinary verticle. It replies with the shelf of an item, or with null if there is none. */
final class Stock extends VerticleBase {

  static final String ADDRESS = "stock";

  private static final Map<String, String> SHELVES =
      Map.of("lamp", "A1", "chair", "B4", "piano", "C2");

  @Override
  public Future<?> start() {
    return vertx
        .eventBus()
        .<String>consumer(ADDRESS, request -> request.reply(SHELVES.get(request.body())))
        .completion();
  }
}
