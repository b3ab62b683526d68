package io.distric.catalog;

import static io.distric.catalog.CatalogHarness.bundle;
import static io.distric.catalog.CatalogHarness.delete;
import static io.distric.catalog.CatalogHarness.folder;
import static io.distric.catalog.CatalogHarness.put;
import static io.distric.catalog.CatalogHarness.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.ReviewStep;
import io.distric.catalog.change.CatalogChange;
import io.distric.catalog.change.CatalogOutcome.Done;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.log.Author;
import io.distric.catalog.log.CatalogItems;
import io.distric.catalog.log.CatalogMachine;
import io.distric.catalog.log.CatalogVersion;
import io.distric.catalog.log.CatalogView;
import io.distric.catalog.log.ItemNotes;
import io.distric.catalog.log.Manifest;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that rollbacks of the catalog stay active, and how they number versions. */
class RollbackTest {

  private final CatalogHarness harness = new CatalogHarness(new FakeLanguage());

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldStayActiveUntilTheFileOfTheRuleChanges() {
    // given
    harness.done(folder("rule a good", "rule b x"));
    harness.done(folder("rule a bad", "rule b x"));
    harness.done(new CatalogChange.Rollback(1));

    // when
    Done other = harness.done(folder("rule a bad", "rule b y"));

    // then
    assertEquals("rule a good", content("a"));
    assertEquals("rule b y", content("b"));
    assertEquals("R507", other.warnings().getFirst().code());
    harness.done(folder("rule a better", "rule b y"));
    assertEquals("rule a better", content("a"));
    harness.done(folder("rule a bad", "rule b y"));
    assertEquals("rule a bad", content("a"));
  }

  @Test
  void shouldKeepSingleItemsOfAFolderRolledBack() {
    // given
    harness.done(folder("rule a good", "rule b x"));
    harness.done(folder("rule a bad", "rule b y", "rule c new"));
    List<ItemKey> items = List.of(new ItemKey(ItemKind.RULE, "a"), new ItemKey(ItemKind.RULE, "c"));

    // when
    harness.done(new CatalogChange.RollbackItems(1, items, OptionalLong.empty()));
    Done again = harness.done(folder("rule a bad", "rule b y", "rule c new"));

    // then
    assertEquals(List.of(), again.changes());
    assertEquals("rule a good", content("a"));
    assertEquals("rule b y", content("b"));
  }

  @Test
  void shouldProposeARollbackOfSingleItemsIfChangesNeedApproval() throws Exception {
    // given
    harness.done(folder("rule a good", "rule b x"));
    harness.done(folder("rule a bad", "rule b y"));
    harness.service.access().review(CatalogHarness.AUTHOR, new ReviewStep.Require());
    CatalogChange rollback =
        new CatalogChange.RollbackItems(1, List.of(rule("a")), OptionalLong.empty());

    // when
    harness.service.apply(rollback, new Author("somebody-else", ""), false).join();
    String waiting = content("a");
    harness.done(new CatalogChange.Approve(1, ""));
    harness.done(folder("rule a bad", "rule b y"));

    // then
    assertEquals("rule a bad", waiting);
    assertEquals("rule a good", content("a"));
    assertEquals("rule b y", content("b"));
  }

  @Test
  void shouldStayActiveAfterARestart() {
    // given
    harness.done(folder("rule a good\nrule gone x"));
    harness.done(folder("rule a bad\nrule new x"));
    harness.done(new CatalogChange.Rollback(1));
    CatalogMachine machine = new CatalogMachine();
    harness.group.replay(machine);
    FakeGroup log = new FakeGroup(machine);
    try (CatalogService restarted = harness.service(machine, log, new FakeLanguage())) {
      restarted.caughtUp();

      // when
      restarted.apply(folder("rule a bad\nrule new x"), CatalogHarness.AUTHOR, false).join();

      // then
      assertEquals(3, restarted.queries().catalogVersion());
      assertTrue(restarted.queries().find(rule("gone")).isPresent());
      assertFalse(restarted.queries().find(rule("new")).isPresent());
      restarted.apply(folder("rule a bad\nrule new y"), CatalogHarness.AUTHOR, false).join();
      assertTrue(restarted.queries().find(rule("new")).isPresent());
      assertEquals("rule a good", restarted.queries().find(rule("a")).orElseThrow().content());
    }
  }

  @Test
  void shouldFollowTheFilesAgainOnceTheyMatchTheRollback() {
    // given
    harness.done(folder("rule a good"));
    harness.done(folder("rule a bad"));
    harness.done(new CatalogChange.Rollback(1));
    harness.done(folder("rule a good"));

    // when
    harness.done(folder("rule a bad"));

    // then
    assertEquals("rule a bad", content("a"));
  }

  @Test
  void shouldRemoveARuleWhoseFileIsDeletedAfterARollback() {
    // given
    harness.done(folder("rule a good", "rule b x"));
    harness.done(folder("rule a bad", "rule b x"));
    harness.done(new CatalogChange.Rollback(1));

    // when
    harness.done(
        new CatalogChange.Folder("rules", List.of(CatalogHarness.source("f1.yaml", "rule b x"))));

    // then
    assertEquals("", content("a"));
  }

  @Test
  void shouldKeepTheTimeOfCreation() {
    // given
    harness.done(put("a", "rule a first"));
    harness.now.set(2_000);
    harness.done(delete(rule("a")));

    // when
    harness.done(new CatalogChange.Rollback(1));

    // then
    CatalogItem item = harness.service.queries().find(rule("a")).orElseThrow();
    assertEquals(1_000, item.createdAt());
    assertEquals(2_000, item.updatedAt());
    assertEquals(2, item.version());
  }

  /** Checks that each version number of a rule belongs to one content. */
  @Test
  void shouldNeverUseAVersionNumberTwice() {
    // given
    harness.done(put("a", "rule a one"));
    harness.done(put("a", "rule a two"));
    harness.done(delete(rule("a")));
    harness.done(new CatalogChange.Rollback(1));
    harness.done(delete(rule("a")));
    harness.done(put("a", "rule a three"));
    harness.done(new CatalogChange.Rollback(2));

    // when
    Set<Long> versions = new HashSet<>();
    CatalogView view = harness.machine.view();
    Set<String> named = new HashSet<>();
    for (CatalogVersion version : view.versions()) {
      new CatalogItems(view, view.manifest(version))
          .each(
              item -> {
                versions.add(item.version());
                named.add(item.version() + " " + item.content());
              });
    }

    // then
    assertEquals(Set.of(1L, 2L, 3L, 4L, 5L), versions);
    assertEquals(5, named.size(), named::toString);
  }

  @Test
  void shouldNotReuseVersionNumbersInACatalogOfAnOldRelease() {
    // given: a catalog of an old release without notes on deleted items
    harness.done(put("a", "rule a one"));
    harness.done(put("a", "rule a two"));
    harness.done(delete(rule("a")));
    CatalogView view = harness.machine.view();
    Manifest old = new Manifest(view.manifest().chunks(), "", false);

    // when
    ItemNotes notes =
        ItemNotes.of(new CatalogView(view.versions(), view.blobs(), old, view.access()));

    // then
    assertEquals(4, notes.firstVersion(rule("a")));
    assertTrue(notes.toStore(false).isEmpty());
    assertTrue(notes.toStore(true).isPresent());
  }

  @Test
  void shouldNotReuseVersionNumbersOfVeryManyDeletedRules() {
    // given
    StringBuilder rules = new StringBuilder("rule a one\n");
    for (int i = 0; i < 10_001; i++) {
      rules.append("rule r").append(i).append(" x\n");
    }
    harness.done(bundle(rules.toString()));
    harness.done(put("a", "rule a two"));

    // when
    harness.accepted(new CatalogChange.Bundle(List.of(), true, OptionalLong.empty()));
    harness.done(put("a", "rule a three"));

    // then
    assertEquals(3, harness.service.queries().find(rule("a")).orElseThrow().version());
  }

  @Test
  void shouldRefuseToReplaceAVersionThatIsNotTheExpectedOne() {
    // given
    harness.done(put("a", "rule a one"));
    harness.done(put("a", "rule a two"));

    // then
    assertEquals(412, harness.refused(new CatalogChange.Rollback(1, OptionalLong.of(1))).status());
    harness.done(new CatalogChange.Rollback(1, OptionalLong.of(2)));
  }

  private String content(String id) {
    return harness.service.queries().find(rule(id)).map(CatalogItem::content).orElse("");
  }
}
