package io.distric.catalog;

import static io.distric.catalog.CatalogHarness.AUTHOR;
import static io.distric.catalog.CatalogHarness.rule;
import static io.distric.catalog.CatalogHarness.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.ReviewStep;
import io.distric.api.Problem;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.catalog.item.DslLanguage;
import io.distric.catalog.item.InheritedMeaning;
import io.distric.catalog.log.Author;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the engine level of a catalog, and which mistakes refuse a change. */
final class CatalogUpgradeTest {

  private static final String WORKFLOW = "workflow w { task t: core.noop }\n";

  /** Has the mistake R335. */
  private static final String OLD = WORKFLOW + "schedule s \"0 10 1 1 1\" zone \"UTC\" run w\n";

  /** Has a form of level 13. */
  private static final String CORRECTED = OLD.strip() + " with { days: \"both\" }\n";

  /** Has the mistake R378. */
  private static final String SAME_KEY =
      "rule r { when kind == \"one\"  run w with { key: \"k\", on_running: \"skip\" } }\n";

  private final CatalogHarness harness =
      new CatalogHarness(new DslLanguage(NodeConfig.defaults().ingest(), Dialects.NONE));

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldBeginAtTheLevelOfThePartitionsAndRefuseMistakes() {
    assertError("R335", harness.refused(apply(OLD)));
    assertError("R335", harness.refused(folder(OLD)));
    harness.done(apply(CORRECTED));
    assertTrue(isUpgraded());
  }

  @Test
  void shouldOnlyWarnOfMistakesAndRefuseNewFormsBeforeTheUpgrade() {
    // given
    Done stored = storeBeforeUpgrade(apply(OLD));

    // when, then
    assertTrue(stored.warnings().stream().map(Diagnostic::code).anyMatch("R335"::equals));
    assertError("R821", harness.refused(apply(CORRECTED)));
    harness.done(apply(OLD + SAME_KEY));
    assertFalse(isUpgraded());
  }

  @Test
  void shouldRaiseTheLevelAndApplyTheFilesInOneVersion() throws Exception {
    // given
    storeBeforeUpgrade(apply(OLD + SAME_KEY));
    assertEquals(List.of("rule/r", "schedule/s"), listed(CatalogChange.Upgrade.PLAIN));
    assertEquals(List.of("rule/r"), listed(upgrade(CORRECTED)));
    assertTrue(harness.refused(upgrade(CORRECTED)).detail().contains("accepted: rule/r."));
    assertEquals(1, harness.version());

    // when
    harness.done(upgrade(CORRECTED, "rule/r"));

    // then
    assertEquals(2, harness.version());
    assertTrue(isUpgraded());
    assertTrue(
        StoredCatalog.compile(CatalogHarness.restored(harness.machine), InheritedMeaning.NONE)
            .upgraded());
    assertEquals(2, harness.done(upgrade(CORRECTED)).catalogVersion());
  }

  @Test
  void shouldListWhatNeedsMessagesWhileTheCatalogHasNoRule() {
    // given
    String items =
        """
        endpoint hook { verify bearer(secret("t")) }
        workflow tell { task t: message.send { message: { type: "done" } } }
        """;
    storeBeforeUpgrade(apply(WORKFLOW + items));

    // when, then
    assertEquals(
        List.of("endpoint/hook", "workflow/tell"), lackingARule(CatalogChange.Upgrade.PLAIN));
    assertEquals(List.of(), lackingARule(upgrade("rule idle { enabled false  emit \"idle\" }")));
  }

  @Test
  void shouldNotOvertakeThePartitions() {
    storeBeforeUpgrade(apply(OLD));
    harness.level = 12;
    assertTrue(harness.refused(upgrade(CORRECTED)).detail().contains("old engine level"));
  }

  @Test
  void shouldRefuseAMistakeThatTheCorrectedFilesAdd() {
    storeBeforeUpgrade(apply(OLD));
    assertError("R378", harness.refused(upgrade(CORRECTED + SAME_KEY, "r")));
  }

  @Test
  void shouldLetOldMistakesBlockOnlyEditsOfTheirItems() {
    // given
    storeBeforeUpgrade(apply(OLD + SAME_KEY));
    harness.done(upgrade("", "r", "s"));

    // when, then
    assertEquals(2, harness.done(apply(OLD + SAME_KEY)).catalogVersion());
    harness.done(apply(OLD + SAME_KEY + "workflow other { task t: core.noop }"));
    assertError("R378", harness.refused(apply(OLD + SAME_KEY.replace("one", "two"))));
    harness.done(new CatalogChange.Disable(List.of("r")));
    harness.done(apply(SAME_KEY));
    harness.done(CatalogHarness.delete(rule("r")));
    harness.done(new CatalogChange.Rollback(1));
    assertTrue(isUpgraded());
  }

  @Test
  void shouldRefuseAChangeThatCausesAMistakeInAnotherItem() {
    // given
    String workflow =
        "workflow w { key input.id with { on_running: \"skip\" }  wait a: signal(\"paid\") }\n";
    String rules =
        """
        rule start { when n == 1  run w { id: id } }
        rule pay { when n == 2  signal w.paid with { key: id } }
        """;
    harness.done(apply(workflow + rules));

    // when, then
    assertError("R341", harness.refused(apply(workflow.replace("paid", "settled"))));
    assertError("R341", harness.refused(apply(workflow.replace("paid", "settled") + rules)));
  }

  @Test
  void shouldStoreAnIntentionWithTheUpgrade() {
    // given
    storeBeforeUpgrade(apply(WORKFLOW + SAME_KEY));
    String intended = WORKFLOW + "// intended: R378\n" + SAME_KEY;

    // when, then
    assertEquals(1, harness.done(apply(intended)).catalogVersion());
    assertEquals(1, harness.done(upgrade(intended)).changes().size());
    assertEquals(List.of(), listed(CatalogChange.Upgrade.PLAIN));
  }

  @Test
  void shouldCorrectTheItemsOfAWatchedFolder() {
    // given
    String comment = "// Does nothing.\n";
    storeBeforeUpgrade(folder(comment + OLD));
    String more = CORRECTED + "workflow added { task t: core.noop }";

    // when
    Done done = harness.done(upgrade(more));

    // then: the folder neither undoes the correction, nor stores it again
    assertEquals(2, done.changes().size());
    assertEquals(2, harness.done(folder(comment + OLD)).catalogVersion());
    assertEquals(List.of(), harness.done(folder(comment + more)).changes());
  }

  @Test
  void shouldWaitForTheSecondPerson() throws Exception {
    // given
    storeBeforeUpgrade(apply(OLD));
    harness.service.access().review(AUTHOR, new ReviewStep.Require());
    assertInstanceOf(CatalogOutcome.Waiting.class, harness.apply(upgrade(CORRECTED)));
    assertFalse(isUpgraded());

    // when
    CatalogOutcome approved =
        harness
            .service
            .apply(new CatalogChange.Approve(1, ""), new Author("second", ""), false)
            .get();

    // then
    assertEquals(2, assertInstanceOf(Done.class, approved).catalogVersion());
    assertTrue(isUpgraded());
  }

  @Test
  void shouldJudgeADraftLikeAChange() {
    // given
    CatalogDrafts drafts = new CatalogDrafts(NodeConfig.defaults().ingest(), Dialects.NONE);
    SourceText edited = source("a.distric", SAME_KEY.replace("one", "two"));
    storeBeforeUpgrade(apply(WORKFLOW + SAME_KEY));
    assertInstanceOf(CatalogDraft.Compiled.class, drafts.over(active(), edited));

    // when
    harness.done(upgrade("", "r"));

    // then
    assertInstanceOf(CatalogDraft.Invalid.class, drafts.over(active(), edited));
    assertInstanceOf(
        CatalogDraft.Compiled.class, drafts.over(active(), source("a.distric", SAME_KEY)));
  }

  private Done storeBeforeUpgrade(CatalogChange change) {
    harness.level = 12;
    Done done = harness.done(change);
    harness.level = 13;
    return done;
  }

  private ActiveCatalog active() {
    return harness.service.reference().get();
  }

  private boolean isUpgraded() {
    return active().upgraded();
  }

  private List<String> listed(CatalogChange upgrade) {
    return assertInstanceOf(Done.class, harness.apply(upgrade, true)).entries().stream()
        .map(UpgradeEntry::name)
        .toList();
  }

  private List<String> lackingARule(CatalogChange upgrade) {
    return assertInstanceOf(Done.class, harness.apply(upgrade, true)).entries().stream()
        .filter(it -> it.message().contains("has no rule"))
        .map(UpgradeEntry::name)
        .toList();
  }

  private static void assertError(String code, Problem refusal) {
    assertTrue(
        refusal.diagnostics().stream()
            .anyMatch(it -> it.code().equals(code) && it.severity() == Severity.ERROR),
        refusal::toString);
  }

  private static CatalogChange apply(String text) {
    return new CatalogChange.Bundle(
        List.of(source("a.distric", text)), false, OptionalLong.empty());
  }

  private static CatalogChange folder(String text) {
    return new CatalogChange.Folder("rules", List.of(source("a.distric", text)));
  }

  private static CatalogChange upgrade(String text, String... accepted) {
    return new CatalogChange.Upgrade(List.of(source("a.distric", text)), Set.of(accepted), false);
  }
}
