package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.distric.qa.fixtures.AnswerSchemas;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The responses of a node match the OpenAPI document. */
final class OpenApiAnswersTest {

  private static final String CATALOG =
      """
      rules:
        - {id: greet, conditions: [{field: kind, operator: equals, value: a}],
           actions: [{workflow: greet}]}
        - {id: fail, conditions: [{field: kind, operator: equals, value: b}],
           actions: [{workflow: fail}]}
        - {id: tell, conditions: [{field: kind, operator: equals, value: d}],
           actions: [{emit: told}]}
      workflows:
        - {id: greet, tasks: [{id: look, task: core.echo, params: {a: 1}}]}
        - {id: loan, key: {ref: input.id}, tasks: [{id: paid, wait: {signal: paid}}], state: {a: 1}} # intended: R490
        - {id: sale, key: {ref: input.id}, once: 1d, tasks: [{id: look, task: core.echo}]}
        - {id: fail, tasks: [{id: fail, task: core.fail, params: {code: no_luck}}]}
      tables:
        - {name: blocked, key: card, live: true}
      windows:
        - {name: per_kind, key: kind, over: 1h}
      schedules:
        - {id: daily, cron: "0 2 29 2 *", workflow: greet}
      """;

  /** Requests in their order: expected status, method, path and body. */
  private static final String REQUESTS =
      """
      200 GET /api/v1/instances
      200 GET /api/v1/instances/INSTANCE
      200 GET /api/v1/instances/INSTANCE/graph
      404 GET /api/v1/instances/00000000-0000-8000-8000-000000000000
      200 POST /api/v1/cluster/release
      200 GET /api/v1/cluster/losses
      200 POST /api/v1/cluster/losses/accept {"lost": []}
      400 POST /api/v1/cluster/losses/accept {"lost": "n3"}
      200 GET /api/v1/clock
      200 GET /api/v1/clock/preview
      200 POST /api/v1/clock/confirm?time=2026-05-04T10:00:00Z
      400 POST /api/v1/clock/confirm?time=today
      409 POST /api/v1/clock/advance?by=1d
      200 GET /api/v1/instance-counts
      200 GET /api/v1/instances?needs_attention=true
      200 GET /api/v1/workflow-summaries
      200 GET /api/v1/workflows/greet/graph
      202 POST /api/v1/workflows/loan/run {"id":"L1"}
      200 POST /api/v1/workflows/loan/signals?business_key=L1&wait=state {"name":"paid"}
      200 GET /api/v1/workflows/loan/state?business_key=L1
      200 GET /api/v1/instances?workflow=loan&with_state=true
      200 POST /api/v1/messages?wait=state {"kind":"d"}
      200 POST /api/v1/workflows/greet/move?dry_run=true
      200 GET /api/v1/tasks
      200 GET /api/v1/tasks/TASK
      404 POST /api/v1/tasks/TASK/release
      200 GET /api/v1/messages/m1/explain
      200 GET /api/v1/windows/per_kind?key=a
      404 GET /api/v1/windows/none?key=a
      200 GET /api/v1/decisions
      400 GET /api/v1/decisions?before=never
      400 GET /api/v1/decisions?cursor=1
      200 POST /api/v1/windows/per_kind/fills/a?part=0 {"messages": []}
      409 POST /api/v1/windows/per_kind/fills/a/finish?parts=1&since=2026-01-15T12:00:00Z
      200 POST /api/v1/windows/per_kind/fills/a?part=1 {"messages": [\
      {"time": "2020-01-15T12:00:00Z", "message": {"kind": "a"}}]}
      200 POST /api/v1/windows/per_kind/fills/a/finish?parts=2&since=2026-01-15T12:00:00Z
      200 POST /api/v1/windows/per_kind/reset {"key": ["a"]}
      200 GET /api/v1/windows
      200 GET /api/v1/stored-messages
      400 GET /api/v1/stored-messages?since=never
      200 PUT /api/v1/tables/blocked/rows/4111?ttl=1h {"reason": "stolen"}
      200 GET /api/v1/tables/blocked/rows/4111
      200 GET /api/v1/tables/blocked/rows
      200 GET /api/v1/tables
      200 DELETE /api/v1/tables/blocked/rows/4111
      200 POST /api/v1/tables/blocked/loads/a {"rows": [{"card": "1"}]}
      200 POST /api/v1/tables/blocked/loads/a/finish?rows=1
      200 DELETE /api/v1/tables/blocked/rows
      202 POST /api/v1/workflows/sale/run {"id":"S1","n":1}
      202 POST /api/v1/workflows/sale/run {"id":"S1","n":2}
      200 GET /api/v1/dead-letters
      200 GET /api/v1/dead-letters/instances
      200 GET /api/v1/dead-letters/requests
      200 GET /api/v1/dead-letters/requests/LETTER
      200 POST /api/v1/dead-letters/requests/deliver {"ids": ["LETTER"]}
      200 POST /api/v1/dead-letters/requests/discard {"ids": ["LETTER"]}
      200 POST /api/v1/instances/FAILED/retry/dry-run
      200 POST /api/v1/instances/FAILED/restart {"input": {}, "dry_run": true}
      200 POST /api/v1/dead-letters/retry {"instances": ["FAILED"]}
      200 POST /api/v1/bulk-actions {"action": "retry", "all": true, "dry_run": true}
      200 GET /api/v1/bulk-actions
      200 GET /api/v1/bulk-actions/BULK
      200 POST /api/v1/bulk-actions/BULK/stop
      200 POST /api/v1/erasures {"label": "customer:nobody", "dry_run": true}
      200 GET /api/v1/rule-statistics
      200 GET /api/v1/rules
      200 GET /api/v1/rules/greet
      200 GET /api/v1/workflows
      200 GET /api/v1/workflows/greet
      200 GET /api/v1/schedules
      200 GET /api/v1/schedules/daily
      200 GET /api/v1/catalog/versions
      200 GET /api/v1/catalog/versions/1
      200 GET /api/v1/cluster/status
      200 GET /api/v1/cluster/nodes
      200 GET /api/v1/workers
      200 GET /api/v1/workers/WORKER/tasks
      200 GET /api/v1/secrets
      200 GET /api/v1/task-types
      200 POST /api/v1/workers/WORKER/scale?instances=2
      200 PUT /api/v1/task-limits/core.other?rate=10/1s
      200 GET /api/v1/task-limits
      200 POST /api/v1/task-types/core.other/pause?reason=repair
      200 POST /api/v1/schedules/daily/pause
      200 GET /api/v1/schedules/daily
      200 GET /api/v1/pauses
      202 POST /api/v1/schedules/daily/run
      200 POST /api/v1/schedules/daily/resume
      404 POST /api/v1/workflows/greet/resume
      200 GET /api/v1/audit
      200 GET /api/v1/openapi.json
      200 GET /health/live
      200 GET /health/ready
      202 POST /api/v1/messages?explain=true {"kind": "a"}
      200 POST /api/v1/messages?wait=result {"kind": "b"}
      202 POST /api/v1/messages {"kind": "c"}
      202 POST /api/v1/messages [{"kind": "a"}, {}, 5]
      200 POST /api/v1/messages?wait=result [{"kind": "a"}, {}, 5]
      400 POST /api/v1/messages {
      202 POST /api/v1/workflows/greet/run {}
      202 POST /api/v1/starts [{"workflow_id": "greet", "input": {}}]
      200 GET /api/v1/outputs?instances=INSTANCE
      200 POST /api/v1/rules?dry_run=true {"id": "new", "actions": [{"emit": "seen"}]}
      201 POST /api/v1/rules {"id": "new", "actions": [{"emit": "seen"}]}
      409 POST /api/v1/rules {"id": "new", "actions": [{"emit": "seen"}]}
      422 POST /api/v1/rules {"id": "new", "actions": [{"emmit": "seen"}]}
      200 PUT /api/v1/rules/new {"id": "new", "actions": [{"emit": "found"}]}
      200 DELETE /api/v1/rules/new?dry_run=true
      200 DELETE /api/v1/rules/new
      200 POST /api/v1/catalog?dry_run=true {"rules": [{"id": "new", "actions": [{"emit": "seen"}]}]}
      200 POST /api/v1/catalog/adopt-meaning {}
      200 POST /api/v1/catalog/upgrade?dry_run=true {}
      200 POST /api/v1/catalog/rollback {"to": 1}
      200 POST /api/v1/catalog/rollback-items {"to": 2, "items": [{"kind": "rule", "id": "new"}]}
      200 GET /api/v1/catalog/diff
      200 POST /api/v1/catalog/trial {"message": {"kind": "a"}, "rules": "rule b { set c = 1 }"}
      200 GET /api/v1/catalog/items/window
      200 GET /api/v1/catalog/items/rule/greet?catalog_version=1
      400 GET /api/v1/catalog/items/descriptor
      404 GET /api/v1/catalog/items/rule/greet?catalog_version=999
      200 POST /api/v1/catalog/replay {"rules": "rule b { reply { c: 1 } }", "since": "2020-01-01T00:00:00Z"}
      200 POST /api/v1/catalog/assistance {"text": "rule b { run greet }", "offset": 15}
      400 POST /api/v1/catalog/assistance {"text": "rule", "offset": 5}
      200 GET /api/v1/cluster/activity
      200 GET /api/v1/counts?of=matches
      200 GET /api/v1/counts?of=failures
      200 GET /api/v1/cluster/findings
      200 GET /api/v1/cluster/checklist
      200 GET /api/v1/identity
      201 PUT /api/v1/descriptors/shop DESCRIPTORS
      200 GET /api/v1/descriptors
      200 GET /api/v1/descriptors/shop
      404 GET /api/v1/descriptors/none
      200 POST /api/v1/tickets {"path": "/api/v1/stream"}
      200 POST /api/v1/tokens {"client": "orders", "roles": ["client"]}
      200 GET /api/v1/tokens
      400 POST /api/v1/cluster/revocations {"names": ["w1"]}
      200 GET /api/v1/proposals
      200 POST /api/v1/webhooks {"url": "SERVER/hook", "types": ["node.conflict"]}
      200 GET /api/v1/webhooks
      404 POST /api/v1/webhooks/none/skip
      409 POST /api/v1/history/give-up
      200 GET /api/v1/sources
      200 GET /api/v1/endpoints
      404 POST /hooks/none {}
      201 POST /api/v1/namespaces {"name": "team"}
      409 POST /api/v1/namespaces {"name": "team"}
      200 POST /api/v1/namespaces/team/limit {"rate_per_second": 10}
      200 POST /api/v1/namespaces/team/place {"coordinators": ["WORKER"]}
      200 GET /api/v1/namespaces/team/copies
      409 POST /api/v1/namespaces/team/recover {"from": "WORKER", "confirm": "team"}
      200 GET /api/v1/namespaces
      200 GET /api/v1/cluster/status
      200 GET /api/v1/audit
      503 POST /hooks/team/none {}
      404 DELETE /api/v1/namespaces/none?confirm=none
      200 DELETE /api/v1/namespaces/team?confirm=team&report=true
      """;

  /**
   * {@code HangingAttemptsTest} compares the response of the first one, {@code HostRunTest} that of
   * the second, {@code TestClockTest} that of the last one, and {@code AccessTest} those of the
   * others, which need keys. A skip needs a broker: {@code KafkaPartitionsTest} checks its status.
   * Giving up history needs a database, as in {@code NodeHistoryTest}.
   */
  private static final List<String> CHECKED_ELSEWHERE =
      List.of(
          "post /api/v1/host-runs",
          "post /api/v1/tasks/{id}/release",
          "get /api/v1/proposals/{id}",
          "post /api/v1/proposals/{id}/reject",
          "post /api/v1/proposals/{id}/withdraw",
          "post /api/v1/catalog/approval",
          "post /api/v1/sources/partitions/{id}/skip",
          "post /api/v1/cluster/revocations",
          "post /api/v1/history/give-up",
          "post /api/v1/clock/advance");

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir private static Path dir;
  private static LocalNode node;
  private static String instance;
  private static String task;
  private static String failed;
  private static String worker;
  private static String bulk = "";

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG);
    failed = node.result("{\"kind\":\"b\"}").getString("workflow_instance_id");
    node.send("{\"kind\":\"d\"}");
    instance =
        node.result("{\"kind\":\"a\",\"message_id\":\"m1\"}").getString("workflow_instance_id");
    task =
        node.instance(instance)
            .getJsonArray("tasks")
            .getJsonObject(0)
            .getString("task_instance_id");
    worker =
        node.instance(instance).getJsonArray("tasks").getJsonObject(0).getString("assigned_worker");
    String dryRun = "{\"action\": \"resume\", \"all\": true, \"dry_run\": true}";
    bulk =
        LocalNode.object(send("POST", "/api/v1/bulk-actions", dryRun)).getString("bulk_action_id");
    LocalCluster.await(
        "the worker is listed", () -> node.get("/api/v1/workers").body().contains(worker));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /** The responses of all routes. A route whose response has a schema of its own needs a line. */
  @Test
  void shouldDescribeResponses() throws Exception {
    // given
    AnswerSchemas schemas = new AnswerSchemas(node.json("/api/v1/openapi.json"));
    List<String> errors = new ArrayList<>();

    // when
    for (String line : REQUESTS.lines().toList()) {
      String[] parts = line.split(" +", 4);
      HttpResponse<String> answer =
          send(parts[1], withActualIds(parts[2]), parts.length > 3 ? parts[3] : "");
      if (!parts[0].equals(String.valueOf(answer.statusCode()))) {
        errors.add(line + ": " + answer.statusCode() + " " + answer.body());
      }
      String path = schemas.described(withActualIds(parts[2]).split("\\?", 2)[0]);
      for (String error : schemas.errors(parts[1].toLowerCase(Locale.ROOT), path, answer)) {
        errors.add(line + ": " + error + ": " + answer.body());
      }
    }

    // then
    assertEquals("", String.join("\n", errors));
    assertEquals(CHECKED_ELSEWHERE, schemas.unused());
  }

  private static String withActualIds(String text) {
    return (text.contains("LETTER") ? text.replace("LETTER", newestDeadRequest()) : text)
        .replace("INSTANCE", instance)
        .replace("FAILED", failed)
        .replace("BULK", bulk)
        .replace("TASK", task)
        .replace("WORKER", worker)
        .replace("SERVER", node.node().url());
  }

  private static String newestDeadRequest() {
    JsonObject page = node.json("/api/v1/dead-letters/requests");
    return page.getJsonArray("requests").getJsonObject(0).getString("id");
  }

  private static HttpResponse<String> send(String method, String path, String body)
      throws Exception {
    boolean binary = body.equals("DESCRIPTORS");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + path))
            .method(
                method,
                binary
                    ? BodyPublishers.ofByteArray(descriptors())
                    : BodyPublishers.ofString(withActualIds(body)))
            .header("Content-Type", binary ? "application/octet-stream" : "application/json")
            .build();
    return CLIENT.send(request, BodyHandlers.ofString());
  }

  private static byte[] descriptors() {
    DescriptorProto order = DescriptorProto.newBuilder().setName("Order").build();
    FileDescriptorProto file =
        FileDescriptorProto.newBuilder().setName("shop.proto").addMessageType(order).build();
    return FileDescriptorSet.newBuilder().addFile(file).build().toByteArray();
  }

  @Test
  void shouldDescribeTheFramesOfStreams() throws Exception {
    // given
    JsonObject document = LocalNode.object(node.get("/api/v1/asyncapi.json"));
    AnswerSchemas streams = new AnswerSchemas(document);
    JsonObject payloads = document.getJsonObject("components").getJsonObject("messages");
    Set<String> names =
        document
            .getJsonObject("channels")
            .getJsonObject("events")
            .getJsonObject("messages")
            .getMap()
            .keySet();
    Set<String> expected = new TreeSet<>(List.of("subscribed", "error"));
    expected.addAll(
        List.of(
            "messageAccepted", "ruleEmitted", "instanceChanged", "taskChanged", "catalogChanged"));
    String subscribe =
        """
        {"op": "subscribe", "id": "s", "filter": {}, "from": "start", "format": "frames"}\
        """;
    assertEquals(List.of(), streams.errors("StreamRequest", subscribe));
    SocketAnswers frames = new SocketAnswers();

    // when
    URI uri = URI.create(node.node().url().replace("http", "ws") + "/api/v1/stream");
    WebSocket socket = CLIENT.newWebSocketBuilder().buildAsync(uri, frames).join();
    socket.sendText("{}", true).join();
    socket.sendText(subscribe, true).join();

    // then
    while (!expected.isEmpty()) {
      String frame = frames.next();
      List<String> fitting =
          names.stream()
              .filter(
                  name ->
                      streams
                          .errors(payloads.getJsonObject(name).getJsonObject("payload"), frame)
                          .isEmpty())
              .toList();
      assertEquals(1, fitting.size(), () -> fitting + " describe " + frame);
      expected.removeAll(fitting);
      if (fitting.contains("subscribed")) {
        send("PUT", "/api/v1/rules/last", "{\"id\": \"last\", \"actions\": [{\"emit\": \"end\"}]}");
      }
    }
    socket.abort();
  }
}
