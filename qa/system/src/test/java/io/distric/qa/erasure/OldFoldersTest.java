package io.distric.qa.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OldFoldersTest {

  @TempDir private Path dir;

  @Test
  void shouldShowTheFoldersOfTheHostOnlyToAdmins() throws Exception {
    try (LocalNode node = LocalNode.start(dir, "rules: []", "http.insecure", "false")) {
      // given
      String admin = node.node().key().orElseThrow();
      Console console = new Console();
      assertEquals(
          0,
          console.run(
              "token create reports --role viewer --url %s --key %s"
                  .formatted(node.node().url(), admin)));
      Files.createDirectory(dir.resolve("data.replaced-1"));
      Files.createDirectory(dir.resolve("data/removed-1"));

      // when
      String forViewer =
          node.get("/api/v1/cluster/findings", "X-API-Key", console.out().strip()).body();
      String forAdmin = node.get("/api/v1/cluster/findings", "X-API-Key", admin).body();

      // then
      assertTrue(forViewer.contains("removed-1") && !forViewer.contains("replaced-1"), forViewer);
      assertTrue(forAdmin.contains("removed-1") && forAdmin.contains("replaced-1"), forAdmin);
    }
  }
}
