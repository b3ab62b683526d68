package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.distric.verticle.launch.Main;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes a backup of a cluster, and starts a single node with it. */
final class BackupTest {

  private static final String CATALOG =
      """
      rules:
        - {id: doze, actions: [{workflow: doze, params: {for: {expr: nap}, n: {expr: n}}}]}
      workflows:
        - id: doze
          inputs: {for: {type: any}, n: {type: any}}
          tasks:
            - {id: nap, task: core.sleep, params: {duration: "${input.for}"}}
            - {id: last, task: core.echo, params: {n: {ref: input.n}}, after: [nap]}
          output: {n: {ref: last.result.n}}
      """;
  private static final int FINISHED = 30;
  private static final int OPEN = 10;

  @TempDir private Path dir;

  @Test
  @Tag("all")
  void shouldContinueACopyOfAClusterOnASingleNode() throws Exception {
    // given
    Path backup = dir.resolve("cluster.backup");
    JsonObject receipt;
    try (LocalCluster cluster = LocalCluster.start(dir.resolve("old"), CATALOG)) {
      for (int n = 0; n < FINISHED; n++) {
        assertEquals(
            "completed", cluster.nodes().getFirst().result(message(n, "1ms")).getString("status"));
      }
      for (int n = FINISHED; n < FINISHED + OPEN; n++) {
        assertEquals(202, cluster.nodes().get(1).send(message(n, "8s")).statusCode());
      }
      receipt = LocalNode.object(cluster.nodes().getFirst().send(message(3, "1ms")));
      LocalNode leader = cluster.leader();
      LocalNode follower =
          cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();

      // when
      assertEquals(0, cli("backup", "create", backup.toString(), "--url", follower.node().url()));
    }
    Path data = Files.createDirectories(dir.resolve("new")).resolve("data");
    assertEquals(0, cli("backup", "verify", backup.toString()));
    assertEquals(0, cli("backup", "restore", backup.toString(), "--data", data.toString()));

    // then
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)));
    try (LocalNode node = LocalNode.start(dir.resolve("new"), CATALOG).release()) {
      JsonObject all = LocalNode.object(node.get("/api/v1/instances?limit=1000"));
      assertEquals(FINISHED + OPEN, all.getJsonArray("instances").size());
      assertFalse(all.containsKey("missing"), all.encode());
      JsonObject repeated = LocalNode.object(node.send(message(3, "1ms")));
      assertEquals(receipt.getJsonArray("instances"), repeated.getJsonArray("instances"));
      awaitCompleted(node, FINISHED + OPEN);
      List<Integer> outputs = new ArrayList<>();
      node.json("/api/v1/instances?status=completed&limit=1000")
          .getJsonArray("instances")
          .forEach(
              each -> outputs.add(((JsonObject) each).getJsonObject("output").getInteger("n")));
      assertEquals(FINISHED + OPEN, outputs.stream().distinct().count());
      assertEquals("completed", node.result(message(1000, "1ms")).getString("status"));
    }
  }

  @Test
  void shouldCreateTheFirstMemberOfALargerCluster() throws Exception {
    // given
    Path backup = dir.resolve("one.backup");
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      assertEquals("completed", node.result(message(1, "1ms")).getString("status"));
      assertEquals(0, cli("backup", "create", backup.toString(), "--url", node.node().url()));
    }
    String data = dir.resolve("new/n0/data").toString();

    // when
    assertEquals(0, cli("backup", "restore", backup.toString(), "--data", data, "--node-id", "n0"));

    // then
    try (LocalCluster cluster = LocalCluster.start(dir.resolve("new"), CATALOG)) {
      String url = cluster.node(2).node().url();
      assertTrue(cluster.node(2).json("/api/v1/cluster/status").getBoolean("held"));
      assertEquals(0, cli("cluster", "release", "--yes", "--url", url));
      for (LocalNode node : cluster.nodes()) {
        assertEquals("completed", node.result(message(2, "1ms")).getString("status"));
        awaitCompleted(node, 2);
      }
    }
  }

  @Test
  void shouldHoldARestoreUntilItsKeysAndErasuresAreConfirmed() throws Exception {
    // given
    String own = "k".repeat(40);
    String[] withKey = {"http.insecure", "false", "http.key", own};
    Path backup = dir.resolve("one.backup");
    List<JsonObject> keys = new ArrayList<>();
    try (LocalNode node = LocalNode.start(dir, CATALOG, withKey)) {
      String at = " --url " + node.node().url() + " --key " + own;
      for (String client : List.of("kept", "revoked")) {
        keys.add(new JsonObject(run(0, "token create " + client + " --role admin -o json" + at)));
      }
      run(0, "backup create " + backup + at);
    }
    run(0, "backup restore " + backup + " --data " + dir.resolve("new/data"));

    try (LocalNode node = LocalNode.start(dir.resolve("new"), CATALOG, withKey)) {
      String release = "cluster release --url " + node.node().url() + " --key " + own;
      String keep = " --keep-keys " + keys.getFirst().getString("token_id");

      // when, then
      assertTrue(run(2, release + " --yes").contains("--keep-keys"));
      assertTrue(run(2, release + " --yes --keep-keys other").contains("[other]"));
      assertTrue(run(2, release + keep).contains("distric erase"));
      assertEquals(503, node.send(message(1, "1ms"), "X-API-Key", own).statusCode());

      // when: a repetition finds nothing held, and revokes nothing
      run(0, release + keep + " --yes");
      run(0, release + " --keep-keys none");

      // then
      List<Integer> answers = new ArrayList<>();
      for (JsonObject key : keys) {
        answers.add(node.send(message(1, "1ms"), "X-API-Key", key.getString("key")).statusCode());
      }
      assertEquals(List.of(202, 401), answers);
    }
  }

  private static String run(int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command), console::err);
    return code == 0 ? console.out() : console.err();
  }

  @Test
  void shouldBeginANewHistoryIfTheBackupHasNone() throws Exception {
    // given
    Path backup = dir.resolve("one.backup");
    String audited;
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      assertEquals("completed", node.result(message(1, "1ms")).getString("status"));
      String url = node.node().url();
      assertEquals(0, cli("token", "create", "reports", "--role", "viewer", "--url", url));
      JsonArray records = node.json("/api/v1/audit").getJsonArray("records");
      audited = records.getJsonObject(records.size() - 1).getString("audit_hash");
      assertEquals(
          0, cli("backup", "create", backup.toString(), "--without-history", "--url", url));
    }
    Path data = Files.createDirectories(dir.resolve("new")).resolve("data");

    // when
    assertEquals(0, cli("backup", "restore", backup.toString(), "--data", data.toString()));

    // then
    try (LocalNode node = LocalNode.start(dir.resolve("new"), CATALOG).release()) {
      assertEquals("completed", node.result(message(2, "1ms")).getString("status"));
      JsonObject all = LocalNode.object(node.get("/api/v1/instances"));
      assertEquals(1, all.getJsonArray("instances").size());
      assertFalse(all.containsKey("missing"), all.encode());
      assertEquals(0, cli("audit", "verify", "--known", audited, "--url", node.node().url()));
    }
  }

  @Test
  void shouldNeitherOverwriteDataNorUseADamagedBackup() throws Exception {
    // given
    Path backup = dir.resolve("one.backup");
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      assertEquals("completed", node.result(message(1, "1ms")).getString("status"));
      assertEquals(0, cli("backup", "create", backup.toString(), "--url", node.node().url()));
      assertEquals(
          2, cli("backup", "create", backup.toString(), "--url", node.node().url()), "it exists");
      String running = dir.resolve("data").toString();
      assertEquals(
          1, cli("backup", "restore", backup.toString(), "--replace", "--data", running), "in use");
    }
    Path damaged = dir.resolve("damaged.backup");
    byte[] bytes = Files.readAllBytes(backup);
    // A single byte could be in the header of an entry, where only a time of day would change.
    for (int i = 0; i < 128; i++) {
      bytes[bytes.length / 2 + i] ^= 1;
    }
    Files.write(damaged, bytes);
    Path half = dir.resolve("half.backup");
    Files.write(half, Arrays.copyOf(Files.readAllBytes(backup), bytes.length / 2));
    String data = dir.resolve("data").toString();

    // when, then
    assertEquals(1, cli("backup", "verify", damaged.toString()));
    assertEquals(1, cli("backup", "verify", half.toString()));
    assertEquals(1, cli("backup", "restore", damaged.toString(), "--replace", "--data", data));
    assertEquals(1, cli("backup", "restore", backup.toString(), "--data", data));
    assertEquals(0, cli("backup", "restore", backup.toString(), "--data", data, "--replace"));
    try (var files = Files.list(dir)) {
      List<String> names = files.map(file -> file.getFileName().toString()).toList();
      assertTrue(names.stream().anyMatch(name -> name.startsWith("data.replaced-")), names + "");
      assertTrue(names.stream().noneMatch(name -> name.contains(".restore-")), names + "");
    }
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      assertEquals(1, node.count("completed"));
    }
  }

  @Test
  void shouldGiveTheDataToTheOwnerOfTheFolder() throws Exception {
    // given
    Path backup = dir.resolve("one.backup");
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      assertEquals(0, cli("backup", "create", backup.toString(), "--url", node.node().url()));
    }
    Path home = Files.createDirectories(dir.resolve("service"));
    if (Files.getOwner(dir).getName().equals("root")) {
      Files.setOwner(
          home,
          home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
    }

    // when
    Path data = home.resolve("data");
    assertEquals(0, cli("backup", "restore", backup.toString(), "--data", data.toString()));

    // then
    try (var files = Files.walk(data)) {
      for (Path file : files.toList()) {
        assertEquals(Files.getOwner(home), Files.getOwner(file), file.toString());
      }
    }
  }

  private static String message(int n, String nap) {
    return "{\"message_id\": \"m%d\", \"n\": %d, \"nap\": \"%s\"}".formatted(n, n, nap);
  }

  /** The workers of the old cluster are given up after their lease. Then the tasks run again. */
  private static void awaitCompleted(LocalNode node, int count) {
    LocalCluster.await(count + " instances complete", () -> node.count("completed") >= count);
  }

  private static int cli(String... arguments) {
    return Main.run(arguments);
  }
}
