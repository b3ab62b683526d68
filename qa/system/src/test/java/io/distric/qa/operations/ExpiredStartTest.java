package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key of {@code once} that outlives its instance. */
final class ExpiredStartTest {

  private static final String CATALOG =
      """
      workflow order {
        input { id: string }
        key input.id with { once: 30d, other_input: "skip" }
        steps { task echo: core.noop {} }
      }
      """;

  @TempDir private Path dir;

  @Test
  void shouldSayThatTheInstanceOfASkippedStartHasExpired() throws Exception {
    Files.writeString(
        Files.createDirectories(dir.resolve("catalog")).resolve("a.distric"), CATALOG);
    try (LocalNode node = LocalNode.start(dir, "rules: []", "journal.retention", "1s")) {
      // given
      String command = "workflow run order -d {\"id\":\"o1\"} --url " + node.node().url();
      Console first = new Console();
      assertEquals(0, first.run(command), first::err);
      String instance = "/api/v1/instances/" + first.out().strip();
      await("the instance expires", () -> node.get(instance).statusCode() == 404);

      // when
      Console second = new Console();
      assertEquals(0, second.run(command), second::err);

      // then
      assertTrue(second.err().contains("That instance has expired"), second::err);
    }
  }
}
