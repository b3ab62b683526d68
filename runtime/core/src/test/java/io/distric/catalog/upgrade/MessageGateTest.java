package io.distric.catalog.upgrade;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.item.DslLanguage;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class MessageGateTest {

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldRefuseAMessageUntilTheUpgradeIsFinished() {
    // given
    harness.level = EngineFeature.ENFORCED_MESSAGES.level() - 1;
    String items = "schemas: [{name: order, message: true, match: {expr: id is present}}]";

    // when
    Problem problem = harness.refused(bundle(items));
    harness.level = EngineFeature.ENFORCED_MESSAGES.level();
    harness.done(bundle(items));

    // then
    assertTrue(problem.detail().contains("'message'"), problem::detail);
  }
}
