package io.distric.qa.namespaces;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A single node whose administrator works in several namespaces. */
record SharedNode(LocalNode node) implements AutoCloseable {

  static final String ADMIN = "dk_0123456789abcdef0123456789abcdef";

  /** Starts a node. {@code keys} has pairs of settings and values. */
  static SharedNode start(Path dir, String... keys) throws IOException, InterruptedException {
    String[] all =
        Stream.concat(Stream.of("http.insecure", "false", "http.key", ADMIN), Stream.of(keys))
            .toArray(String[]::new);
    return new SharedNode(LocalNode.start(dir, "rules: []\n", all));
  }

  void create(String name) throws IOException, InterruptedException {
    body(201, post("default", "/namespaces", JsonObject.of("name", name).encode()));
  }

  void limit(String name, String field, int value) throws IOException, InterruptedException {
    String path = "/namespaces/" + name + "/limit";
    body(200, post("default", path, JsonObject.of(field, value).encode()));
  }

  void delete(String name) throws IOException, InterruptedException {
    HttpRequest.Builder request = request("/namespaces/" + name + "?confirm=" + name).DELETE();
    assertEquals(204, exchange("default", request).statusCode());
  }

  /** Creates a key of a namespace. */
  String key(String namespace, String role) throws IOException, InterruptedException {
    String token = "{\"client\": \"%s\", \"roles\": [\"%s\"]}".formatted(role + "-key", role);
    return body(200, post(namespace, "/tokens", token)).getString("key");
  }

  void apply(String namespace, String rules) throws IOException, InterruptedException {
    body(200, post(namespace, "/catalog", "text/x-distric", rules));
  }

  HttpResponse<String> send(String namespace, String json)
      throws IOException, InterruptedException {
    return post(namespace, "/messages", json);
  }

  /** Sends a message, and returns the end of its workflow instance. */
  JsonObject result(String namespace, String json) throws IOException, InterruptedException {
    return body(200, post(namespace, "/messages?wait=result", json))
        .getJsonArray("results")
        .getJsonObject(0);
  }

  HttpResponse<String> post(String namespace, String path, String json)
      throws IOException, InterruptedException {
    return post(namespace, path, "application/json", json);
  }

  private HttpResponse<String> post(String namespace, String path, String type, String text)
      throws IOException, InterruptedException {
    return exchange(
        namespace, request(path).header("Content-Type", type).POST(BodyPublishers.ofString(text)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(node.node().url() + "/api/v1" + path));
  }

  /** Uses a new connection, because a namespace that closes ends those that have used it. */
  private static HttpResponse<String> exchange(String namespace, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return client.send(
          request.headers("X-API-Key", ADMIN, "Namespace", namespace).build(),
          BodyHandlers.ofString());
    }
  }

  HttpResponse<String> get(String namespace, String path) throws IOException, InterruptedException {
    return exchange(namespace, request(path));
  }

  /** Returns the value of a series of the node's metrics; -1 if there is none. */
  double metric(String series) throws IOException, InterruptedException {
    return node.get("/metrics", "X-API-Key", ADMIN)
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
        .findFirst()
        .orElse(-1);
  }

  void awaitMetric(String series, double value) throws InterruptedException {
    LocalCluster.await(series + " is " + value, () -> metric(series) == value);
  }

  static JsonObject body(int status, HttpResponse<String> response) {
    assertEquals(status, response.statusCode(), response::body);
    return LocalNode.object(response);
  }

  @Override
  public void close() {
    node.close();
  }
}
