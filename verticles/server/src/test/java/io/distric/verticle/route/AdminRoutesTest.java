package io.distric.verticle.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.Status;
import io.distric.telemetry.Health;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class AdminRoutesTest {

  private final AdminServer server = AdminServer.start(1);

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void shouldShowAnInstanceWithItsTasks() throws Exception {
    // given
    server.queries.instances.add(Samples.instance(3, Status.RUNNING, Status.COMPLETED));

    // when
    HttpResponse<String> answer = server.get("/api/v1/instances/" + Samples.instanceId(3));

    // then
    assertEquals(200, answer.statusCode());
    JsonObject instance = new JsonObject(answer.body());
    assertEquals("running", instance.getString("status"));
    assertEquals("odd", instance.getString("workflow_id"));
    assertEquals(
        "t0", instance.getJsonArray("tasks").getJsonObject(0).getString("task_definition_id"));
  }

  @Test
  void shouldAnswerWith500IfAReadThrowsAnError() throws Exception {
    // given
    server.queries.beforeFind =
        () -> {
          throw new StackOverflowError();
        };

    // when
    HttpResponse<String> answer = server.get("/api/v1/tasks/" + Samples.taskId(3, 1));

    // then
    assertEquals(500, answer.statusCode());
  }

  @Test
  void shouldFindATaskByItsId() throws Exception {
    // given
    server.queries.instances.add(
        Samples.instance(3, Status.RUNNING, Status.COMPLETED, Status.SKIPPED));

    // when
    HttpResponse<String> answer = server.get("/api/v1/tasks/" + Samples.taskId(3, 1));

    // then
    JsonObject task = new JsonObject(answer.body());
    assertEquals("skipped", task.getString("status"));
    assertEquals(Samples.instanceId(3).toString(), task.getString("workflow_instance_id"));
  }

  @Test
  void shouldReportUnknownIdsAndPaths() throws Exception {
    assertProblem(404, "DC-3001", server.get("/api/v1/instances/" + Samples.instanceId(9)));
    assertProblem(404, "DC-3002", server.get("/api/v1/tasks/" + Samples.taskId(9, 1)));
    assertProblem(400, "DC-3005", server.get("/api/v1/tasks/1-1-1-1-1"));
    assertProblem(404, "DC-5001", server.get("/nowhere"));
    HttpResponse<String> plain = server.get("/api/v1/stream");
    assertProblem(426, "DC-4005", plain);
    assertEquals("websocket", plain.headers().firstValue("Upgrade").orElse(""));
  }

  @Test
  void shouldSayWhichFinishedInstancesAreMissingOnThisNode() throws Exception {
    // given
    server.queries.missing = "entries 1 to 50";

    // when
    JsonObject problem =
        new JsonObject(server.get("/api/v1/instances/" + Samples.instanceId(9)).body());
    JsonObject list = new JsonObject(server.get("/api/v1/instances").body());

    // then
    assertTrue(problem.getString("detail").endsWith("; entries 1 to 50"), problem::encode);
    assertEquals("entries 1 to 50", list.getString("missing"));
  }

  @Test
  void shouldRefuseInvalidParameters() throws Exception {
    assertProblem(400, "DC-3003", server.get("/api/v1/tasks?status=done"));
    assertProblem(400, "DC-3003", server.get("/api/v1/instances?status=skipped"));
    assertProblem(400, "DC-5006", server.get("/api/v1/instances?created_from=yesterday"));
    assertProblem(400, "DC-5006", server.get("/api/v1/tasks?created_before=2026-01-31T08:00"));
    assertEquals(
        200, server.get("/api/v1/tasks?created_from=24h&created_before=2026-01-31").statusCode());
    assertProblem(400, "DC-3004", server.get("/api/v1/tasks?limit=0"));
    assertProblem(400, "DC-3004", server.get("/api/v1/tasks?limit=many"));
    assertProblem(400, "DC-3004", server.get("/api/v1/tasks?cursor=%21"));
    assertProblem(400, "DC-3004", server.get("/api/v1/instances?cursor=x"));
  }

  @Test
  void shouldNameAllowedMethods() throws Exception {
    // when
    HttpResponse<String> answer = server.send("GET", "/api/v1/messages", "dk_test");

    // then
    assertProblem(405, "DC-5002", answer);
    assertEquals("POST", answer.headers().firstValue("Allow").orElse(""));
    assertProblem(405, "DC-5002", server.send("DELETE", "/api/v1/tasks/x", "dk_test"));
  }

  @Test
  void shouldRequireAKeyExceptForHealth() throws Exception {
    assertProblem(401, "DC-5003", server.send("GET", "/api/v1/tasks", "dk_other"));
    assertEquals(200, server.send("GET", "/health/live", "dk_other").statusCode());
    assertProblem(401, "DC-5003", server.send("GET", "/metrics", "dk_other"));
  }

  @Test
  void shouldPageThroughInstances() throws Exception {
    // given
    for (int i = 0; i < 25; i++) {
      server.queries.instances.add(
          Samples.instance(i, i % 5 == 0 ? Status.FAILED : Status.COMPLETED));
    }

    // when
    List<String> failed = pages("instances", "/api/v1/instances?status=failed&limit=2");

    // then
    assertEquals(5, failed.size());
    assertEquals(12, pages("instances", "/api/v1/instances?workflow=odd&limit=5").size());
    assertEquals(25, pages("instances", "/api/v1/instances").size());
  }

  @Test
  void shouldSelectInstancesByRuleMessageErrorAndTime() throws Exception {
    // given
    for (int i = 0; i < 3; i++) {
      server.queries.instances.add(Samples.instance(i, Status.COMPLETED, Status.COMPLETED));
    }
    server.queries.instances.add(Samples.failed(3, "http_503"));

    // when, then
    Map<String, Integer> found =
        Map.of(
            "rule=r1", 4,
            "rule=r2", 0,
            "message=m2", 1,
            "error_code=http_503", 1,
            "error_code=http_503&status=completed", 0,
            "created_from=2023-11-14T22:13:20Z", 4,
            "created_before=2023-11-14T23:13:20+01:00", 0,
            "created_from=2023-11-14T22:13:21Z", 0);
    for (Map.Entry<String, Integer> query : found.entrySet()) {
      String path = "/api/v1/instances?" + query.getKey();
      assertEquals(query.getValue(), pages("instances", path).size(), path);
    }
    assertEquals(1, pages("tasks", "/api/v1/tasks?message=m2").size());
  }

  @Test
  void shouldPageThroughTasksWhereverThePageEnds() throws Exception {
    // given
    for (int i = 0; i < 7; i++) {
      server.queries.instances.add(
          Samples.instance(
              i, Status.COMPLETED, Status.COMPLETED, Status.SKIPPED, Status.COMPLETED));
    }
    for (int limit : List.of(1, 2, 3, 4, 5, 100)) {

      // when
      List<String> tasks = pages("tasks", "/api/v1/tasks?status=completed&limit=" + limit);

      // then
      assertEquals(14, tasks.size(), "limit " + limit);
      assertEquals(14, new TreeSet<>(tasks).size(), "limit " + limit);
    }
  }

  @Test
  void shouldReportFailedHealthChecks() throws Exception {
    // given
    server.health.register("log", () -> Health.Result.down("no leader"));

    // when
    HttpResponse<String> answer = server.get("/health/ready");

    // then
    assertEquals(503, answer.statusCode());
    assertEquals(
        "{\"status\":\"down\",\"checks\":[{\"name\":\"log\",\"status\":\"down\","
            + "\"detail\":\"no leader\"}]}",
        answer.body());
    assertEquals(200, server.get("/health/live").statusCode());
  }

  @Test
  void shouldShowTheClusterAndMetrics() throws Exception {
    assertEquals(
        "c1", new JsonObject(server.get("/api/v1/cluster/status").body()).getString("cluster_id"));
    assertEquals("{\"nodes\":[]}", server.get("/api/v1/cluster/nodes").body());
    assertTrue(server.get("/metrics").body().contains("distric_streams_open 0"));
  }

  private List<String> pages(String name, String path) throws Exception {
    List<String> ids = new ArrayList<>();
    String next = "";
    do {
      String cursor = next.isEmpty() ? "" : (path.contains("?") ? "&" : "?") + "cursor=" + next;
      JsonObject page = new JsonObject(server.get(path + cursor).body());
      JsonArray items = page.getJsonArray(name);
      for (int i = 0; i < items.size(); i++) {
        JsonObject item = items.getJsonObject(i);
        ids.add(item.getString(name.equals("tasks") ? "task_instance_id" : "workflow_instance_id"));
      }
      next = page.getString("next", "");
    } while (next != null && !next.isEmpty());
    return ids;
  }

  private static void assertProblem(int status, String code, HttpResponse<String> answer) {
    JsonObject problem = new JsonObject(answer.body());
    assertEquals(code, problem.getString("code"));
    assertEquals(status, answer.statusCode());
    assertEquals(status, problem.getInteger("status"));
    assertEquals(
        "application/problem+json", answer.headers().firstValue("Content-Type").orElse(""));
    for (String name : List.of("type", "title", "detail", "instance")) {
      assertTrue(problem.getValue(name) instanceof String, name);
    }
  }
}
