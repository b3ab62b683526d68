package io.distric.catalog.log;

import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.ItemLimits;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Sources;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class LargeItemsTest {

  private static final ItemKey LIST = new ItemKey(ItemKind.LIST, "CARDS");
  private static final String RULES =
      """
      table blocked from "blocked.csv" key card
      rule in_table { when blocked[card] is present  emit "deny" }
      """;

  private final CatalogHarness harness = new CatalogHarness(language());

  private static DslLanguage language() {
    return new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE);
  }

  @AfterEach
  void close() {
    harness.close();
  }

  /** Returns lines with long random keys, which have more than the limit of other items. */
  private static List<String> cards() {
    Random random = new Random(1);
    return Stream.generate(() -> "😀" + new BigInteger(1_000, random).toString(36))
        .limit(12_000)
        .toList();
  }

  private static CatalogChange folder(List<String> cards) {
    String csv = "card\n" + String.join("\n", cards);
    return new CatalogChange.Folder(
        "rules", List.of(new SourceText("a.distric", RULES, Map.of("blocked.csv", csv))));
  }

  @Test
  @Tag("slow")
  void shouldStoreOnlyTheChangedPartsOfALargeTable() throws IOException {
    // given
    List<String> cards = new ArrayList<>(cards());
    harness.done(folder(cards));
    Map<String, byte[]> before = harness.machine.view().blobs();

    // when
    cards.add(100, "new");
    harness.done(folder(cards));

    // then
    CatalogView view = CatalogHarness.restored(harness.machine).view();
    assertTrue(
        view.blobs().values().stream()
            .allMatch(blob -> blob.length < harness.config.entryBytesMax()));
    assertTrue(before.size() > 20, () -> before.size() + " blobs");
    // The manifest, the notes, the chunk, and one or two parts.
    assertTrue(view.blobs().size() - before.size() <= 5, () -> view.blobs().size() + " blobs");
    Model read = VersionReader.empty(language()).read(CatalogItems.current(view));
    assertEquals(cards, List.copyOf(TableRows.of(read.tables().getFirst()).fields().keySet()));
    assertEquals(harness.service.reference().get().model().tables(), read.tables());
  }

  @Test
  @Tag("slow")
  void shouldKeepALargeListWhileItsNeighboursChange() {
    // given
    String list = "[\"" + String.join("\",\"", cards()) + "\"]";
    harness.done(bundle("{\"lists\": {\"CARDS\": " + list + "}}"));
    VersionReader first =
        new VersionReader(
            language(),
            harness.machine.view(),
            harness.service.reference().get().model(),
            InheritedMeaning.NONE);

    // when
    harness.done(bundle("lists: {A: [1], Z: [2]}"));
    Model between = first.read(CatalogItems.current(harness.machine.view()));
    harness.done(CatalogHarness.delete(LIST));
    Model without = first.read(CatalogItems.current(harness.machine.view()));
    harness.done(new CatalogChange.Rollback(2));

    // then
    assertEquals(
        List.of("A", "CARDS", "Z"), between.lists().stream().map(Expr.Entry::key).toList());
    assertEquals(List.of("A", "Z"), without.lists().stream().map(Expr.Entry::key).toList());
    List<CatalogItem> lists = harness.service.queries().page(ItemKind.LIST, "", 10);
    assertEquals(List.of("[1]", list, "[2]"), lists.stream().map(CatalogItem::content).toList());
  }

  static Stream<Arguments> unstorable() {
    String loops =
        IntStream.range(0, 40)
            .mapToObj(i -> "foreach f%d: e%d in input.all {".formatted(i, i))
            .collect(Collectors.joining(" "));
    return Stream.of(
        Arguments.of("R505", "const LONG = '" + "x".repeat(ItemLimits.CHARS_MAX) + "'"),
        Arguments.of("R104", "workflow w { " + loops + " task t: core.noop " + "}".repeat(41)),
        Arguments.of("R203", "macro m = " + "min(a, b) + ".repeat(1_010) + "1"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unstorable")
  void shouldRefuseTheSameItemsWithAndWithoutANode(String code, String text) {
    // given
    SourceText source = new SourceText("a.distric", text);

    // when
    List<Diagnostic> offline =
        ItemLimits.check(
            new SourceReader().read(source).model(), Sources.of(source.name()), Long.MAX_VALUE);
    Problem problem = harness.refused(new CatalogChange.Folder("rules", List.of(source)));

    // then
    assertEquals(List.of(code), offline.stream().map(Diagnostic::code).toList());
    assertTrue(problem.detail().contains(offline.getFirst().message()), problem.detail());
  }
}
