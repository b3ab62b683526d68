package io.distric.verticle.catalog;

import io.distric.config.NodeConfig;
import io.distric.facts.FactsLog;
import io.distric.verticle.cluster.Coordinators;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.route.BlockingReads;
import io.distric.verticle.route.Routes;
import java.util.List;

/** Creates the routes of this package without a node. */
public final class CatalogFixture {

  private CatalogFixture() {}

  public static List<Routes> routes(CatalogServer catalog) {
    return List.of(
        new CatalogRoutes(
            catalog.service,
            new FactsReads(FactsLog.absent()),
            NodeConfig.defaults(),
            catalog.meters,
            (_, _) -> {}),
        new RuleStatisticsRoute(
            new RuleUses(new Coordinators(List::of, (_, _) -> null)),
            catalog.service.reference(),
            new BlockingReads(1)));
  }
}
