package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators act on workflow instances over HTTP and with the command line. */
final class OperatorTest {

  private static final String CATALOG =
      """
      rules:
        - {id: fail, when: {expr: kind == "fast"}, actions: [{workflow: check}]}
        - {id: slow, when: {expr: kind == "slow"}, actions: [{workflow: pause}]}
        - {id: keyed, when: {expr: kind == "keyed"}, actions: [{workflow: approve, key: {ref: order}}]} # intended: R490
        - {id: refund, when: {expr: kind == "refund"}, actions: [{workflow: refund, params: {n: 1}}]}
      workflows:
        - id: check
          tasks:
            - {id: first, task: core.noop}
            - {id: last, task: core.fail, params: {code: no_luck}, after: [first]}
        - id: greet
          defaults: {strict_input: false, strict_values: false}
          input: {name: string}
          tasks:
            - {id: say, task: core.echo, params: {name: {expr: input.name}}}
          output: {hello: {expr: say.result.name}}
        - id: approve
          tasks:
            - {id: one, wait: {signal: ok}}
            - {id: two, wait: {signal: ok}, after: [one]}
          output: {second: {ref: two.result}}
        - id: parent
          defaults: {strict_values: false}
          tasks: [{id: child, workflow: greet, params: {name: {ref: input.name}}}]
        - id: refund
          tasks:
            - {id: book, task: core.echo, params: {amount: {ref: message.amount}}}
            - {id: rest, wait: {for: 1h}, after: [book]}
        - id: pause
          tasks:
            - {id: rest, task: core.sleep, params: {duration: 1h}}
      """;

  @TempDir private Path dir;

  @Test
  void shouldRetryAndDiscardDeadLetters() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      List<String> ids = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        ids.add(node.result("{\"kind\":\"fast\"}").getString("workflow_instance_id"));
      }
      JsonObject failed = node.instance(ids.get(0));

      // when
      String causes = run(node, 0, "dead-letter list");
      JsonObject retried = LocalNode.object(post(node, ids.get(0) + "/retry", ""));
      HeldCalls.await(() -> ended(node, ids.get(0)));
      HttpResponse<String> signalled =
          post(node, ids.get(0) + "/signals", "{\"name\":\"x\",\"payload\":1}");
      HttpResponse<String> wrongStep = post(node, ids.get(0) + "/retry?from=x", "");
      String redriven = run(node, 0, "dead-letter redrive --workflow check --rate 100");
      HeldCalls.await(() -> ids.stream().allMatch(id -> ended(node, id)));
      String discarded = run(node, 0, "dead-letter discard " + ids.get(1));
      String again = run(node, 1, "dead-letter discard " + ids.get(1) + " " + ids.get(2));
      JsonArray listed = node.json("/api/v1/instances?status=failed").getJsonArray("instances");
      JsonArray left = node.json("/api/v1/dead-letters/instances").getJsonArray("instances");

      // then
      assertTrue(causes.contains("check") && causes.contains("no_luck"), causes);
      assertEquals(failed.getString("created_at"), retried.getString("created_at"));
      assertEquals(409, signalled.statusCode(), signalled.body());
      assertEquals(409, wrongStep.statusCode(), wrongStep.body());
      assertTrue(wrongStep.body().contains("its workflow 'check' has no such step"));
      assertEquals(3, redriven.lines().filter(line -> line.endsWith(" done")).count(), redriven);
      assertEquals(ids.get(1) + " done\n", discarded);
      assertTrue(again.contains("there is no dead letter"), again);
      assertEquals(3, listed.size(), "each instance is listed once: " + listed);
      assertEquals(1, left.size(), left::encode);
      JsonObject task = node.instance(ids.get(0)).getJsonArray("tasks").getJsonObject(1);
      assertEquals(3, task.getInteger("attempt"));
    }
  }

  @Test
  void shouldRunATaskThatACorrectionInsertsBeforeTheFailedOne() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      String id = node.result("{\"kind\":\"fast\"}").getString("workflow_instance_id");
      node.replaceCatalog(
          CATALOG.replace(
              "- {id: last, task: core.fail, params: {code: no_luck}, after: [first]}",
              """
              - {id: new, task: core.noop, after: [first]}
                    - {id: last, task: core.fail, params: {code: no_luck}, after: [new]}\
              """));

      // when
      run(node, 0, "instance move " + id);
      run(node, 0, "instance retry " + id);
      HeldCalls.await(() -> ended(node, id));

      // then
      JsonObject inserted = node.instance(id).getJsonArray("tasks").getJsonObject(1);
      assertEquals("new", inserted.getString("task_definition_id"));
      assertEquals("completed", inserted.getString("status"));
    }
  }

  @Test
  void shouldSendSignals() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      HttpResponse<String> receipt = node.send("{\"kind\":\"slow\"}");
      String id = LocalNode.object(receipt).getJsonArray("instances").getString(0);

      // when
      String signalled = run(node, 0, "instance signal " + id + " go -d {\"a\":1} -o json");
      HttpResponse<String> nameless = post(node, id + "/signals", "{\"nam\":\"x\"}");

      // then
      assertEquals("running", new JsonObject(signalled).getString("status"), signalled);
      assertEquals(400, nameless.statusCode(), nameless.body());
      assertTrue(nameless.body().contains("unknown key 'nam'"), nameless.body());
    }
  }

  @Test
  void shouldUseARepeatedSignalOnceAlsoAfterTheEndOfTheInstance() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      HttpResponse<String> receipt = node.send("{\"kind\":\"keyed\",\"order\":\"o7\"}");
      String id = LocalNode.object(receipt).getJsonArray("instances").getString(0);
      String byId = "instances/" + id + "/signals";
      String byKey = "workflows/approve/signals?business_key=o7";
      run(node, 0, "instance signal " + id + " ok -d 1 --idempotency-key a");

      // when
      List<Integer> statuses =
          List.of(
              signal(node, byId, "a", 1),
              signal(node, byId, "a", 1),
              signal(node, byKey, "a", 1),
              signal(node, byId, "a", 9),
              signal(node, byId, "", 1),
              signal(node, byKey, "b", 2),
              signal(node, byKey, "b", 2),
              signal(node, byId, "b", 2),
              signal(node, byId, "c", 3));

      // then
      assertEquals(List.of(200, 200, 200, 409, 400, 200, 200, 200, 409), statuses);
      assertEquals("{\"second\":2}", node.instance(id).getJsonObject("output").encode());
    }
  }

  private static int signal(LocalNode node, String path, String key, int payload) throws Exception {
    byte[] body =
        ("{\"name\":\"ok\",\"payload\":" + payload + "}").getBytes(StandardCharsets.UTF_8);
    return node.post("/api/v1/" + path, "application/json", body, "Idempotency-Key", key)
        .statusCode();
  }

  @Test
  void shouldReportInputsThatViolateTheirTypes() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // when
      Console direct = console(node, 0, "workflow run greet -d {\"name\":7} --wait -o json");
      run(node, 0, "workflow run parent --wait");

      // then
      JsonObject child =
          node.json("/api/v1/instances?workflow=greet").getJsonArray("instances").stream()
              .map(JsonObject.class::cast)
              .filter(instance -> instance.containsKey("parent_instance_id"))
              .findFirst()
              .orElseThrow();
      assertEquals(
          "[{\"pointer\":\"/name\",\"reason\":\"must be a text, not the number 7\"}]",
          new JsonObject(direct.out()).getJsonArray("violations").encode());
      assertTrue(direct.err().contains("the input /name must be a text"), direct::err);
      assertEquals(
          "[{\"pointer\":\"/name\",\"reason\":\"is missing\"}]",
          child.getJsonArray("violations").encode());
    }
  }

  @Test
  void shouldGiveEachRetryAsANewInstanceTheOriginalMessage() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      HttpResponse<String> receipt = node.send("{\"kind\":\"refund\",\"amount\":12}");
      String first = LocalNode.object(receipt).getJsonArray("instances").getString(0);

      // when
      String third = cancelAndRetry(node, cancelAndRetry(node, first));
      HeldCalls.await(() -> task(node, third).getString("status").equals("completed"));

      // then
      assertEquals("{\"amount\":12}", task(node, third).getJsonObject("result").encode());
      assertEquals("{\"n\":1}", node.instance(third).getJsonObject("input").encode());
    }
  }

  private static String cancelAndRetry(LocalNode node, String id) throws Exception {
    run(node, 0, "instance cancel " + id);
    return LocalNode.object(post(node, id + "/retry", "")).getString("workflow_instance_id");
  }

  @Test
  void shouldLimitTheTasksOfAType() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      String set = run(node, 0, "limit set core.sleep --rate 2/1s --running 1 -o json");
      String first = run(node, 0, "workflow run pause").strip();
      HeldCalls.await(() -> task(node, first).getString("status").equals("running"));
      String second = run(node, 0, "workflow run pause").strip();

      // when
      String reason = task(node, second).getString("waiting_for");
      run(node, 0, "instance cancel " + first);
      HeldCalls.await(() -> task(node, second).getString("status").equals("running"));
      String listed = run(node, 0, "limit list");
      run(node, 0, "limit remove core.sleep");
      String again = error(node, 4, "limit remove core.sleep");
      String invalid = error(node, 1, "limit set core.sleep --rate 2/1ms");
      String audit = run(node, 0, "audit list -o json");

      // then
      assertTrue(set.contains("\"rate\":\"2/1s\",\"running\":1"), set);
      assertEquals(
          "its turn: the limit of 1 running tasks of the type 'core.sleep' is reached", reason);
      assertTrue(listed.contains("core.sleep"), listed);
      assertTrue(again.contains("the task type 'core.sleep' has no limit"), again);
      assertTrue(invalid.contains("such as 10/1s; found '2/1ms'"), invalid);
      assertTrue(audit.contains("limit tasks of the type core.sleep: rate 2/1s, running 1"), audit);
    }
  }

  private static JsonObject task(LocalNode node, String instance) {
    return node.instance(instance).getJsonArray("tasks").getJsonObject(0);
  }

  @Test
  void shouldStartAWorkflowWithoutARule() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // when
      JsonObject greeted =
          new JsonObject(run(node, 0, "workflow run greet -d {\"name\":\"ann\"} --wait -o json"));
      String id = greeted.getJsonArray("instances").getString(0);
      HttpResponse<String> first = start(node, "greet", "{\"name\":\"bob\"}");
      HttpResponse<String> again = start(node, "greet", "{\"name\":\"bob\"}");
      HttpResponse<String> other = start(node, "check", "{\"name\":\"bob\"}");
      HttpResponse<String> unknown = start(node, "great", "{}");
      HttpResponse<String> misspelt = start(node, "greet", "{\"nam\":\"bob\"}");
      HttpResponse<String> missing = start(node, "greet", "{}");
      String shown = run(node, 0, "workflow show greet");
      List<String> events = run(node, 0, "workflow watch " + id).lines().toList();

      // then
      JsonObject result = greeted.getJsonArray("results").getJsonObject(0);
      assertEquals("{\"hello\":\"ann\"}", result.getJsonObject("output").encode());
      assertEquals(
          LocalNode.object(first).getJsonArray("instances"),
          LocalNode.object(again).getJsonArray("instances"));
      assertEquals(409, other.statusCode(), other.body());
      assertEquals(404, unknown.statusCode(), unknown.body());
      assertTrue(unknown.body().contains("did you mean greet"), unknown.body());
      assertEquals(400, misspelt.statusCode(), misspelt.body());
      assertTrue(misspelt.body().contains("did you mean name"), misspelt.body());
      assertTrue(missing.body().contains("needs the input 'name'"), missing.body());
      assertTrue(shown.contains(id), shown);
      assertEquals("instance.completed", new JsonObject(events.getLast()).getString("type"));
    }
  }

  @Test
  void shouldStartACancelledInstanceAgainAsANewOne() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      String id = run(node, 0, "workflow run pause").strip();
      run(node, 0, "instance cancel " + id);

      // when
      JsonObject again = new JsonObject(run(node, 0, "instance retry " + id + " -o json"));
      JsonObject twice = new JsonObject(run(node, 0, "instance retry " + id + " -o json"));

      // then
      assertEquals("running", again.getString("status"), again::encode);
      assertFalse(id.equals(again.getString("workflow_instance_id")));
      assertEquals(
          again.getString("workflow_instance_id"), twice.getString("workflow_instance_id"));
    }
  }

  private static HttpResponse<String> start(LocalNode node, String workflow, String input)
      throws Exception {
    return node.post(
        "/api/v1/workflows/" + workflow + "/run",
        "application/json",
        input.getBytes(StandardCharsets.UTF_8),
        "Idempotency-Key",
        "k1");
  }

  private static boolean ended(LocalNode node, String id) {
    return node.instance(id).getString("status", "running").equals("failed");
  }

  private static HttpResponse<String> post(LocalNode node, String path, String body)
      throws Exception {
    return node.post(
        "/api/v1/instances/" + path, "application/json", body.getBytes(StandardCharsets.UTF_8));
  }

  private static String run(LocalNode node, int code, String command) {
    return console(node, code, command).out();
  }

  private static String error(LocalNode node, int code, String command) {
    return console(node, code, command).err();
  }

  private static Console console(LocalNode node, int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command + " --url " + node.node().url()), console::err);
    return console;
  }
}
