package io.distric.catalog.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.item.DslLanguage;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandOptionsGateTest {

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @ParameterizedTest
  @CsvSource({
    "with { ok: [1] }, at a command",
    "undo { task b: host.b with { ok: [1] } }, at a command",
    "with { start_timeout: false }, start_timeout: false",
    "undo { task b: host.b with { start_timeout: false } }, start_timeout: false"
  })
  void shouldRefuseTheOptionsOfCommandsAtLevel9(String clause, String construct) {
    // given
    String text = "workflow w { task a: host.a " + clause + " }";
    CatalogChange change =
        new CatalogChange.Folder("rules", List.of(new SourceText("a.distric", text)));
    harness.level = 9;

    // when
    Problem problem = harness.refused(change);
    harness.level = 10;
    harness.done(change);

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
    assertTrue(problem.detail().contains(construct), problem.detail());
  }
}
