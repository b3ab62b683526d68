package io.distric.qa.faults.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A real HTTP proxy on the loopback address. */
final class Tinyproxy implements AutoCloseable {

  final int port = FreePorts.find(1).getFirst();
  private final Path log;
  private final Process process;

  /** Starts the proxy with more lines for its configuration. */
  Tinyproxy(Path dir, String... lines) throws IOException, InterruptedException {
    Process find =
        new ProcessBuilder("../../config/tools/find-tinyproxy")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String program = new String(find.getInputStream().readAllBytes(), UTF_8).strip();
    assertEquals(0, find.waitFor(), "find-tinyproxy has failed");
    log = dir.resolve("tinyproxy.log");
    String settings = "Listen 127.0.0.1\nPort " + port + "\nMaxClients 50\nLogLevel Info\n";
    Path file =
        Files.writeString(
            dir.resolve("tinyproxy.conf"), settings + String.join("\n", lines) + "\n");
    process =
        new ProcessBuilder(program, "-d", "-c", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      awaitLog("Accepting connections", 1);
    } catch (AssertionError late) {
      close();
      throw new AssertionError(Files.readString(log), late);
    }
  }

  void awaitLog(String text, int times) {
    LocalCluster.await(
        text + " in the proxy's log",
        () -> Files.readAllLines(log).stream().filter(it -> it.contains(text)).count() >= times);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
