package io.distric.catalog.keys;

import static io.distric.catalog.CatalogHarness.AUTHOR;
import static io.distric.catalog.CatalogHarness.bundle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.AccessState;
import io.distric.access.AuditArchive;
import io.distric.access.AuditRecord;
import io.distric.access.Client;
import io.distric.access.KeyScope;
import io.distric.access.Logins.Logout;
import io.distric.access.Membership;
import io.distric.access.NamePatterns;
import io.distric.access.NamespaceList;
import io.distric.access.People;
import io.distric.access.Revocations;
import io.distric.access.Role;
import io.distric.access.Sha256;
import io.distric.access.Token;
import io.distric.access.TokenChange;
import io.distric.api.Problem;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.CatalogService;
import io.distric.catalog.FakeLanguage;
import io.distric.catalog.change.CatalogOutcome;
import io.distric.catalog.log.Author;
import io.distric.catalog.log.CatalogMachine;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class AccessServiceTest {

  private final CatalogHarness harness =
      new CatalogHarness(new FakeLanguage(), Map.of("catalog.versionsKept", "2"));
  private final AccessService access = harness.service.access();

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldIdentifyClientsUntilTheirKeysExpireOrAreRevoked() throws Exception {
    // given
    create("k1", "orders", 0);
    create("k2", "orders", 5_000);

    // when
    Client client = access.client("k1");
    harness.now.set(5_000);
    Client late = access.client("k2");
    access.change(AUTHOR, "revoke k1", new TokenChange.Revoke("id-k1"));

    // then
    assertEquals(new Client("orders", Set.of(Role.CLIENT)), client);
    assertNull(late);
    assertNull(access.client("k1"));
    assertNull(access.client("k3"));
  }

  @Test
  void shouldNotCheckKeysAgainstAnOutdatedSnapshotAfterARestart() throws Exception {
    // given
    create("old", "orders", 0);
    CatalogMachine restarted = CatalogHarness.restored(harness.machine);
    access.change(AUTHOR, "revoke old", new TokenChange.Revoke("id-old"));
    create("new", "orders", 0);
    try (CatalogService service = harness.service(restarted, harness.group, new FakeLanguage())) {

      // when
      Client revoked = service.access().client("old");
      Client replacement = service.access().client("new");
      harness.group.replay(restarted);
      restarted.leading(true, 2);

      // then
      assertEquals(Client.UNCHECKED, revoked);
      assertEquals(Client.UNCHECKED, replacement);
      assertEquals(503, replacement.refusal(Role.all()).status());
      assertNull(service.access().client("old"));
      assertEquals("orders", service.access().client("new").name());
    }
  }

  @Test
  void shouldKeepLogoutsAndNamesInSnapshotsButNotInTheAuditLog() throws Exception {
    // given
    Logout logout = new Logout("anna", "login-1", 1, Long.MAX_VALUE);
    Client person = Client.person(People.id("issuer", "m"), "Maria", List.of("viewer"), "");
    harness.now.set(60_000);

    // when
    access.logOut(logout);
    access.noteName(person);

    // then
    AccessState restored = CatalogHarness.restored(harness.machine).access();
    assertEquals(access.state(), restored);
    assertTrue(restored.logins().has(logout));
    assertEquals(person.who(), restored.logins().who(person.name()));
    assertEquals(List.of(), restored.audit());
  }

  @Test
  void shouldStoreNothingWhileTheEngineLevelIsTooLow() {
    // given
    harness.level = 11;
    harness.now.set(60_000);
    Client maria = Client.person(People.id("issuer", "m"), "Maria", List.of("viewer"), "");

    // when
    access.noteName(maria);
    CatalogOutcome early = harness.apply(bundle("rule a 1"), false);
    List<byte[]> entries = List.copyOf(harness.group.entries);
    harness.level = 12;

    // then
    assertInstanceOf(CatalogOutcome.Refused.class, early);
    assertEquals(List.of(), entries);
    assertEquals(1, harness.done(bundle("rule a 1")).catalogVersion());
  }

  @Test
  void shouldStoreTheLastUseAtMostOnceAnHour() throws Exception {
    // given
    create("k1", "orders", 0);
    long hour = Duration.ofHours(1).toMillis();

    // when
    harness.now.set(hour);
    access.client("k1");
    int entries = harness.group.entries.size();
    harness.now.set(2 * hour - 1);
    access.client("k1");

    // then
    assertEquals(hour, access.state().token("id-k1").orElseThrow().usedAt());
    assertEquals(entries, harness.group.entries.size());
  }

  @Test
  void shouldContinueTheHashChainOfOlderCatalogVersions() throws Exception {
    // given: versions that a release without the audit log has written
    try (CatalogHarness older = new CatalogHarness(new FakeLanguage())) {
      older.done(bundle("rule a 1"));
      older.done(bundle("rule a 2"));
      older.group.entries.forEach(entry -> harness.group.submit(withoutAudit(entry)).join());
    }
    boolean empty = access.state().isEmpty();

    // when
    access.record(AUTHOR, "cancel instance 2");
    harness.done(bundle("rule a 3"));
    harness.done(bundle("rule a 4"));

    // then
    List<AuditRecord> audit = access.state().audit();
    assertTrue(empty);
    assertEquals(List.of(1L, 2L, 0L, 3L, 4L), audit.stream().map(AuditRecord::version).toList());
    assertEquals(List.of(1L, 2L, 3L, 4L, 5L), audit.stream().map(AuditRecord::number).toList());
    assertEquals("", audit.getFirst().previous());
    for (int i = 0; i < audit.size(); i++) {
      assertTrue(audit.get(i).isIntact());
      assertTrue(i == 0 || audit.get(i).previous().equals(audit.get(i - 1).hash()));
    }
    assertEquals(audit.getLast().hash(), harness.service.queries().versions().getLast().hash());
    assertEquals(2, harness.service.queries().versions().size());
  }

  /** The second byte is the kind of an entry: 3 activates a version with a record, 2 without. */
  private static byte[] withoutAudit(byte[] entry) {
    byte[] older = entry.clone();
    older[1] = entry[1] == 3 ? 2 : entry[1];
    return older;
  }

  @Test
  @Tag("all")
  void shouldKeepRecordsThatActionsPushOutOfTheNewestOnes() throws Exception {
    // given
    harness.done(bundle("rule a 1"));
    access.change(AUTHOR, "revoke key 1 of client 'orders'", new TokenChange.Revoke("1"));
    List<AuditRecord> changes = access.state().audit();

    // when
    for (int i = 0; i < AccessState.AUDIT_MAX + 1000; i++) {
      access.record(AUTHOR, "requested: cancel instance " + i);
    }
    AccessState restored = CatalogHarness.restored(harness.machine).access();

    // then
    assertEquals(changes, restored.auditWithArchive().limit(changes.size()).toList());
    assertEquals(1, restored.archive().pages().size());
    assertEquals(restored.nextNumber() - 1, restored.auditWithArchive().count());
    assertEquals(access.state(), restored);
  }

  @Test
  void shouldArchiveNothingInALogThatHasNotOpenedItsArchive() throws Exception {
    // given
    access.change(AUTHOR, "revoke key 1 of client 'orders'", new TokenChange.Revoke("1"));
    AccessState state = access.state();
    List<AuditRecord> full = Collections.nCopies(AccessState.AUDIT_MAX, state.audit().getFirst());

    // when
    AccessState later =
        new AccessState(
                state.tokens(),
                full,
                state.approvals(),
                state.logins(),
                AuditArchive.CLOSED,
                NamespaceList.NONE,
                state.revocations())
            .recorded(1, "anna", "requested: drain coordinator n1", "");

    // then
    assertEquals(AuditArchive.CLOSED, later.archive());
    assertEquals(AccessState.AUDIT_MAX, later.audit().size());
  }

  @Test
  void shouldDetectChangedRecords() throws Exception {
    // given
    access.record(AUTHOR, "cancel instance 1");
    AuditRecord record = access.state().audit().getFirst();

    // when
    AuditRecord changed =
        new AuditRecord(1, 0, "", record.when(), "other", record.what(), "", "", record.hash());

    // then
    assertTrue(record.isIntact());
    assertFalse(changed.isIntact());
  }

  @Test
  void shouldRestoreKeysAndAuditLogFromASnapshot() throws Exception {
    // given
    harness.done(bundle("rule a 1"));
    create("k1", "orders", 7_000);

    // when
    CatalogMachine restored = CatalogHarness.restored(harness.machine);
    CatalogMachine replayed = new CatalogMachine();
    harness.group.replay(replayed);

    // then
    assertNotEquals(AccessState.EMPTY, access.state());
    assertEquals(access.state(), restored.access());
    assertEquals(access.state(), replayed.access());
  }

  @Test
  void shouldKeepRevocationsInSnapshots() throws Exception {
    // when
    assertEquals(Optional.empty(), revokeUntil(5));
    assertEquals(Optional.empty(), revokeUntil(3));

    // then
    AccessState restored = CatalogHarness.restored(harness.machine).access();
    assertEquals(Map.of("web1", 5L), restored.revocations().until());
    assertEquals(AuditRecord.Kind.KEYS, restored.audit().getLast().kind());
  }

  private Optional<Problem> revokeUntil(long time) throws InterruptedException {
    TokenChange change = new TokenChange.RevokeCertificates(new Revocations(Map.of("web1", time)));
    return access.change(AUTHOR, "revoke certificates of web1", change);
  }

  @Test
  void shouldStoreNamedRoles() throws Exception {
    // given
    Token token =
        new Token(
            "id",
            "maria",
            Set.of(Role.CLIENT),
            Sha256.hex("k"),
            1,
            "test",
            0,
            0,
            Set.of("finance"),
            KeyScope.NONE,
            "");
    Author author = new Author("test", "");
    AccessService access = harness.service.access();

    // when
    Optional<Problem> stored = access.change(author, "create", new TokenChange.Create(token));

    // then
    assertEquals(Optional.empty(), stored);
    assertEquals(Optional.of(token), access.state().token("id"));
  }

  @Test
  void shouldStoreAScope() throws Exception {
    // given
    KeyScope scope =
        new KeyScope(
            new NamePatterns(List.of("shop_*", "rate:1")),
            new NamePatterns(List.of("shop.*")),
            new NamePatterns(List.of("blocked")),
            new KeyScope.Rate(100, Duration.ofMinutes(1)),
            false);
    Token token =
        new Token(
            "id", "shop", Set.of(Role.CLIENT), Sha256.hex("k"), 1, "", 0, 0, Set.of(), scope, "");

    // when
    Optional<Problem> stored = access.change(AUTHOR, "create", new TokenChange.Create(token));

    // then
    assertEquals(Optional.empty(), stored);
    assertEquals(Optional.of(token), access.state().token("id"));
    assertEquals(
        new Client(
            "shop", Set.of(Role.CLIENT), Map.of(), Set.of(), "shop", "", scope, Membership.DEFAULT),
        access.client("k"));
    assertEquals(access.client("k"), access.clientWithKeyId("id"));
  }

  @Test
  void shouldStoreAKeyWithoutData() throws Exception {
    // given
    KeyScope scope = KeyScope.NONE.hidingData(true);
    Token token =
        new Token(
            "id", "help", Set.of(Role.VIEWER), Sha256.hex("k"), 1, "", 0, 0, Set.of(), scope, "");

    // when
    Optional<Problem> stored = access.change(AUTHOR, "create", new TokenChange.Create(token));

    // then
    assertEquals(Optional.empty(), stored);
    assertEquals(Optional.of(token), access.state().token("id"));
  }

  private Optional<Problem> create(String key, String client, long expiresAt)
      throws InterruptedException {
    Token token =
        new Token(
            "id-" + key,
            client,
            Set.of(Role.CLIENT),
            Sha256.hex(key),
            1,
            "test",
            expiresAt,
            0,
            Set.of(),
            KeyScope.NONE,
            "");
    return access.change(AUTHOR, "create " + key, new TokenChange.Create(token));
  }
}
