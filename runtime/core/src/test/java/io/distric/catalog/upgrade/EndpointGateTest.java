package io.distric.catalog.upgrade;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.item.DslLanguage;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the catalog accepts endpoints for senders without signatures. */
final class EndpointGateTest {

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldRefuseTheHeaderOfATokenAtLevel9() {
    // given
    String yaml = "endpoints: [{name: e, verify: 'bearer(secret(\"s\"), header: \"X-T\")'}]";
    harness.level = 9;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 10;
    harness.done(bundle(yaml));

    // then
    assertTrue(problem.detail().contains("uses an option of bearer, which"), problem.detail());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          verify: 'bearer(secret("s"))'               | bearer or basic
          verify: 'basic("u", secret("s"))'           | bearer or basic
          verify: 'github(secret("s"))', each: alerts | 'each'
          verify: 'github(secret("s"))', each: body() | 'each'
          verify: 'github(secret("s"))', id: [a, b]   | a list after 'id'
          verify: 'github(secret("s"))', id: [a]      | a list after 'id'
          """)
  void shouldRefuseTokensListsAndJoinedIdsAtLevel8(String settings, String named) {
    // given
    String yaml = "endpoints: [{name: e, " + settings + "}]";
    harness.level = 8;

    // when
    Problem problem = harness.refused(bundle(yaml));
    harness.level = 9;
    harness.done(bundle(yaml));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
    assertTrue(problem.detail().contains("uses " + named + ", which"), problem.detail());
  }
}
