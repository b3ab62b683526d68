package io.distric.verticle.secrets;

import io.distric.catalog.CatalogReference;
import io.distric.secret.Secrets;
import io.distric.verticle.route.Routes;

/** Creates the routes of this package without a node. */
public final class SecretFixture {

  private SecretFixture() {}

  public static Routes routes(CatalogReference catalogs) {
    return new EndpointRoutes(catalogs, Secrets.NONE, "default");
  }
}
