package io.distric.verticle.facts;

import io.distric.catalog.CatalogReference;
import io.distric.facts.FactsLog;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import java.util.List;

/** Creates the routes of this package without a node. */
public final class FactsFixture {

  private FactsFixture() {}

  public static List<Routes> routes(CatalogReference catalogs) {

    return List.of(
        new TableRoutes(new Tables(FactsLog.absent(), catalogs, () -> false), new BlockingReads(1)),
        new WindowRoutes(new FactsReads(FactsLog.absent()), catalogs, new BlockingReads(1)));
  }
}
