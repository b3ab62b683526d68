package io.distric.verticle.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.config.ConfigLoader;
import io.distric.workflow.PartitionEngine;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A node in this JVM on free ports, and an HTTP client for it. */
final class LocalNode implements AutoCloseable {

  private static final String MESSAGES = "/api/v1/messages";

  private final Node node;
  private final Path catalog;

  /** Whether the node belongs to a cluster, which can be without a leader for a moment. */
  private final boolean clustered;

  private final HttpClient client = HttpClient.newHttpClient();

  private LocalNode(Node node, Path catalog, boolean clustered) {
    this.node = node;
    this.catalog = catalog;
    this.clustered = clustered;
  }

  /** Starts a node with a data folder and rules. {@code keys} has pairs of settings and values. */
  static LocalNode start(Path dir, String catalog, String... keys)
      throws IOException, InterruptedException {
    return start(PartitionEngine.LEVEL_MAX, dir, catalog, keys);
  }

  /** Starts a node that supports only the engine levels of an older release. */
  static LocalNode start(int engineLevelMax, Path dir, String catalog, String... keys)
      throws IOException, InterruptedException {
    Path folder = Files.createDirectories(dir.resolve("catalog"));
    Path file = Files.writeString(folder.resolve("test.yaml"), catalog);
    Map<String, String> config = new LinkedHashMap<>();
    config.put("node.data", dir.resolve("data").toString());
    config.put("catalog.dir", folder.toString());
    config.put("http.port", "0");
    config.put("replica.port", "0");
    config.put("http.insecure", "true");
    for (int i = 0; i < keys.length; i += 2) {
      config.put(keys[i], keys[i + 1]);
    }
    Node node = Node.start(ConfigLoader.with(config), engineLevelMax, _ -> {});
    return new LocalNode(node, file, config.containsKey("cluster.coordinators"));
  }

  Node node() {
    return node;
  }

  /** Replaces the rules, and waits until the node evaluates messages with the new ones. */
  void replaceCatalog(String text) throws IOException, InterruptedException {
    long before = catalogVersion();
    Files.writeString(catalog, text);
    LocalCluster.await("the new rules are active", () -> catalogVersion() > before);
  }

  private long catalogVersion() throws IOException, InterruptedException {
    return object(send("{}")).getLong("catalog_version");
  }

  /** Posts a message. Repeats this while a cluster has no leader, as the response asks to do. */
  HttpResponse<String> send(String json) throws IOException, InterruptedException {
    return sendTo(MESSAGES, json);
  }

  private HttpResponse<String> sendTo(String path, String json)
      throws IOException, InterruptedException {
    byte[] body = json.getBytes(StandardCharsets.UTF_8);
    HttpResponse<String> response = post(path, "application/json", body);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (clustered && response.statusCode() == 503 && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      response = post(path, "application/json", body);
    }
    return response;
  }

  /** Sends a message and waits for its results. */
  JsonObject result(String json) throws IOException, InterruptedException {
    HttpResponse<String> response = sendTo(MESSAGES + "?wait=result&timeout=60s", json);
    assertEquals(200, response.statusCode(), response::body);
    return object(response).getJsonArray("results").getJsonObject(0);
  }

  HttpResponse<String> post(String path, String type, byte[] body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node.url() + path))
            .header("Content-Type", type)
            .POST(BodyPublishers.ofByteArray(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  HttpResponse<String> get(String path, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url() + path));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  JsonObject instance(Object id) {
    return json("/api/v1/instances/" + id);
  }

  /** Returns the number of instances with a status, at most 1000. */
  int count(String status) {
    return json("/api/v1/instances?limit=1000&status=" + status).getJsonArray("instances").size();
  }

  /** Reads a JSON object. Throws no checked exceptions, so that conditions can call it. */
  JsonObject json(String path) {
    try {
      return object(get(path));
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException(failed);
    }
  }

  static JsonObject object(HttpResponse<String> response) {
    return new JsonObject(response.body());
  }

  static JsonArray array(HttpResponse<String> response) {
    return new JsonArray(response.body());
  }

  static List<JsonObject> lines(HttpResponse<String> response) {
    return response.body().lines().map(JsonObject::new).toList();
  }

  @Override
  public void close() {
    client.close();
    node.stop();
  }
}
