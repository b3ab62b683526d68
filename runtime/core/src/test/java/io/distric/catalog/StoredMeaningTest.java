package io.distric.catalog;

import static io.distric.catalog.CatalogHarness.await;
import static io.distric.catalog.CatalogHarness.bundle;
import static io.distric.catalog.CatalogHarness.delete;
import static io.distric.catalog.CatalogHarness.folder;
import static io.distric.catalog.CatalogHarness.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ProblemCode;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.ProposedEdits;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.item.ItemKey;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.WindowRead;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.meaning.Meaning;
import io.distric.dsl.source.Diagnostic;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of these tests match only with the meaning of level 7. */
final class StoredMeaningTest {

  private final CatalogHarness catalog = harness();

  @BeforeEach
  void beginUpgrade() {
    catalog.meaning = level7(false);
  }

  @AfterEach
  void close() {
    catalog.close();
  }

  @Test
  void shouldGiveTodaysMeaningOnlyToItemsFromAfterTheUpgrade() throws Exception {
    // given
    catalog.done(bundle(text("old", 1)));
    catalog.meaning = level7(true);

    // when
    Done created = catalog.done(bundle(text("new", 1)));
    Done edited = catalog.done(bundle(text("old", 2)));

    // then
    assertEquals(List.of("old"), matched());
    assertEquals(List.of(), warnings(created));
    assertEquals(
        List.of(
            "rule 'old' keeps the results of release 2.0.0-preview.4;"
                + " with today's meaning, a negative"
                + " position in xs[n] is missing, and does not count from the end"),
        warnings(edited));
  }

  @Test
  void shouldKeepTheMeaningWhileTheFileOfAFolderIsMissing() throws Exception {
    // given
    catalog.done(folder(text("watched", 1)));
    catalog.done(bundle(text("uploaded", 1)));
    catalog.meaning = level7(true);
    catalog.done(folder());
    catalog.done(delete(rule("uploaded")));

    // when
    catalog.done(folder(text("watched", 2)));
    catalog.done(bundle(text("uploaded", 1)));

    // then
    assertEquals(List.of("watched"), matched());
  }

  @Test
  void shouldAdoptSingleItemsAndRollThemBack() throws Exception {
    // given
    catalog.done(folder(text("a", 1), text("b", 1)));
    catalog.meaning = level7(true);

    // when
    catalog.done(adopt(rule("a")));
    catalog.done(folder(text("a", 2), text("b", 2)));
    List<String> adopted = matched();
    catalog.done(new CatalogChange.Rollback(1));

    // then
    assertEquals(List.of("b"), adopted);
    assertEquals(List.of("a", "b"), matched());
  }

  @Test
  void shouldNameAWorkflowWhoseConstantWouldChange() {
    // given
    catalog.done(
        dsl("const XS = [1, 2]  const PICKED = XS[0 - 1]  workflow w { output { v: PICKED } }"));
    catalog.meaning = level7(true);

    // when
    Done adopted = catalog.done(adopt(CatalogHarness.workflow("w")));

    // then
    assertEquals(1, warnings(adopted).size());
    assertTrue(warnings(adopted).getFirst().startsWith("workflow 'w' gets other results"));
  }

  @Test
  void shouldNotShareTheKeyOfAWindowBetweenMeanings() {
    // given
    String rule = "rule %s { when seen[xs[n]].count > 0  emit \"t\" {} }";
    catalog.done(dsl("window seen { key id  over 1h }\n" + rule.formatted("old")));
    catalog.meaning = level7(true);

    // when
    catalog.done(dsl(rule.formatted("new")));

    // then
    Model model = catalog.service.reference().get().model();
    FactReads facts = new FactReads(model);
    assertEquals(
        List.of("seen[xs[n]]", "seen[xs[n]] (xs[n] from the end)"),
        model.rules().stream().flatMap(it -> facts.of(it).stream()).map(WindowRead::name).toList());
  }

  @Test
  void shouldWarnIfAnItemMayHaveLostItsMeaningWithItsName() {
    // given
    catalog.done(folder(text("a", 1)));
    catalog.meaning = level7(true);

    // when
    Done renamed = catalog.done(folder(text("b", 1)));

    // then
    assertTrue(warnings(renamed).getFirst().startsWith("rule 'b' gets other results"));
  }

  @Test
  void shouldRefuseAnAdoptionDuringTheUpgrade() {
    // given
    catalog.done(bundle(text("a", 1)));

    // when, then
    assertEquals(ProblemCode.UPGRADE_UNFINISHED.code(), catalog.refused(adopt()).code());
  }

  @Test
  void shouldActivateNothingBeforeTheMeaningIsKnown() throws Exception {
    // given
    catalog.done(bundle(text("old", 1)));
    catalog.meaning = level7(true);
    catalog.done(bundle(text("new", 1)));
    catalog.done(new CatalogChange.Disable(List.of("new")));
    catalog.done(new CatalogChange.Rollback(2));

    try (CatalogHarness follower = harness()) {
      follower.meaning = Optional.empty();
      List<byte[]> entries = catalog.group.entries;
      IntStream.range(0, entries.size())
          .forEach(i -> follower.machine.apply(i + 1, ByteBuffer.wrap(entries.get(i))));
      assertEquals(ProblemCode.CATALOG_UNAVAILABLE.code(), follower.refused(adopt()).code());
      assertFalse(follower.service.isActive());

      // when
      follower.meaning = level7(true);
      follower.service.followMeaning();

      // then
      await(follower.service::isActive);
      assertEquals(List.of("old"), matched(follower.service.reference().get().matcher()));
    }
  }

  @Test
  void shouldReadAllItemsAgainIfTheMeaningChanges() throws Exception {
    // given
    catalog.done(bundle(text("a", 1)));
    InheritedMeaning level8 = new InheritedMeaning(Meaning.LEVEL_8, Meaning.LEVEL_7, false);

    // when
    catalog.meaning = Optional.of(level8);
    catalog.done(bundle("constants: {A: 1}"));

    // then
    assertEquals(List.of(), matched());
  }

  @Test
  void shouldReadDatesInUtcUntilTheUpgradeIsFinished() throws Exception {
    // given
    String items =
        """
        const DAY = date("2027-03-05", "-05:00")
        rule thursday { when weekday("2027-03-05", "-05:00") == 4  emit "t" }
        workflow w { task a: core.noop { day: DAY } }
        """;
    catalog.meaning =
        Optional.of(new InheritedMeaning(Meaning.CURRENT, Meaning.CURRENT, true, true));
    catalog.done(dsl(items));
    catalog.done(dsl(items + "rule friday { when DAY == \"2027-03-05\"  emit \"t\" }"));
    List<String> before = matched();
    var definition = catalog.service.reference().get().workflows().get("w");

    // when
    catalog.meaning = Optional.of(InheritedMeaning.NONE);
    catalog.done(bundle("workflows: [{id: other, tasks: [{id: a, task: core.noop}]}]"));

    // then
    assertEquals(List.of("thursday"), before);
    assertEquals(List.of("friday"), matched());
    assertEquals(1, definition.version());
    assertEquals(definition.json(), catalog.service.reference().get().workflows().get("w").json());
  }

  @Test
  void shouldKeepTheMeaningOfAnItemInAProposal() {
    // given
    CatalogItem plain = new CatalogItem(rule("a"), 0, "api", 1, 0, "{}");
    CatalogItem own =
        new CatalogItem(rule("c"), 0, "api", 1, 0, "{}").with(Optional.of(Meaning.CURRENT));
    ProposedEdits edits =
        new ProposedEdits(
            List.of(
                new ProposedEdits.Edit(plain.key(), 1, Optional.of(plain)),
                new ProposedEdits.Edit(rule("b"), 1, Optional.empty()),
                new ProposedEdits.Edit(own.key(), 1, Optional.of(own))));

    // when, then
    assertEquals(edits, ProposedEdits.decode(edits.encode()));
  }

  @Test
  void shouldTellTheEngineTheMeaningOfANewWorkflow() {
    // given
    catalog.done(bundle("workflows: [{id: old, tasks: [{id: a, task: core.noop}]}]"));
    catalog.meaning = level7(true);

    // when
    catalog.done(bundle("workflows: [{id: new, tasks: [{id: a, task: core.noop}]}]"));

    // then
    var workflows = catalog.service.reference().get().workflows();
    assertEquals(Optional.empty(), workflows.get("old").meaning());
    assertEquals(Optional.of(Meaning.CURRENT), workflows.get("new").meaning());
    assertTrue(workflows.get("new").json().startsWith("{"));
  }

  private static CatalogHarness harness() {
    return new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));
  }

  private static Optional<InheritedMeaning> level7(boolean isFinal) {
    return Optional.of(new InheritedMeaning(Meaning.LEVEL_7, Meaning.LEVEL_7, isFinal));
  }

  private static CatalogChange dsl(String text) {
    return new CatalogChange.Bundle(
        List.of(CatalogHarness.source("a.distric", text)), false, OptionalLong.empty());
  }

  private static CatalogChange adopt(ItemKey... items) {
    return new CatalogChange.Adopt(List.of(items), false, OptionalLong.empty());
  }

  private static String text(String id, int limit) {
    return "rules: [{id: %s, when: {expr: 'xs[n] > %d'}, actions: [{emit: t}]}]"
        .formatted(id, limit);
  }

  private static List<String> warnings(Done done) {
    return done.warnings().stream()
        .filter(it -> it.code().equals("R820"))
        .map(Diagnostic::message)
        .toList();
  }

  private List<String> matched() throws Exception {
    return matched(catalog.service.reference().get().matcher());
  }

  private static List<String> matched(Matcher matcher) throws Exception {
    byte[] json = "{\"xs\": [1, 2, 3], \"n\": -1}".getBytes(StandardCharsets.UTF_8);
    MessageView view = matcher.newView();
    view.readJson(json, 0, json.length, 0, null);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    return IntStream.range(0, matches.size()).mapToObj(matches::ruleId).sorted().toList();
  }
}
