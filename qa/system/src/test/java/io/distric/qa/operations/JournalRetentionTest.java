package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static io.distric.qa.operations.LimitedData.NO_RULES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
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

  private final Console console = new Console();

  @TempDir private Path dir;

  @Test
  void shouldKeepTheStoredRetentionUntilTheOperatorSetsAnother() throws Exception {
    // given
    List<Path> files = restore(8);
    files.forEach(file -> age(file, 89));
    age(files.getFirst(), 91);

    // when
    runUntilDeleted(files.getFirst());

    // then
    assertTrue(Files.exists(files.get(1)));
    runUntilDeleted(files.get(1), AGE, "7d");
  }

  @Test
  void shouldKeepTheTimeSpanOfABackupWithoutAStoredRetention() throws Exception {
    // given: the files span 35 days
    List<Path> files = restore(7);
    files.forEach(file -> age(file, 30));
    age(files.getLast(), 5);
    age(files.getFirst(), 40);

    // when
    runUntilDeleted(files.getFirst());

    // then
    assertTrue(Files.exists(files.get(1)));
  }

  /** Returns the files of the restored journal, oldest first. */
  private List<Path> restore(int level) throws Exception {
    String[] keys = {AGE, "90d", Limit.JOURNAL_FILES.setting, "64Ki"};
    try (LocalNode node = LocalNode.start(level, dir.resolve("old"), NO_RULES, keys)) {
      LimitedData data = new LimitedData(node, "default");
      for (int from = 1000; from < 1300; from += 100) {
        data.send(node, "open", from, 100);
      }
      run("backup create " + dir.resolve("backup") + " --url " + node.node().url());
    }
    run("backup restore " + dir.resolve("backup") + " --data " + dir.resolve("data"));
    try (Stream<Path> all = Files.list(dir.resolve("data/journal/tasks-0"))) {
      List<Path> files = all.filter(it -> it.toString().endsWith(".journal")).sorted().toList();
      assertTrue(files.size() > 2, files::toString);
      return files;
    }
  }

  private void runUntilDeleted(Path file, String... keys) throws Exception {
    try (var _ = LocalNode.start(dir, NO_RULES, keys)) {
      await(file + " is deleted", () -> Files.notExists(file));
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
