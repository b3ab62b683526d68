package io.distric.qa.operations;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.model.Instance;
import io.distric.qa.fixtures.LocalNode;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records leave the API and the journal of an idle node when their retention ends. */
final class ExpiringRecordsTest {

  private static final String CATALOG =
      """
      workflows:
        - id: brief
          defaults: {retention: 1s}
          tasks: [{id: note, task: core.echo, params: {name: {expr: input.name}}}]
        - id: lasting
          tasks: [{id: note, task: core.echo, params: {name: {expr: input.name}}}]
      """;

  @TempDir private Path dir;

  @Test
  void shouldDeleteOnlyTheRecordsOfTheWorkflowWithARetention() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG, "coordinate.purgeWithin", "2s")) {
      // given
      Client client = Client.builder().url(node.node().url()).build();
      Instance lasting = client.run("lasting", Map.of("name", "Lasting-Lena")).get();

      // when
      Instance brief = client.run("brief", Map.of("name", "Brief-Bruno")).get();
      assertTrue(brief.error().isEmpty(), brief::toString);
      await("the instance is hidden", () -> status(node, brief) == 404);
      await("the journal lacks it", () -> !isStored("Brief-Bruno") && isStored("Lasting-Lena"));

      // then
      assertEquals(200, status(node, lasting));
      String listed = node.get("/api/v1/instances").body();
      assertTrue(listed.contains(lasting.id().toString()), listed);
      assertFalse(listed.contains(brief.id().toString()), listed);
    }
  }

  private static int status(LocalNode node, Instance instance) throws Exception {
    return node.get("/api/v1/instances/" + instance.id()).statusCode();
  }

  private boolean isStored(String text) throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(dir.resolve("data/journal/tasks-0"))) {
      for (Path file : files) {
        if (Files.readString(file, ISO_8859_1).contains(text)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException rewritten) {
      return isStored(text);
    }
  }
}
