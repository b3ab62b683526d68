package io.distric.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.access.Tickets.Stream;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class TicketsTest {

  private static final String NODE_KEY = "dk_shared_by_all_coordinators";
  private static final Client HOLDER = new Client("dev", Role.all());
  private static final Map<String, String> ORDER = Map.of("message_id", "order 7");
  private static final long LATER = 1_000;

  private final AtomicLong now = new AtomicLong();
  private AccessState access =
      AccessState.EMPTY.with(
          new TokenChange.Create(
              new Token(
                  "a1",
                  "shop",
                  Set.of(Role.CLIENT, Role.VIEWER),
                  Sha256.hex("dk_a1_x"),
                  0,
                  "",
                  0,
                  0,
                  Set.of(),
                  KeyScope.NONE,
                  "")));

  @Test
  void shouldOpenStreamsAtEachCoordinator() {
    // given
    String ticket = ticket("dk_a1_x", Stream.EVENTS);

    // when
    Client client = node(NODE_KEY).client(ticket, Stream.EVENTS, false);

    // then
    assertEquals(new Client("shop", Set.of(Role.VIEWER), ORDER), client);
    assertNull(node("dk_of_another_cluster").client(ticket, Stream.EVENTS, false));
  }

  @Test
  void shouldOpenOnlyOneStreamForOneMinute() {
    // given
    String ticket = ticket(NODE_KEY, Stream.MESSAGES);

    // when
    Client client = node(NODE_KEY).client(ticket, Stream.MESSAGES, false);
    Client other = node(NODE_KEY).client(ticket, Stream.EVENTS, false);
    now.set(LATER);
    Client late = node(NODE_KEY).client(ticket, Stream.MESSAGES, false);

    // then
    assertNotNull(client);
    assertEquals(Set.of(Role.CLIENT, Role.ADMIN), client.roles());
    assertNull(other);
    assertNull(late);
  }

  @Test
  void shouldEndOpenStreamsOnlyWhenTheirKeyIsRevoked() {
    // given
    String ticket = ticket("dk_a1_x", Stream.EVENTS);
    now.set(LATER);

    // when
    Client open = node(NODE_KEY).client(ticket, Stream.EVENTS, true);
    access = access.with(new TokenChange.Revoke("a1"));

    // then
    assertNotNull(open);
    assertNull(node(NODE_KEY).client(ticket, Stream.EVENTS, true));
  }

  @Test
  void shouldRefuseAlteredTickets() {
    // given
    String ticket = ticket("dk_a1_x", Stream.EVENTS);
    String[] parts = ticket.split("\\.", -1);
    String dev = ticket(NODE_KEY, Stream.MESSAGES);

    // then
    for (String altered :
        new String[] {
          "",
          "dt_",
          "dt_..",
          "dt_a1.%%%." + parts[2],
          ticket.substring(1),
          ticket + "A",
          ticket.replace("dt_a1.", "dt_."),
          "dt_." + parts[1] + "." + dev.split("\\.", -1)[2],
          parts[0] + "." + ticket("dk_a1_x", Stream.MESSAGES).split("\\.", -1)[1] + "." + parts[2]
        }) {
      assertNull(node(NODE_KEY).client(altered, Stream.EVENTS, false), altered);
    }
  }

  private String ticket(String key, Stream stream) {
    return node(NODE_KEY).create(key, NamespaceInfo.DEFAULT, stream, ORDER, LATER).orElseThrow();
  }

  private Tickets node(String key) {
    return new Tickets(
        key, HOLDER, () -> access, () -> true, () -> Instant.ofEpochMilli(now.get()));
  }
}
