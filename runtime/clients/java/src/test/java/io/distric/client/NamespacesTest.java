package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how a client chooses a namespace, and its calls for namespaces. */
final class NamespacesTest {

  private static final String IDENTITY = "GET /api/v1/identity fraud";
  private static final String MESSAGE = "POST /api/v1/messages fraud";

  private final ScriptedNode node = new ScriptedNode();
  private final ScriptedNode other = new ScriptedNode();

  @AfterEach
  void stop() {
    node.close();
    other.close();
  }

  @Test
  void shouldCheckTheNamespaceOnceForEachCoordinator() {
    // given
    node.then(echo(200)).answers(202, "{}").refuses(503, "DC-1010");
    other.then(echo(200)).answers(202, "{}");
    Map<String, String> variables =
        Map.of("DISTRIC_URL", node.url() + "," + other.url(), "DISTRIC_NAMESPACE", "fraud");
    Client client = Client.builder().environment(variables).build();

    // when
    client.send(Map.of());
    client.after("p").send(Map.of());

    // then
    assertEquals(List.of(IDENTITY, MESSAGE, MESSAGE), seen(node));
    assertEquals(List.of(IDENTITY, MESSAGE), seen(other));
  }

  @Test
  void shouldSendNothingToANodeThatIgnoresTheNamespace() {
    // given
    node.always((exchange, _) -> ScriptedNode.send(exchange, 200, "{}"));
    Client client = client("fraud");

    // when
    InvalidRequestException refused =
        assertThrows(InvalidRequestException.class, () -> client.send(Map.of()));
    assertThrows(InvalidRequestException.class, () -> client.events(Subscription.ALL));
    assertThrows(InvalidRequestException.class, () -> client.cluster().backup(false));
    assertThrows(InvalidRequestException.class, () -> client.access().ticketForMessages());

    // then
    assertTrue(refused.getMessage().contains("confirm the namespace 'fraud'"));
    assertEquals(List.of(IDENTITY, IDENTITY, IDENTITY, IDENTITY), seen(node));
  }

  @Test
  void shouldNameTheNamespaceWhenItOpensAStream() {
    // given
    node.then(echo(200)).refuses(403, "DC-1002");

    // when
    assertThrows(DistricException.class, () -> client("fraud").events(Subscription.ALL));

    // then
    assertEquals(List.of(IDENTITY, "GET /api/v1/stream fraud"), seen(node));
  }

  @Test
  void shouldKnowThatNothingWasSentIfTheCheckFails() {
    // given
    node.then(echo(500));

    // when
    ProblemException failure =
        assertThrows(ProblemException.class, () -> client("fraud").instance("i").retry());

    // then
    assertFalse(failure.isOutcomeUnknown());
    assertEquals(List.of(IDENTITY), seen(node));
  }

  @Test
  void shouldAcceptAConfirmationForAKeyThatMayNotReadItsIdentity() {
    // given
    node.then(echo(403)).answers(202, "{}");

    // when
    client("fraud").send(Map.of());

    // then
    assertEquals(List.of(IDENTITY, MESSAGE), seen(node));
  }

  @Test
  void shouldUseDefaultAtAnyRelease() {
    // given
    node.answers(202, "{}");

    // when
    client("fraud").inNamespace("default").send(Map.of());

    // then
    assertEquals(List.of("POST /api/v1/messages default"), seen(node));
  }

  @Test
  void shouldManageNamespacesOutsideOfTheChosenOne() {
    // given
    node.answers(201, "{'name':'fraud'}")
        .then((exchange, _) -> exchange.sendResponseHeaders(204, -1));
    Namespaces namespaces = client("fraud").namespaces();

    // when
    namespaces.create("fraud");
    namespaces.delete("fraud", "fraud");

    // then
    assertEquals(
        List.of(
            "POST /api/v1/namespaces null", "DELETE /api/v1/namespaces/fraud?confirm=fraud null"),
        seen(node));
  }

  @Test
  void shouldRefuseAnInvalidName() {
    assertThrows(InvalidRequestException.class, () -> Client.builder().namespace("Fraud team"));
  }

  private Client client(String namespace) {
    return Client.builder().url(node.url()).namespace(namespace).retryFor(Duration.ZERO).build();
  }

  private static ScriptedNode.Answer echo(int status) {
    return (exchange, request) -> {
      exchange.getResponseHeaders().add("Namespace", request.header("Namespace"));
      ScriptedNode.send(
          exchange, status, ScriptedNode.problem(status, "DC-1", "").replace('\'', '"'));
    };
  }

  private static List<String> seen(ScriptedNode node) {
    return node.seen.stream()
        .map(it -> it.method() + " " + it.uri() + " " + it.header("Namespace"))
        .toList();
  }
}
