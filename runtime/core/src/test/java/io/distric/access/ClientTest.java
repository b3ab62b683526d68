package io.distric.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.SenderRoles;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ClientTest {

  @Test
  void shouldHaveOnlyTheRolesOfOneNamespace() {
    // given
    Client maria = person("viewer", "finance", "pay/author", "pay/risk", "pay2/client");

    // when, then
    assertEquals(List.of("viewer", "finance"), maria.in("default").roleWords());
    assertEquals(List.of("author", "risk"), maria.in("pay").roleWords());
    assertEquals(List.of("client"), maria.in("pay").in("pay2").roleWords());
    assertEquals("DC-5461", refusal(maria.in("pay3")));
    assertEquals(List.of(), maria.in("pay3").roleWords());
  }

  @Test
  void shouldGetItsOnlyNamespaceOrDefault() {
    assertEquals("pay", person("pay/viewer", "finance", "pay2/risk").home());
    assertEquals("default", person("pay/viewer", "pay2/viewer").home());
    assertEquals("default", person("default/viewer", "pay/viewer").home());
    assertEquals("DC-5461", refusal(person("pay/viewer", "pay2/viewer").in("default")));
    assertEquals("DC-5016", refusal(person().in("default")));
  }

  @Test
  void shouldLetOnlyAnAdminOfDefaultIntoAllNamespaces() {
    assertEquals(List.of("admin"), person("admin", "finance").in("pay").roleWords());
    assertTrue(person("admin").in("pay").administersCluster());
    assertFalse(person("pay/admin").in("pay").administersCluster());
    assertEquals("DC-5461", refusal(person("pay/admin").in("pay").in("default")));
  }

  @Test
  void shouldStayUnidentifiedInEachNamespace() {
    assertTrue(
        person("pay/approver", SenderRoles.UNIDENTIFIED)
            .in("pay")
            .namedRoles()
            .contains(SenderRoles.UNIDENTIFIED));
  }

  @Test
  void shouldKeepItsRolesInACookie() {
    Client maria = person("viewer", "pay/author", "pay/risk");

    assertEquals(maria, person(maria.grantedRoles().toArray(String[]::new)));
  }

  @Test
  void shouldKeepOnlyTheRolesThatWorkWithoutData() {
    // when
    Client person = person("admin", "client", "operator", "finance", "viewer:hide-data");

    // then
    assertTrue(person.hidesData());
    assertEquals(List.of("viewer", "operator", "finance"), person.roleWords());
    assertFalse(person.administersCluster());
    assertEquals(person, person(person.grantedRoles().toArray(String[]::new)));
  }

  @Test
  void shouldHideDataOnlyInTheNamespaceOfTheOption() {
    // when
    Client person = person("viewer", "pay/viewer:hide-data", "pay/admin", "shop/viewer");
    Client inPay = person.in("pay");

    // then
    assertFalse(person.hidesData());
    assertEquals(List.of("viewer"), inPay.roleWords());
    assertTrue(inPay.hidesData());
    assertFalse(inPay.in("shop").hidesData());
    assertTrue(inPay.in("shop").in("pay").hidesData());
    assertEquals(List.of("viewer"), person("admin", "pay/viewer:hide-data").in("pay").roleWords());
    assertFalse(GrantedRole.of("admin:hide-data").isValid());
  }

  private static Client person(String... roles) {
    return Client.person(People.id("issuer", "maria"), "Maria", List.of(roles), "");
  }

  private static String refusal(Client client) {
    return Objects.requireNonNull(client.refusal(Role.all())).code();
  }
}
