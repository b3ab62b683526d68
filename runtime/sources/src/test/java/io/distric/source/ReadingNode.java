package io.distric.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.EngineFeature;
import io.distric.config.ConfigLoader;
import io.distric.verticle.launch.Node;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A node that reads from a broker. */
public final class ReadingNode implements AutoCloseable {

  private final HttpClient client = HttpClient.newHttpClient();
  private final Node node;

  /** Starts a node with rules in a folder, and with the section of a source. */
  public ReadingNode(Path dir, String rules, Map<String, String> source)
      throws IOException, InterruptedException {
    this(dir, rules, source, EngineFeature.LEVEL_MAX);
  }

  /** Starts a node that supports engine levels up to this one. */
  public ReadingNode(Path dir, String rules, Map<String, String> source, int level)
      throws IOException, InterruptedException {
    Path catalog = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(catalog.resolve("test.distric"), rules);
    Map<String, String> config = new TreeMap<>(source);
    config.putIfAbsent("kafka.startTime", Instant.EPOCH.toString());
    config.put("node.data", dir.resolve("data").toString());
    config.put("catalog.dir", catalog.toString());
    config.put("http.port", "0");
    config.put("replica.port", "0");
    config.put("ports.grpc", "0");
    config.put("ports.tcp", "0");
    config.put("http.insecure", "true");
    node = Node.start(ConfigLoader.with(config), level, _ -> {});
  }

  /** Sends a POST request without a body, and returns its status. */
  public int post(String path) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.url() + path))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return client.send(request, BodyHandlers.discarding()).statusCode();
  }

  public void finishUpgrade() throws IOException, InterruptedException {
    assertEquals(200, post("/api/v1/cluster/finish-upgrade?keep_catalogs=true"));
  }

  /** Returns the partitions of the first source as {@code partition offset lag state}. */
  public List<String> partitions() {
    JsonObject source = get("/api/v1/sources").getJsonArray("sources").getJsonObject(0);
    return source.getJsonArray("partitions").stream()
        .map(it -> ((JsonObject) it).getMap().values().stream().map(String::valueOf))
        .map(values -> String.join(" ", values.toList()))
        .toList();
  }

  /** Returns the refused records as {@code partition offset code}. */
  public List<String> refused() {
    return get("/api/v1/sources").getJsonArray("refused").stream()
        .map(JsonObject.class::cast)
        .map(
            record ->
                "%s %d %s"
                    .formatted(
                        record.getString("partition"),
                        record.getLong("offset"),
                        record.getJsonObject("error").getString("code")))
        .sorted()
        .toList();
  }

  /** Returns the state of the first source. */
  public String state() {
    return get("/api/v1/sources").getJsonArray("sources").getJsonObject(0).getString("state");
  }

  /** Returns the message id and the input of each instance, sorted. */
  public List<String> instances() {
    JsonArray instances =
        get("/api/v1/instances?workflow=work&limit=1000").getJsonArray("instances");
    return instances.stream()
        .map(JsonObject.class::cast)
        .map(instance -> get("/api/v1/instances/" + instance.getString("workflow_instance_id")))
        .map(instance -> instance.getString("message_id") + " " + instance.getValue("input"))
        .sorted()
        .toList();
  }

  /** Returns the value of the first metric with this name. */
  public double metric(String name) {
    return text("/metrics")
        .lines()
        .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst()
        .orElseThrow();
  }

  /** Creates a namespace that accepts some messages per second. */
  public void createNamespace(String name, int rate) throws IOException, InterruptedException {
    String body = JsonObject.of("name", name, "rate_per_second", rate).encode();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.url() + "/api/v1/namespaces"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    var response = client.send(request, BodyHandlers.ofString());
    assertEquals(201, response.statusCode(), response::body);
  }

  /** Returns the response to a GET request in a namespace. */
  public JsonObject getIn(String namespace, String path) {
    return new JsonObject(text(path, namespace));
  }

  private JsonObject get(String path) {
    return new JsonObject(text(path));
  }

  private String text(String path) {
    return text(path, "default");
  }

  private String text(String path, String namespace) {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(node.url() + path))
              .header("Namespace", namespace)
              .build();
      return client.send(request, BodyHandlers.ofString()).body();
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(failed);
    }
  }

  /** Waits until a condition holds. Returns false if it does not hold within a minute. */
  public static boolean await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    return true;
  }

  @Override
  public void close() {
    node.stop();
  }

  /** Sends a message that starts one workflow, and returns its output or else its error code. */
  public String run(String json) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.url() + "/api/v1/messages"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .build();
    JsonObject receipt = new JsonObject(client.send(request, BodyHandlers.ofString()).body());
    String path = "/api/v1/instances/" + receipt.getJsonArray("instances").getString(0);
    await(() -> List.of("completed", "failed").contains(get(path).getString("status")));
    JsonObject ended = get(path);
    JsonObject error = ended.getJsonObject("error");
    return error == null ? String.valueOf(ended.getValue("output")) : error.getString("code");
  }
}
