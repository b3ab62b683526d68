package io.distric.qa.erasure;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore from a target applies the erasures that were made after the backup. */
final class RestoredErasuresTest {

  /** No worker runs the undo, so an instance that began it would stay open. */
  private static final String RULES =
      """
      schema Order match kind is present subject customer {
        kind: string, customer: string, iban: string
      }
      window seen { key customer  over 30d }
      rule seen { when kind == "seen"  reply { count: seen.count } }
      rule done { when kind == "done"  run order { customer: customer, iban: iban } }
      rule open { when kind == "open"  run booking { customer: customer, iban: iban } }
      workflow order {
        labels { customer: input.customer }
        task charge: core.echo { iban: input.iban }
      }
      workflow booking {
        labels { customer: input.customer }
        task hold: core.echo { iban: input.iban } undo { task release: bank.release }
        wait go: signal("go") after hold
        on failure { compensate }
      }
      """;

  @TempDir private Path dir;
  private Path target;
  private Path key;

  @BeforeEach
  void createKey() {
    target = dir.resolve("target");
    key = dir.resolve("backup.key");
    run(0, "backup key " + key);
  }

  @Test
  void shouldEraseOlderDataOfABackupAlsoInItsSuccessors() throws Exception {
    // given: a backup from before the first erasure, and one with later data of the same customer
    String old;
    String open;
    String neighbour;
    try (LocalNode node = start("first")) {
      applyRules(node, "default");
      send(node, "default", "done", "c-7", "IBAN-ANN");
      open = instance(send(node, "default", "open", "c-7", "IBAN-ANN"));
      neighbour = instance(send(node, "default", "open", "c-8", "IBAN-BOB"));
      send(node, "default", "seen", "c-9", "IBAN-CEM");
      send(node, "default", "done", "c-6", "IBAN-DAN");
      old = awaitBackup();
      byte[] go = "{\"name\":\"go\"}".getBytes(UTF_8);
      var signal = node.post("/api/v1/instances/" + open + "/signals", "application/json", go);
      assertEquals(2, signal.statusCode() / 100, signal::body);
      await("it ends", () -> node.count("completed") == 3);
      erase(node, "--label customer:c-7");
      erase(node, "--subject c-9");
      assertEquals(2, files(target.resolve("erasures")).size());
      send(node, "default", "done", "c-7", "IBAN-NEW");
      awaitBackup();
    }

    // when
    String output = run(0, restore("second") + " --before " + old);
    run(0, restore("newest"));

    // then
    assertTrue(output.contains("Applying 2 later erasures"), output);
    assertEquals(List.of("IBAN-BOB", "IBAN-DAN"), markers("second"));
    assertEquals(List.of("IBAN-BOB", "IBAN-DAN", "IBAN-NEW"), markers("newest"));
    try (LocalNode node = start("second")) {
      assertEquals(404, node.get("/api/v1/instances/" + open).statusCode());
      assertTrue(node.instance(neighbour).encode().contains("IBAN-BOB"));
      assertEquals(1, node.count("completed"));
      assertTrue(send(node, "default", "done", "c-7", "IBAN-ANN").getBoolean("duplicate"));
      assertTrue(send(node, "default", "seen", "c-9", "other").encode().contains("\"count\":1"));
      erase(node, "--label customer:c-6");
    }
    run(0, restore("third") + " --hold --before " + old);
    assertEquals(List.of("IBAN-BOB"), markers("third"));
  }

  @Test
  @Tag("all")
  void shouldKeepTheListsOfNamespacesApartAndRefuseADamagedOne() throws Exception {
    // given
    String old;
    try (LocalNode node = start("first")) {
      run(0, "namespace create shop --url " + node.node().url());
      applyRules(node, "default");
      applyRules(node, "shop");
      send(node, "default", "done", "c-7", "IBAN-ANN");
      send(node, "shop", "done", "c-7", "IBAN-BOB");
      send(node, "shop", "done", "c-8", "IBAN-CEM");
      old = awaitBackup();
      erase(node, "--label customer:c-7 --namespace shop");
    }

    // when
    run(0, restore("second") + " --before " + old);
    run(0, restore("second") + " --namespace shop --as copy --before " + old);

    // then
    assertEquals(List.of("IBAN-ANN", "IBAN-CEM"), markers("second"));
    Path entry = files(target.resolve("erasures")).getFirst();
    Files.write(entry, new byte[] {1, 2, 3});
    assertTrue(run(1, restore("third") + " --before " + old).contains("needs this erasure"));
    assertTrue(run(1, "backup verify " + target + " --key-file " + key).contains("is damaged"));
    assertFalse(Files.exists(dir.resolve("third/data")));
  }

  @Test
  @Tag("all")
  void shouldReportAnErasureThatTheTargetLacksAndCopyItLater() throws Exception {
    try (LocalNode node = start("first")) {
      // given
      Path blocked = Files.writeString(Files.createDirectories(target).resolve("erasures"), "");

      // when
      String result = erase(node, "--message m-1");

      // then
      assertTrue(result.contains("until the backup target has this erasure"), result);
      assertTrue(node.get("/api/v1/cluster/findings").body().contains("lacks an erasure"));
      Files.delete(blocked);
      await("the copy", () -> files(blocked).size() == 1);
    }
  }

  private LocalNode start(String name) throws IOException, InterruptedException {
    String[] keys = {
      "backup.target",
      target.toString(),
      "backup.keyFile",
      key.toString(),
      "backup.every",
      "1s",
      "coordinate.partitions",
      "2"
    };
    return LocalNode.start(dir.resolve(name), "rules: []", keys);
  }

  private static void applyRules(LocalNode node, String namespace) throws Exception {
    await(
        "the namespace runs",
        () -> node.get("/api/v1/instances", "Namespace", namespace).statusCode() == 200);
    var answer =
        node.post(
            "/api/v1/catalog", "text/x-distric", RULES.getBytes(UTF_8), "Namespace", namespace);
    assertEquals(2, answer.statusCode() / 100, answer::body);
  }

  private static JsonObject send(
      LocalNode node, String namespace, String kind, String customer, String iban)
      throws Exception {
    JsonObject message =
        JsonObject.of(
            "message_id", kind + "-" + iban, "kind", kind, "customer", customer, "iban", iban);
    var answer = node.send(message.encode(), "Namespace", namespace);
    assertEquals(2, answer.statusCode() / 100, answer::body);
    return LocalNode.object(answer);
  }

  private static String instance(JsonObject receipt) {
    return receipt.getJsonArray("instances").getString(0);
  }

  private static String erase(LocalNode node, String selector) {
    return run(0, "erase " + selector + " --url " + node.node().url());
  }

  /** Waits for a backup that has begun after this call, and returns a time after its end. */
  private String awaitBackup() {
    String now = Instant.now().plusMillis(1).toString().replaceAll("[-:.]", "");
    await(
        "a backup",
        () ->
            files(target.resolve("backups")).stream()
                .map(file -> file.getFileName().toString())
                .anyMatch(name -> name.compareTo(now) > 0 && !name.contains(".part")));
    return Instant.now().toString();
  }

  private String restore(String name) {
    return "backup restore %s --key-file %s --data %s"
        .formatted(target, key, dir.resolve(name).resolve("data"));
  }

  private List<String> markers(String name) throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path file : files(dir.resolve(name))) {
      all.append(new String(Files.readAllBytes(file), UTF_8));
    }
    return Stream.of("IBAN-ANN", "IBAN-BOB", "IBAN-CEM", "IBAN-DAN", "IBAN-NEW")
        .filter(marker -> all.indexOf("\"" + marker + "\"") >= 0)
        .toList();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static String run(int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command), () -> console.out() + console.err());
    return console.out() + console.err();
  }
}
