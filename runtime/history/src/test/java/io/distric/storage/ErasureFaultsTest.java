package io.distric.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.storage.postgresql.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Erases a customer from three coordinators with PostgreSQL, while they are down or killed. */
@Tag("all")
final class ErasureFaultsTest {

  private static final String MARK = "maria_muster";
  private static final String NEIGHBOUR = "nils_nachbar";

  private static final String CATALOG =
      """
      schema Payment match kind == "payment" subject who { who: string }
      window spent { on Payment  key who  over 1h }
      table profiles key who live
      rule decide { on Payment  reply { count: spent.count, name: profiles[who].name } }

      rule placed {
        when kind == "placed"
        run order { who: who } with { key: "order-${who}", cooldown: 1h }
        emit "placed" { who: who }
        reply { greeting: who }
      }
      rule told { when kind == "told"  signal trip.note { text: who } with { key: who, keep: 1h } } // intended: R492
      rule late { when kind == "late"  signal broken.go { text: who } with { key: who, keep: 1h } } // intended: R492
      rule end  { when kind == "end"  emit "end" }
      rule sent { when kind == "sent"  run plain { name: who } }

      workflow order {
        labels { customer: input.who }
        foreach each: item in [input.who] { workflow pack: plain { name: item } }
        workflow later: plain { name: input.who } with { detached: true }
        task tell: message.send { message: { kind: "sent", who: input.who } }
        output { who: input.who }
      }
      workflow plain { task copy: core.echo { name: input.name } }
      workflow broken {
        key input.who // intended: R490
        labels { customer: input.who }
        wait go: signal("go")
        task pay: core.fail { code: "declined", message: input.who, retryable: false } after go
        wait never: signal("held") after pay
      }
      workflow trip {
        key input.who // intended: R490
        labels { customer: input.who }
        task book: core.echo { name: input.who } undo { task back: no.worker { name: input.who } }
        wait end: signal("end") after book
        wait note: signal("note") after end
        on failure { compensate }
      }
      """;

  private static final List<String> READS =
      List.of(
          "/instances?limit=1000",
          "/instances?limit=1000&search=" + MARK,
          "/instances?label=customer:" + MARK,
          "/tasks?limit=1000",
          "/dead-letters",
          "/dead-letters/instances",
          "/decisions?limit=1000",
          "/stored-messages",
          "/tables/profiles/rows",
          "/bulk-actions",
          "/audit");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path dir;

  private final MarkSearch mark = new MarkSearch(MARK);
  private CoordinatorProcesses cluster;
  private String erasure = "";
  private int ends;

  /** May download the server. */
  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void shouldLeaveNoMarkAlthoughCoordinatorsAreDownOrKilled() throws Exception {
    try (PostgresServer server = PostgresServer.start("fsync=off");
        CoordinatorProcesses processes = new CoordinatorProcesses(dir, settings(server))) {
      server.execute("select 1");
      try (Connection database = server.jdbc()) {
        // given
        cluster = processes;
        cluster.start(0, 1, 2);
        cluster.text(0, "POST", "/catalog", CATALOG);
        String trip = sendInEveryWay(MARK, "a");
        sendInEveryWay(NEIGHBOUR, "b");
        LocalCluster.await("the history", () -> mark.tables(database).size() == 2);
        assertTrue(mark.isIn(backup(0)));
        Map<String, String> neighbours = neighbours(0);
        List<JsonObject> told = neighbourEvents(0, "start");
        String cursor = told.getFirst().getString("id");

        // when
        eraseWithKills(trip);

        // then
        assertEquals(List.of(), mark.tables(database));
        for (int n : cluster.running()) {
          assertHidden(n);
          assertEquals(neighbours, neighbours(n));
          assertEquals(contents(told), contents(neighbourEvents(n, "start")));
          assertEquals(
              contents(told.subList(1, told.size())), contents(neighbourEvents(n, cursor)));
        }
        JsonObject again = message("placed", MARK, "a1");
        assertTrue(again.getBoolean("duplicate"), again::encode);
        assertFalse(again.encode().contains(MARK));
        assertHidden(0);
        assertReplicasAgree();
      }
    }
  }

  private static Map<String, String> settings(PostgresServer server) {
    return Map.of(
        "coordinate.partitions",
        "2",
        "history.store",
        "postgresql",
        "history.url",
        server.url(),
        "history.password",
        PostgresServer.PASSWORD);
  }

  /** Returns the instance that stays open. */
  private String sendInEveryWay(String who, String prefix) {
    message("placed", who, prefix + "1");
    message("placed", who, prefix + "2");
    cluster.json("PUT", "/tables/profiles/rows/" + who, JsonObject.of("name", who).encode());
    message("payment", who, prefix + "5");
    String trip = run("trip", who, prefix);
    message("told", who, prefix + "3");
    String broken = run("broken", who, prefix);
    for (String name : List.of("held", "go")) {
      cluster.json(
          "POST",
          "/workflows/broken/signals?business_key=" + who,
          JsonObject.of("name", name, "payload", who).encode(),
          "Idempotency-Key",
          name);
    }
    LocalCluster.await("the failure", () -> status(broken).equals("failed"));
    message("late", who, prefix + "4");
    LocalCluster.await(
        "only trips are open",
        () ->
            cluster.json("GET", "/instances?status=running", "").getJsonArray("instances").stream()
                .allMatch(it -> ((JsonObject) it).getString("workflow_id").equals("trip")));
    return trip;
  }

  private JsonObject message(String kind, String who, String id) {
    String body = JsonObject.of("kind", kind, "who", who).encode();
    return cluster.json(
        "POST", "/messages", body, "Idempotency-Key", id, "Message-Key", id.substring(0, 1));
  }

  private String run(String workflow, String who, String key) {
    String path = "/workflows/" + workflow + "/run";
    String input = JsonObject.of("who", who).encode();
    return cluster
        .json("POST", path, input, "Idempotency-Key", workflow + key, "Message-Key", key)
        .getJsonArray("instances")
        .getString(0);
  }

  private String status(String instance) {
    return cluster.json("GET", "/instances/" + instance, "").getString("status");
  }

  /** One coordinator is down from the start, and the leader is killed at each stage that lasts. */
  private void eraseWithKills(String trip) throws Exception {
    int down = (cluster.leader() + 1) % 3;
    cluster.kill(down);
    assertFalse(mark.files(dir.resolve("n" + down)).isEmpty());
    String subject = erase("subject", JsonObject.of("subject", MARK));
    await("\"stage\":\"purging\"");
    erase("label", JsonObject.of("label", "customer:" + MARK, "cancel", true));
    restartLeader();
    await("waits for the end of open instances");
    restartLeader();
    assertEquals("compensating", status(trip));
    cluster.json("POST", "/instances/" + trip + "/cancel?now=true&accept_effects=true", "");
    await("\"stage\":\"purging\"");
    for (int n : cluster.running()) {
      assertHidden(n);
    }
    restartLeader();
    await("\"waiting_for\":[\"n" + down + "\"]");
    cluster.start(down);
    await("\"status\":\"completed\"");
    erasure = subject;
    await("\"status\":\"completed\"");
    cluster.running().forEach(cluster::kill);
    assertEquals(List.of(), mark.files(dir));
    assertFalse(new MarkSearch(NEIGHBOUR).files(dir).isEmpty());
    cluster.start(0, 1, 2);
  }

  private String erase(String key, JsonObject body) {
    JsonObject action = cluster.json("POST", "/erasures", body.encode(), "Idempotency-Key", key);
    erasure = action.getString("bulk_action_id");
    return erasure;
  }

  private void restartLeader() throws Exception {
    int leader = cluster.leader();
    cluster.kill(leader);
    cluster.start(leader);
  }

  private void await(String text) {
    Supplier<String> action = () -> cluster.json("GET", "/bulk-actions/" + erasure, "").encode();
    assertDoesNotThrow(() -> LocalCluster.await(text, () -> action.get().contains(text)), action);
  }

  private void assertHidden(int n) throws Exception {
    // A coordinator shows that the data is hidden only when it has caught up.
    cluster.text(n, "GET", "/bulk-actions/" + erasure, "");
    for (String path : READS) {
      String answer = cluster.text(n, "GET", path, "");
      assertFalse(answer.contains(MARK), path + answer);
    }
    assertFalse(events(n, "start").toString().contains(MARK), "the events");
    assertFalse(mark.isIn(backup(n)), "the backup");
  }

  private byte[] backup(int n) {
    return cluster.text(n, "GET", "/backup", "").getBytes(ISO_8859_1);
  }

  /** Reads the stored events, up to new ones in all partitions. */
  private List<JsonObject> events(int n, String from) throws Exception {
    Set<String> awaited = new TreeSet<>();
    for (char key = 'a'; key < 'i'; key++) {
      awaited.add(message("end", "", key + "-end-" + ends++).getString("message_id"));
    }
    List<JsonObject> events = new ArrayList<>();
    try (Stream<String> lines = cluster.stream(n, from)) {
      Iterator<String> data = lines.filter(line -> line.startsWith("data: ")).iterator();
      while (!awaited.isEmpty()) {
        JsonObject event = new JsonObject(data.next().substring("data: ".length()));
        assertNotEquals("stream.gap", event.getString("type"));
        awaited.removeIf(id -> event.encode().contains('"' + id + '"'));
        events.add(event);
      }
    }
    return events;
  }

  private Map<String, String> instances(int n) {
    Map<String, String> found = new TreeMap<>();
    JsonObject page = new JsonObject(cluster.text(n, "GET", READS.getFirst(), ""));
    for (Object each : page.getJsonArray("instances")) {
      String id = ((JsonObject) each).getString("workflow_instance_id");
      found.put(id, cluster.text(n, "GET", "/instances/" + id, ""));
    }
    return found;
  }

  private Map<String, String> neighbours(int n) {
    Map<String, String> found = instances(n);
    found.values().removeIf(text -> !text.contains(NEIGHBOUR));
    assertTrue(found.size() > 3, found::toString);
    return found;
  }

  private List<JsonObject> neighbourEvents(int n, String from) throws Exception {
    return events(n, from).stream().filter(it -> it.encode().contains(NEIGHBOUR)).toList();
  }

  /** An id is a cursor, which also says how far the stream has read the other partition. */
  private static List<String> contents(List<JsonObject> events) {
    return events.stream().map(it -> it.copy().putNull("id").encode()).sorted().toList();
  }

  /** The coordinators compare the hashes of their states, and report a difference. */
  private void assertReplicasAgree() throws Exception {
    for (int n : cluster.running()) {
      String health = cluster.request(n, "GET", "/health/ready", "").body();
      assertTrue(health.contains("equal-replicas") && !health.contains("differ"), health);
      assertEquals(instances(0), instances(n));
    }
  }
}
