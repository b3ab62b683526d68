package io.distric.task.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.ConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommandFolderTest {

  @TempDir private Path dir;

  @Test
  void shouldWithdrawCommandsOnlyAfterSeveralFailuresInARow() throws IOException {
    Path path = Files.createDirectory(dir.resolve("commands"));
    Path away = dir.resolve("away");
    Scripts.write(path, "a.sh", "#!/bin/sh\n");
    var config = ConfigLoader.with(Map.of("execute.commandsDir", path.toString())).execute();
    try (CommandFolder folder = new CommandFolder(config, Map.of())) {
      assertEquals(Set.of("a"), read(folder, 1));

      Files.move(path, away);
      assertEquals(Set.of("a"), read(folder, CommandFolder.FAILURES_MAX - 1));
      Files.move(away, path);
      assertEquals(Set.of("a"), read(folder, 1));

      Files.move(path, away);
      assertEquals(Set.of("a"), read(folder, CommandFolder.FAILURES_MAX - 1));
      assertEquals(Set.of(), read(folder, 1));
    }
  }

  private static Set<String> read(CommandFolder folder, int times) {
    for (int i = 0; i < times; i++) {
      folder.read();
    }
    return folder.tasks().keySet();
  }
}
