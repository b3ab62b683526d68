package io.distric.qa.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.random.Seed;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a limit that denied payments do not use up, at three coordinators. */
@Tag("all")
final class UncountClusterTest {

  private static final String FIRST_RULES =
      "rules: [{id: other, when: other is present, actions: [{emit: seen}]}]";
  private static final int LIMIT = 1000;
  private static final String RULES =
      """
      // intended: R361
      window w { key card  where amount > 0  over 1h  time at  late 5h  sum spent: amount }
      table blocked key card live
      rule show { priority 3  when amount == 0  reply { count: w.count, spent: w.spent }  stop }
      rule stolen { priority 2  when blocked[card] is present  reply { ok: false }  uncount w  stop }
      rule limit { priority 1  when w.spent > limit  reply { ok: false }  uncount w  stop }
      rule allow { when amount > 0  reply { ok: true } }
      rule event { priority 4  when amount % 3 == 1  emit "paid" }
      """;

  private final long seed = Seed.get();
  @TempDir private Path dir;

  @Test
  void shouldHoldExactlyTheAllowedPayments() throws Exception {
    try (LocalCluster cluster = new LocalCluster(dir, FIRST_RULES);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);
      run(cluster, "apply -f " + Files.writeString(dir.resolve("limit.distric"), RULES));
      for (int i = 0; i < 3; i++) {
        LocalNode node = cluster.node(i);
        LocalCluster.await("the rules", () -> held(node, "none") != null);
      }
      neverPassTheLimit(cluster, threads);
      refuseToAllowADeniedPayment(cluster);
      keepAnAllowedPayment(cluster);
      uncountOnceWhileTheLeaderFails(cluster, threads);
    }
  }

  private void neverPassTheLimit(LocalCluster cluster, ExecutorService threads) throws Exception {
    Random random = new Random(seed);
    List<Future<List<Integer>>> allowed = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      LocalNode node = cluster.node(i % 3);
      JsonObject payment = payment("hot" + i, "hot", 1 + random.nextInt(100), LIMIT);
      if (i % 2 == 0) {
        payment.remove("message_id");
      }
      allowed.add(
          threads.submit(
              () -> isAllowed(node, payment) ? List.of(payment.getInteger("amount")) : List.of()));
    }
    int spent = assertHeld(cluster.node(0), "hot", allowed);
    assertTrue(spent > LIMIT - 100 && spent <= LIMIT, () -> "spent " + spent);
  }

  private static void refuseToAllowADeniedPayment(LocalCluster cluster) throws Exception {
    LocalNode node = cluster.node(0);
    JsonObject payment = payment("again", "lost", 30, LIMIT);
    run(cluster, "table put blocked lost --row {}");
    assertFalse(isAllowed(node, payment));
    assertFalse(isAllowed(node, payment));
    assertEquals(JsonObject.of("count", 0, "spent", 0), held(node, "lost"));
    run(cluster, "table delete blocked lost");
    assertTrue(isAllowed(node, payment("other", "lost", 990, LIMIT)));
    HttpResponse<String> repeated = node.send(payment.encode());
    assertEquals(409, repeated.statusCode(), repeated::body);
    assertTrue(repeated.body().contains("with a new id"), repeated::body);
    assertFalse(isAllowed(node, payment("anew", "lost", 30, LIMIT)));
    assertEquals(JsonObject.of("count", 1, "spent", 990), held(node, "lost"));
  }

  private static void keepAnAllowedPayment(LocalCluster cluster) throws Exception {
    JsonObject payment = payment("paid", "found", 990, LIMIT);
    assertTrue(isAllowed(cluster.node(1), payment));
    run(cluster, "table put blocked found --row {}");
    assertFalse(isAllowed(cluster.node(0), payment));
    assertEquals(JsonObject.of("count", 1, "spent", 990), held(cluster.node(2), "found"));
  }

  private void uncountOnceWhileTheLeaderFails(LocalCluster cluster, ExecutorService threads)
      throws Exception {
    int leader = Integer.parseInt(cluster.leaders(0).getLast().substring(1));
    AtomicInteger answers = new AtomicInteger();
    AtomicBoolean done = new AtomicBoolean();
    List<Future<List<Integer>>> allowed = new ArrayList<>();
    allowed.add(CompletableFuture.completedFuture(fill(cluster)));
    for (int i = 0; i < 6; i++) {
      LocalNode node = cluster.node((leader + 1 + i % 2) % 3);
      int sender = i;
      allowed.add(threads.submit(() -> send(node, sender, answers, done)));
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
    assertHeld(cluster.node((leader + 1) % 3), "busy", allowed);
  }

  /** Returns the amounts of the fill that are in the window. */
  private List<Integer> fill(LocalCluster cluster) throws Exception {
    List<String> lines =
        List.of(
            payment("p1", "busy", 7, 0).put("at", minutesAgo(90)).encode(),
            payment("p2", "busy", 11, 0).put("at", minutesAgo(30)).encode(),
            payment("p3", "busy", 13, 0).put("at", minutesAgo(20)).encode());
    run(cluster, "window fill w --time-field at -m " + Files.write(dir.resolve("p.jsonl"), lines));
    return List.of(11, 13);
  }

  private static String minutesAgo(int minutes) {
    return Instant.now().minus(Duration.ofMinutes(minutes)).toString();
  }

  /**
   * Returns the allowed amounts that are in the window. Half of the payments are denied, some are
   * repeated, and some are older than the window.
   */
  private List<Integer> send(LocalNode node, int sender, AtomicInteger answers, AtomicBoolean done)
      throws Exception {
    Random random = new Random(seed + sender);
    List<Integer> allowed = new ArrayList<>();
    for (int i = 0; !done.get(); i++) {
      int amount = 1 + random.nextInt(100);
      boolean allows = random.nextBoolean();
      boolean expired = random.nextInt(4) == 0;
      JsonObject payment =
          payment(sender + "-" + i, "busy", amount, allows ? Integer.MAX_VALUE : 0)
              .put("at", minutesAgo(random.nextInt(30) + (expired ? 120 : 0)));
      do {
        assertEquals(allows, isAllowed(node, payment));
      } while (random.nextInt(4) == 0);
      if (allows && !expired) {
        allowed.add(amount);
      }
      answers.incrementAndGet();
    }
    return allowed;
  }

  /** Returns the sum of the allowed amounts. */
  private static int assertHeld(LocalNode node, String card, List<Future<List<Integer>>> allowed)
      throws Exception {
    List<Integer> amounts = new ArrayList<>();
    for (Future<List<Integer>> some : allowed) {
      amounts.addAll(some.get());
    }
    int spent = amounts.stream().mapToInt(Integer::intValue).sum();
    assertEquals(JsonObject.of("count", amounts.size(), "spent", spent), held(node, card));
    return spent;
  }

  private static void run(LocalCluster cluster, String command) {
    Console console = new Console();
    assertEquals(0, console.run(command + " --url " + cluster.urls().getFirst()), console::err);
  }

  private static JsonObject payment(String id, String card, int amount, int limit) {
    return JsonObject.of("message_id", id, "card", card, "amount", amount, "limit", limit);
  }

  private static boolean isAllowed(LocalNode node, JsonObject payment) throws Exception {
    return reply(node, payment).getBoolean("ok");
  }

  private static JsonObject held(LocalNode node, String card) throws Exception {
    return reply(node, JsonObject.of("card", card, "amount", 0));
  }

  private static JsonObject reply(LocalNode node, JsonObject payment) throws Exception {
    HttpResponse<String> response = node.send(payment.encode());
    assertEquals(202, response.statusCode(), response::body);
    return LocalNode.object(response).getJsonObject("reply");
  }
}
