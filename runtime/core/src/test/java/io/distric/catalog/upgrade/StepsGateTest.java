package io.distric.catalog.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.item.DslLanguage;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StepsGateTest {

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldRefuseStepsAtLevel10() {
    // given
    String text = "workflow w { steps { task a: core.noop } }";
    CatalogChange change =
        new CatalogChange.Folder("rules", List.of(new SourceText("a.distric", text)));
    harness.level = 10;

    // when
    Problem problem = harness.refused(change);
    harness.level = 11;
    harness.done(change);

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code(), problem.detail());
    assertTrue(problem.detail().contains("'steps'"), problem.detail());
  }

  @Test
  void shouldRefuseOnRefusalAtLevel11() {
    // given
    String text =
        "workflows: [{id: w, steps: [{id: t, task: x.y, on_refusal: [{continue: true}]}]}]";
    harness.level = 11;

    // when
    Problem problem = harness.refused(CatalogHarness.bundle(text));
    harness.level = 12;
    harness.done(CatalogHarness.bundle(text));

    // then
    assertTrue(problem.detail().contains("'on refusal'"), problem.detail());
  }

  @Test
  void shouldRefuseReadOnlyUntilTheUpgradeIsFinished() {
    // given
    String reading = "workflows: [{id: w, tasks: [{id: t, task: core.noop, read_only: true}]}]";
    harness.level = EngineFeature.SAFE_DEFAULTS.level() - 1;

    // when
    Problem problem = harness.refused(CatalogHarness.bundle(reading));
    harness.level = EngineFeature.SAFE_DEFAULTS.level();
    harness.done(CatalogHarness.bundle(reading));

    // then
    assertTrue(problem.detail().contains("the option 'read_only'"), problem.detail());
  }
}
