package io.distric.verticle.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ApplicationClassPathTest {

  @Test
  void shouldExpandAWildcardToTheJarsOfItsFolder(@TempDir Path dir) throws Exception {
    // given
    Path second = Files.createFile(dir.resolve("b.JAR"));
    Path first = Files.createFile(dir.resolve("a 1.jar"));
    Files.createFile(dir.resolve("notes.txt"));

    // when
    List<Path> entries = ApplicationClassPath.expand(dir + "/*::" + dir);

    // then
    assertEquals(List.of(first, second, dir), entries);
  }

  @Test
  void shouldNotMixVersionsOfOneLibrary() {
    // given
    List<Path> application =
        paths(
            "classes",
            "hazelcast-5.6.0.jar",
            "opentelemetry-api-1.46.0.jar",
            "vertx-core-5.0.0.jar");

    // when
    List<Path> all = ApplicationClassPath.join(paths("distric.jar"), application);

    // then
    assertEquals(
        paths("opentelemetry-api-1.46.0.jar", "distric.jar", "classes", "vertx-core-5.0.0.jar"),
        all);
  }

  private static List<Path> paths(String... names) {
    return Stream.of(names).map(Path::of).toList();
  }
}
