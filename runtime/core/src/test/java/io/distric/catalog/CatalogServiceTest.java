package io.distric.catalog;

import static io.distric.catalog.CatalogHarness.bundle;
import static io.distric.catalog.CatalogHarness.delete;
import static io.distric.catalog.CatalogHarness.folder;
import static io.distric.catalog.CatalogHarness.put;
import static io.distric.catalog.CatalogHarness.rule;
import static io.distric.catalog.CatalogHarness.source;
import static io.distric.catalog.CatalogHarness.workflow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.change.CatalogOutcome.ChangeType;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.CatalogMachine;
import io.distric.replica.ReplicaGroup;
import io.distric.telemetry.Health;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CatalogServiceTest {

  private final FakeLanguage language = new FakeLanguage();
  private final CatalogHarness harness = new CatalogHarness(language);

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldActivateARuleBeforeItAnswers() {
    // when
    Done done = harness.done(put("a", "rule a first"));

    // then
    ActiveCatalog active = harness.service.reference().get();
    assertEquals(1, done.catalogVersion());
    assertEquals(1, active.version());
    assertEquals(1, active.matcher().size());
    assertEquals(new CatalogItem(rule("a"), 1, "api", 1_000, 1_000, "rule a first"), item("a"));
    assertEquals(ChangeType.CREATED, done.changes().getFirst().type());
    assertEquals("catalog.changed", harness.news.getFirst().type());
    assertTrue(text(harness.news.getFirst().data()).contains("\"catalog_version\":1"));
  }

  @Test
  void shouldRaiseOnlyTheVersionsOfChangedItems() {
    // given
    harness.done(bundle("rule a first\nrule b first"));
    harness.now.set(2_000);

    // when
    harness.done(bundle("rule a second\nrule b first"));

    // then
    assertEquals(new CatalogItem(rule("a"), 2, "api", 1_000, 2_000, "rule a second"), item("a"));
    assertEquals(1, item("b").version());
    assertEquals(2, harness.version());
  }

  @Test
  void shouldNotCreateAVersionForEqualContent() {
    // given
    harness.done(bundle("rule a first"));

    // when
    Done done = harness.done(bundle("rule   a   first".replaceAll(" +", " ")));

    // then
    assertEquals(1, done.catalogVersion());
    assertTrue(done.changes().isEmpty());
    assertEquals(1, harness.service.queries().versions().size());
  }

  @Test
  void shouldRefuseToCreateAnItemThatExists() {
    // given
    harness.done(put("a", "rule a first"));

    // when
    Problem problem =
        harness.refused(
            new CatalogChange.Put(
                new ItemKey(ItemKind.RULE, ""),
                source("body.json", "rule a other"),
                true,
                OptionalLong.empty()));

    // then
    assertEquals(409, problem.status());
    assertTrue(problem.detail().contains("rule 'a' exists as version 1"), problem.detail());
  }

  @Test
  void shouldRefuseAChangeOfAnUnexpectedVersion() {
    // given
    harness.done(put("a", "rule a first"));

    // when
    Problem problem =
        harness.refused(
            new CatalogChange.Put(
                rule("a"), source("b.json", "rule a other"), false, OptionalLong.of(7)));
    Problem missing = harness.refused(new CatalogChange.Delete(rule("z"), OptionalLong.of(1)));

    // then
    assertEquals(412, problem.status());
    assertEquals(404, missing.status());
  }

  @Test
  void shouldRefuseABodyThatDoesNotMatchThePath() {
    assertEquals(ProblemCode.ID_MISMATCH.code(), harness.refused(put("a", "rule b x")).code());
    assertEquals(
        ProblemCode.NOT_ONE_ITEM.code(), harness.refused(put("a", "rule a x\nrule b x")).code());
    assertEquals(ProblemCode.NOT_ONE_ITEM.code(), harness.refused(put("a", "workflow a x")).code());
  }

  @Test
  void shouldReportAllDiagnosticsAndChangeNothing() {
    // when
    Problem problem = harness.refused(bundle("rule a x\nrool b x\nrole c x"));

    // then
    assertEquals(422, problem.status());
    assertEquals(2, problem.diagnostics().size());
    assertEquals(
        "bundle.yaml:2:1: R101: 'rool' is no word of the language; write rule (and 1 more)",
        problem.detail());
    assertEquals(0, harness.version());
  }

  @Test
  void shouldNotDeleteAWorkflowThatARuleStarts() {
    // given
    harness.done(bundle("workflow w x\nrun a w"));

    // when
    Problem problem = harness.refused(delete(workflow("w")));

    // then
    assertEquals(409, problem.status());
    assertTrue(problem.detail().contains("first change or delete rule 'a'"), problem.detail());
    harness.done(delete(rule("a")));
    harness.done(delete(workflow("w")));
    assertNull(harness.find(workflow("w")));
  }

  @Test
  void shouldRefuseARuleThatStartsAMissingWorkflow() {
    // when
    Problem problem = harness.refused(put("a", "run a none"));

    // then
    assertEquals("R301", problem.diagnostics().getFirst().code());
    assertEquals("body.yaml", problem.diagnostics().getFirst().file());
  }

  @Test
  void shouldChangeNothingInADryRun() {
    // when
    CatalogOutcome outcome = harness.apply(bundle("rule a x"), true);

    // then
    assertEquals(1, ((Done) outcome).changes().size());
    assertEquals(0, harness.version());
    assertNull(harness.find(rule("a")));
  }

  @Test
  void shouldRestoreAnEarlierVersionAsANewOne() {
    // given
    harness.done(bundle("rule a first\nrule b first"));
    harness.done(bundle("rule a second"));
    harness.done(delete(rule("b")));

    // when
    Done done = harness.done(new CatalogChange.Rollback(1));

    // then
    assertEquals(4, done.catalogVersion());
    assertEquals("rule a first", item("a").content());
    assertEquals(3, item("a").version());
    assertEquals(2, item("b").version());
    assertEquals(2, harness.service.reference().get().matcher().size());
    assertEquals(404, harness.refused(new CatalogChange.Rollback(99)).status());
  }

  @Test
  void shouldGiveWorkflowsTheirOwnVersion() {
    // given
    harness.done(bundle("workflow w one\nrule a x"));
    harness.done(bundle("rule a y"));

    // when
    harness.done(bundle("workflow w two"));

    // then
    var definition = harness.service.reference().get().workflows().get("w");
    assertNotNull(definition);
    assertEquals(2, definition.version());
    assertEquals("workflow w two\n", text(definition.source()));
  }

  @Test
  void shouldNeverReuseTheVersionOfADeletedWorkflow() {
    // given
    harness.done(bundle("workflow w one"));
    harness.done(delete(workflow("w")));

    // when
    harness.done(bundle("workflow w two"));

    // then
    var definition = harness.service.reference().get().workflows().get("w");
    assertNotNull(definition);
    assertEquals(2, definition.version());
    assertEquals("workflow w two\n", text(definition.source()));
  }

  @Test
  void shouldKeepItemsThatABundleOmitsUnlessItPrunes() {
    // given
    harness.done(bundle("rule a x\nrule b x"));
    harness.done(folder("rule f x"));

    // when
    harness.done(
        new CatalogChange.Bundle(List.of(source("b.yaml", "rule b x")), true, OptionalLong.of(2)));

    // then
    assertNull(harness.find(rule("a")));
    assertNotNull(harness.find(rule("b")));
    assertNotNull(harness.find(rule("f")));
    Problem stale =
        harness.refused(
            new CatalogChange.Bundle(
                List.of(source("b.yaml", "rule b y")), false, OptionalLong.of(2)));
    assertEquals(412, stale.status());
  }

  @Test
  void shouldStoreWhenAVersionWasReplaced() {
    // given
    harness.done(put("a", "rule a first"));
    harness.now.set(5_000);
    harness.done(put("a", "rule a second"));

    // then
    ActiveCatalog active = harness.service.reference().get();
    assertEquals(OptionalLong.empty(), active.replacedAt(2));
    assertEquals(OptionalLong.of(5_000), active.replacedAt(1));
    assertEquals(OptionalLong.of(1_000), active.replacedAt(0));
    assertEquals(OptionalLong.of(0), active.replacedAt(-7));
  }

  @Test
  void shouldKeepTheOldMatcherAndBeUnreadyIfTheNewOneCannotBeCompiled() {
    // given
    harness.done(put("a", "rule a first"));
    Health health = new Health();
    health.register(CatalogService.CHECK, harness.service::health);
    CatalogMachine other = new CatalogMachine();
    FakeLanguage weak = new FakeLanguage();
    try (CatalogService service = harness.service(other, harness.group, weak)) {
      Health itsHealth = new Health();
      itsHealth.register(CatalogService.CHECK, service::health);
      service.caughtUp();
      CatalogHarness.await(() -> itsHealth.report().up());
      weak.compiles = false;

      // when
      harness.group.replay(other);

      // then
      CatalogHarness.await(() -> !itsHealth.report().up());
      assertEquals(0, service.reference().get().version());
      String detail = itsHealth.report().checks().getFirst().result().detail();
      assertTrue(detail.contains("version 1 cannot be activated"), detail);
    }
    assertTrue(health.report().up());
  }

  @Test
  void shouldCompileOnlyTheLastVersionOfAReplay() {
    // given
    for (int i = 0; i < 20; i++) {
      harness.done(put("a", "rule a title" + i));
    }
    CatalogMachine other = new CatalogMachine();
    FakeLanguage counting = new FakeLanguage();
    try (CatalogService service = harness.service(other, harness.group, counting)) {
      // when
      harness.group.replay(other);
      service.caughtUp();

      // then: later versions do not belong to the replay
      CatalogHarness.await(() -> service.reference().get().version() == 20);
      List<Long> compiled = List.copyOf(counting.compiled);
      assertEquals(List.of(0L, 20L), compiled.subList(0, 2));
      assertTrue(compiled.stream().skip(2).allMatch(version -> version == 21));
    }
  }

  @Test
  void shouldLoadALogThatWasReplayedBeforeTheServiceStarted() {
    // given
    harness.done(put("a", "rule a first"));
    CatalogMachine other = new CatalogMachine();
    harness.group.replay(other);
    other.leading(true, 1);

    // when
    try (CatalogService service = harness.service(other, harness.group, language)) {
      // then
      CatalogHarness.await(() -> service.reference().get().version() == 1);
    }
  }

  @Test
  void shouldCompileAChangeOnce() {
    // given
    int before = language.compiled.size();

    // when
    harness.done(put("a", "rule a first"));

    // then
    assertEquals(1, language.compiled.size() - before);
  }

  @Test
  void shouldReportWhetherTheLogAcceptedTheChange() {
    // when
    harness.group.failWith(() -> new ReplicaGroup.NotLeadingException("b leads"));
    Problem refused = harness.refused(put("a", "rule a first"));
    harness.group.failWith(() -> new ReplicaGroup.OutcomeUnknownException("lost", new Exception()));
    Problem unknown = harness.refused(put("a", "rule a first"));

    // then
    assertEquals(503, refused.status());
    assertFalse(refused.outcomeUnknown());
    assertTrue(unknown.outcomeUnknown());
  }

  @Test
  void shouldRefuseACatalogOverTheLimit() {
    // given
    try (CatalogHarness small =
        new CatalogHarness(language, Map.of("catalog.sourceBytesMax", "100"))) {
      // when
      Problem problem = small.refused(put("a", "rule a " + "x".repeat(200)));

      // then
      assertEquals(413, problem.status());
    }
  }

  @Test
  void shouldRefuseChangesBeforeTheLogIsReplayed() {
    // given
    CatalogMachine other = new CatalogMachine();
    try (CatalogService service = harness.service(other, new FakeGroup(other), language)) {
      // when
      CatalogOutcome outcome =
          service.apply(put("a", "rule a x"), CatalogHarness.AUTHOR, false).join();

      // then
      assertEquals(503, ((CatalogOutcome.Refused) outcome).problem().status());
    }
  }

  private CatalogItem item(String id) {
    CatalogItem item = harness.find(rule(id));
    assertNotNull(item);
    return item;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
