package io.distric.worker.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The process and the folder of a {@link TestNode}. It ends with this JVM. Thread-safe. */
final class NodeProcess {

  private static final int START_SECONDS = 120;
  private static final int JAVA_OF_NODES = 25;

  private final Path folder;
  private final Process process;
  private final Thread hook = Executors.defaultThreadFactory().newThread(this::end);

  private NodeProcess(Path folder, Process process) {
    this.folder = folder;
    this.process = process;
  }

  /** Starts {@code distric dev} with more arguments. */
  static NodeProcess start(List<String> arguments) {
    Path folder;
    try {
      folder = Files.createTempDirectory("distric-test-");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a folder for the test node", e);
    }
    List<String> command = new ArrayList<>(program());
    command.addAll(List.of("dev", "--test-clock", "--data", folder.resolve("data").toString()));
    command.addAll(List.of("--http-port", "0", "--grpc-port", "0", "--tcp-port", "0"));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile());
    // Other variables would configure the node for the developer's own cluster.
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.matches("DISTRIC_(?!SECRET_|JAVA_OPTS).*"));
    try {
      NodeProcess node = new NodeProcess(folder, builder.start());
      Runtime.getRuntime().addShutdownHook(node.hook);
      return node;
    } catch (IOException e) {
      delete(folder);
      throw new IllegalStateException(
          "cannot run '%s'; install DistriC and add its folder bin to PATH, or set DISTRIC_COMMAND to the program or to distric.jar"
              .formatted(command.get(0)),
          e);
    }
  }

  private static List<String> program() {
    String program =
        System.getProperty("distric.command", System.getenv().getOrDefault("DISTRIC_COMMAND", ""));
    if (!program.endsWith(".jar")) {
      return List.of(program.isBlank() ? "distric" : program);
    }
    String home =
        Runtime.version().feature() >= JAVA_OF_NODES
            ? System.getProperty("java.home")
            : System.getenv("JAVA_HOME");
    String java = home == null ? "java" : Path.of(home, "bin", "java").toString();
    return List.of(java, "-XX:TieredStopAtLevel=1", "-Xss2m", "-Xmx512m", "-jar", program);
  }

  /** Returns the content of {@code node.json}, which the node writes when its ports are open. */
  JsonMap awaitPorts() throws IOException, InterruptedException {
    Path file = folder.resolve("data").resolve("node.json");
    await(() -> Files.exists(file));
    return Json.parseObject(Files.readString(file));
  }

  /** Waits for a condition, as long as the node can still complete its start. */
  void await(BooleanSupplier condition) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
    while (!condition.getAsBoolean()) {
      if (process.waitFor(50, TimeUnit.MILLISECONDS)) {
        String advice =
            log().contains("UnsupportedClassVersionError") ? "; set JAVA_HOME to a JDK 25" : "";
        throw new IOException("it ended with the exit code " + process.exitValue() + advice);
      }
      if (log().contains("waits for its rules")) {
        throw new IOException("it cannot apply its catalog");
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("it is not ready after " + START_SECONDS + " s");
      }
    }
  }

  String key() throws IOException {
    return Files.readString(folder.resolve("data").resolve("key")).strip();
  }

  String log() {
    try {
      return new String(Files.readAllBytes(folder.resolve("log")), UTF_8);
    } catch (IOException e) {
      return "the output of the node cannot be read: " + e;
    }
  }

  void close() {
    end();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook runs, and finds nothing to do.
    }
  }

  private synchronized void end() {
    // The data is deleted, so an orderly stop would only take time.
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
    delete(folder);
  }

  private static void delete(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete the folder of the test node", e);
    }
  }
}
