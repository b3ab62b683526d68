package io.distric.workflow.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.workflow.TestWorld;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuotientsTest {

  private static final String WORKFLOW =
      """
      workflow main {
        steps { task a: t.a }
        output { due: round(input.price / 30 * 15, 2) }
      }
      """;

  @ParameterizedTest
  @CsvSource({"true, 10", "false, 9.99"})
  void shouldLoseNoCentInInstancesOfAnUpgradedCatalog(boolean upgraded, String due) {
    TestWorld world = upgraded ? TestWorld.upgraded(WORKFLOW) : new TestWorld(WORKFLOW);

    world.start("{\"price\": 19.99}");

    assertEquals("{'due':" + due + "}", world.output());
  }
}
