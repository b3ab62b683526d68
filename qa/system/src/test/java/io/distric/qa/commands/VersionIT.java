package io.distric.qa.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VersionIT {

  private static final String JAR = System.getProperty("distric.jar");

  @TempDir private Path dir;

  @Test
  void shouldReportTheVersionAndCommitOfTheManifest() throws Exception {
    // given
    Attributes manifest;
    try (JarFile jar = new JarFile(JAR)) {
      manifest = jar.getManifest().getMainAttributes();
    }
    String version = manifest.getValue("Implementation-Version");
    String hash = manifest.getValue("Implementation-Commit");
    boolean known = !hash.equals("unknown");
    String commit = known ? hash.substring(0, 9) : hash;
    Path catalog = Files.createDirectory(dir.resolve("catalog"));

    try (NodeProcess node = NodeProcess.start(dir.resolve("data"), catalog)) {
      // when
      String printed = run("version");
      String nodes = run("cluster", "nodes", "--url", node.url());

      // then
      assertEquals(
          "distric %s on Java %s (commit %s)".formatted(version, Runtime.version(), commit),
          printed.strip());
      assertTrue(nodes.contains(" " + version + (known ? "+" + commit : "") + " "), nodes);
    }
  }

  private static String run(String... arguments) throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-jar", JAR);
    builder.command().addAll(List.of(arguments));
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }
}
