package io.distric.qa.access;

import static io.distric.qa.fixtures.LocalNode.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.grpc.v1.SendRequest;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tries each way to an instance against each guard. A new operation or gRPC method needs a row in
 * {@link #ENTRANCES}, or an entry in {@link #WITHOUT_INSTANCES}.
 */
final class EntrancesTest {

  /** Tries to get past the guard of a new instance. */
  interface Attempt {
    boolean passes(String client, Guard guard) throws Exception;
  }

  /** Sends a message, and returns its receipt as text. */
  private interface Transport {
    String send(String client, String message) throws Exception;
  }

  record Entrance(String operation, String way, Attempt attempt) {
    @Override
    public String toString() {
      return operation + " " + way;
    }
  }

  private static final List<Entrance> ENTRANCES =
      List.of(
          new Entrance("sendSignal", "HTTP", (client, guard) -> signal(client, started(guard))),
          new Entrance("sendSignalByKey", "HTTP", EntrancesTest::signalByKey),
          new Entrance("sendMessages", "rule", byRule(EntrancesTest::http)),
          new Entrance(
              "sendMessages", "batch", byRule((client, it) -> http(client, "[" + it + "]"))),
          new Entrance(
              "sendMessages",
              "TCP",
              byRule((client, it) -> EntrancesTest.streams.tcp(key(client), it))),
          new Entrance("sendMessages", "kept signal", EntrancesTest::kept),
          new Entrance(
              "sendMessages",
              "WebSocket",
              byRule((client, it) -> EntrancesTest.streams.webSocket(key(client), it))),
          new Entrance(
              "Send", "gRPC", byRule((client, it) -> EntrancesTest.streams.grpc(key(client), it))),
          new Entrance(
              "SendStream",
              "gRPC",
              byRule((client, it) -> EntrancesTest.streams.grpcStream(key(client), it))),
          new Entrance("sendToEndpoint", "webhook", byRule(EntrancesTest::webhook)),
          new Entrance("runWorkflow", "HTTP", EntrancesTest::run),
          new Entrance("runWorkflows", "HTTP", EntrancesTest::runInList),
          new Entrance("runSchedule", "HTTP", EntrancesTest::runSchedule),
          new Entrance("resumeInstance", "kept signal", EntrancesTest::resume),
          new Entrance("moveInstance", "HTTP", EntrancesTest::move),
          new Entrance("moveInstances", "bulk", EntrancesTest::moveAll),
          new Entrance(
              "startBulkAction",
              "signal",
              (client, guard) -> bulk(client, "signal", started(guard))),
          new Entrance(
              "startBulkAction",
              "move",
              (client, guard) -> bulk(client, "move", outdated(guard, newName()))),
          new Entrance("retryInstance", "new start", EntrancesTest::retry),
          new Entrance("repairInstance", "skip", EntrancesTest::repair),
          new Entrance("restartInstance", "changed input", EntrancesTest::restart),
          new Entrance("retryDeadLetters", "bulk", EntrancesTest::retryAll),
          new Entrance("deliverDeadRequests", "kept signal", EntrancesTest::deliver),
          new Entrance("cancelInstance", "optional child", EntrancesTest::cancel));

  /** Changes that neither start an instance nor let one go on. */
  private static final Set<String> WITHOUT_INSTANCES =
      Set.of(
          """
          clearTable putRow deleteRow loadRows finishLoad discardDeadLetters replayMessages assistEditor
          resetWindowKey fillWindow finishFill discardDeadRequests
          createRule putRule deleteRule createWorkflow putWorkflow deleteWorkflow createSchedule
          putSchedule deleteSchedule putDescriptor deleteDescriptor applyCatalog approveProposal
          rejectProposal withdrawProposal requireApproval changeInEmergency rollbackCatalog rollbackItems adoptMeaning
          upgradeCatalog stopBulkAction startErasure replayProposal
          tryMessage addCoordinator removeCoordinator transferLeader drainCoordinator scaleWorker
          pauseTaskType resumeTaskType pauseConnection resumeConnection pauseSchedule resumeSchedule
          pauseWorkflow resumeWorkflow pauseInstance
          acceptLosses releaseTask previewRetry runCommand skipRecords skipWebhookEvents giveUpHistory
          limitTasks removeTaskLimit finishUpgrade releaseCluster createWebhook deleteWebhook createToken
          revokeToken revokeCertificates createTicket Subscribe openStream advanceClock confirmClock
          createNamespace placeNamespace limitNamespace recoverNamespace deleteNamespace
          """
              .strip()
              .split("\\s+"));

  private static final String ADMIN = "dk_" + "k".repeat(40);
  private static final String JSON = "application/json";
  private static final String OK = "{\"name\": \"ok\"}";
  private static final Map<String, String> KEYS = new HashMap<>(Map.of("admin", ADMIN));

  @TempDir private static Path dir;
  private static LocalNode node;
  private static StreamSenders streams;
  private static int numbers;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    node =
        LocalNode.start(
            dir,
            "rules: []",
            "ingest.endpointRoles",
            "*",
            "secrets.dir",
            secrets.toString(),
            "http.insecure",
            "false",
            "http.key",
            ADMIN);
    streams = new StreamSenders(node, new GrpcClient(node.node()));
    StringBuilder catalog = new StringBuilder();
    for (String client : List.of("sam", "maria", "otto")) {
      String role = client.equals("otto") ? "other" : "finance";
      JsonObject key =
          JsonObject.of("client", client, "roles", List.of("client", "operator", role));
      KEYS.put(client, object(post("admin", "tokens", key.encode())).getString("key"));
      Files.writeString(secrets.resolve(client), client);
      catalog.append(
          """
          // intended: R512
          endpoint %1$s { verify hmac_sha256(secret("%1$s"), header: "X-Sig", encoding: "base64")  id false  roles ["%2$s"] }
          """
              .formatted(client, role));
    }
    for (Guard guard : Guard.values()) {
      catalog.append(guard.workflow(guard.word(), "key input.id with { once: 1d }"));
      catalog.append(
          """
          rule start_%1$s { when start == "%1$s"  run %1$s { id: id } }
          rule answer_%1$s { when answer == "%1$s"  signal %1$s.ok with { key: id %2$s } }
          """
              .formatted(guard.word(), guard == Guard.ALLOW_SIGNAL ? ", keep: 1h" : ""));
    }
    apply(catalog.toString());
  }

  @AfterAll
  static void stop() {
    streams.grpc().close();
    node.close();
  }

  static Stream<Arguments> table() {
    return ENTRANCES.stream()
        .flatMap(entrance -> Stream.of(Guard.values()).map(it -> Arguments.of(entrance, it)));
  }

  @ParameterizedTest
  @MethodSource("table")
  void shouldHoldEachGuardAtEachEntrance(Entrance entrance, Guard guard) throws Exception {
    assertFalse(entrance.attempt.passes(guard.refused(), guard), guard.refused() + " has passed");
    // An approval takes no early answer from anybody.
    boolean passes = guard == Guard.ALLOW_SIGNAL || !entrance.way.equals("kept signal");
    assertEquals(passes, entrance.attempt.passes("maria", guard), "whether maria has passed");
  }

  @Test
  void shouldHaveARowForEachOperationThatCanChangeSomething() throws Exception {
    // given
    Set<String> operations = new TreeSet<>();
    JsonObject paths = get("openapi.json").getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      for (Map.Entry<String, Object> method : paths.getJsonObject(path)) {
        if (method.getValue() instanceof JsonObject operation
            && (!method.getKey().equals("get")
                || operation.getJsonObject("responses").containsKey("101"))) {
          operations.add(operation.getString("operationId"));
        }
      }
    }
    SendRequest.getDescriptor()
        .getFile()
        .getServices()
        .forEach(service -> service.getMethods().forEach(it -> operations.add(it.getName())));

    // when
    Set<String> known = new TreeSet<>(WITHOUT_INSTANCES);
    ENTRANCES.forEach(entrance -> known.add(entrance.operation));
    // NamespaceEndpointTest has its rows.
    known.add("sendToNamespaceEndpoint");

    // then
    assertEquals(operations, known, "add a row for each operation that reaches instances");
  }

  @Test
  void shouldRefuseDirectStartsOfOtherRolesAndAllWithAnEmptyList() throws Exception {
    // given
    apply(
        """
        workflow listed { allow { start: ["finance"] }  task t: core.noop }
        workflow closed { allow { start: [] }  task t: core.noop }
        rule open { when start == "closed"  run closed }
        schedule listed "0 0 29 2 *" run listed
        """);

    // when
    HttpResponse<String> refused = post("otto", "workflows/listed/run", "{}");

    // then
    assertEquals("DC-3140", object(refused).getString("code"));
    assertFalse(isDone(refused));
    assertFalse(isDone(post("admin", "workflows/closed/run", "{}")));
    assertTrue(isDone(post("maria", "workflows/listed/run", "{}")));
    assertFalse(isDone(post("otto", "schedules/listed/run", "")));
    assertTrue(isDone(post("maria", "schedules/listed/run", "")));
    assertTrue(isDone(post("admin", "workflows/listed/run", "{}")));
    assertEquals(
        1,
        new JsonObject(http("otto", "{\"start\": \"closed\"}")).getJsonArray("instances").size());
  }

  private static boolean signal(String client, String instance) throws Exception {
    boolean done = isDone(post(client, "instances/" + instance + "/signals", OK));
    assertEquals(done, get("instances/" + instance).getString("status").equals("completed"));
    return done;
  }

  private static boolean signalByKey(String client, Guard guard) throws Exception {
    String key = get("instances/" + started(guard)).getString("business_key");
    return isDone(post(client, "workflows/" + guard.word() + "/signals?business_key=" + key, OK));
  }

  /** Starts the instance over the same transport, so that this also has to name the starter. */
  private static Attempt byRule(Transport transport) {
    return (client, guard) -> {
      String key = newName();
      var _ = transport.send("sam", message("start", guard, key));
      String receipt = transport.send(client, message("answer", guard, key));
      boolean completed = hasCompleted(key);
      assertTrue(
          receipt.toLowerCase(Locale.ROOT).contains(completed ? "delivered" : "refused"), receipt);
      return completed;
    };
  }

  private static boolean kept(String client, Guard guard) throws Exception {
    String key = newName();
    String receipt = http(client, message("answer", guard, key));
    assertEquals(guard == Guard.ALLOW_SIGNAL, receipt.contains("kept"), receipt);
    var _ = http("sam", message("start", guard, key));
    return hasCompleted(key);
  }

  /** The guard judges the first sender, and not the operator who delivers the dead letter. */
  private static boolean deliver(String client, Guard guard) throws Exception {
    String name = newName();
    apply(
        guard.workflow(name, "key input.id with { once: 1d }")
            + "rule %1$s { when early == \"%1$s\"  signal %1$s.ok with { key: id %2$s } }"
                .formatted(name, guard == Guard.ALLOW_SIGNAL ? ", keep: 1s" : ""));
    var _ = http(client, JsonObject.of("early", name, "id", name).encode());
    String list = "dead-letters/requests?workflow=" + name;
    LocalCluster.await("it is listed", () -> !get(list).getJsonArray("requests").isEmpty());
    String instance = run(name, JsonObject.of("id", name).encode());
    JsonObject listed = get(list).getJsonArray("requests").getJsonObject(0);
    String ids = JsonObject.of("ids", JsonArray.of(listed.getString("id"))).encode();
    assertTrue(isDone(post("maria", "dead-letters/requests/deliver", ids)));
    return get("instances/" + instance).getString("status").equals("completed");
  }

  private static boolean run(String client, Guard guard) throws Exception {
    return signal(client, run(guard.word(), JsonObject.of("id", newName()).encode()));
  }

  private static boolean runInList(String client, Guard guard) throws Exception {
    var start = JsonObject.of("workflow_id", guard.word(), "input", JsonObject.of("id", newName()));
    JsonArray items = new JsonArray(post("sam", "starts", "[" + start + "]").body());
    return signal(client, items.getJsonObject(0).getJsonArray("instances").getString(0));
  }

  private static boolean runSchedule(String client, Guard guard) throws Exception {
    String name = newName();
    apply(guard.workflow(name, "") + "schedule %1$s \"0 0 29 2 *\" run %1$s".formatted(name));
    JsonObject receipt = object(post("sam", "schedules/" + name + "/run", ""));
    return signal(client, receipt.getJsonArray("instances").getString(0));
  }

  private static boolean resume(String client, Guard guard) throws Exception {
    String name = newName();
    apply(guard.workflow(name, ""));
    assertTrue(isDone(post(client, "workflows/" + name + "/pause", "")));
    String path = "instances/" + run(name, "{}");
    assertTrue(isDone(post(client, path + "/pause", "")));
    assertTrue(isDone(post(client, "workflows/" + name + "/resume", "")));
    var _ = post(client, path + "/signals", OK);
    return object(post(client, path + "/resume", "")).getString("status").equals("completed");
  }

  private static boolean move(String client, Guard guard) throws Exception {
    return isDone(post(client, "instances/" + outdated(guard, newName()) + "/move", ""));
  }

  private static boolean moveAll(String client, Guard guard) throws Exception {
    String workflow = newName();
    String instance = outdated(guard, workflow);
    String predicted = post(client, "workflows/" + workflow + "/move?dry_run=true", "").body();
    String result = post(client, "workflows/" + workflow + "/move", "").body();
    boolean moved = get("instances/" + instance).getInteger("workflow_version") == 2;
    assertEquals(
        List.of(!moved, !moved),
        List.of(predicted.contains("DC-3141"), result.contains("DC-3141")),
        result);
    return moved;
  }

  private static boolean bulk(String client, String action, String instance) throws Exception {
    String workflow = get("instances/" + instance).getString("workflow_id");
    JsonObject body =
        JsonObject.of(
            "action", action, "filter", JsonObject.of("workflow", workflow, "search", instance));
    if (action.equals("signal")) {
      body.put("name", "ok");
    }
    String path =
        "bulk-actions/"
            + object(post(client, "bulk-actions", body.encode())).getString("bulk_action_id");
    LocalCluster.await("it has ended", () -> get(path).getString("status").equals("completed"));
    return get(path).getInteger("refused") == 0;
  }

  private static boolean retry(String client, Guard guard) throws Exception {
    String instance = outdated(guard, newName());
    assertTrue(isDone(post(client, "instances/" + instance + "/cancel", "")));
    return isDone(post(client, "instances/" + instance + "/retry", ""));
  }

  private static boolean repair(String client, Guard guard) throws Exception {
    String parent = newName();
    String child = guard.workflow(parent + "_child", "task t: core.fail");
    apply(child + "workflow %1$s { workflow c: %1$s_child }".formatted(parent));
    String path = "instances/" + run(parent, "{}");
    LocalCluster.await("it has failed", () -> get(path).getString("status").equals("failed"));
    return isDone(post(client, path + "/repair", "{\"skip\": \"c\"}"));
  }

  private static boolean restart(String client, Guard guard) throws Exception {
    String path = "instances/" + outdated(guard, newName());
    assertTrue(isDone(post(client, path + "/cancel", "")));
    return isDone(post(client, path + "/restart", "{\"input\": {}}"));
  }

  /** Everybody may retry, and the guard holds afterwards. */
  private static boolean retryAll(String client, Guard guard) throws Exception {
    String workflow = newName();
    apply(guard.workflow(workflow, "task t: core.fail { until_attempt: 1 }"));
    String instance = run(workflow, "{}");
    String path = "instances/" + instance;
    LocalCluster.await("it has failed", () -> get(path).getString("status").equals("failed"));
    String body = JsonObject.of("instances", JsonArray.of(instance)).encode();
    assertTrue(post(client, "dead-letters/retry", body).body().contains("done"));
    LocalCluster.await(
        "the task has completed",
        () ->
            get(path)
                .getJsonArray("tasks")
                .getJsonObject(0)
                .getString("status")
                .equals("completed"));
    return signal(client, instance);
  }

  private static boolean cancel(String client, Guard guard) throws Exception {
    String parent = newName();
    String child = newName();
    // A cancellation avoids only approvals. Each client has the role of this one.
    String approval = "wait other: signal(\"other\") with { roles: [\"client\"] }";
    apply(
        guard.workflow(child, approval)
            + "workflow %s { workflow c: %s with { optional: true } }".formatted(parent, child));
    var _ = run(parent, "{}");
    String instance = first("workflow=" + child).getString("workflow_instance_id");
    return isDone(post(client, "instances/" + instance + "/cancel", ""));
  }

  /** Returns an instance of a workflow whose latest version has no guard. */
  private static String outdated(Guard guard, String workflow) throws Exception {
    apply(guard.workflow(workflow, ""));
    String instance = run(workflow, "{}");
    apply("workflow %s { wait answer: signal(\"ok\") }".formatted(workflow));
    return instance;
  }

  private static String http(String client, String message) throws Exception {
    return post(client, "messages", message).body();
  }

  /** A provider does not get the results of signals, so this reads them from the instance. */
  private static String webhook(String endpoint, String message) throws Exception {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(endpoint.getBytes(UTF_8), "HmacSHA256"));
    byte[] body = message.getBytes(UTF_8);
    String signature = Base64.getEncoder().encodeToString(mac.doFinal(body));
    assertTrue(isDone(node.post("/hooks/" + endpoint, JSON, body, "X-Sig", signature)));
    return hasCompleted(new JsonObject(message).getString("id")) ? "delivered" : "refused";
  }

  private static String started(Guard guard) throws Exception {
    return new JsonObject(http("sam", message("start", guard, newName())))
        .getJsonArray("instances")
        .getString(0);
  }

  private static String run(String workflow, String input) throws Exception {
    return object(post("sam", "workflows/" + workflow + "/run", input))
        .getJsonArray("instances")
        .getString(0);
  }

  private static String message(String action, Guard guard, String key) {
    return JsonObject.of(action, guard.word(), "id", key).encode();
  }

  private static boolean hasCompleted(String key) throws Exception {
    return first("business_key=" + key).getString("status").equals("completed");
  }

  private static JsonObject first(String filter) throws Exception {
    return get("instances?" + filter).getJsonArray("instances").getJsonObject(0);
  }

  /** Returns whether a request has succeeded. The only other valid answer is 403. */
  private static boolean isDone(HttpResponse<String> response) {
    assertTrue(Set.of(200, 202, 403).contains(response.statusCode()), response::body);
    return response.statusCode() != 403;
  }

  private static void apply(String source) throws Exception {
    HttpResponse<String> applied =
        node.post("/api/v1/catalog", "text/x-distric", source.getBytes(UTF_8), "X-API-Key", ADMIN);
    assertEquals(200, applied.statusCode(), applied::body);
  }

  private static String newName() {
    return "n" + ++numbers;
  }

  private static String key(String client) {
    return Objects.requireNonNull(KEYS.get(client));
  }

  private static JsonObject get(String path) throws Exception {
    return object(node.get("/api/v1/" + path, "X-API-Key", ADMIN));
  }

  private static HttpResponse<String> post(String client, String path, String body)
      throws Exception {
    return node.post("/api/v1/" + path, JSON, body.getBytes(UTF_8), "X-API-Key", key(client));
  }
}
