package io.distric.catalog.keys;

import static io.distric.catalog.CatalogHarness.AUTHOR;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.access.KeyScope;
import io.distric.access.NamespaceInfo;
import io.distric.access.NamespaceList;
import io.distric.access.Role;
import io.distric.access.Sha256;
import io.distric.access.Token;
import io.distric.access.TokenChange;
import io.distric.access.TokenChange.CreateNamespace;
import io.distric.access.TokenChange.DeleteNamespace;
import io.distric.access.TokenChange.LimitNamespace;
import io.distric.access.TokenChange.PlaceNamespace;
import io.distric.access.TokenChange.SettleNamespace;
import io.distric.api.Problem;
import io.distric.catalog.CatalogHarness;
import io.distric.catalog.FakeLanguage;
import io.distric.catalog.log.CatalogMachine;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The log of the catalog decides about namespaces and their keys. */
final class NamespaceChangesTest {

  private final CatalogHarness harness = new CatalogHarness(new FakeLanguage());
  private final AccessService access = harness.service.access();

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void shouldRefuseTakenAndInvalidNamesWithoutARecord() throws Exception {
    // given
    create("pay", "1", 4, "n1");

    // when, then
    for (String name : List.of("pay", "default", "Pay", "a/b", "", "a".repeat(41))) {
      assertEquals("DC-5462", create(name, "2", 4, "n1"), name);
    }
    assertEquals("DC-5462", create("pay2", "1", 4, "n1"));
    assertEquals("DC-5462", create("pay2", "2", 4));
    assertEquals("DC-5462", create("pay2", "2", 4, "n1", "n1"));
    assertEquals("DC-5462", create("pay2", "2", 0, "n1"));
    assertEquals(1, access.state().audit().size());
  }

  @Test
  void shouldLimitTheNumberAndTheMemoryOfEachNode() throws Exception {
    // given
    for (int i = 0; i < NamespaceList.OF_NODE_MAX; i++) {
      assertEquals("", create("a" + i, "a" + i, 1, "n1"));
    }
    create("big", "big", 80, "n2");

    // when, then
    assertEquals("DC-5462", create("more", "more", 1, "n3", "n1"));
    assertEquals("DC-5462", change(new PlaceNamespace("a0", List.of("n2"))));
    assertEquals("DC-5462", change(new LimitNamespace("a0", 62, 0)));
    assertEquals("", change(new LimitNamespace("a0", 61, 0)));
    assertEquals("", change(new PlaceNamespace("big", List.of("n3"))));
    assertEquals("DC-5462", create("more", "more", 1, "n2"), "a leaving holder still counts");
    assertEquals("", change(new SettleNamespace("big", List.of("n3"))));
    assertEquals("", create("more", "more", 1, "n2"));
  }

  @Test
  void shouldSettleOnlyTheLatestPlacement() throws Exception {
    // given
    create("pay", "1", 4, "n1", "n2");
    change(new PlaceNamespace("1", List.of("n2", "n3")));
    change(new PlaceNamespace("1", List.of("n1", "n4")));

    // when
    String late = change(new SettleNamespace("1", List.of("n2", "n3")));

    // then
    assertEquals("DC-5462", late);
    assertEquals(List.of("n2", "n3"), pay().leaving());
    assertEquals(NamespaceInfo.State.MOVING, pay().state());
    assertEquals("", change(new SettleNamespace("1", List.of("n4", "n1"))));
    assertEquals(List.of("n1", "n4"), pay().holders());
    assertEquals(NamespaceInfo.State.READY, pay().state());
  }

  @Test
  void shouldNeverAcceptAKeyForALaterNamespaceWithTheSameName() throws Exception {
    // given
    create("pay", "1", 4, "n1");
    change(key("old", "1"));
    change(key("plain", ""));
    assertEquals("pay", Objects.requireNonNull(access.client("old")).namespace());

    // when
    change(new DeleteNamespace("1"));
    create("pay", "2", 4, "n1");

    // then
    assertNull(access.client("old"));
    assertEquals("DC-5460", change(key("late", "1")));
    assertEquals("DC-5460", change(new DeleteNamespace("1")));
    assertEquals(
        List.of("plain"), access.state().tokens().values().stream().map(Token::id).toList());
  }

  @Test
  void shouldKeepNamespacesAndTheirKeysInSnapshots() throws Exception {
    // given
    create("pay", "1", 4, "n1", "n2");
    create("pay2", "2", 4, "n1");
    change(key("k", "1"));
    change(new PlaceNamespace("1", List.of("n3")));
    change(new LimitNamespace("1", 9, 100));
    change(new DeleteNamespace("2"));

    // when
    CatalogMachine restored = CatalogHarness.restored(harness.machine);

    // then
    assertEquals(access.state(), restored.access());
    assertArrayEquals(CatalogHarness.snapshot(harness.machine), CatalogHarness.snapshot(restored));
    assertEquals(
        new NamespaceInfo(
            "pay", "1", List.of("n3"), List.of("n1", "n2"), NamespaceInfo.State.MOVING, 9, 100, 7),
        pay());
  }

  @Test
  void shouldKeepThePartitionsOfANamespaceThroughAllChanges() throws Exception {
    // given
    NamespaceInfo plain =
        new NamespaceInfo("pay", "1", List.of("n1"), List.of(), NamespaceInfo.State.READY, 4, 0, 7);
    TokenChange creation = new CreateNamespace(plain.partitioned(List.of("id"), 4, 1));

    // when
    change(creation);
    change(new PlaceNamespace("1", List.of("n3")));
    change(new TokenChange.SettleNamespace("1", List.of("n3")));
    change(new LimitNamespace("1", 9, 100));
    change(new TokenChange.RestoreNamespace("1", "2", "n1"));

    // then
    assertEquals(
        List.of("2", 4, List.of("id")),
        List.of(pay().id(), pay().partitionsIn(1), pay().partitionBy()));
    assertEquals(access.state(), CatalogHarness.restored(harness.machine).access());
  }

  @Test
  void shouldTellAnIdThatARestoreReplacedFromADeletedOne() throws Exception {
    // given
    create("pay", "1", 4, "n1");
    change(new DeleteNamespace("1"));
    create("pay", "2", 4, "n1");

    // when
    change(new TokenChange.RestoreNamespace("2", "3", "n1"));

    // then
    assertEquals("3", pay().id());
    assertEquals(Set.of("2"), access.state().namespaceList().replaced());
  }

  private NamespaceInfo pay() {
    return Objects.requireNonNull(access.state().namespaces().get("pay"));
  }

  private static TokenChange key(String key, String namespaceId) {
    return new TokenChange.Create(
        new Token(
            key,
            "ci",
            Set.of(Role.ADMIN),
            Sha256.hex(key),
            1,
            "",
            0,
            0,
            Set.of(),
            KeyScope.NONE,
            namespaceId));
  }

  private String create(String name, String id, int percent, String... nodes)
      throws InterruptedException {
    return change(
        new CreateNamespace(
            new NamespaceInfo(
                name, id, List.of(nodes), List.of(), NamespaceInfo.State.CREATING, percent, 0, 7)));
  }

  /** Returns the code of the refusal, or an empty text. */
  private String change(TokenChange change) throws InterruptedException {
    return access.change(AUTHOR, "change", change).map(Problem::code).orElse("");
  }
}
