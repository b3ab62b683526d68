package io.distric.catalog.upgrade;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.item.DslLanguage;
import io.distric.command.ChildWorkflows;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests when the catalog accepts a workflow that runs another one. */
final class ChildWorkflowGateTest {

  private static final String PARENT =
      "workflows: [{id: parent, tasks: [{id: inner, workflow: child}]}";
  private static final String CHILD = "{id: child, tasks: [{id: t, task: core.noop}]}";

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldRefuseChildWorkflowsUntilTheUpgradeIsFinished() {
    // given
    harness.level = 4;
    harness.done(bundle("workflows: [" + CHILD + "]"));

    // when
    Problem problem = harness.refused(bundle(PARENT + "]"));
    harness.level = 5;
    harness.done(bundle(PARENT + "]"));

    // then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), problem.code());
    assertTrue(
        problem.detail().startsWith("workflow 'parent' uses a child workflow, which"),
        problem.detail());
    assertTrue(problem.detail().contains("finish-upgrade"), problem.detail());
  }

  @Test
  void shouldKnowTheVersionsOfChildWorkflows() {
    // when
    harness.done(bundle(PARENT + ", " + CHILD + "]"));

    // then
    ActiveCatalog catalog = harness.service.reference().get();
    long version = catalog.workflows().get("child").version();
    assertEquals(Map.of("parent", ChildWorkflows.of(Map.of("child", version))), catalog.children());
  }

  @Test
  void shouldRefuseAMissingChildWorkflow() {
    // when
    Problem problem = harness.refused(bundle(PARENT + "]"));

    // then
    assertTrue(
        problem.detail().contains("'inner' starts workflow 'child', which does not exist"),
        problem.detail());
  }
}
