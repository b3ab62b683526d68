package io.distric.qa.embedding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** A project of {@code src/test/applications}, built with the POMs and jars of this build. */
final class MavenApplication implements AutoCloseable {

  private static final Path ROOT = Path.of("../..");

  /** Keeps the libraries out of the user's repository, where other builds would find them. */
  private static final Path REPOSITORY = Path.of("target/applications-repository").toAbsolutePath();

  private static final Map<String, String> MODULES =
      Map.ofEntries(
          Map.entry("distric-grammar", "grammar"),
          Map.entry("distric-rule-dsl", "rule-dsl"),
          Map.entry("distric-task-api", "runtime/task-api"),
          Map.entry("distric-grpc-api", "runtime/grpc-api"),
          Map.entry("distric-core", "runtime/core"),
          Map.entry("distric-client", "runtime/clients/java"),
          Map.entry("distric-worker", "runtime/clients/java-worker"),
          Map.entry("distric-vertx", "runtime/clients/vertx"),
          Map.entry("distric-server", "verticles/server"),
          Map.entry("distric-cli", "verticles/cli"),
          Map.entry("distric-verticles", "verticles"));

  private final Path dir;
  private final List<Process> processes = new ArrayList<>();

  /** Copies a project to a new folder. */
  MavenApplication(String name, Path dir) throws IOException {
    this.dir = dir;
    Path source = Path.of("src/test/applications", name);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, dir.resolve(source.relativize(file)));
      }
    }
  }

  static String version() throws IOException {
    try (JarFile jar = new JarFile(System.getProperty("distric.jar"))) {
      return jar.getManifest().getMainAttributes().getValue("Implementation-Version");
    }
  }

  void build(String... arguments) throws IOException, InterruptedException {
    String version = version();
    install(ROOT.resolve("pom.xml"), "distric-parent", version, ".pom");
    for (Map.Entry<String, String> module : MODULES.entrySet()) {
      Path folder = ROOT.resolve(module.getValue());
      String name = module.getKey();
      install(folder.resolve("pom.xml"), name, version, ".pom");
      install(folder.resolve("target/" + name + "-" + version + ".jar"), name, version, ".jar");
    }
    start(
        List.of(
            "mvn", "-B", "-q", "-Dmaven.repo.local=" + REPOSITORY, "-Ddistric.version=" + version),
        Map.of(
            "JAVA_HOME", System.getProperty("java.home"), "MAVEN_OPTS", "-XX:TieredStopAtLevel=1"),
        arguments);
    assertEquals(0, processes.getLast().waitFor(), this::output);
  }

  private static void install(Path file, String name, String version, String type)
      throws IOException {
    Path folder = Files.createDirectories(REPOSITORY.resolve("io/distric", name, version));
    Files.copy(
        file, folder.resolve(name + "-" + version + type), StandardCopyOption.REPLACE_EXISTING);
  }

  void start(List<String> program, Map<String, String> variables, String... arguments)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(program.stream(), Stream.of(arguments)).toList());
    builder.environment().putAll(variables);
    builder
        .directory(dir.toFile())
        .redirectErrorStream(true)
        .redirectOutput(dir.resolve("output" + (processes.size() + 1)).toFile());
    processes.add(builder.start());
  }

  /** Waits for a condition, and fails at once if the last process ends. */
  void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(4);
    while (!condition.getAsBoolean()) {
      assertTrue(processes.getLast().isAlive() && System.nanoTime() - deadline < 0, this::output);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
  }

  /** Sends SIGTERM to the last process, and waits for its end. */
  void stop() throws InterruptedException {
    processes.getLast().destroy();
    assertTrue(processes.getLast().waitFor(60, TimeUnit.SECONDS), this::output);
  }

  /** Returns the output of the last process. */
  String output() {
    try {
      return Files.readString(dir.resolve("output" + processes.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
