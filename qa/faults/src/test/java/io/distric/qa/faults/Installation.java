package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Up to three nodes in separate processes, and the commands of their operator. Each machine is a
 * loopback address, and all have the same ports. One thread changes them; any can call {@link
 * #urls} and {@link #send}.
 */
final class Installation implements AutoCloseable {

  static final List<Integer> ALL = List.of(0, 1, 2);

  private final Path dir;
  private final NodeLaunch launch;
  private final List<Integer> ports = FreePorts.find(4);
  private final Map<Integer, String> addresses = new ConcurrentHashMap<>();
  private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private int machines;
  private String folders = "data";
  private String key = "";

  /** The exit code of a command, and all that it has printed. */
  record Result(int exitCode, String text) {}

  Installation(Path dir) throws IOException {
    this.dir = dir;
    this.launch = new NodeLaunch(dir, new ClusterShape(ALL.size(), 1, 0, true));
    Files.writeString(
        dir.resolve("hosts"), "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName());
  }

  /** Starts the first node with its defaults, so that it chooses its id, key and Raft port. */
  void startDev() throws IOException {
    addresses.put(0, "127.0.0.1");
    start(0, "dev", Map.of("ports.grpc", ports.get(1).toString()));
    awaitReady(List.of(0));
    key = Files.readString(data(0).resolve("key")).strip();
    Files.writeString(dir.resolve("key"), key);
  }

  /** Gives nodes new addresses for their next start. */
  void move(List<Integer> nodes) {
    nodes.forEach(i -> addresses.put(i, "127.0.8." + ++machines));
  }

  /** Gives all nodes empty data folders for their next start. */
  void loseDisks() throws IOException {
    folders += "-new";
    Files.createDirectory(dir.resolve(folders));
  }

  /** Starts coordinators that list the present addresses of all. The first keeps its stored id. */
  void startCoordinators(List<Integer> nodes) throws IOException {
    for (int i : nodes) {
      Map<String, String> settings = new HashMap<>();
      if (i > 0) {
        settings.put("node.id", name(i));
      }
      Stream.of("http", "cluster", "replica", "gossip")
          .forEach(it -> settings.put(it + ".host", address(i)));
      settings.put("http.keyFile", dir.resolve("key").toString());
      settings.put("ports.grpc", ports.get(1).toString());
      settings.put("cluster.coordinators", list(ports.get(1)));
      settings.put("replica.port", ports.get(2).toString());
      settings.put("ports.gossip", ports.get(3).toString());
      settings.put("gossip.seeds", list(ports.get(3)));
      settings.put("execute.capacity", "8");
      start(i, "coordinator", settings);
    }
  }

  private void start(int i, String command, Map<String, String> settings) throws IOException {
    List<String> arguments = new ArrayList<>(JavaCommand.cacheOptions());
    arguments.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", System.getProperty("distric.jar")));
    arguments.addAll(List.of(command, "--data=" + data(i), "--http-port=" + ports.getFirst()));
    ProcessBuilder process = launch.process(name(i), dir.resolve("hosts"), arguments, settings);
    processes.put(i, process.directory(dir.toFile()).start());
  }

  private String list(int port) {
    return ALL.stream().map(i -> address(i) + ":" + port).collect(Collectors.joining(","));
  }

  private String address(int i) {
    return addresses.get(i);
  }

  static String name(int i) {
    return "n" + (i + 1);
  }

  Path data(int i) {
    return dir.resolve(folders).resolve(name(i));
  }

  /** The key of the administrator. */
  String key() {
    return key;
  }

  String raftAddress(int i) {
    return address(i) + ":" + ports.get(2);
  }

  String url(int i) {
    return "http://" + address(i) + ":" + ports.getFirst();
  }

  /** The URLs of the nodes that run. */
  List<String> urls() {
    return processes.keySet().stream().sorted().map(this::url).toList();
  }

  /** Sends SIGTERM, and waits for the end. */
  void stop(List<Integer> nodes) {
    nodes.forEach(i -> processes.get(i).destroy());
    nodes.forEach(i -> processes.remove(i).onExit().join());
  }

  void kill(List<Integer> nodes) {
    nodes.forEach(i -> processes.get(i).destroyForcibly());
    nodes.forEach(i -> processes.remove(i).onExit().join());
  }

  void awaitReady(List<Integer> nodes) {
    for (int i : nodes) {
      URI ready = URI.create(url(i) + "/health/ready?namespaces=true");
      await(name(i) + " is ready", () -> send(HttpRequest.newBuilder(ready)).statusCode() == 200);
    }
  }

  HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return client.send(request.timeout(Duration.ofSeconds(20)).build(), BodyHandlers.ofString());
  }

  /** Runs a command against the running nodes. It must succeed. Returns its output. */
  String command(String words) throws IOException, InterruptedException {
    return offline(words + connection());
  }

  /** Does the same for a command that needs no node. */
  String offline(String words) throws IOException, InterruptedException {
    Result result = run(words);
    assertEquals(0, result.exitCode(), () -> words + ": " + result.text() + logs());
    return result.text();
  }

  /** Repeats a command until its result is the expected one. */
  Result awaitCommand(String words, Predicate<Result> expected) {
    AtomicReference<Result> last = new AtomicReference<>();
    try {
      LocalCluster.await(
          words,
          () -> {
            last.set(run(words + connection()));
            return expected.test(last.get());
          });
    } catch (AssertionError late) {
      throw new AssertionError(words + " still gives " + last.get() + logs(), late);
    }
    return last.get();
  }

  private String connection() {
    return " --url %s --key %s".formatted(String.join(",", urls()), key);
  }

  private Result run(String words) throws IOException, InterruptedException {
    List<String> command = JavaCommand.forJar("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    command.addAll(List.of(words.split(" ")));
    Process process =
        new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), text);
  }

  void await(String what, LocalCluster.Condition condition) {
    try {
      LocalCluster.await(what, condition);
    } catch (AssertionError late) {
      throw new AssertionError(late.getMessage() + logs(), late);
    }
  }

  private String logs() {
    return ALL.stream().map(i -> launch.log(name(i))).collect(Collectors.joining());
  }

  @Override
  public void close() {
    kill(List.copyOf(processes.keySet()));
    client.close();
  }
}
