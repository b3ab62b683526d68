package shop;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.lang.System.Logger.Level;

/** Tells the port of its HTTP server over the event bus. */
public final class Greeter extends VerticleBase {

  @Override
  public Future<?> start() {
    return vertx
        .createHttpServer()
        .requestHandler(request -> request.response().end("Hello"))
        .listen(0, "127.0.0.1")
        .compose(
            server ->
                vertx
                    .eventBus()
                    .consumer("port", request -> request.reply(server.actualPort()))
                    .completion())
        .onSuccess(done -> System.getLogger("shop").log(Level.INFO, "The greeter is ready"));
  }
}
