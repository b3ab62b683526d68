package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.random.Seed;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the log {@code facts} through the life of one cluster. */
@Tag("all")
final class WindowsClusterTest {

  private static final String FIRST_RULES =
      "rules: [{id: other, when: other is present, actions: [{emit: seen}]}]";
  private static final String RULES =
      """
      window per_card { key card  over 1h  sum spent: amount  max top: amount  distinct shops: shop }
      rule allow { when per_card.count <= 5  reply { allowed: true } }
      rule show {
        when per_card.count > 0
        reply { count: per_card.count, spent: per_card.spent, top: per_card.top, shops: per_card.shops }
      }
      """;

  @TempDir private Path dir;

  /** A payment, and the values that the cluster returned for it. */
  private record Answered(JsonObject payment, JsonObject reply) {}

  @Test
  void shouldCountExactlyWhileMembersFailAndJoin() throws Exception {
    try (LocalCluster cluster = new LocalCluster(dir, FIRST_RULES, "coordinate.partitions", "2");
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);
      createWithoutOneMember(cluster);
      allowFiveOfHundred(cluster, threads);
      int lost = agreeWithNaiveCountsWhileTheLeaderFails(cluster, threads);

      cluster.deleteData(lost);
      cluster.start(lost);
      cluster.awaitMembers(lost, 3);
      assertEquals(
          101, reply(cluster.node(lost), payment("again", "hot", 1, 1)).getInteger("count"));
      assertFalse(cluster.node(lost).get("/health/ready").body().contains("differ"));

      cluster.stop((lost + 1) % 3);
      cluster.stop((lost + 2) % 3);
      assertEquals(503, post(cluster.node(lost), payment("alone", "hot", 1, 1)).statusCode());
      assertEquals(202, post(cluster.node(lost), JsonObject.of("no", "window")).statusCode());
    }
  }

  private void createWithoutOneMember(LocalCluster cluster) throws Exception {
    assertEquals(3, cluster.groups(0).size());
    cluster.stop(2);
    Path file = Files.writeString(dir.resolve("windows.distric"), RULES);
    Console console = new Console();
    assertEquals(
        0, console.run("apply -f " + file + " --url " + cluster.urls().getFirst()), console::err);
    assertEquals(1, reply(cluster.node(0), payment("first", "early", 1, 1)).getInteger("count"));
    cluster.start(2);
    assertEquals(2, reply(cluster.node(2), payment("second", "early", 1, 1)).getInteger("count"));
    assertEquals(4, cluster.groups(2).size());
  }

  private static void allowFiveOfHundred(LocalCluster cluster, ExecutorService threads)
      throws Exception {
    List<Future<JsonObject>> replies = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      LocalNode node = cluster.node(i % 3);
      JsonObject payment = payment("hot" + i, "hot", 1, 1);
      replies.add(threads.submit(() -> reply(node, payment)));
    }
    int allowed = 0;
    for (Future<JsonObject> reply : replies) {
      allowed += reply.get().containsKey("allowed") ? 1 : 0;
    }
    assertEquals(5, allowed);
  }

  /** Returns the number of the former leader, which is stopped. */
  private static int agreeWithNaiveCountsWhileTheLeaderFails(
      LocalCluster cluster, ExecutorService threads) throws Exception {
    long seed = Seed.get();
    int leader = Integer.parseInt(cluster.leaders(0).getLast().substring(1));
    AtomicInteger answers = new AtomicInteger();
    AtomicBoolean done = new AtomicBoolean();
    List<Future<List<Answered>>> senders = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      LocalNode node = cluster.node((leader + 1 + i % 2) % 3);
      Random random = new Random(seed + i);
      String prefix = "s" + i + "-";
      senders.add(threads.submit(() -> send(node, random, prefix, answers, done)));
    }
    try {
      LocalCluster.await("answers", () -> answers.get() > 50);
      cluster.node(leader).node().stopWithoutHandOver();
      cluster.stop(leader);
      int before = answers.get();
      LocalCluster.await("answers of the next leader", () -> answers.get() > before + 50);
    } finally {
      done.set(true);
    }
    List<Answered> all = new ArrayList<>();
    for (Future<List<Answered>> sender : senders) {
      all.addAll(sender.get());
    }
    assertAgreesWithNaiveCounts(all);
    return leader;
  }

  private static List<Answered> send(
      LocalNode node, Random random, String prefix, AtomicInteger answers, AtomicBoolean done)
      throws Exception {
    List<Answered> answered = new ArrayList<>();
    while (!done.get()) {
      JsonObject payment =
          payment(
              prefix + answered.size(),
              "c" + random.nextInt(5),
              random.nextInt(1000),
              random.nextInt(20));
      JsonObject reply = reply(node, payment);
      if (random.nextInt(5) == 0) {
        assertEquals(reply, reply(node, payment));
      }
      answered.add(new Answered(payment, reply));
      answers.incrementAndGet();
    }
    return answered;
  }

  /** The counts give the order of the payments of a card, from which all other values follow. */
  private static void assertAgreesWithNaiveCounts(List<Answered> all) {
    all.sort(Comparator.comparingInt(it -> it.reply().getInteger("count")));
    Map<String, List<JsonObject>> byCard = new HashMap<>();
    for (Answered next : all) {
      List<JsonObject> seen =
          byCard.computeIfAbsent(next.payment().getString("card"), _ -> new ArrayList<>());
      seen.add(next.payment());
      var amounts = seen.stream().mapToLong(it -> it.getLong("amount")).summaryStatistics();
      long shops = seen.stream().map(it -> it.getValue("shop")).distinct().count();
      assertEquals(
          List.of(amounts.getCount(), amounts.getSum(), amounts.getMax(), shops),
          List.of("count", "spent", "top", "shops").stream().map(next.reply()::getLong).toList());
    }
  }

  private static JsonObject payment(String id, String card, int amount, int shop) {
    return JsonObject.of("message_id", id, "card", card, "amount", amount, "shop", shop);
  }

  private static JsonObject reply(LocalNode node, JsonObject payment) throws Exception {
    HttpResponse<String> response = node.send(payment.encode());
    assertEquals(202, response.statusCode(), response::body);
    return LocalNode.object(response).getJsonObject("reply");
  }

  private static HttpResponse<String> post(LocalNode node, JsonObject message) throws Exception {
    return node.post(
        "/api/v1/messages", "application/json", message.encode().getBytes(StandardCharsets.UTF_8));
  }
}
