package io.distric.qa.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four partitions, and senders that name none. */
final class PartitionByTest {

  private static final String COUNT = "coordinate.partitions";
  private static final String BY = "coordinate.partitionBy";
  private static final int KEYS = 8;
  private static final String RULES =
      """
      schema Placed match type == "placed" { type: string, id: any }
      window orders { on Placed  key type  over 1h }
      rule placed {
        on Placed
        run order { id: id } with { on_running: "skip" }
        reply { seen: orders.count }
      }
      rule shipped { when type == "shipped"  signal order.shipped with { key: id } }
      rule hide { priority 9  when card is present  remove card }
      workflow order { key input.id  wait shipping: signal("shipped") } // intended: R490
      workflow carrier { task tell: message.send { message: { type: "shipped", id: input.parcel } } }
      """;
  private static final String MORE =
      """
      rule noted { when type == "noted"  run note }
      workflow note { wait read: signal("read") }
      schedule daily "0 3 * * *" run order { id: day } with { missed: "once" }
      workflow opening {
        foreach each: id in [input.id] {
          workflow life: order { id: id } with { detached: true, on_running: "skip" }
        }
      }
      """;

  @TempDir private static Path shared;
  private static LocalNode node;

  @TempDir private Path dir;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.withTestClock(shared, "rules: []", COUNT, "4", BY, "card, id");
    String applied = apply(node, RULES, "");
    assertFalse(applied.contains("R343") || applied.contains("R509"), applied);
    apply(node, RULES + MORE, "");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldBringStartsAndSignalsTogether() throws Exception {
    for (int i = 0; i < KEYS; i++) {
      // given
      String first = instance(post(node, "messages", "{'type':'placed','id':" + i + "}"));
      assertEquals(first, instance(place(node, "" + i)));
      post(node, "workflows/order/run", "{'id':'declared" + i + "','card':'other'}");
      post(node, "workflows/order/run?business_key=given" + i, "{'id':'other'}");
      post(
          node,
          "messages",
          "{'type':'placed','id':'own" + i + "','card':'other'}",
          "Message-Key",
          "own" + i);
      place(node, "route" + i);

      // when
      post(node, "workflows/carrier/run?wait=result", "{'parcel':" + i + "}");

      // then
      assertEquals("completed", node.instance(first).getString("status"));
      for (String kind : List.of("declared", "given", "own")) {
        ship(node, kind + i);
      }
      post(node, "workflows/order/signals?business_key=route" + i, "{'name':'shipped'}");
    }
  }

  @Test
  @Tag("all")
  void shouldReportUnkeyedMessagesOfOtherNamespaces() throws Exception {
    try (LocalNode own = LocalNode.start(dir, "rules: []", COUNT, "4")) {
      // given
      assertHas(output(own, "namespace create plain"), "plain");
      apply(own, RULES, " --namespace plain");

      // when
      place(own, "a", "Namespace", "plain");

      // then
      String found = output(own, "doctor");
      assertTrue(
          found.lines().anyMatch(it -> it.matches("(?i)problem.*'plain'.* 1 messages without.*")),
          found);
    }
  }

  @Test
  void shouldKnowAnIdInEachPartition() throws Exception {

    for (int i = 0; i < KEYS; i++) {
      // given
      JsonObject first = place(node, "twice" + i, "Idempotency-Key", "m" + i);

      // when
      JsonObject again = place(node, "twice" + i, "Idempotency-Key", "m" + i);
      String other =
          node.send("{\"type\":\"shipped\",\"id\":\"x\"}", "Idempotency-Key", "m" + i).body();

      // then
      assertTrue(again.getBoolean("duplicate"));
      assertEquals(seen(first) + 1, seen(place(node, "next" + i)));
      assertTrue(other.contains("already used"), other);
      assertEquals(200, node.get("/api/v1/messages/m" + i + "/explain").statusCode());
    }
  }

  @Test
  void shouldStartOneInstanceForAnIdWithSeveralKeysInOneBatch() throws Exception {
    // given: no window counts these messages, because it would notice the repeated id
    JsonArray batch = new JsonArray();
    for (int i = 0; i < KEYS; i++) {
      batch.add(JsonObject.of("type", "noted", "message_id", "one", "id", "note" + i));
    }

    // when
    String receipts = node.send(batch.encode()).body();

    // then
    assertHas(receipts, "already used");
    assertEquals(1, node.json("/api/v1/instances?workflow=note").getJsonArray("instances").size());
  }

  @Test
  @Tag("all")
  void shouldCreateNoClusterOfFoundersWithDifferentLists() throws Exception {
    try (LocalCluster cluster = new LocalCluster(dir, "rules: []", COUNT, "2")) {
      // given: the first one would create the cluster
      var _ = cluster.startLater(0, BY, "id");
      var _ = cluster.startLater(1, BY, "id");

      // when
      Future<LocalNode> odd = cluster.startLater(2);

      // then
      LocalCluster.await("a refusal", odd::isDone);
      assertHas(odd.exceptionNow().toString(), "so no cluster is created");
      assertFalse(Files.exists(cluster.data(0).resolve("raft")));
      var _ = cluster.startLater(2, BY, "id");
      for (int n = 0; n < 3; n++) {
        assertHas(output(cluster.node(n), "cluster status"), "selected by: id");
      }
    }
  }

  @Test
  void shouldRestartInThePartitionOfARemovedValueWithoutStoringIt() throws Exception {
    for (int i = 0; i < KEYS; i++) {
      // given
      String fields = "'id':'hidden%d','card':'MARK-%d'}".formatted(i, i);
      String id = instance(post(node, "messages", "{'type':'placed'," + fields));

      // when
      restart(id);

      // then
      assertHas(post(node, "messages", "{'type':'shipped'," + fields).encode(), "delivered");
    }
    assertEquals(List.of(), FileSearch.filesWith("MARK", shared));
  }

  @Test
  void shouldOpenAndRestartDetachedInstancesWhereTheirSignalsGo() throws Exception {
    for (int i = 0; i < KEYS; i++) {
      // given
      String opened =
          post(node, "workflows/opening/run?wait=result", "{'id':'life" + i + "'}").encode();
      assertFalse(opened.contains("wrong_partition"), opened);

      // when
      restart(instance(place(node, "life" + i)));

      // then
      ship(node, "life" + i);
    }
  }

  @Test
  void shouldRefuseARestartWithTheKeyOfAnotherPartition() throws Exception {
    int refused = 0;
    for (int i = 0; i < KEYS; i++) {
      // given
      String id = instance(place(node, "typo" + i));
      post(node, "instances/" + id + "/cancel", "");

      // when
      String printed =
          output(node, "instance restart " + id + " --body {\"id\":\"right" + i + "\"}");

      // then
      if (printed.contains("stays in its partition")) {
        refused++;
      } else {
        ship(node, "right" + i);
      }
    }
    assertNotEquals(0, refused);
  }

  @Test
  void shouldStartSchedulesOnceInThePartitionOfTheirKey() throws Exception {
    for (int i = 1; i <= KEYS; i++) {
      // when
      post(node, "clock/advance?by=1d&timeout=60s", "");
      post(node, "schedules/daily/run?planned_at=2020-01-0" + i + "T03:00:00Z", "");

      // then
      String day = node.json("/api/v1/schedules/daily").getString("last_run").substring(0, 10);
      assertEquals(
          1, node.json("/api/v1/instances?business_key=" + day).getJsonArray("instances").size());
      ship(node, day);
      ship(node, "2020-01-0" + i);
    }
  }

  @Test
  @Tag("all")
  void shouldKeepTheListsInABackup() throws Exception {
    // given
    Path backup = dir.resolve("one.backup");
    try (LocalNode old = LocalNode.start(dir, "rules: []", COUNT, "4", BY, "card,id")) {
      assertHas(output(old, "namespace create shop --partition-by a..b"), "at most 16");
      assertHas(output(old, "namespace create shop --partition-by id"), "shop");
      for (String name : List.of("default", "shop")) {
        apply(old, RULES, " --namespace " + name);
        for (int i = 0; i < KEYS; i++) {
          place(old, "o" + i, "Namespace", name);
        }
      }
      run("backup create " + backup + " --url " + old.node().url());
    }

    // when
    Path home = Files.createDirectory(dir.resolve("new"));
    run("backup restore " + backup + " --data " + home.resolve("data"));

    // then
    try (LocalNode restored = LocalNode.start(home, "rules: []", COUNT, "4", BY, "type")) {
      restored.release().release("Namespace", "shop");
      LocalCluster.await(
          "the namespace", () -> restored.send("{}", "Namespace", "shop").statusCode() < 300);
      for (int i = 0; i < KEYS; i++) {
        ship(restored, "o" + i);
        ship(restored, "o" + i, "Namespace", "shop");
      }
      assertHas(output(restored, "cluster status --namespace shop"), "selected by: id");
      assertHas(output(restored, "doctor"), "created with [\"card\",\"id\"]");
    }
  }

  @Test
  @Tag("all")
  void shouldKeepTheChoiceOfExistingDataAndWarn() throws Exception {
    // given
    try (LocalNode old = LocalNode.start(dir, "rules: []", COUNT, "4")) {
      assertHas(apply(old, RULES, ""), "R343");
    }
    try (LocalNode node = LocalNode.start(dir, "rules: []", COUNT, "4", BY, "id")) {
      // when
      place(node, "a", "Message-Key", "a");
      post(node, "workflows/order/run", "{'id':'b'}");
      String afterStart = output(node, "doctor");
      post(node, "messages", "{'type':'shipped','id':'a'}");
      String afterSignal = output(node, "doctor");

      // then
      assertHas(afterStart, "created with no fields");
      assertTrue(
          afterStart.lines().anyMatch(it -> it.matches("(?i)hint.* 1 messages without.*")),
          afterStart);
      assertTrue(
          afterSignal.lines().anyMatch(it -> it.matches("(?i)problem.* 2 messages without.*")),
          afterSignal);
    }
  }

  @Test
  @Tag("all")
  void shouldUseTheListAtEachCoordinatorAndAfterARecovery() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, "rules: []", COUNT, "4", BY, "id")) {
      // given
      apply(cluster.node(0), RULES + MORE, "");
      for (LocalNode each : cluster.nodes()) {
        LocalCluster.await(
            "the rules", () -> each.send("{\"type\":\"placed\",\"id\":0}").body().contains("seen"));
      }
      for (int i = 1; i <= KEYS; i++) {
        place(cluster.node(i % 3), "o" + i);
        post(
            cluster.node(i % 3), "schedules/daily/run?planned_at=2020-01-0" + i + "T03:00:00Z", "");
        ship(cluster.node((i + 1) % 3), "2020-01-0" + i);
      }
      LocalCluster.await(
          "the replica",
          () ->
              cluster.node(0).count("completed") == KEYS
                  && cluster.node(0).count("running") > KEYS);

      // when
      for (int n = 0; n < 3; n++) {
        cluster.stop(n);
      }
      run("cluster recover --accept-loss --data " + cluster.data(0));
      cluster.startAlone(0);

      // then
      for (int i = 1; i <= KEYS; i++) {
        ship(cluster.node(0), "o" + i);
      }
    }
  }

  private static void restart(String id) throws Exception {
    post(node, "instances/" + id + "/cancel", "");
    post(node, "instances/" + id + "/retry", "");
  }

  private static JsonObject place(LocalNode at, String id, String... headers) throws Exception {
    return succeeded(at.send(JsonObject.of("type", "placed", "id", id).encode(), headers));
  }

  private static void ship(LocalNode at, String id, String... headers) throws Exception {
    assertHas(
        at.send(JsonObject.of("type", "shipped", "id", id).encode(), headers).body(),
        "\"delivered\"");
  }

  private static JsonObject post(LocalNode at, String path, String json, String... headers)
      throws Exception {
    return succeeded(
        at.post(
            "/api/v1/" + path,
            "application/json",
            json.replace('\'', '"').getBytes(UTF_8),
            headers));
  }

  private static JsonObject succeeded(HttpResponse<String> response) {
    assertEquals(2, response.statusCode() / 100, response::body);
    return LocalNode.object(response);
  }

  private static String instance(JsonObject receipt) {
    return receipt.getJsonArray("instances").getString(0);
  }

  private static int seen(JsonObject receipt) {
    return receipt.getJsonObject("reply").getInteger("seen");
  }

  private static String apply(LocalNode at, String rules, String options) throws Exception {
    return run(
        "apply -f "
            + Files.writeString(shared.resolve("shop.distric"), rules)
            + options
            + " --url "
            + at.node().url());
  }

  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), () -> console.out() + console.err());
    return console.out() + console.err();
  }

  private static String output(LocalNode at, String command) {
    Console console = new Console();
    var _ = console.run(command + " --url " + at.node().url());
    return console.out() + console.err();
  }

  private static void assertHas(String text, String part) {
    assertTrue(text.contains(part), text);
  }
}
