package io.distric.verticle.sources;

import io.distric.verticle.route.Routes;
import java.util.List;
import java.util.Map;

/** Creates the routes of this package without a node. */
public final class SourceFixture {

  private SourceFixture() {}

  public static Routes routes() {
    return new SourceRoutes(Map.of(), List::of);
  }
}
