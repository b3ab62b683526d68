package io.distric.qa.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.launch.Main;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The stored data of a release, and the results that a node must give with it.
 *
 * @param folder has the files of the release
 */
record ReleasedSample(Path folder, JsonObject expected) {

  private static final String MESSAGES = "/api/v1/messages";

  static ReleasedSample read(String release, String expectedFile) throws IOException {
    Path folder = Path.of("../released", release);
    return new ReleasedSample(
        folder, new JsonObject(Files.readString(folder.resolve(expectedFile))));
  }

  /** Restores the backup as the data folder of a node. */
  void restore(Path node) {
    String backup = folder.resolve("backup.bin").toString();
    String[] restore = {"backup", "restore", backup, "--data", node.resolve("data").toString()};
    assertEquals(0, Main.run(restore));
  }

  /** Releases all namespaces of a restored node. */
  void release(LocalNode node) throws Exception {
    node.release(headers(nodeKey(), new JsonObject()));
    JsonObject status = LocalNode.object(get(node, "/api/v1/cluster/status"));
    for (Object namespace : status.getJsonArray("namespaces")) {
      String name = ((JsonObject) namespace).getString("name");
      node.release(headers(nodeKey(), JsonObject.of("Namespace", name)));
    }
  }

  /** Returns the output of {@code backup verify}, which must accept the backup. */
  String verifyBackup() {
    String[] verify = {"backup", "verify", folder.resolve("backup.bin").toString()};
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = System.out;
    System.setOut(new PrintStream(printed, true, UTF_8));
    try {
      int exitCode = Main.run(verify);
      assertEquals(printed.toString(UTF_8).contains("intact, but partial") ? 3 : 0, exitCode);
    } finally {
      System.setOut(out);
    }
    return printed.toString(UTF_8);
  }

  /** Restores the newest backup of an encrypted target as the data folder of a node. */
  void restoreTarget(Path target, Path node) {
    String key = folder.resolve("backup.key").toString();
    String data = node.resolve("data").toString();
    String[] restore = {"backup", "restore", target.toString(), "--key-file", key, "--data", data};
    assertEquals(0, Main.run(restore));
  }

  /** Copies files to the watched folder of a node. */
  void copyRules(Path node, String... files) throws IOException {
    Path catalog = Files.createDirectories(node.resolve("catalog"));
    for (String file : files) {
      Files.copy(folder.resolve(file), catalog.resolve(Path.of(file).getFileName()));
    }
  }

  /** Copies the whole folder {@code rules} to the watched folder of a node. */
  void copyRuleFolder(Path node) throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("rules"))) {
      copyRules(node, files.map(file -> "rules/" + file.getFileName()).toArray(String[]::new));
    }
  }

  /** Unpacks the folder {@code tls}, if the sample has one. */
  void unpackCertificates(Path node) throws IOException {
    if (Files.exists(folder.resolve("tls.zip"))) {
      ReleasedDataIT.unpack(folder.getFileName() + "/tls.zip", node);
    }
  }

  void assertStored(LocalNode node) throws Exception {
    JsonObject catalog = LocalNode.object(get(node, "/api/v1/rules"));
    assertEquals(
        expected.getLong("catalog_version"),
        lastEdit(LocalNode.object(get(node, "/api/v1/catalog/versions"))));
    assertEquals(
        expected.getJsonArray("rules").getList(),
        catalog.getJsonArray("rules").stream()
            .map(rule -> ((JsonObject) rule).getString("rule_id"))
            .sorted()
            .toList());
    JsonObject statuses = expected.getJsonObject("open_at_kill", new JsonObject());
    for (String id : statuses.fieldNames()) {
      awaitStatus(node, id, statuses.getString(id));
    }
    JsonObject contains = expected.getJsonObject("contains", new JsonObject());
    for (String path : contains.fieldNames()) {
      String answer = get(node, path).body();
      assertTrue(answer.contains(contains.getString(path)), () -> path + ": " + answer);
    }
  }

  /** Returns the newest version in a list, without one that has only finished the upgrade. */
  static long lastEdit(JsonObject versions) {
    JsonObject newest = versions.getJsonArray("versions").getJsonObject(0);
    return newest.getLong("catalog_version")
        - (newest.getString("what").equals("finish the upgrade") ? 1 : 0);
  }

  void assertContinues(LocalNode node) throws Exception {
    for (JsonArray match : rows("matches")) {
      String[] headers = headers(nodeKey(), new JsonObject());
      JsonObject receipt = LocalNode.object(node.send(match.getJsonObject(0).encode(), headers));
      assertEquals(match.getJsonArray(1), receipt.getJsonArray("matched"));
    }
    for (JsonArray request : rows("then")) {
      byte[] body = request.getJsonObject(2).encode().getBytes(UTF_8);
      JsonObject more = request.size() > 3 ? request.getJsonObject(3) : new JsonObject();
      HttpResponse<String> answer =
          node.post(request.getString(1), "application/json", body, headers(nodeKey(), more));
      int status = request.getString(1).equals(MESSAGES) ? 202 : 200;
      assertEquals(status, answer.statusCode(), () -> request + ": " + answer.body());
    }
    JsonObject instances = expected.getJsonObject("instances");
    for (String id : instances.fieldNames()) {
      JsonObject end = instances.getJsonObject(id);
      LocalCluster.await(id + " has " + end, () -> SampleCheck.contains(instance(node, id), end));
      if (end.containsKey("output") || listsAllOutputs()) {
        assertEquals(end.getValue("output"), instance(node, id).getValue("output"), id);
      }
    }
  }

  private boolean listsAllOutputs() {
    return Release.of(folder.getFileName().toString()).level() < 11;
  }

  void assertStreams(LocalNode node) throws Exception {
    for (Object listed : expected.getJsonArray("streams", new JsonArray())) {
      JsonObject stream = (JsonObject) listed;
      URI uri = URI.create(node.node().url() + "/api/v1/stream?" + stream.getString("query"));
      String[] headers = headers(nodeKey(), JsonObject.of("Accept", "text/event-stream"));
      HttpRequest request = HttpRequest.newBuilder(uri).headers(headers).build();
      try (HttpClient client = HttpClient.newHttpClient();
          Stream<String> lines = client.send(request, BodyHandlers.ofLines()).body()) {
        assertTimeoutPreemptively(
            EventLog.PATIENCE,
            () -> assertTrue(lines.anyMatch(it -> it.contains(stream.getString("contains")))),
            stream::encode);
      }
    }
  }

  void assertAuditContinues(LocalNode node) {
    String hash = expected.getString("audit_hash");
    String url = node.node().url();
    String[] verify = {"audit", "verify", "--known", hash, "--url", url, "--key", nodeKey()};
    assertEquals(0, Main.run(verify));
  }

  /** Returns null if the node of the sample needs no key. */
  String nodeKey() {
    return expected.getString("node_key");
  }

  /** Returns pairs of names and values. */
  static String[] headers(String key, JsonObject more) {
    return Stream.concat(
            key == null ? Stream.empty() : Stream.of("X-API-Key", key),
            more.fieldNames().stream().flatMap(name -> Stream.of(name, more.getString(name))))
        .toArray(String[]::new);
  }

  private HttpResponse<String> get(LocalNode node, String path) throws Exception {
    return node.get(path, headers(nodeKey(), new JsonObject()));
  }

  private JsonObject instance(LocalNode node, String id) throws Exception {
    return LocalNode.object(get(node, "/api/v1/instances/" + id));
  }

  private List<JsonArray> rows(String name) {
    return expected.getJsonArray(name, new JsonArray()).stream()
        .map(JsonArray.class::cast)
        .toList();
  }

  private void awaitStatus(LocalNode node, String id, String status) {
    LocalCluster.await(
        id + " is " + status, () -> status.equals(instance(node, id).getValue("status")));
  }
}
