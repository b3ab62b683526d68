package io.distric.qa.erasure;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reasons, payloads and filters of operators are erased with their customer. */
final class FreeTextsTest {

  private static final String CATALOG =
      """
      workflow order {
        labels { customer: input.customer, shop: input.shop }
        wait address: signal("address")
        wait end: signal("end") after address
      }
      workflow claim {
        labels { customer: input.customer }
        task check: core.fail { message: input.iban }
      }
      """;

  @TempDir private Path dir;
  private String namespace = "default";

  @Test
  void shouldEraseTheTextsOfOneCustomerAndKeepTheChain() throws Exception {
    // given
    String before;
    String id;
    try (LocalNode node = start("first")) {
      apply(node);
      id = act(node, "c-7", "MARK");
      act(node, "c-71", "stays");
      post(node, "workflows/claim/pause?reason=MARK+for+c-7", "");
      post(node, "workflows/claim/resume", "");
      assertEquals(400, request(node, "instances/c-7/cancel?reason=MARK", "").statusCode());
      before = run(node, "audit export");
    }
    try (LocalNode node = start("first")) {
      assertTrue(
          texts(node)
              .contains(
                  "requested: cancel instance "
                      + id
                      + " (accept_effects 'true', now 'true', reason 'MARK\\u000a'cancel')"),
          before);
      assertEquals(before, run(node, "audit export"));

      // when
      String printed = erase(node);

      // then
      assertTrue(printed.contains("audit details: 12\n  bulk actions: 3\n"), printed);
      assertFalse(printed.contains("audit records"), printed);
      assertEquals(List.of(), filesWithMark("first"));
      String after = run(node, "audit export");
      assertFalse((after + node.get("/api/v1/bulk-actions").body()).contains("MARK"), after);
      assertEquals(linesWith("stays", before), linesWith("stays", after));
      assertTrue(node.get("/api/v1/bulk-actions").body().contains("stays-iban"));
      assertTrue(after.contains("done: pause instance " + id + " (reason '[sealed "), after);
      assertTrue(run(node, "audit verify").contains("intact"));
      assertEquals(List.of(0, 0), List.of(verify(before), verify(after)));
    }
    for (String forged :
        List.of(
            before.replace("MARK-pause", "other"),
            before.replace("'MARK-pause'", "'other'"),
            before.replace("\"MARK-pause\"", "\"other\""),
            before.replace("\"sealed_text\"", "\"details\""),
            before.replaceAll("\"sealed_text\":\"MARK-pause\",\"details_salt\":\"\\w+\",", ""))) {
      assertEquals(1, verify(forged), forged);
    }
  }

  @Test
  void shouldRecognizeARepeatedSignalWithoutItsPayload() throws Exception {
    try (LocalNode node = start("first")) {
      // given
      String body = "{\"action\":\"signal\",\"name\":\"go\",\"payload\":[\"MARK\"],\"all\":true}";
      String id =
          LocalNode.object(request(node, "bulk-actions", body, "k")).getString("bulk_action_id");
      run(node, "bulk watch " + id);

      // when: the erasure of other data also rewrites the logs
      erase(node);

      // then
      assertEquals(List.of(), filesWithMark("first"));
      assertEquals(
          id,
          LocalNode.object(request(node, "bulk-actions", body, "k")).getString("bulk_action_id"));
      assertEquals(
          409, request(node, "bulk-actions", body.replace("MARK", "other"), "k").statusCode());
    }
  }

  @Test
  void shouldNamePausesThatLast() throws Exception {
    try (LocalNode node = start("first")) {
      // given
      apply(node);
      act(node, "c-7", "older");
      post(node, "workflows/claim/pause?reason=until+c-7+pays", "");

      // when
      String printed = erase(node);

      // then
      assertTrue(printed.contains("the reason of the pause of workflow 'claim'; resume"), printed);
      assertEquals(List.of(), FileSearch.filesWith("older-street", dir.resolve("first/data")));
      assertEquals(0, verify(run(node, "audit export")));
    }
  }

  @Test
  @Tag("all")
  void shouldShowTheTextOfANamespaceInTheLogOfTheClusterUntilItIsErased() throws Exception {
    try (LocalNode node = start("first")) {
      // given
      run(node, "namespace create pay");
      namespace = "pay";
      await("it runs", () -> node.get("/api/v1/instances", "Namespace", "pay").statusCode() == 200);
      apply(node);
      String id = act(node, "c-7", "MARK");
      String copy = "in namespace pay: done: pause instance " + id + " (reason 'MARK-pause')";
      await("the copy", () -> texts(node).contains(copy));
      String export = "audit export --url " + node.node().url();
      assertEquals(0, verify(run(export)));

      // when
      erase(node);

      // then
      assertFalse(run(export).contains("MARK"));
      assertEquals(0, verify(run(export)));
      assertEquals(List.of(), filesWithMark("first"));
    }
  }

  @Test
  @Tag("all")
  void shouldEraseTheTextsInARestoredBackup() throws Exception {
    // given
    Path target = dir.resolve("target");
    Path key = dir.resolve("backup.key");
    run("backup key " + key);
    String old;
    try (LocalNode node =
        start(
            "first",
            "backup.target",
            target.toString(),
            "backup.keyFile",
            key.toString(),
            "backup.every",
            "1s")) {
      apply(node);
      act(node, "c-7", "MARK");
      act(node, "c-71", "stays");
      String now = Instant.now().plusMillis(1).toString().replaceAll("[-:.]", "");
      await("a backup", () -> hasBackupAfter(now, target.resolve("backups")));
      old = Instant.now().toString();
      erase(node);
    }

    // when
    String printed =
        run(
            "backup restore %s --key-file %s --data %s --before %s"
                .formatted(target, key, dir.resolve("second/data"), old));

    // then
    assertTrue(printed.contains("Applying 1 later erasure"), printed);
    assertEquals(List.of(), filesWithMark("second"));
    try (LocalNode node = start("second")) {
      assertTrue(run(node, "audit export").contains("stays-pause"));
      assertTrue(run(node, "audit verify").contains("intact"));
    }
  }

  private static boolean hasBackupAfter(String time, Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile)
          .map(it -> it.getFileName().toString())
          .anyMatch(name -> name.compareTo(time) > 0 && !name.contains(".part"));
    }
  }

  /** Uses each kind of free text for a customer. None of these texts has the customer's id. */
  private String act(LocalNode node, String customer, String mark) throws Exception {
    String input =
        JsonObject.of("customer", customer, "shop", mark, "iban", mark + "-iban").encode();
    String id = post(node, "workflows/order/run", input).getJsonArray("instances").getString(0);
    post(node, "workflows/order/run", input);
    String claim = post(node, "workflows/claim/run", input).getJsonArray("instances").getString(0);
    await(
        "a dead letter",
        () ->
            node.get("/api/v1/dead-letters/instances", "Namespace", namespace)
                .body()
                .contains(claim));
    bulk(
        node,
        JsonObject.of(
            "action",
            "signal",
            "name",
            "address",
            "payload",
            JsonObject.of("street", mark + "-street")),
        "label",
        "customer:" + customer);
    post(node, "instances/" + id + "/pause?reason=" + mark + "-pause", "");
    var _ = request(node, "instances/" + id + "/move?carry=a.b%3D" + mark + "&dry_run=true", "");
    post(
        node,
        "instances/"
            + id
            + "/cancel?now=true&accept_effects=true&reason="
            + URLEncoder.encode(mark + "\n'cancel", UTF_8),
        "");
    bulk(
        node, JsonObject.of("action", "cancel", "reason", mark + "-bulk"), "label", "shop:" + mark);
    bulk(node, JsonObject.of("action", "discard", "dry_run", true), "error_text", mark + "-iban");
    return id;
  }

  private void bulk(LocalNode node, JsonObject body, String condition, String value)
      throws Exception {
    body.put("filter", JsonObject.of(condition, value));
    run(
        node,
        "bulk watch " + post(node, "bulk-actions", body.encode()).getString("bulk_action_id"));
  }

  private LocalNode start(String name, String... keys) throws Exception {
    String[] all =
        Stream.concat(Stream.of("catalog.dir", ""), Stream.of(keys)).toArray(String[]::new);
    return LocalNode.start(dir.resolve(name), "", all);
  }

  private void apply(LocalNode node) throws IOException {
    run(node, "apply -f " + Files.writeString(dir.resolve("shop.distric"), CATALOG));
  }

  /** Returns when the data has left the disk. */
  private String erase(LocalNode node) {
    String printed = run(node, "erase --label customer:c-7");
    run(node, "bulk watch " + printed.replaceFirst("(?s).*?erasure (\\p{XDigit}{16}).*", "$1"));
    return printed;
  }

  /** Returns the texts of the records in the log of the cluster. */
  private static List<String> texts(LocalNode node) {
    return node.json("/api/v1/audit?limit=1000").getJsonArray("records").stream()
        .map(it -> ((JsonObject) it).getString("what"))
        .toList();
  }

  private static List<String> linesWith(String part, String export) {
    return export.lines().filter(it -> it.contains(part)).toList();
  }

  private int verify(String export) throws IOException {
    return new Console()
        .run("audit verify --file " + Files.writeString(dir.resolve("audit.jsonl"), export));
  }

  private List<Path> filesWithMark(String name) throws IOException {
    return FileSearch.filesWith("MARK", dir.resolve(name).resolve("data"));
  }

  private static HttpResponse<String> request(LocalNode node, String path, String body, String key)
      throws Exception {
    return node.post(
        "/api/v1/" + path, "application/json", body.getBytes(UTF_8), "Idempotency-Key", key);
  }

  private HttpResponse<String> request(LocalNode node, String path, String body) throws Exception {
    return node.post(
        "/api/v1/" + path, "application/json", body.getBytes(UTF_8), "Namespace", namespace);
  }

  private JsonObject post(LocalNode node, String path, String body) throws Exception {
    HttpResponse<String> response = request(node, path, body);
    assertEquals(2, response.statusCode() / 100, response::body);
    return LocalNode.object(response);
  }

  private String run(LocalNode node, String command) {
    String chosen = command.startsWith("namespace") ? "" : " --namespace " + namespace;
    return run(command + chosen + " --url " + node.node().url());
  }

  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), () -> command + ": " + console.out() + console.err());
    return console.out();
  }
}
