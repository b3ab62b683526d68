package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.Message;
import io.distric.client.RunOptions;
import io.distric.client.Signal;
import io.distric.client.json.JsonMap;
import io.distric.qa.fixtures.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many clients pay into one loan at three coordinators and wait for its state. The leader dies. */
@Tag("all")
final class StateFailoverIT {

  private static final int CLIENTS = 100;
  private static final int PAYMENTS_EACH = 3;
  private static final int PAYMENTS = CLIENTS * PAYMENTS_EACH;
  private static final Duration WAIT = Duration.ofMinutes(2);

  /** The state names each payment, so that an answer shows whether it includes its own. */
  private static final String RULES =
      """
      rules:
        - id: paid
          when: payment is present
          actions: [{signal: paid, to: loan, payload: {id: {ref: payment}}, key: {ref: loan}}]
      workflows:
        - id: loan
          key: {ref: input.id} # intended: R490
          tasks:
            - id: rounds
              repeat: {until: "false", every: 1ms, max: 5000}
              tasks:
                - {id: payment, wait: {signal: paid}}
                - id: book
                  task: core.echo
                  params: {ids: {expr: '(rounds.result.book.ids ?? "") + payment.result.id'}}
                  after: [payment]
          state: {ids: {expr: 'book.result.ids ?? ""'}}
      """;

  @TempDir private Path dir;
  private final AtomicInteger answered = new AtomicInteger();

  @Test
  void shouldCountEachPaymentOnceAndIncludeItInItsAnswer() throws Exception {
    // given
    try (ClusterProcesses cluster =
            ClusterProcesses.start(dir, RULES, new ClusterShape(3, 1, 0, false), List.of());
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Client> entrances = IntStream.range(0, 3).mapToObj(i -> client(cluster, i)).toList();
      entrances.getFirst().instances().start("loan", Map.of("id", "L1"), RunOptions.NONE);
      int leader = cluster.leader();

      // when
      List<Future<?>> clients = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        int number = i;
        clients.add(threads.submit(() -> pay(entrances.get(number % 3), number)));
      }
      LocalCluster.await("the first answers", () -> answered.get() >= CLIENTS / 4);
      cluster.kill(List.of(leader));
      int beforeKill = answered.get();
      for (Future<?> client : clients) {
        client.get();
      }

      // then
      assertTrue(beforeKill < PAYMENTS, "the kill came after the last answer");
      JsonMap state = send(entrances.getFirst(), "last;", true);
      List<String> booked = List.of(state.text("ids").split(";", 0));
      assertEquals(PAYMENTS + 1, booked.size());
      assertEquals(PAYMENTS + 1, booked.stream().distinct().count());
    }
  }

  /** Returns a client that begins with one coordinator, and goes on with the others. */
  private static Client client(ClusterProcesses cluster, int first) {
    List<String> urls = new ArrayList<>(cluster.urls());
    Collections.rotate(urls, -first);
    return Client.builder().url(String.join(",", urls)).retryFor(WAIT).build();
  }

  private void pay(Client client, int number) {
    for (int i = 0; i < PAYMENTS_EACH; i++) {
      String id = "p" + number + "-" + i + ";";
      // The second request is the repetition of a client that has lost the answer.
      for (int attempt = 0; attempt <= i % 2; attempt++) {
        String ids = send(client, id, number % 2 == 0).text("ids");
        assertTrue(ids.contains(id), "the answer to " + id + " has only " + ids);
      }
      answered.incrementAndGet();
    }
  }

  private static JsonMap send(Client client, String id, boolean directly) {
    JsonMap answer =
        directly
            ? client
                .instances()
                .signalAndAwaitState("loan", "L1", new Signal("paid", Map.of("id", id), id), WAIT)
                .json()
            : client
                .messages()
                .send(Message.of(Map.of("loan", "L1", "payment", id)).id(id).awaitingState(WAIT))
                .json();
    assertEquals("used", answer.text("wait_outcome"), id);
    return answer.object("state");
  }
}
