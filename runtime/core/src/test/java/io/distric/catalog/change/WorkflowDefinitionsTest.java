package io.distric.catalog.change;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.catalog.ActiveCatalog;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.item.DslLanguage;
import io.distric.command.ChildWorkflows;
import io.distric.command.Entry;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.partition.DefinitionReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class WorkflowDefinitionsTest {
  private static final String CATALOG =
      """
      constants: {BASE: 10, LIMIT: {expr: twice(BASE)}, OTHER: 1}
      lists: {LANDS: [DE]}
      macros: [{name: twice, parameters: [x], expr: x * 2}]
      workflows:
        - {id: reads, tasks: [{id: t, task: core.noop, if: input.n > LIMIT and input.land in LANDS}]}
        - {id: plain, tasks: [{id: t, task: core.noop}]}
      """;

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
  void shouldCreateAVersionOnlyIfAConstantOfTheWorkflowChanges() {
    // given
    harness.done(bundle(CATALOG));

    // when
    harness.done(bundle("constants: {OTHER: 2}"));
    harness.done(bundle("constants: {BASE: 11}"));
    harness.done(bundle("lists: {LANDS: [FR]}"));
    harness.done(bundle("macros: [{name: twice, parameters: [x], expr: x + x}]"));

    // then
    assertEquals(1, definition("plain").version());
    assertEquals(4, definition("reads").version());
    assertEquals(
        List.of("LANDS = [\"FR\"]", "BASE = 11", "LIMIT = BASE + BASE"),
        DefinitionReader.read(definition("reads")).constants().stream()
            .map(it -> it.key() + " = " + ExpressionPrinter.print(it.value()))
            .toList());
  }

  @Test
  void shouldRefuseAListThatGrowsBeyondTheLimitOfAWorkflow() {
    // given
    harness.done(bundle(CATALOG));

    // when
    Problem problem =
        harness.refused(bundle("lists: {LANDS: [" + ("x".repeat(1000) + ",").repeat(300) + "DE]}"));

    // then
    assertTrue(problem.detail().contains("at most 262144"), problem.detail());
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

  private Entry.Definition definition(String workflow) {
    return Objects.requireNonNull(harness.service.reference().get().workflows().get(workflow));
  }
}
