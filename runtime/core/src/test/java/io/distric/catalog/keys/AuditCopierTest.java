package io.distric.catalog.keys;

import static io.distric.catalog.CatalogHarness.AUTHOR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.AccessState;
import io.distric.access.AuditRecord;
import io.distric.access.CopyPosition;
import io.distric.access.KeyScope;
import io.distric.access.NamespaceInfo;
import io.distric.access.Role;
import io.distric.access.Token;
import io.distric.access.TokenChange;
import io.distric.access.TokenChange.CopyRecords;
import io.distric.access.TokenChange.CreateNamespace;
import io.distric.access.TokenChange.DeleteNamespace;
import io.distric.access.UncopiedRecords;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.FakeLanguage;
import io.distric.job.Jobs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AuditCopierTest {

  private final CatalogHarness ofCluster = new CatalogHarness(new FakeLanguage());
  private final CatalogHarness ofPay = new CatalogHarness(new FakeLanguage());
  private final AccessService cluster = ofCluster.service.access();
  private final AccessService own = ofPay.service.access();
  private final NamespaceAccess pay = new NamespaceAccess(cluster, "pay", "1", own);

  @BeforeEach
  void create() throws InterruptedException {
    NamespaceInfo info =
        new NamespaceInfo("pay", "1", List.of("n1"), List.of(), NamespaceInfo.State.READY, 4, 0, 0);
    cluster.change(AUTHOR, "create namespace pay", new CreateNamespace(info));
  }

  @AfterEach
  void close() {
    ofPay.close();
    ofCluster.close();
  }

  @Test
  void shouldCopyEachRecordOnceWhenTwoNodesCopy() throws Exception {
    // given
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 120; i++) {
      own.record(AUTHOR, "cancel instance " + i);
      expected.add("in namespace pay: cancel instance " + i);
    }

    // when
    try (Jobs _ = copy(pay);
        Jobs _ = copy(pay)) {
      awaitCopies(pay);
    }

    // then
    assertEquals(expected, copies().stream().map(AuditRecord::what).toList());
    assertEquals(own.state().lastHash(), copies().getLast().root());
    assertTrue(cluster.state().audit().stream().allMatch(AuditRecord::isIntact));
  }

  @Test
  void shouldRecordAKeyOnceInBothLogsAndKeepTheKindOfRecords() throws Exception {
    // given
    Token token =
        new Token(
            "k", "ci", Set.of(Role.CLIENT), "hash", 1, "", 0, 0, Set.of(), KeyScope.NONE, "1");
    pay.changeKey(AUTHOR, "pay", "create key k", new TokenChange.Create(token));
    ofPay.done(CatalogHarness.bundle("rule a 1"));
    own.record(AUTHOR, "pause workflow a, catalog version 1: create key ");

    // when
    try (Jobs _ = copy(pay)) {
      awaitCopies(pay);
    }

    // then
    List<AuditRecord.Kind> kinds =
        List.of(AuditRecord.Kind.KEYS, AuditRecord.Kind.CATALOG, AuditRecord.Kind.ACTION);
    assertEquals(kinds, own.state().audit().stream().map(AuditRecord::kind).toList());
    assertEquals(kinds, copies().stream().map(AuditRecord::kind).toList());
    assertEquals(
        List.of("pay", "pay", "pay"), copies().stream().map(AuditRecord::namespace).toList());
  }

  @Test
  void shouldCopyTheLastRecordsOfADeletedNamespace() throws Exception {
    // given
    own.record(AUTHOR, "discard dead letters");
    cluster.change(AUTHOR, "delete namespace pay", new DeleteNamespace("1"));

    // when
    copy(pay).close();

    // then
    assertEquals(
        List.of("in namespace pay: discard dead letters"),
        copies().stream().map(AuditRecord::what).toList());
  }

  @Test
  void shouldContinueWithTheNewRecordsOfARestoredNamespace() throws Exception {
    try (CatalogHarness restored = new CatalogHarness(new FakeLanguage())) {
      // given
      NamespaceAccess again = new NamespaceAccess(cluster, "pay", "1", restored.service.access());
      own.record(AUTHOR, "in the backup");
      again.own().record(AUTHOR, "in the backup");
      own.record(AUTHOR, "lost");
      try (Jobs _ = copy(pay)) {
        awaitCopies(pay);
      }
      restored.now.addAndGet(1);
      again.own().record(AUTHOR, "new");

      // when
      try (Jobs _ = copy(again)) {
        awaitCopies(again);
      }

      // then
      assertEquals(
          List.of(
              "in the backup",
              "lost",
              "its audit log was restored from a backup, and continues with record 2",
              "new"),
          copies().stream().map(record -> record.what().split(": ", 2)[1]).toList());
    }
  }

  @Test
  void shouldSayWhichRecordsWereDroppedBeforeTheirCopy() {
    // given
    AccessState full =
        AccessState.EMPTY.with(new AuditRecord(9, 0, "", 1, "ann", "pause", "", "", "h9"));

    // when
    UncopiedRecords next = UncopiedRecords.of(full, new CopyPosition("pay", 3, "h3", 1));

    // then
    assertEquals("its audit log dropped the records 4 to 8 before they were copied", next.remark());
    assertEquals(full.audit(), next.records());
  }

  @Test
  void shouldKeepTheActionsOfTheClusterWhenANamespaceFillsTheLog() {
    // given
    AccessState state = cluster.state();
    List<AuditRecord> log = new ArrayList<>(state.audit());
    while (log.size() < AccessState.AUDIT_MAX) {
      log.add(new AuditRecord(log.size() + 1, 0, "", 1, "", "in namespace pay: pause", "", "", ""));
    }
    AccessState full =
        new AccessState(
            state.tokens(),
            log,
            state.approvals(),
            state.logins(),
            // Before the upgrade, records leave the newest ones without waiting in a page.
            state.archive().withPages(0, List.of()),
            state.namespaceList(),
            state.revocations());

    // when
    AccessState later = full.with(new CopyRecords("1", "", log.subList(1, 4), ""));

    // then
    assertEquals(
        List.of("create namespace pay"),
        later.archive().records().stream().map(AuditRecord::what).toList());
    assertEquals(4, later.audit().getFirst().number());
  }

  private static Jobs copy(NamespaceAccess of) {
    Jobs jobs = new Jobs();
    AuditCopier.start(of, jobs);
    return jobs;
  }

  private void awaitCopies(NamespaceAccess of) throws InterruptedException {
    CatalogHarness.await(
        () ->
            cluster.state().namespaceList().copied().values().stream()
                .anyMatch(position -> position.hash().equals(of.own().state().lastHash())));
  }

  private List<AuditRecord> copies() {
    return cluster.state().audit().stream().filter(AuditRecord::isOfNamespace).toList();
  }
}
