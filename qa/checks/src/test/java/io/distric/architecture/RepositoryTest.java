package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RepositoryTest {

  @Test
  void shouldSkipADataFolderButNotAPackageWithItsName(@TempDir Path root) throws IOException {
    // given
    for (String folder : List.of("data", "server/target", "server/src/main/java/io/data")) {
      Files.writeString(Files.createDirectories(root.resolve(folder)).resolve("A.java"), "");
    }

    // when
    Set<String> found = new Repository(root).texts(".java").keySet();

    // then
    assertEquals(Set.of("server/src/main/java/io/data/A.java"), found);
  }
}
