package io.distric.qa.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.FileSearch;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erases the copies outside of the partitions, and searches all files for them. */
final class SubjectErasureTest {

  private static final String CATALOG =
      """
      schema Payment match type == "payment" subject user.id { user: { id: any }, iban: string, shop?: any, pay?: any }
      schema Parcel match type == "parcel" { user: { id: any } }
      window spent { on Payment  key user.id  over day  previous last: iban }
      window pairs { on Payment  key [user.id, shop]  over 1h }
      window shops { on Payment  key shop  over 1h }
      table profiles key who live
      table limits key shop live
      rule decide { on Payment  reply { n: spent.count, name: profiles[user.id].name } }
      rule pay { on Payment  when pay is present  run pay { iban: iban } }
      rule parcel { on Parcel  reply { ok: true } }
      rule trial { shadow true  when type == "payment"  emit "seen" }
      workflow pay { task copy: core.echo { iban: input.iban } }
      workflow order {
        labels { customer: input.customer }
        wait approval: signal("approved") with { roles: ["admin"], payload: { note: "string" } }
      }
      """;

  private static final String WITHOUT_SUBJECT = CATALOG.replace(" subject user.id", "");

  @TempDir private Path dir;

  @Test
  void shouldEraseMessagesInstancesKeysAndRowsOfASubject() throws Exception {
    try (LocalNode node = start(WITHOUT_SUBJECT)) {
      // given: the first message is older than the subject
      post(node, "messages", payment("m1", "\"c-7\"", "MARK-1", true));
      apply(node, CATALOG);
      run(node, "table put profiles c-7 --row {\"name\":\"MARK-name\"}");
      run(node, "table put profiles c-8 --row {\"name\":\"Bob\"}");
      post(node, "messages?wait=result", payment("m2", "\"c-7\"", "MARK-2", true));
      post(node, "messages", payment("m3", "\"c-7\"", "MARK-3", false));
      post(node, "messages?wait=result", payment("m4", "\"c-8\"", "other", true));
      post(
          node,
          "messages",
          "{\"message_id\": \"m5\", \"type\": \"parcel\", \"user\": {\"id\": \"c-7\"}}");
      String dry = run(node, "erase --subject c-7 --dry-run");
      assertTrue(dry.contains("instances: 2\n  messages: 2\n"), dry);
      assertTrue(
          dry.contains("kept messages: 3\n  window keys in spent: 1\n  live rows in profiles: 1\n"),
          dry);
      assertTrue(dry.contains("not erased: values in window 'pairs'"), dry);
      assertTrue(dry.contains("not erased: instances whose message has no subject"), dry);
      assertTrue(answers(node).contains("MARK-3"));
      assertFalse(filesWithMark().isEmpty());

      // when
      erase(node, "--subject c-7");

      // then
      assertFalse(answers(node).contains("MARK"), answers(node));
      assertEquals(List.of(), filesWithMark());
      assertEquals(1, node.count("completed"));
      assertEquals(200, node.get("/api/v1/messages/m4/explain").statusCode());
      assertEquals(200, node.get("/api/v1/messages/m5/explain").statusCode());
      assertTrue(run(node, "table rows profiles").contains("Bob"));
      assertTrue(run(node, "window show spent c-8").contains("count: 1"));
      post(node, "messages", payment("m3", "\"c-7\"", "MARK-3", false));
      assertTrue(
          post(node, "messages", payment("m2", "\"c-7\"", "MARK-2", true)).getBoolean("duplicate"));
      assertTrue(run(node, "window show spent c-7").contains("count: 0"));
      assertEquals(404, node.get("/api/v1/messages/m3/explain").statusCode());
    }
  }

  @Test
  @Tag("all")
  void shouldEraseANumberOnlyWhereItIsASubject() throws Exception {
    try (LocalNode node = start(CATALOG)) {
      // given: the shop has the same number
      run(node, "table put profiles 42 --row {}");
      run(node, "table put limits 42 --row {}");
      post(node, "messages", payment("m1", "42", "MARK-1", false));
      post(node, "messages", payment("m2", "\"42\"", "MARK-2", false));
      post(node, "messages", payment("m3", "42.0", "MARK-3", false));
      post(node, "messages", payment("m4", "\"042\"", "other", false));

      // when
      String printed = erase(node, "--subject 42");

      // then
      assertTrue(printed.contains("kept messages: 3\n"), printed);
      assertTrue(printed.contains("this number in window 'shops'"), printed);
      assertTrue(printed.contains("this number in table 'limits'"), printed);
      assertEquals(List.of(), filesWithMark());
      assertEquals("", run(node, "table rows profiles"));
      assertTrue(run(node, "table rows limits").contains("42"));
      assertTrue(run(node, "window show shops 42").contains("count: 4"));
    }
  }

  @Test
  void shouldEraseAuditDetails() throws Exception {
    // given
    Path before = dir.resolve("before.jsonl");
    try (LocalNode node = start(WITHOUT_SUBJECT)) {
      act(node, "c-7", "MARK");
      act(node, "c-71", "stays");
      Files.writeString(before, run(node, "audit export"));
    }
    try (LocalNode node = start(WITHOUT_SUBJECT)) {
      assertTrue(run(node, "audit list").contains("MARK-answer"));

      // when
      String printed = erase(node, "--label customer:c-7");

      // then
      assertTrue(printed.contains("audit details: 2\n  bulk actions: 1\n"), printed);
      assertEquals(List.of(), filesWithMark());
    }
    try (LocalNode node = start(WITHOUT_SUBJECT)) {
      String after = run(node, "audit export");
      assertFalse((after + answers(node)).contains("MARK"));
      assertTrue(after.contains("stays-answer"), after);
      assertTrue(run(node, "audit verify").contains("intact"));
      assertTrue(run(node, "audit verify --file " + before).contains("intact"));
      assertTrue(
          run(node, "audit verify --file " + Files.writeString(dir.resolve("after.jsonl"), after))
              .contains("intact"));
      Files.writeString(before, Files.readString(before).replace("MARK-answer", "forged"));
      assertEquals(1, new Console().run("audit verify --file " + before));
    }
  }

  /** Answers an approval, and starts a bulk action for the customer. */
  private static void act(LocalNode node, String customer, String mark) throws Exception {
    String id =
        post(node, "workflows/order/run", "{\"customer\": \"%s\"}".formatted(customer))
            .getJsonArray("instances")
            .getString(0);
    post(
        node,
        "instances/" + id + "/signals",
        "{\"name\": \"approved\", \"payload\": {\"note\": \"%s-answer\"}}".formatted(mark));
    String body =
        "{\"action\": \"cancel\", \"reason\": \"%s for %s\", \"filter\": {\"label\":"
            + " \"customer:%2$s\"}}".formatted(mark, customer);
    run(node, "bulk watch " + post(node, "bulk-actions", body).getString("bulk_action_id"));
    assertTrue(run(node, "audit export").contains(mark + "-answer"));
  }

  private LocalNode start(String catalog) throws Exception {
    LocalNode node = LocalNode.start(dir, "", "catalog.dir", "", "ingest.unmatchedBytesMax", "1Mi");
    apply(node, catalog);
    return node;
  }

  private void apply(LocalNode node, String catalog) throws IOException {
    run(node, "apply -f " + Files.writeString(dir.resolve("shop.distric"), catalog));
  }

  private static String payment(String id, String user, String iban, boolean pay) {
    return "{\"message_id\": \"%s\", \"type\": \"payment\", \"user\": {\"id\": %s}, \"shop\": 42, \"iban\": \"%s\"%s}"
        .formatted(id, user, iban, pay ? ", \"pay\": true" : "");
  }

  /** Returns when the data has left the disk. */
  private static String erase(LocalNode node, String selector) {
    String printed = run(node, "erase " + selector);
    run(node, "bulk watch " + printed.replaceFirst("(?s).*?erasure (\\p{XDigit}{16}).*", "$1"));
    return printed;
  }

  private static String answers(LocalNode node) throws Exception {
    StringBuilder all =
        new StringBuilder(
            run(node, "message export --since 1h") + run(node, "get rules trial --stats"));
    for (String path :
        List.of("instances", "bulk-actions", "tables/profiles/rows", "messages/m3/explain")) {
      all.append(node.get("/api/v1/" + path).body());
    }
    return all.toString();
  }

  private List<Path> filesWithMark() throws IOException {
    return FileSearch.filesWith("MARK", dir.resolve("data"));
  }

  private static HttpResponse<String> request(LocalNode node, String path, String body)
      throws Exception {
    return node.post("/api/v1/" + path, "application/json", body.getBytes(StandardCharsets.UTF_8));
  }

  private static JsonObject post(LocalNode node, String path, String body) throws Exception {
    HttpResponse<String> response = request(node, path, body);
    assertEquals(2, response.statusCode() / 100, response::body);
    return LocalNode.object(response);
  }

  private static String run(LocalNode node, String command) {
    Console console = new Console();
    assertEquals(
        0,
        console.run(command + " --url " + node.node().url()),
        () -> command + ": " + console.out() + console.err());
    return console.out();
  }
}
