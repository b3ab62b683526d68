package io.distric.worker.testing;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.worker.Worker;
import io.distric.worker.WorkerBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A real node in a process of its own, with free ports and a temporary folder. Thread-safe.
 *
 * <p>The program is the one in the system property {@code distric.command} or the variable {@code
 * DISTRIC_COMMAND}, or else {@code distric} on the {@code PATH}. A path that ends with {@code .jar}
 * needs Java 25: this JVM, or the one in {@code JAVA_HOME}.
 */
public final class TestNode implements AutoCloseable {

  private static final Duration ADVANCE_TIMEOUT = Duration.ofSeconds(20);

  /** The node reports its own time-out with the cause, so the request waits longer. */
  private static final Duration ANSWER_MARGIN = Duration.ofMinutes(1);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final NodeProcess process;
  private final String url;
  private final String coordinators;
  private final String key;
  private final Client client;

  private TestNode(NodeProcess process) throws IOException, InterruptedException {
    this.process = process;
    JsonMap listen = process.awaitPorts().object("listen");
    this.url = "http://" + listen.text("http");
    this.coordinators = listen.text("grpc");
    this.key = process.key();
    this.client = Client.builder().url(url).key(key).build();
    process.await(() -> client.cluster().readiness().isUp());
  }

  /**
   * Starts a node with the rules and workflows in a folder.
   *
   * @param settings more settings of the node, such as {@code coordinate.partitions=2}
   * @throws IllegalStateException if the node does not start, or the catalog has errors
   */
  public static TestNode start(Path catalog, String... settings) {
    return launch(List.of("--catalog", catalog.toAbsolutePath().toString()), settings);
  }

  /** Starts a node, and applies rules and workflows. */
  public static TestNode start(Definition catalog, String... settings) {
    TestNode node = launch(List.of(), settings);
    try {
      node.client.catalog().apply(catalog);
      return node;
    } catch (RuntimeException e) {
      node.close();
      throw e;
    }
  }

  private static TestNode launch(List<String> arguments, String[] settings) {
    List<String> all = new ArrayList<>(arguments);
    Stream.of(settings).forEach(setting -> all.addAll(List.of("--set", setting)));
    NodeProcess process = NodeProcess.start(all);
    try {
      return new TestNode(process);
    } catch (IOException | InterruptedException | RuntimeException e) {
      String log = process.log();
      process.close();
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IllegalStateException(
          "the test node did not start: " + e.getMessage() + "\n" + log, e);
    }
  }

  /** Returns a client with all roles. */
  public Client client() {
    return client;
  }

  /** Returns the settings for a worker of this node, which stops without a grace time. */
  public WorkerBuilder worker() {
    return Worker.builder(environment()).grace(Duration.ZERO);
  }

  /**
   * Skips time. Timers and schedules that become due run in their order, and windows move on.
   *
   * <p>Time is skipped only while no task runs or waits for a worker. The call blocks until all due
   * work is done, so do not make it in a task or on an event loop.
   *
   * @return the new time of the node
   * @throws IllegalArgumentException if the duration is negative or too long
   * @throws IllegalStateException if the work is not done after 20 seconds of real time
   */
  public Instant advance(Duration duration) {
    return advance(duration, ADVANCE_TIMEOUT);
  }

  /** Like {@link #advance(Duration)}, with another limit in real time. */
  public Instant advance(Duration duration, Duration timeout) {
    String query = "?by=" + duration.toMillis() + "ms&timeout=" + timeout.toMillis() + "ms";
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + "/api/v1/clock/advance" + query))
            .header("X-API-Key", key)
            .timeout(timeout.plus(ANSWER_MARGIN))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    try {
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      JsonMap body = Json.parseObject(answer.body());
      return switch (answer.statusCode()) {
        case 200 -> Instant.parse(body.text("time"));
        case 400 -> throw new IllegalArgumentException(body.text("detail"));
        default -> throw new IllegalStateException(body.text("detail"));
      };
    } catch (IOException e) {
      throw new IllegalStateException("the test node did not answer advance\n" + log(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the wait for advance was interrupted", e);
    }
  }

  /** Returns the variables with which clients and workers in other processes reach this node. */
  public Map<String, String> environment() {
    return Map.of("DISTRIC_URL", url, "DISTRIC_COORDINATORS", coordinators, "DISTRIC_KEY", key);
  }

  /** Returns the output of the node. */
  public String log() {
    return process.log();
  }

  /** Ends the node, and deletes its data. */
  @Override
  public void close() {
    process.close();
  }
}
