package io.distric.verticle.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HealthCommandTest {

  @Test
  void shouldTellAStoppedNodeFromAnUnusedFolder(@TempDir Path data) throws IOException {
    Console console = new Console();
    assertEquals(1, console.run("health --data " + data));
    assertTrue(console.err().contains("has not started"), console.err());

    Files.createFile(data.resolve("lock"));
    assertEquals(1, console.run("health --data " + data));
    assertTrue(console.err().contains("has stopped"), console.err());
  }

  @Test
  void shouldPassAnOptionalCheckOnlyUntilTheNodeHasStarted(@TempDir Path data) throws IOException {
    // given: a node that waits for its peers
    Console console = new Console();
    String check = "health --optional --data " + data;
    Files.createFile(data.resolve("lock"));
    assertEquals(0, console.run(check), console.err());

    // when: it has started, and its process is gone
    Files.writeString(data.resolve("node.json"), "{\"pid\": %d}".formatted(Integer.MAX_VALUE));

    // then
    assertEquals(1, console.run(check));
    assertTrue(console.err().contains("has ended"), console.err());
  }
}
