package io.distric.verticle.launch;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A node in a separate process, started from the jar. */
final class NodeProcess implements AutoCloseable {

  private static final Duration START_MAX = Duration.ofSeconds(60);
  private static final int STATE_CHARS = 8_000;

  private final Process process;
  private final Path data;
  private final Path log;
  private JsonObject announced = new JsonObject();

  private NodeProcess(Process process, Path data, Path log) {
    this.process = process;
    this.data = data;
    this.log = log;
  }

  /** Starts a node and waits until it is ready. */
  static NodeProcess start(Path data, Path catalog, String... more) throws IOException {
    return start(
        command(data, catalog, more), ProcessBuilder.Redirect.appendTo(log(data).toFile()), data);
  }

  /** Starts a node whose clients have to send the key of the data folder. */
  static NodeProcess startSecured(Path data, Path catalog, String... more) throws IOException {
    List<String> command = command(data, catalog, more);
    command.remove("--insecure");
    return start(command, ProcessBuilder.Redirect.appendTo(log(data).toFile()), data);
  }

  /** Starts a node with a maximum heap size. */
  static NodeProcess startWithHeap(String heap, Path data, Path catalog, String... more)
      throws IOException {
    List<String> command = new ArrayList<>(command(data, catalog, more));
    command.set(command.indexOf("-Xmx512m"), "-Xmx" + heap);
    return start(command, ProcessBuilder.Redirect.appendTo(log(data).toFile()), data);
  }

  /** Starts a node whose output goes to a full pipe that nobody reads. */
  static NodeProcess startUnread(Path data, Path catalog, String... more) throws IOException {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("sh", "-c", "head -c 65536 /dev/zero; exec \"$@\"", "sh"));
    command.addAll(command(data, catalog, more));
    return start(command, ProcessBuilder.Redirect.PIPE, data);
  }

  private static NodeProcess start(List<String> command, ProcessBuilder.Redirect output, Path data)
      throws IOException {
    Files.deleteIfExists(data.resolve("node.json"));
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output).start();
    NodeProcess node = new NodeProcess(process, data, log(data));
    node.awaitReady();
    return node;
  }

  private static List<String> command(Path data, Path catalog, String... more) {
    List<String> command = JavaCommand.forNode();
    command.addAll(List.of("-jar", System.getProperty("distric.jar"), "dev"));
    command.addAll(List.of("--data", data.toString(), "--catalog", catalog.toString()));
    command.addAll(List.of("--insecure", "--http-port", "0"));
    command.addAll(List.of(more));
    return command;
  }

  private static Path log(Path data) {
    return data.resolveSibling(data.getFileName() + ".log");
  }

  /** Reads {@code node.json}. */
  JsonObject announced() {
    return announced;
  }

  String url() {
    return "http://" + announced.getJsonObject("listen").getString("http");
  }

  /** Describes the process and the end of its log for the message of a failed test. */
  String state() {
    String end = process.isAlive() ? " lives" : " ended with " + process.exitValue();
    try {
      String text = Files.readString(log);
      return "; the node" + end + ":\n" + text.substring(Math.max(0, text.length() - STATE_CHARS));
    } catch (IOException e) {
      return "; the node" + end + ", and its log cannot be read: " + e;
    }
  }

  /** Same as {@code kill -SIGNAL}. */
  void signal(String signal) throws IOException, InterruptedException {
    signal(process.pid(), signal);
  }

  /** Sends a signal with the shell, because a machine may lack the program {@code kill}. */
  static void signal(long pid, String signal) throws IOException, InterruptedException {
    new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid).start().waitFor();
  }

  long pid() {
    return process.pid();
  }

  /** Waits until the process ends by itself. Returns the exit code. */
  int awaitEnd() throws InterruptedException {
    if (!process.waitFor(START_MAX.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError("the node does not end" + state());
    }
    return process.exitValue();
  }

  /** Same as {@code kill -9}. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Same as {@code kill}. Returns the exit code. */
  int terminate() throws InterruptedException {
    process.destroy();
    if (!process.waitFor(START_MAX.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError("the node does not end; its log is " + log);
    }
    return process.exitValue();
  }

  @Override
  public void close() {
    // A process that still writes would keep the test's folder from being deleted.
    process.destroyForcibly().onExit().join();
  }

  private void awaitReady() throws IOException {
    Path file = data.resolve("node.json");
    long deadline = System.nanoTime() + START_MAX.toNanos();
    while (!Files.exists(file)) {
      if (!process.isAlive() || System.nanoTime() - deadline > 0) {
        process.destroyForcibly();
        throw new AssertionError("the node did not start:\n" + Files.readString(log));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
    announced = new JsonObject(Files.readString(file));
  }
}
