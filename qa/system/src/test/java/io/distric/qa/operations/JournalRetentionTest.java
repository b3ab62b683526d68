package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup with 90 days of events is restored on a node without this setting. */
@Tag("all")
final class JournalRetentionTest {

  private static final String AGE = Limit.JOURNAL_AGE.setting;
  private static final String RULES =
      """
      rules: [{id: all, actions: [{workflow: echo}]}]
      workflows: [{id: echo, tasks: [{id: a, task: core.noop}]}]
      """;
  private static final int MESSAGES = 50;
  private static final byte[] MESSAGE =
      JsonObject.of("text", "x".repeat(8000)).encode().getBytes(UTF_8);

  private final Console console = new Console();

  @TempDir private Path dir;

  @Test
  void shouldKeepTheStoredRetentionUntilTheOperatorSetsAnother() throws Exception {
    // given
    List<Path> files = restore(backUp());
    files.forEach(file -> age(file, 45));

    // when
    try (LocalNode node = start()) {
      send(node);
      await("old and new instances are listed", () -> node.count("completed") == 2 * MESSAGES);
    }

    // then
    assertTrue(Files.exists(files.getFirst()));
    runUntilDeleted(files.get(1), AGE, "7d");
  }

  @Test
  void shouldKeepTheTimeSpanOfABackupWithoutAStoredRetention() throws Exception {
    // given: the files span 35 days
    List<Path> files = restore(Path.of("../released/a4f23fec/journal.bin"));
    files.forEach(file -> age(file, 30));
    age(files.getLast(), 5);
    age(files.getFirst(), 40);

    // when
    runUntilDeleted(files.getFirst());

    // then
    assertTrue(Files.exists(files.get(1)));
  }

  private Path backUp() throws Exception {
    String[] keys = {AGE, "90d", Limit.JOURNAL_FILES.setting, "64Ki"};
    // No file is older than its records, so the times of the files decide.
    Duration ago = Duration.ofDays(45);
    try (LocalNode node = LocalNode.inThePast(ago, dir.resolve("old"), RULES, keys)) {
      send(node);
      run("backup create " + dir.resolve("backup") + " --url " + node.node().url());
    }
    return dir.resolve("backup");
  }

  /** Returns the files of the restored journal, oldest first. */
  private List<Path> restore(Path backup) throws Exception {
    run("backup restore " + backup + " --data " + dir.resolve("data"));
    try (Stream<Path> all = Files.list(dir.resolve("data/journal/tasks-0"))) {
      List<Path> files = all.filter(it -> it.toString().endsWith(".journal")).sorted().toList();
      assertTrue(files.size() > 2, files::toString);
      return files;
    }
  }

  private void runUntilDeleted(Path file, String... keys) throws Exception {
    try (var _ = start(keys)) {
      await(file + " is deleted", () -> Files.notExists(file));
    }
  }

  /** Starts the restored node, and lets its time jump to today. */
  private LocalNode start(String... keys) throws Exception {
    LocalNode node = LocalNode.start(dir, RULES, keys).release();
    run("cluster confirm-clock --yes --url " + node.node().url());
    return node;
  }

  private static void send(LocalNode node) throws Exception {
    for (int i = 0; i < MESSAGES; i++) {
      assertEquals(202, node.post("/api/v1/messages", "application/json", MESSAGE).statusCode());
    }
  }

  private static void age(Path file, int days) {
    try {
      Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(days))));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void run(String command) {
    assertEquals(0, console.run(command), () -> command + ": " + console.err());
  }
}
