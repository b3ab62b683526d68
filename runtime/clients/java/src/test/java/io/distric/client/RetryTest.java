package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.model.Instance;
import io.distric.client.model.Problem;
import io.distric.client.model.Receipt;
import io.distric.client.model.Status;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RetryTest {

  private static final String RECEIPT = "{'message_id':'m','status':'accepted','instances':['i1']}";
  private static final Map<String, Object> ORDER = Map.of("amount", 5);

  private final ScriptedNode first = new ScriptedNode();
  private final ScriptedNode second = new ScriptedNode();
  private final Client one = Client.builder().url(first.url()).build();
  private final Client both = Client.builder().url(first.url() + ", " + second.url()).build();

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  @Test
  void shouldRepeatAStartWithItsPartitionKey() {
    // given
    first.drops().answers(202, RECEIPT);

    // when
    one.instances().start("order", ORDER, RunOptions.NONE.key("o-7").businessKey("b"));

    // then
    assertEquals(
        List.of("o-7", "o-7"), first.seen.stream().map(it -> it.header("Message-Key")).toList());
  }

  @Test
  void shouldAskForTheKeyBeforeEachAttempt() {
    // given
    first.drops().answers(202, RECEIPT);
    Iterator<String> keys = List.of("old", "new\n", "a\nb").iterator();
    Client client = Client.builder().url(first.url()).keyFrom(keys::next).build();

    // when
    client.send(ORDER);

    // then
    assertThrows(InvalidRequestException.class, () -> client.send(ORDER));
    assertEquals(
        List.of("old", "new"), first.seen.stream().map(it -> it.header("X-API-Key")).toList());
  }

  @Test
  void shouldReadAtThePositionOfTheLastChangeOfAHandle() {
    // given
    first.answers(202, "{'instances':['i1'],'position':'p1'}").answers(200, "{}");
    first.answers(200, "{'position':'p2'}").answers(200, "{}");
    InstanceHandle handle = one.run("order", ORDER);

    // when
    handle.get();
    handle.retry();
    handle.get();

    // then
    assertEquals("position=p1", first.seen.get(1).uri().getQuery());
    assertEquals("position=p2", first.seen.get(3).uri().getQuery());
  }

  @Test
  void shouldPassATraceOn() {
    // given
    first.answers(202, RECEIPT).answers(202, RECEIPT);

    // when
    one.send(Message.of(ORDER).traceParent("a").traceState("b"));
    one.run("order", ORDER, RunOptions.NONE.traceParent("c").key("k").traceState("d"));

    // then
    assertEquals(
        List.of("ab", "cd"),
        first.seen.stream().map(it -> it.header("traceparent") + it.header("tracestate")).toList());
  }

  @Test
  void shouldListOnlyApprovals() {
    // given
    first.answers(200, "{'instances':[]}");

    // when
    one.instances().list(InstanceFilter.ALL.approvals()).forEach(_ -> {});

    // then
    assertEquals("approvals=true", first.seen.getFirst().uri().getQuery());
  }

  @Test
  void shouldRepeatAMessageWithTheSameIdAndGiveTheNextOneAnotherId() {
    // given
    first.drops().doesNotKnowTheOutcome().answers(502, "Bad Gateway");
    first.answers(202, RECEIPT).answers(202, RECEIPT);

    // when
    Receipt receipt = one.send(ORDER);
    one.send(ORDER);

    // then
    assertTrue(receipt.isAccepted());
    List<String> ids = ids(first);
    assertNotNull(ids.getFirst());
    assertEquals(Collections.nCopies(4, ids.getFirst()), ids.subList(0, 4));
    assertNotEquals(ids.getFirst(), ids.getLast());
  }

  @Test
  void shouldStartAWorkflowWithTheSameIdAtTheNextCoordinatorAndStayThere() {
    // given
    first.drops();
    second.answers(202, RECEIPT).answers(200, "{'status':'running'}");

    // when
    Instance instance = both.run("pay", ORDER).get();

    // then
    assertEquals(Status.RUNNING, instance.status());
    assertEquals(1, first.seen.size());
    assertNotNull(ids(first).getFirst());
    assertEquals(ids(first).getFirst(), ids(second).getFirst());
    assertEquals("/api/v1/instances/i1", second.seen.getLast().uri().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost connection", "unknown outcome", "proxy", "fault", "no JSON"})
  void shouldNotRepeatAChangeThatMayHaveBeenAccepted(String failure) {
    // given
    switch (failure) {
      case "lost connection" -> first.drops();
      case "unknown outcome" -> first.doesNotKnowTheOutcome();
      case "proxy" -> first.answers(503, "Service Unavailable");
      case "fault" -> first.refuses(500, "DC-9001");
      default -> first.answers(200, "<html>");
    }

    // when
    DistricException failed =
        assertThrows(DistricException.class, () -> both.instance("i1").signal("approved", true));

    // then
    assertTrue(failed.isOutcomeUnknown());
    assertEquals(1, first.seen.size() + second.seen.size());
  }

  @Test
  void shouldRepeatAChangeThatWasCertainlyNotAccepted() throws IOException {
    try (Socket stopped = ScriptedNode.refusingPort()) {
      // given
      String urls = "http://127.0.0.1:" + stopped.getLocalPort() + "," + first.url();
      first.refuses(503, "DC-5004").refuses(429, "DC-1011").answers(200, "{'status':'cancelled'}");

      // when
      Instance instance = Client.builder().url(urls).build().instance("i1").cancel("late");

      // then
      assertEquals(Status.CANCELLED, instance.status());
      assertEquals(3, first.seen.size());
    }
  }

  @Test
  void shouldRepeatASignalWithAKey() {
    first.drops().answers(200, "{}");
    one.instance("i1").signal(new Signal("approved", null, "k1"));
    assertEquals(List.of("k1", "k1"), ids(first));
    assertEquals("{\"name\":\"approved\",\"payload\":null}", first.seen.getLast().body());
  }

  @Test
  void shouldWaitForRetryAfterAtTheCoordinatorThatHasReachedItsLimit() {
    // given
    first.refusesFor(429, "1").answers(202, RECEIPT);

    // when
    both.send(ORDER);

    // then
    long waited = first.seen.getLast().nanos() - first.seen.getFirst().nanos();
    assertTrue(waited >= TimeUnit.SECONDS.toNanos(1), waited + " ns");
    assertEquals(List.of(), second.seen);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3600", "Fri, 1 Jan 2100 00:00:00 GMT"})
  void shouldGiveUpIfRetryAfterIsTooLateAndRememberAnUnknownOutcome(String retryAfter) {
    // given
    first.drops().refusesFor(503, retryAfter);

    // when
    ProblemException refused = assertThrows(ProblemException.class, () -> one.send(ORDER));

    // then
    assertEquals(ProblemException.Kind.UNAVAILABLE, refused.kind());
    assertTrue(refused.isOutcomeUnknown());
    assertEquals(2, first.seen.size());
  }

  @Test
  void shouldEndRetriesAfterTheirTime() throws IOException {
    try (Socket stopped = ScriptedNode.refusingPort()) {
      // given
      String url = "http://127.0.0.1:" + stopped.getLocalPort();
      Client client = Client.builder().url(url).retryFor(Duration.ofMillis(200)).build();

      // when
      UnreachableException lost =
          assertThrows(UnreachableException.class, () -> client.send(ORDER));

      // then
      assertEquals(Optional.of("DC-7002"), lost.code());
      assertEquals(UnreachableException.Kind.NO_RESPONSE, lost.kind());
      assertEquals(URI.create(url), lost.url());
      assertFalse(lost.isOutcomeUnknown());
    }
  }

  @Test
  void shouldSendOnceAndWithoutAnIdIfRetriesAreOff() {
    first.refuses(503, "DC-5004");
    Client client = Client.builder().url(first.url()).retryFor(Duration.ZERO).build();
    assertThrows(ProblemException.class, () -> client.send(ORDER));
    assertEquals(Collections.singletonList(null), ids(first));
  }

  @Test
  void shouldAskTheNextCoordinatorIfAnAnswerStopsInItsBody() {
    // given
    first.then(
        (exchange, _) -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().write('{');
          exchange.getResponseBody().flush();
        });
    second.always((exchange, _) -> ScriptedNode.send(exchange, 200, "{\"cluster_id\":\"c\"}"));
    Client client =
        Client.builder()
            .url(first.url() + "," + second.url())
            .timeout(Duration.ofSeconds(1))
            .build();

    // when, then
    assertEquals("c", client.cluster().status().clusterId());
  }

  @ParameterizedTest
  @CsvSource({
    "400, INVALID",
    "401, NOT_ALLOWED",
    "403, NOT_ALLOWED",
    "404, NOT_FOUND",
    "409, CONFLICT",
    "412, CONFLICT",
    "422, INVALID",
    "500, INTERNAL"
  })
  void shouldReportPermanentProblemsAtOnce(int status, ProblemException.Kind kind) {
    // given
    first.refuses(status, "DC-3001");

    // when
    ProblemException refused = assertThrows(ProblemException.class, both.instance("i1")::get);

    // then
    assertEquals(kind, refused.kind());
    assertEquals(Optional.of("DC-3001"), refused.code());
    assertEquals("DC-3001: because", refused.getMessage());
    assertEquals(first.url() + "/api/v1/instances/i1", refused.url().toString());
    assertFalse(refused.isOutcomeUnknown());
    assertEquals(List.of(), second.seen);
  }

  @Test
  void shouldRepeatOnlyTheRefusedMessagesOfABatch() {
    // given
    String busy = "{'status':'refused','error':" + ScriptedNode.problem(429, "DC-1011", "") + "}";
    String wrong = "{'status':'refused','error':" + ScriptedNode.problem(422, "DC-1020", "") + "}";
    first.answers(202, "[" + String.join(",", RECEIPT, busy, wrong, busy, busy) + "]");
    first.answers(202, RECEIPT).drops().refusesFor(503, "3600");
    List<?> orders = IntStream.range(0, 5).mapToObj(n -> Map.of("n", n)).toList();

    // when
    Message batch = Message.batch(orders).id("b").type("Order");
    IncompleteException thrown =
        assertThrows(IncompleteException.class, () -> one.messages().sendAll(batch));

    // then
    Receipts receipts = Receipts.parse(thrown.text());
    assertEquals(Optional.of("DC-1020"), thrown.code());
    assertTrue(thrown.isOutcomeUnknown());
    assertEquals(List.of("b", "b#1", "b#3", "b#3"), ids(first));
    assertEquals("{\"n\":1}", first.seen.get(1).body());
    assertEquals("Order", first.seen.get(1).header("Message-Type"));
    assertEquals(
        List.of(0, 0, 422, 503, 429),
        receipts.items().stream().map(it -> it.error().map(Problem::status).orElse(0)).toList());
    assertTrue(receipts.items().get(3).error().orElseThrow().isOutcomeUnknown());
    assertTrue(receipts.hasRefusals());
  }

  @Test
  void shouldEndACallWhenItsThreadIsInterrupted() {
    // given
    Thread caller = Thread.currentThread();
    first.then((_, _) -> caller.interrupt());

    // when
    DistricException failed = assertThrows(CallInterruptedException.class, () -> one.send(ORDER));

    // then
    assertTrue(Thread.interrupted());
    assertTrue(failed.isOutcomeUnknown());
  }

  private static List<String> ids(ScriptedNode node) {
    return node.seen.stream().map(request -> request.header("Idempotency-Key")).toList();
  }
}
