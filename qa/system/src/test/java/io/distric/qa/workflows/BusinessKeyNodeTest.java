package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts workflows with business keys and delays over HTTP. */
final class BusinessKeyNodeTest {

  private static final String CATALOG =
      """
      rules:
        - id: ship
          when: order is present
          actions: [{workflow: ship, key: {ref: order}, on_running: skip}]
        - {id: later, when: at is present, actions: [{workflow: remind, start_at: {ref: at}}]}
        - {id: soon, when: delay is present, actions: [{workflow: remind, delay: {ref: delay}}]}
        - id: digest
          when: item is present
          actions: [{workflow: digest, params: {n: {ref: item}}, key: all, batch: {max: 2, quiet: 1h}}]
        - {id: alert, when: hot is present, actions: [{workflow: remind, key: all, cooldown: 1h}]}
      workflows:
        - {id: digest, tasks: [{id: mail, task: core.noop}], output: {all: {ref: input.items}}}
        - {id: ship, tasks: [{id: pack, task: core.sleep, params: {duration: 1h}}]}
        - {id: remind, tasks: [{id: mail, task: core.noop}]}
      """;

  @TempDir private Path dir;

  @Test
  void shouldFindTheRunningInstanceAfterAChangeOfTheWorkflow() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      JsonObject first = LocalNode.object(node.send("{\"order\": 7}"));
      node.replaceCatalog(CATALOG.replace("duration: 1h", "duration: 2h"));

      // when
      JsonObject second = LocalNode.object(node.send("{\"order\": 7}"));
      JsonArray listed = node.json("/api/v1/instances?business_key=7").getJsonArray("instances");

      // then
      assertTrue(
          second.getLong("catalog_version") > first.getLong("catalog_version"), second::encode);
      assertEquals(first.getJsonArray("instances"), second.getJsonArray("instances"));
      assertEquals(1, listed.size(), listed::encode);
      assertEquals("7", listed.getJsonObject(0).getString("business_key"));
    }
  }

  @Test
  void shouldSendASignalToTheInstanceWithAKey() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      JsonObject shipped = start(node, "{\"order\": 7}");

      // when
      JsonObject signalled =
          new JsonObject(run(node, 0, "signal go --workflow ship --business-key 7 -o json"));
      String unknown = run(node, 4, "signal go --workflow ship --business-key 8");
      String incomplete = run(node, 2, "signal go --business-key 7");

      // then
      String id = shipped.getString("workflow_instance_id");
      assertEquals(id, signalled.getString("workflow_instance_id"));
      assertTrue(unknown.contains("no open instance with the business key '8'"), unknown);
      assertTrue(incomplete.contains("--workflow"), incomplete);
    }
  }

  @Test
  void shouldSendASignalToTheOldestStartedInstanceOfAllPartitions() throws Exception {
    // given
    String catalog =
        """
        rules:
          - {id: pay, actions: [{workflow: pay, key: {ref: order}, delay: {ref: delay}}]} # intended: R490
        workflows:
          - {id: pay, tasks: [{id: paid, wait: {signal: go}}]}
        """;
    try (LocalNode node = LocalNode.start(dir, catalog, "coordinate.partitions", "3")) {
      List<String> ids = new ArrayList<>();
      for (int i = 0; i < 9; i++) {
        String json =
            "{\"message_id\": \"m%d\", \"order\": 7, \"delay\": \"%s\"}"
                .formatted(i, i == 0 ? "1h" : "0s");
        ids.add(start(node, json).getString("workflow_instance_id"));
      }

      for (String oldest : ids.subList(1, ids.size())) {
        // when
        String answer = run(node, 0, "signal go --workflow pay --business-key 7 -o json");

        // then
        assertEquals(oldest, new JsonObject(answer).getString("workflow_instance_id"));
        HeldCalls.await(() -> node.instance(oldest).getString("status").equals("completed"));
      }
    }
  }

  @Test
  void shouldKeepTheKeyWhenACancelledInstanceStartsAgain() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      String id = start(node, "{\"order\": 7}").getString("workflow_instance_id");
      run(node, 0, "cancel " + id);

      // when
      JsonObject again = new JsonObject(run(node, 0, "retry " + id + " -o json"));

      // then
      assertEquals("7", again.getString("business_key"), again::encode);
      assertEquals(
          List.of(again.getString("workflow_instance_id")),
          LocalNode.object(node.send("{\"order\": 7}")).getJsonArray("instances").getList());
    }
  }

  @Test
  void shouldStartAtTheGivenTime() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      Instant time = Instant.now().plusSeconds(3600);

      // when
      JsonObject later = start(node, "{\"at\": \"" + time + "\"}");
      JsonObject soon = start(node, "{\"delay\": \"300ms\"}");
      HttpResponse<String> local = node.send("{\"at\": \"2026-12-24T10:00:00\"}");

      // then
      assertEquals("pending", later.getString("status"), later::encode);
      assertEquals(time.toEpochMilli(), Instant.parse(later.getString("starts_at")).toEpochMilli());
      HeldCalls.await(
          () ->
              node.instance(soon.getString("workflow_instance_id"))
                  .getString("status")
                  .equals("completed"));
      assertEquals(422, local.statusCode(), local.body());
      assertEquals(
          "start_at is '2026-12-24T10:00:00', but must be a time with its offset, such as"
              + " 2026-01-31T08:00:00+01:00",
          LocalNode.object(local).getString("detail"));
    }
  }

  @Test
  void shouldSayInReceiptsHowMessagesShareAStart() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      JsonObject waiting = start(node, "{\"item\": 1}");
      JsonObject alert = result(node, "{\"hot\": 1}");

      // when
      JsonObject full = result(node, "{\"item\": 2}");
      JsonObject cooling = result(node, "{\"hot\": 2}");

      // then
      assertTrue(
          waiting.getString("waiting_for").startsWith("more items (1 of 2)"), waiting::encode);
      assertEquals("batched", full.getJsonArray("starts").getJsonObject(0).getString("status"));
      assertEquals(
          "{\"all\":[{\"n\":1},{\"n\":2}]}",
          full.getJsonArray("results").getJsonObject(0).getJsonObject("output").encode());
      assertEquals("cooldown", cooling.getJsonArray("starts").getJsonObject(0).getString("status"));
      assertEquals(alert.getJsonArray("results"), cooling.getJsonArray("results"));
    }
  }

  private static JsonObject result(LocalNode node, String message) throws Exception {
    return LocalNode.object(
        node.post(
            "/api/v1/messages?wait=result",
            "application/json",
            message.getBytes(StandardCharsets.UTF_8)));
  }

  private static String run(LocalNode node, int code, String command) {
    Console console = new Console();
    int exit = console.run("instance " + command + " --url " + node.node().url());
    assertEquals(code, exit, console::err);
    // A successful command can print warnings beside its JSON.
    return code == 0 ? console.out() : console.out() + console.err();
  }

  private static JsonObject start(LocalNode node, String message) throws Exception {
    JsonObject receipt = LocalNode.object(node.send(message));
    return node.instance(receipt.getJsonArray("instances").getString(0));
  }
}
