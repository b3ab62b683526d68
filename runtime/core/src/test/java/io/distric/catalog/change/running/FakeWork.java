package io.distric.catalog.change.running;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ProblemCode;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.RefusedException;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.source.Diagnostic;
import io.distric.partition.DefinitionReader;
import io.distric.workflow.state.views.OpenVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** A catalog whose running work the test sets. */
final class FakeWork implements RunningWork, AutoCloseable {

  final CatalogHarness catalog =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  private final List<OpenVersion> versions = new ArrayList<>();
  long lastTime;
  long facts;
  boolean isLoading;

  FakeWork() {
    catalog.service.followWork(this);
  }

  static CatalogChange files(String text) {
    return new CatalogChange.Bundle(
        List.of(CatalogHarness.source("a.distric", text)), true, OptionalLong.empty());
  }

  /** Opens two instances of the newest version of a workflow. */
  void open(String workflow) {
    var definitions = catalog.service.reference().get().definitions(workflow);
    versions.add(
        new OpenVersion(
            definitions.stream().map(DefinitionReader::read).toList(),
            definitions.getFirst().version(),
            2));
  }

  /** Applies a change, and returns the effects for which it is refused. */
  List<String> refusals(CatalogChange change) {
    if (catalog.apply(change, false) instanceof CatalogOutcome.Refused(var problem)) {
      assertEquals("DC-3009", problem.code(), problem::detail);
      return problem.diagnostics().stream().map(Diagnostic::message).toList();
    }
    return List.of();
  }

  @Override
  public List<OpenVersion> versions() throws RefusedException {
    if (isLoading) {
      throw new RefusedException(ProblemCode.CATALOG_UNAVAILABLE.retry("loading", 1));
    }
    return versions;
  }

  @Override
  public long usedKeys(String workflow) {
    return facts;
  }

  @Override
  public long lastTime(String schedule) {
    return lastTime;
  }

  @Override
  public long keys(long window) {
    return facts;
  }

  @Override
  public long rows(String table) {
    return facts;
  }

  @Override
  public void close() {
    catalog.close();
  }
}
