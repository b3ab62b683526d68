package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.Client;
import io.distric.client.InstanceFilter;
import io.distric.client.model.Instance;
import io.distric.client.model.Receipt;
import io.distric.client.model.Status;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.random.Seed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends orders and their "shipped" messages in random order and with repeats, and kills the leader.
 * {@code -Ddistric.signal.orders=10000} sets the number of orders.
 */
@Tag("all")
final class SignalFailoverIT {

  private static final int ORDERS = Integer.getInteger("distric.signal.orders", 200);
  private static final int BATCH = 50;

  /** A second signal "shipped" would complete the step "last" before "closed" does. */
  private static final String RULES =
      """
      rules:
        - {id: placed, when: type == "placed", actions: [{workflow: order, params: {id: {ref: order}}}]}
        - id: shipped
          when: type == "shipped"
          actions: [{signal: shipped, to: order, payload: {code: {ref: code}}, key: {ref: order}, keep: 1h}] # intended: R492
        - {id: closed, when: type == "closed", actions: [{signal: closed, to: order, key: {ref: order}}]}
      workflows:
        - id: order
          key: {ref: input.id} # intended: R490
          tasks:
            - {id: pack, task: core.noop}
            - {id: shipping, wait: {signal: shipped}, after: [pack]}
            - {id: last, wait: {signal: [shipped, closed]}, after: [shipping]}
          output: {code: {ref: shipping.result.code}, last: {ref: last.signal}}
      """;

  @TempDir private Path dir;

  @Test
  void shouldGiveEachOrderExactlyOneSignal() throws Exception {
    // given
    List<Map<String, String>> messages = shuffled(new Random(Seed.get()));
    int half = messages.size() / 2;
    try (ClusterProcesses cluster =
        ClusterProcesses.start(dir, RULES, new ClusterShape(3, 1, 0, false), List.of())) {
      Client client =
          Client.builder()
              .url(String.join(",", cluster.urls()))
              .retryFor(Duration.ofMinutes(2))
              .build();
      int leader = cluster.leader();
      Map<String, Receipt> latest = new HashMap<>();
      send(client, messages.subList(0, half), latest);

      // when
      CompletableFuture<Void> rest =
          CompletableFuture.runAsync(
              () -> send(client, messages.subList(half, messages.size()), latest),
              Thread.ofVirtual()::start);
      cluster.kill(List.of(leader));
      rest.join();

      // then
      send(client, IntStream.range(0, ORDERS).mapToObj(i -> message("closed", i)).toList(), latest);
      LocalCluster.await(
          "the end of all orders",
          () ->
              client
                  .instances()
                  .list(InstanceFilter.ALL.status(Status.RUNNING))
                  .page()
                  .items()
                  .isEmpty());
      List<Instance> orders = client.instances().list(InstanceFilter.ALL).toList();
      assertEquals(ORDERS, orders.size());
      assertEquals(ORDERS, orders.stream().map(Instance::businessKey).distinct().count());
      for (Instance order : orders) {
        String key = order.businessKey().orElseThrow();
        assertEquals(Map.of("code", "code of " + key, "last", "closed"), order.output(), key);
      }
    }
  }

  /** Returns two messages for each order. Each is sent up to three times. */
  private static List<Map<String, String>> shuffled(Random random) {
    List<Map<String, String>> messages = new ArrayList<>();
    for (int i = 0; i < ORDERS; i++) {
      messages.addAll(Collections.nCopies(1 + random.nextInt(3), message("placed", i)));
      messages.addAll(Collections.nCopies(1 + random.nextInt(3), message("shipped", i)));
    }
    Collections.shuffle(messages, random);
    return messages;
  }

  private static Map<String, String> message(String type, int number) {
    String order = "o" + number;
    return Map.of(
        "message_id", type + "-" + order, "type", type, "order", order, "code", "code of " + order);
  }

  /**
   * Sends messages until they are accepted, and checks that repeats get the same receipt. Only a
   * kept signal can have been delivered in between.
   *
   * @param latest the last receipt, by message id
   */
  private static void send(
      Client client, List<Map<String, String>> messages, Map<String, Receipt> latest) {
    for (int from = 0; from < messages.size(); from += BATCH) {
      List<Map<String, String>> batch =
          messages.subList(from, Math.min(messages.size(), from + BATCH));
      List<Receipt> receipts = new ArrayList<>();
      LocalCluster.await(
          "receipts for a batch",
          () -> {
            receipts.clear();
            receipts.addAll(client.sendAll(batch));
            return receipts.stream().allMatch(Receipt::isAccepted);
          });
      for (Receipt receipt : receipts) {
        Receipt before = latest.put(receipt.messageId(), receipt);
        if (before != null && !(hasStatus(before, "kept") && hasStatus(receipt, "delivered"))) {
          assertEquals(before.instances(), receipt.instances());
          assertEquals(before.signals(), receipt.signals());
        }
      }
    }
  }

  private static boolean hasStatus(Receipt receipt, String status) {
    return receipt.signals().size() == 1 && receipt.signals().getFirst().status().equals(status);
  }
}
