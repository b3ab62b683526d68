package io.distric.verticle.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The cache with which the JVM starts a node faster. The packages contain such a cache. */
final class NodeCache {

  private static final long SECONDS_MAX = 300;

  private NodeCache() {}

  /** Creates the cache for a jar, by a minute of typical work. */
  static void create(String jar, Path file) throws IOException, InterruptedException {
    Process training =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseCompactObjectHeaders",
                "-Xmx512m",
                "-XX:CompileThresholdScaling=2",
                "-XX:AOTCacheOutput=" + file,
                "-jar",
                jar,
                "train")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      boolean ended = training.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
      if (!ended || Files.notExists(file)) {
        throw new IOException("'train' has not created " + file);
      }
    } finally {
      training.destroyForcibly();
    }
  }
}
