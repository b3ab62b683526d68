package io.distric.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that {@code deploy/packages/manual} copies into the packages. */
@Tag("all")
final class PackagedManualTest {

  private static Repository packaged;

  @BeforeAll
  static void copyManual(@TempDir Path dir) throws IOException, InterruptedException {
    Path script = Repository.here().root().resolve("deploy/packages/manual");
    Process copy =
        new ProcessBuilder(script.toString(), dir.toString()).redirectErrorStream(true).start();
    String output = new String(copy.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, copy.waitFor(), output);
    packaged = new Repository(dir);
  }

  @Test
  void shouldHaveTheTargetOfEachLink() throws IOException {
    // given
    Map<String, String> pages = packaged.texts(".md");

    // when
    List<Finding> broken = new DocLinks(pages, packaged::exists).check();

    // then
    assertTrue(pages.containsKey("docs/connect/grpc.md"), pages.keySet()::toString);
    assertEquals(List.of(), broken);
  }

  @Test
  void shouldHaveTheFilesForDeployments() {
    for (String file :
        List.of(
            "helm/distric/Chart.yaml",
            "helm/distric/templates/coordinators.yaml",
            "systemd/distric.service",
            "systemd/distric-worker.service",
            "monitoring/alerts.yaml",
            "monitoring/dashboard.json")) {
      assertTrue(packaged.exists("deploy/" + file), file);
    }
  }

  @Test
  void shouldLeaveTheFolderOfTheJavaRuntimeAlone() {
    assertFalse(packaged.exists("runtime"));
  }
}
