package io.distric.task.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.task.HiddenFiles;
import io.distric.task.host.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReadableFilesTest {

  @Test
  void shouldHideAPasswordWhosePathBeginsAtTheFolderOfTheNode(@TempDir Path temporary)
      throws IOException {
    // given a folder so deep that the path leads nowhere from there
    Path node = Path.of("").toRealPath();
    Path folder =
        Files.createDirectories(temporary.toRealPath().resolve("a/".repeat(node.getNameCount())));
    Path password = Files.writeString(folder.resolve("password"), "text");
    Path plugin = Files.createFile(folder.resolve("acme.so"));
    Files.writeString(
        folder.resolve("databases.properties"), "shop.passwordFile=" + node.relativize(password));

    // when
    List<String> readable = ReadableFiles.of(plugin, HiddenFiles.NONE);

    // then
    assertEquals(List.of(folder + Sandbox.NAMES_ONLY, plugin.toString()), readable);
  }
}
