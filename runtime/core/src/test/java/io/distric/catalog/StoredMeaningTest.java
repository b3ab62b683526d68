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
import org.junit.jupiter.api.Test;

/** The rules of these tests match only with the meaning of level 7. */
final class StoredMeaningTest {

  private static final Optional<InheritedMeaning> LEVEL_7 =
      Optional.of(new InheritedMeaning(Meaning.LEVEL_7, Meaning.LEVEL_7));

  private static final String DMN =
      """
      <definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'
       xmlns:camunda='http://camunda.org/schema/1.0/dmn'><decision name='D'><decisionTable>
      <input><inputExpression typeRef='string'><text>country</text></inputExpression></input>
      <output><defaultOutputEntry><text>&quot;deny&quot;</text></defaultOutputEntry></output>
      <rule><inputEntry><text>&quot;COUNTRY&quot;</text></inputEntry>
      <outputEntry><text>&quot;allow&quot;</text></outputEntry></rule>
      </decisionTable></decision></definitions>
      """;

  private CatalogHarness catalog = harness();

  @AfterEach
  void close() {
    catalog.close();
  }

  @Test
  void shouldGiveTodaysMeaningOnlyToItemsFromAfterTheUpgrade() throws Exception {
    // given
    catalog.done(bundle(text("old", 1)));
    upgrade();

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
    upgrade();
    catalog.accepted(folder());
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
    upgrade();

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
        dsl(
            """
            const XS = [1, 2]
            const PICKED = XS[length(XS) - 3]
            workflow w { output { v: PICKED } }
            """));
    upgrade();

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
    upgrade();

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
    upgrade();

    // when
    Done renamed = catalog.done(folder(text("b", 1)));

    // then
    assertTrue(warnings(renamed).getFirst().startsWith("rule 'b' gets other results"));
  }

  @Test
  void shouldActivateNothingBeforeTheMeaningIsKnown() throws Exception {
    // given
    catalog.done(bundle(text("old", 1)));
    upgrade();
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
      follower.meaning = LEVEL_7;
      follower.service.followMeaning();

      // then
      await(follower.service::isActive);
      assertEquals(List.of("old"), matched(follower.service.reference().get().matcher()));
    }
  }

  @Test
  void shouldKeepTheDefaultOfADmnFileUntilItsDeclarationNamesTheEngine() throws Exception {
    // given
    catalog.level = 12;
    catalog.done(decision("DE", ""));
    upgrade();

    // when
    Done edited = catalog.done(decision("AT", ""));
    List<String> kept = matched();
    Done named = catalog.done(decision("AT", "engine \"camunda7\""));

    // then
    assertEquals(List.of("denied"), kept);
    assertTrue(warnings(edited).getFirst().endsWith("Camunda 7 ignores the default in 'D'"));
    assertEquals(List.of(), matched());
    assertEquals(List.of(), warnings(named));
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
                new ProposedEdits.Edit(own.key(), 1, Optional.of(own))),
            false);

    // when, then
    assertEquals(edits, ProposedEdits.decode(edits.encode()));
  }

  @Test
  void shouldTellTheEngineTheMeaningOfANewWorkflow() {
    // given
    catalog.done(bundle("workflows: [{id: old, tasks: [{id: a, task: core.noop}]}]"));
    upgrade();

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

  /** Opens the log again, as one that the release of level 7 has written. */
  private void upgrade() {
    catalog.close();
    List<byte[]> entries = catalog.group.entries;
    catalog = harness();
    catalog.meaning = LEVEL_7;
    entries.forEach(entry -> catalog.group.submit(entry).join());
    await(catalog.service::isActive);
  }

  private static CatalogChange decision(String allowed, String clause) {
    return dsl(
        """
        decision verdict from "a.dmn" {
          %s
          content "%s"
        }
        rule denied { when verdict == "deny"  emit "t" }
        """
            .formatted(clause, DMN.replace("COUNTRY", allowed).replace("\n", "")));
  }

  private static CatalogChange dsl(String text) {
    return new CatalogChange.Bundle(
        List.of(CatalogHarness.source("a.distric", text)), false, OptionalLong.empty());
  }

  private static CatalogChange adopt(ItemKey... items) {
    return new CatalogChange.Adopt(List.of(items), OptionalLong.empty());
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
