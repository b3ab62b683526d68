package io.distric.qa.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Erases with the command line and the API, on one node. */
final class ErasureTest {

  private static final String CATALOG =
      """
      workflow order {
        labels { customer: input.customer }
        task copy: core.echo { name: input.name }
      }
      workflow trip {
        input { id: int, customer: string }
        key input.id // intended: R490
        labels { customer: input.customer }
        task book: core.noop undo { task back: core.noop }
        wait end: signal("end") after book
        on failure { compensate }
      }
      """;

  @TempDir private static Path dir;
  private static LocalNode node;
  private static String admin;

  @BeforeAll
  static void start() throws Exception {
    node =
        LocalNode.start(dir, "rules: []", "http.insecure", "false", "coordinate.partitions", "2");
    admin = node.node().key().orElseThrow();
    run(0, admin, "apply -f " + Files.writeString(dir.resolve("shop.distric"), CATALOG));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldHideDataAtOnceAndEndWhenTheDiskIsClean() throws Exception {
    // given
    String own = start("order?wait=result", "{\"customer\": \"ann_7\", \"name\": \"Ann\"}");
    String other = start("order?wait=result", "{\"customer\": \"bob_8\", \"name\": \"Bob\"}");
    String key = run(0, admin, "token create privacy --role data:erase").strip();
    String dry = run(0, key, "erase --label customer:ann_7 --dry-run");
    assertTrue(dry.contains("completed\n  instances: 1\n  messages: 1\n  receipts: 1\n"), dry);
    assertEquals(200, call(admin, "GET", "instances/" + own, "").statusCode());

    // when
    String printed = run(0, key, "erase --label customer:ann_7");

    // then
    assertEquals(404, call(admin, "GET", "instances/" + own, "").statusCode());
    assertEquals(200, call(admin, "GET", "instances/" + other, "").statusCode());
    assertTrue(printed.contains("not erased: earlier backups"), printed);
    assertTrue(run(0, key, "bulk watch " + id(printed)).contains(": completed\n"));
    String records = call(admin, "GET", "audit", "").body();
    assertTrue(records.contains("completed: erasure " + id(printed)), records);
    assertFalse((records + call(admin, "GET", "bulk-actions", "").body()).contains("ann_7"));
  }

  @Test
  void shouldRefuseOpenInstancesAndWaitForThoseThatItCancels() throws Exception {
    // given
    String done = start("order?wait=result", "{\"customer\": \"eve_1\"}");
    String trip = start("trip", "{\"id\": 7, \"customer\": \"eve_1\"}");
    String refusal = run(1, admin, "erase --label customer:eve_1");
    assertTrue(refusal.contains("open: 1, such as " + trip), refusal);
    assertEquals(200, call(admin, "GET", "instances/" + done, "").statusCode());
    call(admin, "POST", "instances/" + trip + "/pause", "");
    String body = "{\"business_key\": \"7.0\", \"workflow\": \"trip\", \"cancel\": true}";
    String stopped = erase(body);
    awaitText(stopped, "waits for the end of open instances");
    assertTrue(run(0, admin, "bulk stop " + stopped).contains("stopped by"));

    // when
    String id = erase(body);
    awaitText(id, "\"stage\":\"cancelling\"");
    call(admin, "POST", "instances/" + trip + "/resume", "");

    // then
    awaitText(id, "\"status\":\"completed\"");
    assertEquals(404, call(admin, "GET", "instances/" + trip, "").statusCode());
  }

  @Test
  void shouldGiveTheRightToNoOtherRole() throws Exception {
    // given
    String others = "operator,data,author,erase,eraser,data.erase,data_erase,data-erase";
    String operator =
        run(0, admin, "token create ops --role " + others).lines().findFirst().orElseThrow();
    String eraser = run(0, admin, "token create dpo --role data:erase").strip();
    String dryRun = "{\"action\": \"retry\", \"all\": true, \"dry_run\": true}";
    String bulk = json(call(operator, "POST", "bulk-actions", dryRun)).getString("bulk_action_id");
    String erasure = erase("{\"message\": \"none\", \"dry_run\": true}");

    // when
    HttpResponse<String> refused = call(operator, "POST", "erasures", "{\"message\": \"m\"}");

    // then
    assertEquals(403, refused.statusCode());
    assertEquals(403, call(operator, "POST", "bulk-actions/" + erasure + "/stop", "").statusCode());
    assertEquals(200, call(operator, "GET", "bulk-actions/" + erasure, "").statusCode());
    assertEquals(403, call(eraser, "GET", "instances", "").statusCode());
    assertEquals(403, call(eraser, "GET", "bulk-actions/" + bulk, "").statusCode());
    assertEquals(403, call(eraser, "POST", "bulk-actions/" + bulk + "/stop", "").statusCode());
    assertFalse(call(eraser, "GET", "bulk-actions", "").body().contains(bulk));
    assertTrue(run(0, eraser, "token whoami").contains("data:erase"));
  }

  @Test
  void shouldStartOneErasureForAnIdempotencyKey() {
    // given
    String first = run(0, admin, "erase --message m1 --idempotency-key once");

    // when
    String second = run(0, admin, "erase --message m1 --idempotency-key once");

    // then
    assertEquals(id(first), id(second));
    assertTrue(run(5, admin, "erase --message m2 --idempotency-key once").contains("another body"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                        | exactly one of
          {"label": "a:SECRET", "message": "m"}     | exactly one of
          {"label": "SECRET"}                       | NAME:VALUE
          {"label": "customer:"}                    | NAME:VALUE
          {"label": ["a:SECRET"]}                   | a text that is not empty
          {"label": "a:SECRET", "workflow": "trip"} | only possible with
          {"business_key": "SECRET"}                | workflow
          {"subject": ""}                           | a text that is not empty
          {"message": "SECRET", "cancel": "yes"}    | true or false
          {"message": "SECRET", "dryrun": true}     | dry_run
          """)
  void shouldRefuseAnUnclearRequestWithoutQuotingItsValue(String body, String expected)
      throws Exception {
    // when
    HttpResponse<String> response = call(admin, "POST", "erasures", body);

    // then
    assertEquals(400, response.statusCode());
    assertTrue(response.body().contains(expected), response.body());
    assertFalse(response.body().contains("SECRET"));
  }

  private static String start(String workflow, String input) throws Exception {
    String path = "workflows/" + workflow.replaceFirst("(\\?|$)", "/run$1");
    return json(call(admin, "POST", path, input)).getJsonArray("instances").getString(0);
  }

  private static String erase(String body) throws Exception {
    return json(call(admin, "POST", "erasures", body)).getString("bulk_action_id");
  }

  private static void awaitText(String action, String text) {
    LocalCluster.await(
        text, () -> call(admin, "GET", "bulk-actions/" + action, "").body().contains(text));
  }

  private static String id(String printed) {
    Matcher id = Pattern.compile("erasure (\\p{XDigit}{16})").matcher(printed);
    assertTrue(id.find(), printed);
    return id.group(1);
  }

  private static JsonObject json(HttpResponse<String> response) {
    assertEquals(2, response.statusCode() / 100, response::body);
    return LocalNode.object(response);
  }

  private static HttpResponse<String> call(String key, String method, String path, String body)
      throws Exception {
    return node.request(
        method,
        "/api/v1/" + path,
        body.getBytes(StandardCharsets.UTF_8),
        "Authorization",
        "Bearer " + key,
        "Content-Type",
        "application/json");
  }

  private static String run(int code, String key, String command) {
    Console console = new Console();
    String line = command + " --url " + node.node().url() + " --key " + key;
    assertEquals(code, console.run(line), () -> command + ": " + console.out() + console.err());
    return console.out() + console.err();
  }
}
