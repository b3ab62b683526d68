package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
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

/** Lets a node write backups to a folder, and uses them. */
final class ScheduledBackupTest {

  private static final String CATALOG =
      """
      rules:
        - {id: echo, when: n is present, actions: [{workflow: echo}]}
      workflows:
        - {id: echo, tasks: [{id: echo, task: core.echo}]}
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
  void shouldRestoreTheNewestBackupOrAnEarlierOne() throws Exception {
    // given
    Instant between;
    try (LocalNode node = start("old", "30d")) {
      node.result("{\"n\": 1}");
      awaitBackup();
      between = Instant.now();
      node.result("{\"n\": 2}");
      awaitBackup();
      await("its age", () -> doctor(node).contains("the last good backup is "));
      assertTrue(node.get("/metrics").body().contains("\ndistric_backup_age "));
    }
    assertTrue(run(0, backup("list")).contains("the last good backup is "));
    assertTrue(run(0, backup("verify")).contains("is complete"));

    // when
    run(0, restore("newest"));
    run(0, restore("earlier") + " --before " + between);

    // then
    try (LocalNode newest = LocalNode.start(dir.resolve("newest"), CATALOG);
        LocalNode earlier = LocalNode.start(dir.resolve("earlier"), CATALOG)) {
      assertEquals(2, newest.count("completed"));
      assertEquals(1, earlier.count("completed"));
    }
    assertTrue(run(1, restore("none") + " --before 1d").contains("has no backup from before 1d"));
  }

  @Test
  void shouldChangeNothingIfABackupCannotBeRead() throws Exception {
    // given
    try (LocalNode node = start("old", "1ms")) {
      node.result("{\"n\": 1}");
      awaitBackup();
    }
    Path wrong = dir.resolve("wrong.key");
    run(0, "backup key " + wrong);
    List<Path> before = files(dir.resolve("old"));
    String restore = restore("old") + " --replace";

    // when, then
    for (String command : List.of(restore, backup("verify"), backup("list"))) {
      assertContains("wrong key", run(1, command.replace("backup.key", "wrong.key")));
    }
    for (Path object : files(target.resolve("objects"))) {
      byte[] bytes = Files.readAllBytes(object);
      bytes[bytes.length - 1] ^= 1;
      Files.write(object, bytes);
    }
    assertContains("is damaged", run(1, restore));
    assertContains("is damaged", run(1, backup("verify")));
    Files.move(target.resolve("objects"), target.resolve("lost"));
    assertContains("is missing", run(1, restore));
    assertContains("no good backup", run(0, backup("list")));
    assertContains("--key-file", run(2, "backup verify " + target));
    assertEquals(before, files(dir.resolve("old")));
  }

  @Test
  @Tag("all")
  void shouldReportAFailingStoreAndGoOn() throws Exception {
    // given
    Files.writeString(target, "a file in place of the folder");

    // when
    try (LocalNode node = start("old", "30d")) {
      await("the finding", () -> doctor(node).contains("the last backup failed: cannot list"));

      // then
      assertContains("no good backup yet", doctor(node));
      assertContains("the last backup failed", node.get("/api/v1/cluster/findings").body());
      assertEquals("completed", node.result("{\"n\": 1}").getString("status"));
      Files.delete(target);
      await("a backup", () -> doctor(node).contains("the last good backup is "));
      assertFalse(doctor(node).contains("failed"));
    }
  }

  @Test
  @Tag("all")
  void shouldShareATargetBetweenARestoredClusterAndItsOrigin() throws Exception {
    // given
    try (LocalNode node = start("old", "30d")) {
      node.result("{\"n\": 1}");
      awaitBackup();
    }
    List<String> origin = ids("");
    run(0, restore("copy"));

    // when
    try (var _ = start("copy", "1ms").release()) {
      awaitBackup();
      awaitBackup();
    }

    // then
    assertTrue(ids("").containsAll(origin));
    assertTrue(ids("").size() <= origin.size() + 2);
    String copy = rows("").getFirst().getString("cluster");
    List<String> ofCopy = ids(" --cluster " + copy);
    try (var _ = start("old", "1ms")) {
      await(
          "the deletion", () -> ids("").stream().noneMatch(origin::contains) && !ids("").isEmpty());
    }
    assertEquals(ofCopy, ids(" --cluster " + copy));
    run(0, backup("verify") + " --cluster " + copy);
  }

  @Test
  @Tag("all")
  void shouldNotMistakeAnEmptyClusterOrAnEmptyFolderForTheRealOne() throws Exception {
    // given
    try (var _ = start("old", "30d")) {
      awaitBackup();
    }
    String lost = rows("").getFirst().getString("cluster");

    // when
    try (LocalNode empty = start("empty", "30d")) {
      await("its backup", () -> doctor(empty).contains("the last good backup is "));
    }

    // then
    assertContains("--cluster", run(1, restore("new")));
    run(0, restore("new") + " --cluster " + lost);
    Files.move(target, dir.resolve("unmounted"));
    try (LocalNode node = start("empty", "30d")) {
      await("the finding", () -> doctor(node).contains("Check that the target is mounted"));
      assertFalse(Files.exists(target));
    }
  }

  @Test
  void shouldNotStartWithoutItsKey() throws IOException {
    Files.delete(key);

    IOException refused = assertThrows(IOException.class, () -> start("old", "30d").close());

    assertContains("cannot read the key file", refused.getMessage());
  }

  private LocalNode start(String name, String keep) throws IOException, InterruptedException {
    return LocalNode.start(
        dir.resolve(name),
        CATALOG,
        "backup.target",
        target.toString(),
        "backup.keyFile",
        key.toString(),
        "backup.every",
        "1s",
        "backup.keep",
        keep);
  }

  /** Waits for a backup that has begun after this call. */
  private void awaitBackup() {
    String now = Instant.now().plusMillis(1).toString().replaceAll("[-:.]", "");
    await("a backup", () -> ids("").stream().anyMatch(id -> id.compareTo(now) > 0));
  }

  private List<String> ids(String options) {
    return rows(options).stream().map(row -> row.getString("id")).toList();
  }

  private List<JsonObject> rows(String options) {
    Console console = new Console();
    console.run(backup("list") + " --all -o json" + options);
    return console.out().lines().map(JsonObject::new).toList();
  }

  private String backup(String verb) {
    return "backup " + verb + " " + target + " --key-file " + key;
  }

  private String restore(String name) {
    return backup("restore") + " --data " + dir.resolve(name).resolve("data");
  }

  private static String doctor(LocalNode node) {
    Console console = new Console();
    console.run("doctor --url " + node.node().url());
    return console.out();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private static String run(int code, String command) {
    Console console = new Console();
    assertEquals(code, console.run(command), () -> console.out() + console.err());
    return console.out() + console.err();
  }
}
