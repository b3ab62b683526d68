package io.distric.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.internal.SharedStarts;
import io.distric.client.json.Json;
import io.distric.client.model.Event;
import io.distric.client.model.Gap;
import io.distric.client.model.StreamItem;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EventStreamTest {

  private static final String SUBSCRIBED = "{'op':'subscribed','cursor':'c0'}";
  private static final Duration LONG = Duration.ofMinutes(1);

  @Test
  void shouldContinueAfterTheLastEventAtTheNextCoordinator() throws IOException {
    List<DistricException> retries = new ArrayList<>();
    Subscription subscription =
        Subscription.ALL.named("s").types(List.of("a", "b.*")).workflow("w").onRetry(retries::add);
    try (ScriptedStream first =
            new ScriptedStream(
                peer -> peer.accept().send(SUBSCRIBED, event(1), "{'op':'event'}").end(1001));
        ScriptedStream second =
            new ScriptedStream(
                peer ->
                    peer.accept()
                        .send("{'op':'new'}", "{'op':'gap','from':'c1','to':'c5'}")
                        .end(1013),
                peer -> peer.accept().send(event(6)));
        EventStream stream = client(first.url() + "," + second.url()).events(subscription)) {
      // when
      Iterator<StreamItem> items = stream.iterator();
      List<StreamItem> read = Stream.generate(items::next).limit(4).toList();

      // then
      assertEquals(Optional.of("c1"), ((Event) read.get(0)).cursor());
      assertEquals(Optional.empty(), ((Event) read.get(1)).cursor());
      assertEquals("c1", ((Gap) read.get(2)).from());
      assertEquals(Map.of("n", 6L), ((Event) read.get(3)).data());
      assertEquals(
          List.of(
              "{'op':'subscribe','id':'s','filter':{'type':'a,b.*','workflow_id':'w'},'from':'now'}"
                  .replace('\'', '"')),
          first.subscriptions);
      assertEquals(List.of("c1", "c5"), cursors(second));
      assertEquals("c6", stream.cursor());
      assertEquals(URI.create(second.url()), stream.node());
      assertTrue(retries.getFirst().getMessage().contains("code 1001"), retries.toString());
    }
  }

  @Test
  void shouldContinueWhereItSubscribedIfNoEventHasArrived() throws IOException {
    try (ScriptedStream node =
            new ScriptedStream(
                peer -> peer.refuse(503, ScriptedNode.problem(503, "DC-4004", "")),
                peer -> peer.accept().send(SUBSCRIBED).end(1001),
                peer -> peer.accept().send(event(1)));
        EventStream stream = client(node.url()).events(Subscription.ALL)) {
      assertTrue(stream.poll(LONG).isPresent());
      assertEquals(List.of("now", "c0"), cursors(node));
    }
  }

  @Test
  void shouldDeliverMoreEventsThanItsQueueHoldsAndMoveTheCursorOnlyWithThem() throws IOException {
    String[] events =
        IntStream.range(1, 500).mapToObj(EventStreamTest::event).toArray(String[]::new);
    try (ScriptedStream node =
            new ScriptedStream(peer -> peer.accept().send(SUBSCRIBED).send(events));
        EventStream stream = client(node.url()).events(Subscription.ALL)) {
      Iterator<StreamItem> items = stream.iterator();
      for (int n = 1; n < 500; n++) {
        assertTrue(items.hasNext());
        assertEquals("c" + (n - 1), stream.cursor());
        assertEquals(Optional.of("c" + n), ((Event) items.next()).cursor());
      }
      assertEquals(Optional.empty(), stream.poll(Duration.ofMillis(10)));
    }
  }

  @Test
  void shouldReportRefusalsWithoutRetries() throws IOException {
    String error = "{'op':'error','error':" + ScriptedNode.problem(400, "DC-4002", "") + "}";
    try (ScriptedStream node =
        new ScriptedStream(
            peer -> peer.refuse(401, ScriptedNode.problem(401, "DC-5002", "")),
            peer -> peer.accept().send(error),
            peer -> peer.refuse(404, "Not Found"),
            peer -> peer.accept().send("hello"))) {
      Client client = client(node.url());
      for (String code : List.of("DC-5002", "DC-4002", "DC-7002", "DC-7002")) {
        DistricException refused =
            assertThrows(DistricException.class, () -> client.events(Subscription.ALL));
        assertEquals(Optional.of(code), refused.code());
      }
    }
  }

  @Test
  void shouldEndWhenTheNodeHasVanished() throws IOException {
    try (ScriptedStream node = new ScriptedStream(peer -> peer.accept().send(SUBSCRIBED))) {
      // when
      UnreachableException vanished =
          assertThrows(UnreachableException.class, () -> pinging(node, 20).poll(LONG));

      // then
      assertTrue(vanished.getMessage().contains("does not answer"), vanished.getMessage());
    }
  }

  @Test
  void shouldSendPingsUntilAnEventArrives() throws IOException {
    try (ScriptedStream node =
            new ScriptedStream(
                peer -> peer.accept().send(SUBSCRIBED).answerPings(25).send(event(1)));
        EventStream stream = pinging(node, 20)) {
      assertTrue(stream.poll(LONG).isPresent());
    }
  }

  @Test
  void shouldEndTheIterationWhenAnotherThreadClosesTheStream() throws Exception {
    try (ScriptedStream node = new ScriptedStream(peer -> peer.accept().send(SUBSCRIBED))) {
      // given
      EventStream stream = client(node.url()).events(Subscription.ALL);
      CompletableFuture<Boolean> more = CompletableFuture.supplyAsync(stream.iterator()::hasNext);

      // when
      stream.close();

      // then
      assertFalse(more.get(1, TimeUnit.MINUTES));
      assertEquals(1, node.subscriptions.size());
    }
  }

  private static EventStream pinging(ScriptedStream node, int unansweredMax) {
    Coordinators one = new Coordinators(List.of(URI.create(node.url())));
    Transport transport =
        new Transport(
            HttpClient.newHttpClient(),
            one,
            () -> "dk_1",
            LONG,
            Duration.ZERO,
            null,
            ChosenNamespace.NONE,
            new SharedStarts());
    StreamConnection.Pings pings = new StreamConnection.Pings(Duration.ofMillis(75), unansweredMax);
    return EventStream.open(transport, Subscription.ALL, pings);
  }

  private static Client client(String urls) {
    return Client.builder().url(urls).build();
  }

  private static String event(int n) {
    return "{'op':'event','cursor':'c%d','data':{'n':%d}}".formatted(n, n);
  }

  private static List<String> cursors(ScriptedStream node) {
    return node.subscriptions.stream().map(frame -> Json.parseObject(frame).text("from")).toList();
  }
}
