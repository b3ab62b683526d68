package io.distric.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.ConfigLoader;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.verticle.launch.Node;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three coordinators with the history packages, each in a process that a test can kill. */
final class CoordinatorProcesses implements AutoCloseable {

  private static final int SIZE = 3;

  private final Path dir;
  private final Map<String, String> settings;
  private final List<Integer> ports = FreePorts.find(3 * SIZE);
  private final Map<Integer, Process> running = new TreeMap<>();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  CoordinatorProcesses(Path dir, Map<String, String> settings) throws IOException {
    this.dir = dir;
    this.settings = Map.copyOf(settings);
  }

  /** Runs a coordinator with settings of the form {@code KEY=VALUE}, until its input ends. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Map<String, String> config = new TreeMap<>();
    for (String pair : arguments) {
      config.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
    }
    var _ = Node.start(ConfigLoader.with(config));
    var _ = System.in.read();
    Runtime.getRuntime().halt(0);
  }

  /** Starts coordinators, and waits until all that run are ready. */
  void start(int... numbers) throws IOException {
    for (int n : numbers) {
      List<String> command = JavaCommand.forNode();
      command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
      command.addAll(List.of("-cp", System.getProperty("java.class.path"), getClass().getName()));
      config(n).forEach((key, value) -> command.add(key + "=" + value));
      running.put(
          n,
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(dir.resolve(n + ".log").toFile()))
              .start());
    }
    for (int n : running.keySet()) {
      LocalCluster.await(
          "n" + n + " is ready", () -> request(n, "GET", "/health/ready", "").statusCode() == 200);
    }
  }

  private Map<String, String> config(int n) {
    Map<String, String> config = new TreeMap<>(settings);
    config.put("node.id", "n" + n);
    config.put("node.data", dir.resolve("n" + n).toString());
    config.put("gossip.enabled", "false");
    config.put("http.insecure", "true");
    config.put("ports.grpc", ports.get(n).toString());
    config.put("replica.port", ports.get(SIZE + n).toString());
    config.put("http.port", ports.get(2 * SIZE + n).toString());
    config.put(
        "cluster.coordinators",
        ports.stream().limit(SIZE).map(it -> "127.0.0.1:" + it).collect(Collectors.joining(",")));
    return config;
  }

  void kill(int n) {
    running.remove(n).destroyForcibly().onExit().join();
  }

  List<Integer> running() {
    return List.copyOf(running.keySet());
  }

  /** Waits until a running coordinator leads the first partition, and returns its number. */
  int leader() {
    List<Integer> found = new ArrayList<>();
    LocalCluster.await(
        "a leader",
        () ->
            found.addAll(
                json("GET", "/cluster/status", "").getJsonArray("groups").stream()
                    .map(JsonObject.class::cast)
                    .filter(log -> log.getString("id").equals("tasks-0"))
                    .map(log -> Integer.valueOf(log.getString("leader").substring(1)))
                    .filter(running::containsKey)
                    .toList()));
    return found.getFirst();
  }

  JsonObject json(String method, String path, String body, String... headers) {
    return new JsonObject(text(running().getFirst(), method, path, body, headers));
  }

  /** Returns a successful answer of the API, and repeats the request while there is no leader. */
  String text(int n, String method, String path, String body, String... headers) {
    List<HttpResponse<String>> last = new ArrayList<>();
    LocalCluster.await(
        method + " " + path,
        () -> {
          last.addFirst(request(n, method, "/api/v1" + path, body, headers));
          return last.getFirst().statusCode() < 503;
        });
    assertEquals(2, last.getFirst().statusCode() / 100, () -> path + last.getFirst().body());
    return last.getFirst().body();
  }

  /** Each character of the answer is one byte. */
  HttpResponse<String> request(int n, String method, String path, String body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri(n, path))
            .method(method, BodyPublishers.ofString(body))
            .timeout(Duration.ofSeconds(60))
            .header(
                "Content-Type", path.endsWith("/catalog") ? "text/x-distric" : "application/json");
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
  }

  /** Returns the lines of a stream from {@code start}, or after a cursor. */
  Stream<String> stream(int n, String from) throws IOException, InterruptedException {
    URI uri = uri(n, "/api/v1/stream?format=cloudevents&from=" + from);
    HttpRequest request = HttpRequest.newBuilder(uri).header("Accept", "text/event-stream").build();
    return client.send(request, BodyHandlers.ofLines()).body();
  }

  private URI uri(int n, String path) {
    return URI.create("http://127.0.0.1:" + ports.get(2 * SIZE + n) + path);
  }

  @Override
  public void close() {
    running().forEach(this::kill);
    client.close();
  }
}
