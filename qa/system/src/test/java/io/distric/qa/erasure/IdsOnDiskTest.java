package io.distric.qa.erasure;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with two partitions has no memory for the ids of messages and for used keys. */
final class IdsOnDiskTest {

  private static final int ORDERS = 40;
  private static final String RULES =
      """
      rules:
        - id: placed
          when: {expr: n > 0}
          actions: [{workflow: order, params: {id: {ref: id}}}]
      workflows:
        - {id: order, key: {ref: input.id}, once: 30d, tasks: [{id: pay, task: core.echo}]}
      """;
  private static final String WITH_WINDOW =
      "windows: [{name: seen, key: id, over: 1h}]\n"
          + RULES.replace("n > 0", "n > 0 and seen.count < 1000");
  private static final String[] KEYS = {
    "coordinate.dedupBytesMax", "2", "coordinate.partitions", "2", "coordinate.partitionBy", "id"
  };

  @TempDir private Path dir;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRecognizeAllIdsAndKeysAfterARestart(boolean hasWindow) throws Exception {
    // given
    String rules = hasWindow ? WITH_WINDOW : RULES;
    List<String> first;
    try (LocalNode node = LocalNode.start(dir, rules, KEYS)) {
      first = place(node);
    }

    // when
    try (LocalNode node = LocalNode.start(dir, rules, KEYS)) {
      // then
      awaitLeaders(node);
      assertRemembers(node, first, 0);
    }
  }

  @Test
  void shouldFindTheFirstCopyOfAMessageThatSelectsAnotherPartitionOrNoRule() throws Exception {
    try (LocalNode node = LocalNode.start(dir, RULES, KEYS)) {
      // given
      place(node);

      // when
      String withoutEffect = post(node, i -> order("m" + i, "other" + i, 0)).body();

      // then
      JsonArray answers = new JsonArray(withoutEffect);
      assertEquals(ORDERS, answers.size());
      answers.forEach(it -> assertTrue(it.toString().contains("DC-1009"), withoutEffect));
    }
  }

  @Test
  void shouldEraseAnIdAndAKeyAlsoFromAnEarlierBackup() throws Exception {
    // given
    BackupSite site = BackupSite.create(dir);
    List<String> first;
    String beforeErasure;
    try (LocalNode node = site.start("old", RULES, KEYS)) {
      first = place(node);
      beforeErasure = site.awaitBackup();

      // when
      String report = BackupSite.erase(node, "--workflow order --business-key k0");

      // then
      assertTrue(report.matches("(?s).*used.keys\\W+1\\b.*"), report);
      assertErased(node, first);
      site.awaitBackup();
    }
    BackupSite.run(0, site.restore("new") + " --before " + beforeErasure);
    try (LocalNode node = site.start("new", RULES, KEYS).release()) {
      awaitLeaders(node);
      assertErased(node, first);
    }
  }

  @Test
  void shouldReportTheSizeAndFindDamageInAStoppedFolder() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, RULES, KEYS)) {
      place(node);
      BackupSite.erase(node, "--workflow order --business-key k0");
      await(
          "the size is known",
          () -> node.get("/metrics").body().matches("(?s).*\ndistric_overflow_bytes\\S* [1-9].*"));
      String free = node.get("/metrics").body().split("\ndistric_disk_free_bytes\\S* ", 2)[1];
      assertEquals(
          (double) Files.getFileStore(dir).getUsableSpace(),
          Double.parseDouble(free.lines().findFirst().orElseThrow()),
          2e9);
    }
    try (Stream<Path> files = Files.walk(dir)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".sst")).toList()) {
        Files.write(file, new byte[8], StandardOpenOption.WRITE);
      }
    }

    // when
    String report = BackupSite.run(9, "data check --data " + dir.resolve("data"));

    // then
    assertTrue(report.contains("with ids and keys is damaged"), report);
  }

  private static void awaitLeaders(LocalNode node) {
    await("the leaders", () -> !post(node, i -> order("w" + i, "w" + i, 1)).body().contains("DC-"));
  }

  /** An erased id is still a repetition, with each body. Its key is free. */
  private static void assertErased(LocalNode node, List<String> first) throws Exception {
    assertRemembers(node, first, 1);
    JsonObject repeated = receipts(node, i -> order("m" + i, "k" + i, i == 0 ? 2 : 1)).getFirst();
    assertTrue(repeated.getBoolean("duplicate"), repeated::encode);
    assertNotEquals(
        first.getFirst(), instance(receipts(node, i -> order("again" + i, "k" + i, 1)).getFirst()));
  }

  private static void assertRemembers(LocalNode node, List<String> first, int from)
      throws Exception {
    List<JsonObject> repeated = receipts(node, i -> order("m" + i, "k" + i, 1));
    List<JsonObject> skipped = receipts(node, i -> order("new" + i, "k" + Math.max(i, from), 1));
    for (int i = from; i < ORDERS; i++) {
      assertTrue(repeated.get(i).getBoolean("duplicate"), repeated.get(i)::encode);
      assertEquals(first.get(i), instance(repeated.get(i)));
      assertFalse(skipped.get(i).getBoolean("duplicate"), skipped.get(i)::encode);
      assertEquals(first.get(i), instance(skipped.get(i)));
    }
  }

  /** Returns the instances of the orders, which have ended. */
  private static List<String> place(LocalNode node) throws Exception {
    await("the leaders", () -> !post(node, i -> order("m" + i, "k" + i, 1)).body().contains("DC-"));
    List<String> instances =
        receipts(node, i -> order("m" + i, "k" + i, 1)).stream()
            .map(IdsOnDiskTest::instance)
            .toList();
    for (String id : instances) {
      await("its end", () -> node.json("/api/v1/instances/" + id).getValue("completed_at") != null);
    }
    List<String> gauges =
        node.get("/metrics")
            .body()
            .lines()
            .filter(it -> it.startsWith("distric_dedup_bytes"))
            .toList();
    assertEquals(List.of(true, true), gauges.stream().map(it -> it.endsWith(" 0.0")).toList());
    return instances;
  }

  private static JsonObject order(String messageId, String key, int n) {
    return JsonObject.of("message_id", messageId, "id", key, "n", n);
  }

  private static List<JsonObject> receipts(LocalNode node, IntFunction<JsonObject> orders)
      throws Exception {
    List<JsonObject> all =
        LocalNode.array(post(node, orders)).stream().map(JsonObject.class::cast).toList();
    all.forEach(it -> assertFalse(it.encode().contains("DC-"), it::encode));
    return all;
  }

  private static HttpResponse<String> post(LocalNode node, IntFunction<JsonObject> orders)
      throws Exception {
    JsonArray all = new JsonArray(IntStream.range(0, ORDERS).mapToObj(orders).toList());
    return node.post("/api/v1/messages", "application/json", all.encode().getBytes(UTF_8));
  }

  private static String instance(JsonObject receipt) {
    return receipt.getJsonArray("instances").getString(0);
  }
}
