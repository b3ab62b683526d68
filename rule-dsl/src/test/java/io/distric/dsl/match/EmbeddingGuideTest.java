package io.distric.dsl.match;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program in {@code docs/rules/embedding.md}. */
final class EmbeddingGuideTest {

  @TempDir private Path folder;

  @Test
  void shouldPrintTheOutputOfTheGuide() throws Exception {
    // given
    String page = Files.readString(Path.of("../docs/rules/embedding.md"));
    Path program =
        Files.writeString(folder.resolve("Limits.java"), block(page, "java Limits.java"));
    Path output = folder.resolve("output.txt");
    Path errors = folder.resolve("errors.txt");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");

    // when
    Process process =
        new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, program.toString())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile())
            .start();

    // then
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES), "the program has not ended");
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertEquals(0, process.exitValue(), Files.readString(errors));
    assertEquals(block(page, "text").lines().toList(), Files.readAllLines(output));
  }

  private static String block(String page, String label) {
    return page.split("```" + label + "\n", 2)[1].split("```", 2)[0];
  }
}
