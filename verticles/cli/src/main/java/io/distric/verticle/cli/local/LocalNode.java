package io.distric.verticle.cli.local;

import io.distric.client.Client;
import io.distric.client.ClientBuilder;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.verticle.cli.session.JavaCommand;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A node of a {@link LocalCluster}. Next to its data folder are its configuration, its log and a
 * file with its process id.
 */
public final class LocalNode {

  /** The node ignores Ctrl-C and the end of the terminal, because it outlives its command. */
  private static final List<String> DETACHED =
      List.of("sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh");

  /**
   * Under load, a node fills almost half of this heap. By default, the garbage collector would then
   * mark the whole heap every few seconds, and its pauses are long while the nodes share cores.
   */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx512m",
          "-XX:MinHeapFreeRatio=60",
          "-XX:-G1UseAdaptiveIHOP",
          "-XX:InitiatingHeapOccupancyPercent=70");

  private static final Pattern KEY = Pattern.compile("(?m)^  key: (\\S+)$");
  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  /** Maximum difference between two readings of the start time of the same process. */
  private static final long START_MILLIS_TOLERANCE = 5000;

  private final String name;
  private final Path data;

  LocalNode(Path data) {
    this.name = String.valueOf(data.getFileName());
    this.data = data;
  }

  /** Its node id: {@code n1} for coordinators, {@code w1} for workers. */
  public String name() {
    return name;
  }

  boolean isCoordinator() {
    return name.startsWith("n");
  }

  Path log() {
    return data.resolveSibling(name + ".log");
  }

  /** Its configuration file. */
  public Path config() {
    return data.resolveSibling(name + ".yaml");
  }

  /** The API key in its configuration file; empty with {@code --insecure}. */
  String configuredKey() throws IOException {
    return KEY.matcher(Files.readString(config()))
        .results()
        .map(it -> it.group(1))
        .findFirst()
        .orElse("");
  }

  private Path pidFile() {
    return data.resolveSibling(name + ".pid");
  }

  void start(Map<String, String> settings) throws IOException {
    List<String> command = new ArrayList<>(DETACHED);
    String role = isCoordinator() ? "coordinator" : "worker";
    command.addAll(JavaCommand.distric(JVM_OPTIONS, role, "--config", config().toString()));
    settings.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    // Settings for this command must not replace those of the nodes.
    builder.environment().keySet().removeIf(variable -> variable.startsWith("DISTRIC_"));
    ProcessHandle process = builder.start().toHandle();
    Files.writeString(pidFile(), process.pid() + " " + startMillis(process));
  }

  /** Its process; empty if it does not run. */
  public Optional<ProcessHandle> process() throws IOException {
    if (!Files.exists(pidFile())) {
      return Optional.empty();
    }
    String[] stored = Files.readString(pidFile()).split(" ", 2);
    long startedAt = Long.parseLong(stored[1]);
    // The system can give the id of a process that has ended to another program.
    return ProcessHandle.of(Long.parseLong(stored[0]))
        .filter(LocalNode::isRunning)
        .filter(found -> Math.abs(startMillis(found) - startedAt) < START_MILLIS_TOLERANCE);
  }

  /** Returns false for zombies, which the JVM regards as alive, but without a command. */
  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  private static long startMillis(ProcessHandle process) {
    return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }

  /** Its file {@code node.json}; empty if the node is not ready. */
  Optional<JsonObject> announced() throws IOException {
    Path file = data.resolve("node.json");
    Optional<ProcessHandle> process = process();
    if (process.isEmpty() || !Files.exists(file)) {
      return Optional.empty();
    }
    JsonObject node = new JsonObject(Files.readString(file));
    // A node that was killed leaves its file behind.
    return Optional.of(node).filter(found -> found.getLong("pid") == process.get().pid());
  }

  /** Returns the URL of a coordinator that is ready. */
  Optional<String> url() throws IOException {
    return announced()
        .filter(node -> isCoordinator())
        .map(node -> "http://" + node.getJsonObject("listen").getString("http"));
  }

  /** Returns the settings of a client with the key of this coordinator, and without retries. */
  ClientBuilder client(String urls) throws IOException {
    Path key = data.resolve("key");
    // A cluster with --insecure has no key.
    return Client.builder()
        .url(urls)
        .key(Files.exists(key) ? Files.readString(key) : null)
        .timeout(ANSWER_MAX)
        .retryFor(Duration.ZERO);
  }

  boolean isReady() throws IOException, InterruptedException {
    if (!isCoordinator()) {
      return announced().isPresent();
    }
    Optional<String> url = url();
    try {
      return url.isPresent() && client(url.get()).build().cluster().readiness().isUp();
    } catch (ProblemException | UnreachableException notReady) {
      return false;
    }
  }

  /** Sends a signal, such as {@code STOP}. */
  public void signal(String signal) throws IOException, InterruptedException {
    Optional<ProcessHandle> process = process();
    if (process.isPresent()) {
      run("kill", "-" + signal, Long.toString(process.get().pid()));
    }
  }

  /** Describes its process: {@code ready}, {@code not ready}, {@code paused} or {@code stopped}. */
  String state() throws IOException, InterruptedException {
    Optional<ProcessHandle> process = process();
    if (process.isEmpty()) {
      return "stopped";
    }
    if (run("ps", "-o", "stat=", "-p", Long.toString(process.get().pid())).startsWith("T")) {
      return "paused";
    }
    return isReady() ? "ready" : "not ready";
  }

  private static String run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }
}
