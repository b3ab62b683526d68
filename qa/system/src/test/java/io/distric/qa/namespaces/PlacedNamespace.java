package io.distric.qa.namespaces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A namespace of a {@link LocalCluster}, used through the API of its nodes. */
record PlacedNamespace(LocalCluster cluster, String name) {

  /** Has a window, so that the namespace also has the log {@code facts}. */
  static final String CATALOG =
      """
      windows:
        - {name: seen, key: n, over: 1h}
      rules:
        - {id: all, when: {expr: seen.count < 1000000}, actions: [{workflow: pay}]}
      workflows:
        - {id: pay, tasks: [{id: book, task: core.echo}]}
      """;

  private static final String PATH = "/api/v1/namespaces";

  /** Creates the namespace at a node. Without nodes, the cluster chooses them. */
  HttpResponse<String> tryCreate(int at, String... nodes) throws Exception {
    JsonObject body = JsonObject.of("name", name);
    return post(at, PATH, nodes.length == 0 ? body : body.put("coordinators", List.of(nodes)));
  }

  /** Creates the namespace, and gives it the rules {@link #CATALOG}. */
  PlacedNamespace create(int at, String... nodes) throws Exception {
    assertStatus(201, tryCreate(at, nodes));
    byte[] rules = CATALOG.getBytes(UTF_8);
    HttpResponse<String> applied =
        cluster.node(at).post("/api/v1/catalog", "application/yaml", rules, "Namespace", name);
    assertEquals(2, applied.statusCode() / 100, applied::body);
    return this;
  }

  HttpResponse<String> place(int at, String... nodes) throws Exception {
    return post(at, PATH + "/" + name + "/place", JsonObject.of("coordinators", List.of(nodes)));
  }

  HttpResponse<String> post(int at, String path, JsonObject body) throws Exception {
    return cluster.node(at).post(path, "application/json", body.encode().getBytes(UTF_8));
  }

  HttpResponse<String> delete(int at, String confirmation) throws Exception {
    URI uri = URI.create(cluster.urls().get(at) + PATH + "/" + name + "?confirm=" + confirmation);
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(uri).DELETE().build(), BodyHandlers.ofString());
    }
  }

  HttpResponse<String> get(int at, String path) throws Exception {
    return cluster.node(at).get(path, "Namespace", name);
  }

  /** The entry of the namespace in the status of the cluster. */
  JsonObject entry(int at) throws Exception {
    return cluster.node(at).json("/api/v1/cluster/status").getJsonArray("namespaces").stream()
        .map(JsonObject.class::cast)
        .filter(entry -> entry.getString("name").equals(name))
        .findFirst()
        .orElseThrow();
  }

  JsonObject status(int at) throws Exception {
    return LocalNode.object(get(at, "/api/v1/cluster/status"));
  }

  /** The values of a field for all logs of the namespace, without repetitions. */
  Set<Object> ofLogs(int at, String field) throws Exception {
    return status(at).getJsonArray("groups").stream()
        .map(log -> ((JsonObject) log).getValue(field))
        .map(value -> value instanceof JsonArray list ? Set.copyOf(list.stream().toList()) : value)
        .collect(Collectors.toSet());
  }

  /** Waits until the list and all logs have exactly these coordinators. */
  void awaitReadyOn(int at, String... nodes) {
    LocalCluster.await(
        name + " is ready on " + List.of(nodes),
        () ->
            entry(at).getString("state").equals("ready")
                && entry(at).getJsonArray("coordinators").equals(new JsonArray(List.of(nodes)))
                && ofLogs(at, "members").equals(Set.of(Set.of(nodes))));
  }

  /** Sends a message until a node takes it, and waits until its workflow is complete. */
  void run(int at, String messageId) throws Exception {
    String message = JsonObject.of("message_id", messageId, "n", 1).encode();
    HttpResponse<String> receipt = cluster.node(at).send(message, "Namespace", name);
    assertStatus(202, receipt);
    String path =
        "/api/v1/instances/" + LocalNode.object(receipt).getJsonArray("instances").getString(0);
    LocalCluster.await(
        "the workflow of " + messageId,
        () -> "completed".equals(LocalNode.object(get(at, path)).getString("status")));
  }

  void awaitInstances(int at, int count) {
    LocalCluster.await(
        "%d instances at n%d".formatted(count, at),
        () ->
            LocalNode.object(get(at, "/api/v1/instances")).getJsonArray("instances").size()
                == count);
  }

  /** The folders of all namespaces on a node. */
  List<Path> folders(int at) throws IOException {
    Path dir = cluster.data(at).resolve("namespaces");
    try (Stream<Path> files = Files.isDirectory(dir) ? Files.list(dir) : Stream.empty()) {
      return files.toList();
    }
  }

  static void assertStatus(int status, HttpResponse<String> response) {
    assertEquals(status, response.statusCode(), response::body);
  }

  static void assertRefused(int status, String text, HttpResponse<String> response) {
    assertStatus(status, response);
    assertTrue(response.body().contains(text), response::body);
  }
}
