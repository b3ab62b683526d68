package io.distric.verticle.monitoring;

import io.distric.verticle.route.Routes;

/** Lets tests of other packages read the parameters of counts without a node. */
public final class CountFixture {
  private CountFixture() {}

  /** Returns a route that answers with the bars of its request. */
  public static Routes routes() {
    return handlers ->
        handlers.on(
            "getCounts",
            call ->
                call.response()
                    .end(CountQuery.of(call, System.currentTimeMillis()).bars().toString()));
  }
}
