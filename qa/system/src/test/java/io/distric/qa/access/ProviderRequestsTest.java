package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Sha256;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Providers repeat requests with other bodies, and expect certain answers. */
final class ProviderRequestsTest {

  private static final String CATALOG =
      """
      endpoints:
        # intended: R512
        - {name: chat, verify: 'slack(secret("s"))', roles: [billing]}
        # intended: R512
        - {name: greedy, verify: 'slack(secret("s"))', roles: [finance]}
      schemas:
        - {name: Paid, match: 'kind == "paid"', fields: {kind: string, pending: int}}
      windows:
        - {name: failures, key: user, where: 'kind == "failed"', over: 1h}
      rules:
        - {id: hide, priority: 9, when: card is present, actions: [{remove: card}]}
        - {id: paid, when: {expr: 'kind == "paid"'}, actions: [{workflow: work}]}
        - {id: failed, when: {expr: 'kind == "failed"'}, actions: [{reply: {n: {ref: failures.count}}}]}
      workflows:
        - {id: work, tasks: [{id: a, task: core.echo}]}
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("s"), "secret");
    node =
        LocalNode.start(
            dir,
            CATALOG,
            "secrets.dir",
            secrets.toString(),
            "ingest.validation",
            "strict",
            "ingest.endpointRoles",
            "billing",
            "coordinate.dedupWindow",
            "1ms");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldAnswerAKnownIdWithTheFirstReceiptWhateverTheBodyIs() throws Exception {
    // given
    JsonObject first = receipt("{'event_id': 'e1', 'kind': 'paid', 'pending': 2}");

    // when
    JsonObject changed = receipt("{'event_id': 'e1', 'kind': 'paid', 'pending': 1}");
    JsonObject invalid = receipt("{'event_id': 'e1', 'kind': 'paid', 'pending': 'none'}");

    // then
    assertEquals(1, first.getJsonArray("instances").size());
    for (JsonObject again : new JsonObject[] {changed, invalid}) {
      assertTrue(again.getBoolean("duplicate"), again::encode);
      assertEquals(first.getJsonArray("instances"), again.getJsonArray("instances"));
      assertEquals(first.getJsonArray("matched"), again.getJsonArray("matched"));
    }
  }

  @Test
  void shouldNotStoreARemovedFieldOfARepeatedRequest() throws Exception {
    // given
    String body = "{'event_id': 'with-card', 'kind': 'paid', 'pending': 2, 'card': 'card-4711'}";
    receipt(body);

    // when
    JsonObject again = receipt(body);

    // then
    assertTrue(again.getBoolean("duplicate"), again::encode);
    assertTrue(isOnDisk("with-card"));
    assertFalse(isOnDisk("card-4711"));
  }

  @Test
  void shouldCountARepeatedRequestOnce() throws Exception {
    // given
    receipt("{'event_id': 'f1', 'kind': 'failed', 'user': 'u', 'pending': 2}");

    // when
    JsonObject again = receipt("{'event_id': 'f1', 'kind': 'failed', 'user': 'u', 'pending': 1}");
    JsonObject next = receipt("{'event_id': 'f2', 'kind': 'failed', 'user': 'u'}");

    // then
    assertTrue(again.getBoolean("duplicate"), again::encode);
    assertEquals(JsonObject.of("n", 1), again.getJsonObject("reply"));
    assertEquals(JsonObject.of("n", 2), next.getJsonObject("reply"));
  }

  @Test
  void shouldAnswerTheChallengeAndTheCommandsOfSlack() throws Exception {
    // given
    String challenge = "{'type': 'url_verification', 'challenge': 'c1'}";

    // when
    HttpResponse<String> signed = post("chat", "secret", challenge);
    HttpResponse<String> command = post("chat", "secret", "command=%2Fpay&trigger_id=t1");

    // then
    assertEquals("200 {\"challenge\":\"c1\"}", signed.statusCode() + " " + signed.body().strip());
    assertEquals("200 ", command.statusCode() + " " + command.body());
    assertEquals(401, post("chat", "other", challenge).statusCode());
  }

  @Test
  void shouldAnswerNoUnsignedRequestOfSlackButItsCheckOfTheCertificate() throws Exception {
    // when
    HttpResponse<String> check = postUnsigned("ssl_check=1&token=x");
    HttpResponse<String> signed = post("chat", "secret", "ssl_check=1&token=x");
    HttpResponse<String> withFields = postUnsigned("ssl_check=1&trigger_id=t2&text=unsigned-text");

    // then
    assertEquals("200 ", check.statusCode() + " " + check.body());
    assertEquals("200 ", signed.statusCode() + " " + signed.body());
    assertEquals(200, withFields.statusCode());
    assertFalse(isOnDisk("unsigned-text"));
    assertEquals(401, postUnsigned("ssl_check=0&trigger_id=t3").statusCode());
    assertEquals(401, postUnsigned("ssl_check=1&token=" + "x".repeat(2000)).statusCode());
  }

  private static HttpResponse<String> postUnsigned(String form) throws Exception {
    return node.post("/hooks/chat", "application/x-www-form-urlencoded", form.getBytes(UTF_8));
  }

  @Test
  void shouldRefuseTheRequestsOfAnEndpointWithARoleThatTheOperatorDoesNotAllow() throws Exception {
    // when
    HttpResponse<String> refused = post("greedy", "secret", "{}");

    // then
    assertEquals(503, refused.statusCode());
    assertEquals("DC-1130", LocalNode.object(refused).getString("code"));
  }

  private static boolean isOnDisk(String text) throws IOException {
    try (Stream<Path> files = Files.walk(dir.resolve("data"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(text)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException | UncheckedIOException renamedMeanwhile) {
      return isOnDisk(text);
    }
  }

  private static JsonObject receipt(String body) throws Exception {
    HttpResponse<String> response = post("chat", "secret", body);
    assertEquals(202, response.statusCode(), response::body);
    return LocalNode.object(response);
  }

  private static HttpResponse<String> post(String endpoint, String secret, String text)
      throws Exception {
    String body = text.replace('\'', '"');
    String time = Long.toString(InstantSource.system().instant().getEpochSecond());
    byte[] hash = Sha256.sign(secret.getBytes(UTF_8), "v0:" + time + ":" + body);
    return node.post(
        "/hooks/" + endpoint,
        body.startsWith("{") ? "application/json" : "application/x-www-form-urlencoded",
        body.getBytes(UTF_8),
        "X-Slack-Request-Timestamp",
        time,
        "X-Slack-Signature",
        "v0=" + HexFormat.of().formatHex(hash));
  }
}
