package io.distric.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogItems;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time from which the planned times of a changed schedule count. */
final class ScheduleChangesTest {
  private static final String CATALOG =
      """
      workflows: [{id: w, tasks: [{id: t, task: core.noop}]}]
      schedules: [{id: s, cron: "%s", zone: %s, workflow: w, params: {v: %d}}]
      """;

  @ParameterizedTest
  @CsvSource({"0 2 * * *, UTC, 1000", "0 3 * * *, UTC, 2000", "0 2 * * *, Europe/Berlin, 2000"})
  void shouldKeepMissedTimesUnlessTheCronExpressionOrTheZoneChanges(
      String cron, String zone, long expected) throws IOException {
    DslLanguage language = new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE);
    try (CatalogHarness harness = new CatalogHarness(language)) {
      // given
      harness.done(CatalogHarness.folder(CATALOG.formatted("0 2 * * *", "UTC", 1)));

      // when
      harness.now.set(2_000);
      harness.done(CatalogHarness.folder(CATALOG.formatted(cron, zone, 2)));
      harness.now.set(3_000);
      harness.done(CatalogHarness.folder(CATALOG.formatted(cron, zone, 3)));

      // then
      CatalogItems stored = CatalogItems.current(CatalogHarness.restored(harness.machine).view());
      assertEquals(
          expected, stored.find(new ItemKey(ItemKind.SCHEDULE, "s")).orElseThrow().timedAt());
    }
  }
}
