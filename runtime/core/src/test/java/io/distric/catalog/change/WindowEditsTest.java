package io.distric.catalog.change;

import static io.distric.catalog.CatalogHarness.bundle;
import static io.distric.catalog.CatalogHarness.delete;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.window.WindowShape;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class WindowEditsTest {

  private static final String WINDOW = "windows: [{name: w, key: card, over: 1h}]\n";
  private static final String TABLE = "tables: [{name: t, key: card, live: true}]\n";
  private static final String RULE =
      "rules: [{id: r, when: {expr: 'w.count > 5 or t[card] is present'}, actions: [{emit: e}]}]";

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldKeepAWindowWhenOnlyARuleChanges() {
    // given
    harness.done(bundle(WINDOW + TABLE + RULE));
    List<WindowShape> before = shapes();

    // when
    Done done = harness.done(bundle(RULE.replace("> 5", "> 9")));

    // then
    assertEquals(List.of(), warnings(done));
    assertEquals(before, shapes());
  }

  @Test
  void shouldNotCallAWindowUnusedThatATestReads() {
    // when
    String tests = "tests: [{name: it, given: {message: {}}, expect: [{expr: w.count == 0}]}]";
    Done done = harness.done(bundle(WINDOW + tests));

    // then
    assertEquals(List.of(), warnings(done));
  }

  @Test
  void shouldWarnThatARollbackDeclaresAnEmptyWindow() {
    // given
    assertEquals(List.of("R708 nothing uses window 'w'"), warnings(harness.done(bundle(WINDOW))));
    long first = harness.version();
    harness.done(delete(new ItemKey(ItemKind.WINDOW, "w")));

    // when
    Done undone = harness.done(new CatalogChange.Rollback(first, OptionalLong.empty()));

    // then
    assertEquals(List.of("R357 window 'w' starts empty, because it was removed"), warnings(undone));
  }

  @Test
  void shouldRefuseToRemoveAWindowOrLiveTableThatARuleReads() {
    // given
    harness.done(bundle(WINDOW + TABLE + RULE));

    // when
    Problem window = harness.refused(delete(new ItemKey(ItemKind.WINDOW, "w")));
    Problem table = harness.refused(delete(new ItemKey(ItemKind.TABLE, "t")));
    harness.done(delete(CatalogHarness.rule("r")));
    Done removed = harness.done(delete(new ItemKey(ItemKind.WINDOW, "w")));

    // then
    assertTrue(window.toString().contains("removes 'w', but rule 'r' reads it"), window::toString);
    assertTrue(table.toString().contains("removes 't', but rule 'r' reads it"), table::toString);
    assertEquals(List.of(), warnings(removed));
  }

  private List<WindowShape> shapes() {
    return harness.service.reference().get().matcher().windows().shapes();
  }

  private static List<String> warnings(Done done) {
    return done.warnings().stream().map(it -> it.code() + " " + it.message()).toList();
  }
}
