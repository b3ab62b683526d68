package io.distric.verticle.access;

import io.distric.catalog.CatalogService;
import io.distric.verticle.route.Routes;

/** Creates the routes of this package without a node. */
public final class AccessFixture {

  private AccessFixture() {}

  public static Routes routes(CatalogService catalog) {
    return new AccessRoutes(catalog.access(), () -> {});
  }
}
