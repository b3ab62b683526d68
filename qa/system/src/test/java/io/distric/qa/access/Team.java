package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A namespace with something of each kind. All teams use the same names, and differ only in their
 * {@link #mark} and in generated ids.
 */
final class Team {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private static final String CATALOG =
      """
      tables: [{name: pay, key: card, live: true}]
      windows: [{name: seen, key: kind, over: 1h}]
      connections: [{name: pay, url: "https://MARK.invalid/"}]
      endpoints:
        # intended: R512
        - {name: pay, verify: 'github(secret("MARK"))'}
      schedules: [{id: pay, cron: "0 2 29 2 *", workflow: pay, params: {of: MARK}}]
      rules:
        - id: pay
          when: {expr: 'kind == "pay" and seen.count >= 0'}
          actions: [{workflow: pay, params: {of: MARK}}, {reply: {of: MARK}}]
      workflows:
        - {id: pay, key: {ref: input.id}, tasks: [{id: MARK, wait: {signal: go}}]} # intended: R490
        - {id: fail, tasks: [{id: MARK, task: core.fail, params: {retryable: false}}]}
        - {id: work, tasks: [{id: work, task: pay.charge, params: {of: MARK}}]}
      """;

  /** Reads whose answers change if another team succeeds in changing anything. */
  private static final List<String> STATE =
      List.of(
          "/instances",
          "/dead-letters/instances",
          "/tables/pay/rows",
          "/catalog/versions",
          "/proposals",
          "/pauses",
          "/task-limits",
          "/bulk-actions",
          "/stored-messages");

  final String name;

  /** A text in all data of the team. It does not contain the mark of another team. */
  final String mark;

  /** Key with the role admin, and the client name that all teams use. */
  final String key;

  /** Maps each word that requests use in place of a generated id to that id. */
  final Map<String, String> ids = new TreeMap<>();

  private final LocalNode node;

  /** Creates a namespace, unless it is {@code default}, and a key for it. */
  Team(LocalNode node, String name) {
    this.node = node;
    this.name = name;
    this.mark = "of_" + name + "_only";
    String admin = node.node().key().orElseThrow();
    if (!name.equals("default")) {
      json(call(node, admin, "", "POST /namespaces {\"name\": \"" + name + "\"}"));
    }
    key =
        json(call(node, admin, name, "POST /tokens {\"client\": \"ci\", \"roles\": [\"admin\"]}"))
            .getString("key");
  }

  /** Stores rules, instances, rows and more. */
  Team fill() {
    json("POST /catalog " + CATALOG.replace("MARK", mark));
    LocalCluster.await("the table", () -> call("GET /tables/pay/rows").statusCode() == 200);
    json("PUT /tables/pay/rows/pay {\"of\": \"" + mark + "\"}");
    json("POST /messages {\"kind\": \"pay\", \"message_id\": \"pay\", \"of\": \"" + mark + "\"}");
    ids.put("INSTANCE", start("pay", "{\"id\": \"pay\"}"));
    ids.put("FAILED", start("fail", "{}"));
    LocalCluster.await(
        "the failure", () -> call("GET /dead-letters/instances").body().contains(id("FAILED")));
    ids.put(
        "TASK",
        json("GET /instances/" + id("FAILED"))
            .getJsonArray("tasks")
            .getJsonObject(0)
            .getString("task_instance_id"));
    String bulk = "{\"action\": \"retry\", \"all\": true, \"dry_run\": true}";
    ids.put("BULK", json("POST /bulk-actions " + bulk).getString("bulk_action_id"));
    LocalCluster.await(
        "the bulk action",
        () -> !call("GET /bulk-actions/" + id("BULK")).body().contains("\"running\""));
    assertFalse(call("GET /bulk-actions/" + id("BULK")).body().contains("revoked"));
    String webhook =
        "{\"url\": \"%s/%s\", \"types\": [\"node.conflict\"]}".formatted(node.node().url(), mark);
    ids.put("WEBHOOK", json("POST /webhooks " + webhook).getString("webhook_id"));
    ids.put(
        "TOKEN",
        json("POST /tokens {\"client\": \"" + mark + "\", \"roles\": [\"viewer\"]}")
            .getString("token_id"));
    json("PUT /task-limits/pay.charge?running=7");
    json("POST /schedules/pay/pause?reason=" + mark);
    return this;
  }

  /** Lets a proposal with the number 1 wait for approval. */
  Team propose() {
    json("POST /catalog/approval?required=true");
    json("POST /rules {\"id\": \"" + mark + "\", \"actions\": [{\"emit\": \"seen\"}]}");
    return this;
  }

  String id(String word) {
    return Objects.requireNonNull(ids.get(word));
  }

  /** Starts an instance, and returns its id. */
  String start(String workflow, String input) {
    return json("POST /workflows/" + workflow + "/run " + input)
        .getJsonArray("instances")
        .getString(0);
  }

  /** Returns the data of the team, and the records of its audit log, by their paths. */
  Map<String, Object> state() {
    Map<String, Object> state = new TreeMap<>();
    STATE.forEach(
        path ->
            state.put(
                path,
                json("GET " + path).getMap().values().stream()
                    .filter(List.class::isInstance)
                    .toList()));
    state.put(
        "/windows", Objects.requireNonNull(json("GET /windows/seen?key=pay").getValue("values")));
    state.put("/webhooks", own("/webhooks", "webhooks", "webhook_id"));
    state.put("/tokens", own("/tokens", "tokens", "token_id"));
    state.put("/audit", own("/audit?limit=1000", "records", "what"));
    return state;
  }

  /** The lists of {@code default} also have the keys and records of the other namespaces. */
  private List<String> own(String path, String list, String field) {
    return json("GET " + path).getJsonArray(list).stream()
        .map(JsonObject.class::cast)
        .filter(each -> each.getString("namespace", name).equals(name))
        .map(each -> each.getString(field))
        .toList();
  }

  HttpResponse<String> call(String request) {
    return call(node, key, "", request);
  }

  JsonObject json(String request) {
    return json(call(request));
  }

  /** Returns the body of a successful answer. */
  static JsonObject json(HttpResponse<String> answer) {
    assertEquals(2, answer.statusCode() / 100, () -> answer.request() + " " + answer.body());
    return LocalNode.object(answer);
  }

  /**
   * Sends a request.
   *
   * @param namespace value of the header; empty: none
   * @param request method, path and optional body. The path lacks {@code /api/v1}, or begins with
   *     two slashes
   */
  static HttpResponse<String> call(LocalNode node, String key, String namespace, String request) {
    String[] parts = request.split(" ", 3);
    String path = parts[1].startsWith("//") ? parts[1].substring(1) : "/api/v1" + parts[1];
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(URI.create(node.node().url() + path))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(Duration.ofMinutes(1))
            .method(
                parts[0],
                parts.length < 3 ? BodyPublishers.noBody() : BodyPublishers.ofString(parts[2]));
    if (parts.length == 3) {
      builder.header("Content-Type", type(path, parts[2]));
    }
    if (!key.isEmpty()) {
      builder.header("Authorization", "Bearer " + key);
    }
    if (!namespace.isEmpty()) {
      builder.header("Namespace", namespace);
    }
    return CLIENT.sendAsync(builder.build(), BodyHandlers.ofString()).join();
  }

  private static String type(String path, String body) {
    if (path.contains("/descriptors/")) {
      return "application/octet-stream";
    }
    return body.startsWith("{") ? "application/json" : "application/yaml";
  }
}
