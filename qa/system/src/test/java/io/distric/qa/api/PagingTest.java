package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads lists of instances and tasks, page by page, while instances end. */
final class PagingTest {

  private static final String CATALOG =
      """
      rules:
        - {id: doze, actions: [{workflow: doze, params: {for: {expr: nap}}}]}
      workflows:
        - id: doze
          inputs: {for: {type: any}}
          tasks:
            - {id: first, task: core.noop}
            - {id: second, task: core.noop, after: [first]}
            - {id: nap, task: core.sleep, params: {duration: "${input.for}"}, after: [second]}
            - {id: last, task: core.noop, after: [nap]}
      """;
  private static final int SHORT = 40;
  private static final int LONG = 20;

  @TempDir Path dir;
  private LocalNode node;

  @BeforeEach
  void start() throws Exception {
    node = LocalNode.start(dir, CATALOG, "journal.listScanMax", "25");
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < SHORT + LONG; i++) {
      String nap = i % 3 == 0 ? "1h" : "1200ms";
      lines.append("{\"message_id\":\"m%d\",\"nap\":\"%s\"}%n".formatted(i, nap));
      if (i % 7 == 6) {
        send(lines);
      }
    }
    send(lines);
  }

  private void send(StringBuilder lines) throws Exception {
    byte[] body = lines.toString().getBytes(StandardCharsets.UTF_8);
    lines.setLength(0);
    assertEquals(202, node.post("/api/v1/messages", "application/x-ndjson", body).statusCode());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shouldListEveryRowOnceWhileInstancesEnd() throws Exception {
    // given
    Pager instances = new Pager("instances", "workflow_instance_id", "limit=7");
    Pager tasks = new Pager("tasks", "task_instance_id", "limit=9");
    Pager running = new Pager("instances", "workflow_instance_id", "limit=3&status=running");
    Pager sleeping = new Pager("tasks", "task_instance_id", "limit=3&status=running");
    Set<String> open = node("instances?status=running&limit=1000");
    Set<String> started = node("tasks?status=running&limit=1000");

    // when
    for (Pager pager : List.of(instances, tasks, running, sleeping)) {
      pager.next();
    }
    awaitCompleted();
    for (Pager pager : List.of(instances, tasks, running, sleeping)) {
      while (pager.next()) {
        // Read all pages.
      }
    }

    // then
    assertEquals(SHORT + LONG, instances.withoutRepetitions().size());
    assertEquals(4 * (SHORT + LONG), tasks.withoutRepetitions().size());
    open.retainAll(node("instances?status=running&limit=1000"));
    started.retainAll(node("tasks?status=running&limit=1000"));
    assertTrue(running.withoutRepetitions().containsAll(open));
    assertTrue(sleeping.withoutRepetitions().containsAll(started));
  }

  @Test
  void shouldListTheNewestFirstWhetherOpenOrFinished() throws Exception {
    // given
    awaitCompleted();

    // when
    JsonArray listed =
        LocalNode.object(node.get("/api/v1/instances?limit=20")).getJsonArray("instances");

    // then
    List<String> created = new ArrayList<>();
    listed.forEach(instance -> created.add(((JsonObject) instance).getString("created_at")));
    assertEquals(created.stream().sorted(Comparator.reverseOrder()).toList(), created);
    assertEquals(20, created.size());
  }

  private void awaitCompleted() throws Exception {
    HeldCalls.await(() -> node("instances?status=completed&limit=1000").size() == SHORT);
  }

  private Set<String> node(String list) {
    boolean tasks = list.startsWith("tasks");
    Set<String> ids = new HashSet<>();
    for (Object row : node.json("/api/v1/" + list).getJsonArray(tasks ? "tasks" : "instances")) {
      ids.add(((JsonObject) row).getString(tasks ? "task_instance_id" : "workflow_instance_id"));
    }
    return ids;
  }

  private final class Pager {
    private final String list;
    private final String id;
    private final String query;
    private final List<String> ids = new ArrayList<>();
    private String cursor = "";

    Pager(String list, String id, String query) {
      this.list = list;
      this.id = id;
      this.query = query;
    }

    boolean next() throws Exception {
      JsonObject page =
          LocalNode.object(node.get("/api/v1/" + list + "?" + query + "&cursor=" + cursor));
      for (Object row : page.getJsonArray(list)) {
        ids.add(((JsonObject) row).getString(id));
      }
      String next = page.getString("next");
      cursor = next == null ? "" : next;
      return next != null;
    }

    Set<String> withoutRepetitions() {
      Set<String> distinct = new HashSet<>(ids);
      assertEquals(distinct.size(), ids.size(), "rows appear twice");
      return distinct;
    }
  }
}
