package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.BackupFile;
import io.distric.backup.RestoredNamespace;
import io.distric.backup.RestoredState;
import io.distric.command.EngineFeature;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.state.KeyOrigin;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data of engine level 7 keeps its default keys, its retries and its requests. */
final class Level7DataTest {

  /** Has the workflows pay, plain and trip, and two dead letters of trip. */
  private static final String DATA = "a4f23fec/dead-letters.zip";

  private static final Path BACKUP = Path.of("../released/a4f23fec/backup.bin");
  private static final String EMPTY = "rules: []";
  private static final String SETTING = "coordinate.defaultKeys";
  private static final String ACCEPT = " --accept-unrecorded-effects";
  private static final String UUID_TEXT = "[0-9a-f-]{36}";

  @TempDir private Path dir;
  private int messages;

  @Test
  void shouldKeepTheKeysUntilAnOperatorChangesThem() throws Exception {
    // given
    ReleasedDataIT.unpack(DATA, dir);

    // when, then
    try (LocalNode node = LocalNode.start(dir, EMPTY)) {
      assertTrue(key(node).matches(UUID_TEXT));
      assertHas(run(0, "cluster status", node), "Default idempotency keys: instance");
    }
    try (LocalNode node = LocalNode.start(dir, EMPTY, SETTING, "message")) {
      assertTrue(key(node).endsWith(":charge"));
    }
    try (LocalNode node = LocalNode.start(dir, EMPTY)) {
      assertTrue(key(node).endsWith(":charge"));
    }

    // when, then: a restore raises the level for an erasure
    Path restored = dir.resolve("restored");
    assertHas(run(0, "backup restore " + BACKUP + " --data " + restored), "With 'instance'");
    try (RestoredState state = new RestoredState(restored)) {
      PartitionEngine first = state.openFirst();
      state.openRest();
      assertEquals(EngineFeature.LEVEL_WORKING, first.gauges().level());
      assertEquals(KeyOrigin.INSTANCE, KeyOrigin.of(first.gauges().level(), first.values()));
    }
  }

  @Test
  void shouldRetryOldDeadLettersAndTakeOldSignals() throws Exception {
    // given
    ReleasedDataIT.unpack(DATA, dir);
    try (LocalNode node = LocalNode.start(dir, EMPTY)) {
      var _ = key(node);
      String id = "01a2e723-67d7-8666-bf88-8b83e5340000";

      // when, then
      assertHas(run(5, "instance retry " + id, node), "tasks of 'leg' need new keys", "DC-3009");
      assertHas(run(1, "dead-letter redrive " + id, node), "--accept-effects");
      assertHas(run(0, "instance retry " + id + " --dry-run", node), "doubt leg");
      run(0, "instance retry " + id + ACCEPT, node);
      awaitDeadLetters(node);
      String redrive = "/api/v1/dead-letters/retry?accept_unrecorded_effects=true";
      HttpResponse<String> redriven = post(node, redrive, "{\"instances\":[\"" + id + "\"]}");
      assertHas(LocalNode.object(redriven).getJsonArray("results").encode(), "need new keys");
      awaitDeadLetters(node);
      assertHas(run(0, "dead-letter redrive --dry-run " + id + ACCEPT, node), id + " possible");
      assertHas(run(0, "dead-letter redrive " + id + ACCEPT, node), "done");
      awaitDeadLetters(node);
      run(0, "instance move " + id + " --retry" + ACCEPT, node);
      awaitDeadLetters(node);
      assertHas(run(0, "bulk retry --workflow trip" + ACCEPT, node), "doubt");
      awaitDeadLetters(node);
      run(0, "instance retry " + id + " --skip leg" + ACCEPT, node);
      JsonObject ended = node.json("/api/v1/instances/" + id + "?wait=result");
      assertEquals("completed", ended.getString("status"));
      assertEquals(1, ended.getJsonArray("tasks").getJsonObject(0).getInteger("attempt"));
      assertHas(run(0, "audit list -o json", node), id + ", accepting unrecorded effects");

      // when, then
      for (String query : List.of("wait=result&timeout=soon", "wait=", "time=1", "await=true")) {
        String path = "/api/v1/instances/" + start(node, "plain") + "/signals?" + query;
        HttpResponse<String> answer = post(node, path, "{\"name\":\"go\"}");
        assertHas(answer.body(), "was ignored");
      }
    }
  }

  @Test
  void shouldGiveARestoredNamespaceTheLevelOfItsClusterAndKeepItsKeys() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(EngineFeature.LEVEL_WORKING, dir, EMPTY)) {

      // when
      run(0, "backup restore " + BACKUP + " --namespace team-0 --data " + dir.resolve("data"));
      LocalCluster.await(
          "it runs",
          () -> node.get("/api/v1/instances", "Namespace", "team-0").statusCode() == 200);

      // then
      assertEquals(EngineFeature.LEVEL_WORKING, used(status(node, "team-0")));
      assertEquals("instance", status(node, "team-0").getString("default_keys"));
      assertEquals("message", status(node, "default").getString("default_keys"));
    }
  }

  @Test
  void shouldHoldARestoredClusterAndKeepItsKeys() throws Exception {
    // given
    run(0, "backup restore " + BACKUP + " --data " + dir.resolve("data"));

    // when
    try (LocalNode node = LocalNode.start(dir, EMPTY)) {

      // then
      JsonObject status = status(node, "default");
      assertTrue(status.getBoolean("held"));
      assertTrue(used(status) >= EngineFeature.LEVEL_WORKING, status::encode);
      assertEquals("instance", status.getString("default_keys"));
    }
  }

  @Test
  void shouldKeepTheKeysOfTheFirstRelease() throws Exception {
    // given
    ReleasedDataIT.unpack("data.zip", dir);

    // when
    try (LocalNode node = LocalNode.start(dir, EMPTY)) {
      run(0, "cluster finish-upgrade --accept-all", node);

      // then
      assertEquals(EngineFeature.LEVEL_MAX, used(status(node, "default")));
      assertEquals("instance", status(node, "default").getString("default_keys"));
    }
  }

  @Test
  void shouldRefuseToRestoreANamespaceIntoAnOlderCluster() throws Exception {
    // given
    ReleasedDataIT.unpack(DATA, dir);
    Path data = dir.resolve("data");

    // when
    IOException refusal =
        assertThrows(
            IOException.class,
            () ->
                RestoredNamespace.create(
                    BackupFile.at(BACKUP), "team-0", data, "team-0", OptionalInt.empty()));

    // then
    assertHas(String.valueOf(refusal.getMessage()), "needs engine level 12", "has level 7");
    assertEquals(List.of(), RestoredNamespace.in(data));
  }

  private static JsonObject status(LocalNode node, String namespace) throws Exception {
    return LocalNode.object(node.get("/api/v1/cluster/status", "Namespace", namespace));
  }

  private static int used(JsonObject status) {
    return status.getJsonObject("engine_level").getInteger("used");
  }

  private static void awaitDeadLetters(LocalNode node) {
    String path = "/api/v1/dead-letters/instances";
    LocalCluster.await(
        "both have failed", () -> node.json(path).getJsonArray("instances").size() == 2);
  }

  /** Returns the key of a task, for a start whose id the sender has chosen. */
  private String key(LocalNode node) throws Exception {
    return node.instance(start(node, "pay?wait=result"))
        .getJsonObject("standing_effects")
        .getJsonArray("listed")
        .getJsonObject(0)
        .getString("idempotency_key");
  }

  /** The workflow can be followed by a query. */
  private String start(LocalNode node, String workflow) throws Exception {
    String path = "/api/v1/workflows/" + workflow.replaceFirst("\\?|$", "/run$0");
    HttpResponse<String> answer = post(node, path, "{}", "Idempotency-Key", "m" + messages++);
    return LocalNode.object(answer).getJsonArray("instances").getString(0);
  }

  private static HttpResponse<String> post(
      LocalNode node, String path, String json, String... headers) throws Exception {
    HttpResponse<String> answer =
        node.post(path, "application/json", json.getBytes(UTF_8), headers);
    assertEquals(2, answer.statusCode() / 100, answer::body);
    return answer;
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), text);
    }
  }

  private static String run(int code, String command, LocalNode node) {
    return run(code, command + " --url " + node.node().url());
  }

  private static String run(int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command), () -> console.out() + console.err());
    return console.out() + console.err();
  }
}
