package io.distric.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Logins.Logout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LoginsTest {

  private static final long LATE = 1_000_000;

  @Test
  void shouldForgetLogoutsWhoseLoginsHaveExpired() {
    // given
    Logins logins = Logins.NONE.with(new Logout("anna", "a", 1, 10), 2);

    // when
    Logins later = logins.with(logout("ben", 5), 10);

    // then
    assertEquals(List.of(logout("ben", 5)), later.logouts());
  }

  @Test
  void shouldEndOnlyTheOlderLoginsOfAClientWithManyLogouts() {
    // given
    Logins logins = Logins.NONE;

    // when
    for (int i = 2; i <= 100; i++) {
      logins = logins.with(logout("anna", i), i);
    }

    // then
    assertTrue(logins.logouts().size() <= Logins.LOGOUTS_OF_CLIENT_MAX);
    for (int i = 1; i <= 100; i++) {
      assertTrue(logins.has(logout("anna", i)), "login " + i);
    }
    assertFalse(logins.has(logout("anna", 101)));
    assertFalse(logins.has(logout("ben", 1)));
  }

  @Test
  void shouldNotReviveALoginWhenTheListIsFull() {
    // given
    List<Logout> all =
        IntStream.rangeClosed(1, Logins.LOGOUTS_MAX).mapToObj(i -> logout("c" + i, i)).toList();

    // when
    Logins logins = new Logins(all, 0, Map.of()).with(logout("anna", 7), 8);

    // then
    assertEquals(Logins.LOGOUTS_MAX, logins.logouts().size());
    assertTrue(logins.has(all.getFirst()));
    assertFalse(logins.has(logout("ben", 2)));
  }

  @Test
  void shouldKeepTheNamesOfPeopleFromOtherClients() {
    // given
    String id = People.id("https://id.example", "maria");

    // when, then
    assertTrue(Client.isReserved(id) && Client.isReserved(People.who(id, "Maria")));
    assertFalse(Client.isReserved("spiffe://example.com/people/maria"));
    assertFalse(People.same("maria", People.who(id, "maria")));
    assertFalse(People.visibleName("a\nb").contains("\n"));
  }

  private static Logout logout(String client, long beganAt) {
    return new Logout(client, "login-" + beganAt, beganAt, LATE);
  }

  @Test
  void shouldEndOnlyLoginsOfTheNamespaceThatLogsOutTooOften() {
    // given
    Logins logins = Logins.NONE;

    // when
    for (int i = 0; i <= Logins.LOGOUTS_MAX; i++) {
      logins = logins.with(ofKey("pay", "c" + i % 400, "id" + i, 10), 20);
    }

    // then
    assertTrue(logins.logouts().size() <= Logins.LOGOUTS_OF_NAMESPACE_MAX);
    assertTrue(logins.has(ofKey("pay", "c0", "id0", 10)));
    assertFalse(logins.has(ofKey("pay", "c0", "later", 11)));
    assertFalse(logins.has(ofKey("pay2", "c0", "open", 5)));
    assertFalse(logins.has(ofKey("default", "c0", "open", 5)));
  }

  private static Logins.Logout ofKey(String namespace, String client, String login, long beganAt) {
    Token key =
        new Token("k", client, Set.of(Role.VIEWER), "", 0, "", 0, 0, Set.of(), KeyScope.NONE, "");
    return Logins.Logout.of(Client.withKey(key, namespace), login, beganAt, 1_000);
  }
}
