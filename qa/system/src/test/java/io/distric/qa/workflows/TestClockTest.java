package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.InstanceHandle;
import io.distric.client.Pauses;
import io.distric.qa.fixtures.AnswerSchemas;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Skips time on a node with two partitions. The libraries have the tests with their workers. */
final class TestClockTest {

  private static final String ADVANCE = "/api/v1/clock/advance";
  private static final String NO_RULES = "rules: []";
  private static final String CHAIN =
      "workflow waits { wait a: 1d  task b: core.noop after a  wait c: 2d after b }\n";
  private static final String CATALOG =
      """
      schema Payment match type == "payment" { type: string  card: string }
      window recent { on Payment  key card  over 1h }
      table blocked key card live
      rule pay { on Payment  reply { count: recent.count, blocked: blocked[card] is present } }
      workflow block { task t: table.put { table: "blocked", key: "b", row: { a: 1 }, ttl: 2d } }
      workflow patient { wait go: signal("go") with { timeout: 4h } }
      workflow times { output { start: now(), step: clock() } }
      workflow report { wait a: 1h  task t: core.noop after a }
      workflow orphan { task t: app.missing {} }
      workflow slow { task t: core.sleep { duration: 1h } with { timeout: 2h } }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.withTestClock(dir, NO_RULES, "coordinate.partitions", "2");
    client = Client.builder().url(node.node().url()).build();
    client.catalog().apply(Definition.language(CHAIN + CATALOG));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldRunChainedTimersOnlyWhenTheyAreDue() throws Exception {
    // given
    InstanceHandle chain = run("waits");
    advance("71h");
    assertEquals("running", status(chain));

    // when
    advance("1h");

    // then
    assertEquals("completed", status(chain));
  }

  @Test
  void shouldTimeOutWaitsAndKeepResultsBeyondTheirRetention() throws Exception {
    // given
    InstanceHandle patient = run("patient");
    InstanceHandle chain = run("waits");

    // when
    advance("400d");

    // then
    assertEquals("failed", status(patient));
    assertEquals("completed", status(chain));
  }

  @Test
  void shouldStartEachRunOfAScheduleFromItsCreationUntilItsPause() throws Exception {
    // given
    int hour = advance("10d").plus(Duration.ofHours(12)).atZone(ZoneOffset.UTC).getHour();
    client
        .catalog()
        .apply(
            Definition.language(
                CHAIN + CATALOG + "schedule daily \"0 %d * * *\" run report".formatted(hour)));

    // when
    Instant now = advance("30d");

    // then
    assertTrue(
        node.json("/api/v1/schedules/daily").getJsonArray("next_runs").getInstant(0).isAfter(now));
    client.pauses().pause(Pauses.Kind.SCHEDULE, "daily", "done");
    advance("5d");
    assertEquals(
        30,
        node.json("/api/v1/instances?workflow=report&status=completed")
            .getJsonArray("instances")
            .size());
  }

  @Test
  void shouldMoveWindows() throws Exception {
    // given
    advance("3d");
    pay("a");
    advance("40m");
    assertEquals(2, pay("a").getInteger("count"));

    // when
    advance("40m");

    // then
    assertEquals(2, pay("a").getInteger("count"));
    advance("3d");
    assertEquals(1, pay("a").getInteger("count"));
  }

  @Test
  void shouldExpireRows() throws Exception {
    // given
    advance("3d");
    run("block");
    advance("47h");
    assertEquals(true, pay("b").getBoolean("blocked"));

    // when
    advance("2h");

    // then
    assertEquals(false, pay("b").getBoolean("blocked"));
  }

  @Test
  void shouldShowTheTimeToExpressions() throws Exception {
    // given
    Instant now = advance("3d");

    // when
    JsonObject output = node.instance(run("times").id()).getJsonObject("output");

    // then
    assertEquals(0, Duration.between(now, output.getInstant("start")).toHours());
    assertEquals(0, Duration.between(now, output.getInstant("step")).toHours());
  }

  @Test
  void shouldAdvanceANamespaceThatIsCreatedAfterASkip() throws Exception {
    // given
    advance("3d");
    node.post(
        "/api/v1/namespaces",
        "application/json",
        JsonObject.of("name", "team").toBuffer().getBytes());
    Client team = Client.builder().url(node.node().url()).namespace("team").build();
    team.catalog().apply(Definition.language(CHAIN));
    InstanceHandle chain = team.run("waits", Map.of());
    advance("71h");
    assertEquals("running", status(chain));

    // when
    advance("1h");

    // then
    assertEquals("completed", status(chain));
  }

  @Test
  void shouldNameATaskWithoutAWorkerUnlessItIsPaused() throws Exception {
    // given
    run("orphan");

    // when
    HttpResponse<String> answer = post(node, "?by=1d&timeout=50ms");

    // then
    client.pauses().pause(Pauses.Kind.TASK_TYPE, "app.missing", "no worker");
    assertRefused(answer, 409, "waits for a worker (open task types: app.missing)");
    advance("1d");
  }

  @Test
  void shouldSkipNothingWhileATaskRuns() throws Exception {
    // given
    InstanceHandle slow = run("slow");
    LocalCluster.await(
        "the task runs",
        () -> node.instance(slow.id()).getJsonArray("tasks").encode().contains("\"running\""));

    // when
    HttpResponse<String> answer = post(node, "?by=3d&timeout=50ms");

    // then
    assertEquals("running", status(slow));
    slow.cancel("done");
    assertRefused(answer, 409, "skipped 0s of 3d, because a task is running");
    advance("0ms");
  }

  @Test
  void shouldRefuseInvalidDurations() throws Exception {
    assertRefused(post(node, ""), 400, "must be a duration");
    assertRefused(post(node, "?by=-1d"), 400, "not '-1d'");
    assertRefused(post(node, "?by=365001d"), 400, "at most 365000 days");
    assertRefused(post(node, "?by=1d&timeout=1d"), 400, "ingest.waitTimeoutMax");
  }

  @Test
  void shouldAnswerAsDocumented() throws Exception {
    AnswerSchemas schemas = new AnswerSchemas(node.json("/api/v1/openapi.json"));
    assertEquals(List.of(), schemas.errors("post", ADVANCE, post(node, "?by=1s")));
  }

  @Test
  void shouldRefuseOrdinaryNodesAndTheirData(@TempDir Path other) throws Exception {
    // given
    try (LocalNode ordinary = LocalNode.start(other, NO_RULES)) {
      assertRefused(post(ordinary, "?by=1d"), 409, "not started for tests");
    }

    // when
    IOException refused =
        assertThrows(IOException.class, () -> LocalNode.withTestClock(other, NO_RULES));

    // then
    assertTrue(refused.toString().contains("needs a temporary folder"), refused::toString);
  }

  @Test
  void shouldNotOpenTheFolderOfATestNodeAgain(@TempDir Path other) throws Exception {
    // given
    LocalNode.withTestClock(other, NO_RULES).close();

    // when
    IOException refused = assertThrows(IOException.class, () -> LocalNode.start(other, NO_RULES));

    // then
    assertTrue(refused.toString().contains("was used with --test-clock"), refused::toString);
  }

  @Test
  void shouldRefuseToJoinACluster(@TempDir Path other) {
    // given
    String address = "127.0.0.1:" + node.node().httpPort();

    // when
    IOException refused =
        assertThrows(
            IOException.class,
            () -> LocalNode.withTestClock(other, NO_RULES, "cluster.coordinators", address));

    // then
    assertTrue(refused.toString().contains("needs a single node"), refused::toString);
  }

  private static InstanceHandle run(String workflow) {
    return client.run(workflow, Map.of());
  }

  private static String status(InstanceHandle instance) {
    return instance.get().json().text("status");
  }

  private static JsonObject pay(String card) throws Exception {
    return LocalNode.object(node.send(JsonObject.of("type", "payment", "card", card).encode()))
        .getJsonObject("reply");
  }

  private static Instant advance(String by) throws Exception {
    HttpResponse<String> answer = post(node, "?timeout=1m&by=" + by);
    assertEquals(200, answer.statusCode(), answer::body);
    return LocalNode.object(answer).getInstant("time");
  }

  private static HttpResponse<String> post(LocalNode target, String query) throws Exception {
    return target.request("POST", ADVANCE + query, new byte[0]);
  }

  private static void assertRefused(HttpResponse<String> answer, int status, String reason) {
    assertEquals(status, answer.statusCode(), answer::body);
    assertTrue(answer.body().contains(reason), answer::body);
  }
}
