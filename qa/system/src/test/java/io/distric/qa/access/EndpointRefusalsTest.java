package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which sizes and tokens endpoints refuse, and what {@code doctor} says about it. */
final class EndpointRefusalsTest {

  private static final String CATALOG =
      """
      // intended: R512
      endpoint elements { verify bearer(secret("s")) each body() }
      // intended: R512
      endpoint lists { verify bearer(secret("s")) each body() }
      // intended: R512
      endpoint single { verify bearer(secret("s")) }
      endpoint typed { verify bearer(secret("s")) }
      // intended: R512
      endpoint stranger { verify bearer(secret("s")) each body() }
      // intended: R512
      endpoint signed { verify github(secret("s")) each body() }
      // intended: R512
      endpoint gitlab { verify bearer(secret("s"), header: "X-Gitlab-Token") }
      // intended: R512
      endpoint apikey { verify bearer(secret("s"), header: "X-API-Key") }
      // intended: R512
      endpoint bare { verify bearer(secret("s"), header: "Authorization") }
      // intended: R512
      endpoint prefixed { verify bearer(secret("s"), prefix: "Token ") }
      schema Order match from_endpoint("typed") { amount: decimal }
      rule seen { when text is present  emit "seen" }
      """;

  private static final int MIB = 1 << 20;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("s"), "right");
    node =
        LocalNode.start(
            dir, "rules: []", "secrets.dir", secrets.toString(), "ingest.validation", "strict");
    Path file = Files.writeString(dir.resolve("hooks.distric"), CATALOG);
    Console console = new Console();
    assertEquals(0, console.run("apply -f " + file + " --url " + node.node().url()), console::err);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldApplyTheLimitOfAMessageToEachElement() throws Exception {
    // when
    HttpResponse<String> response = post("elements", "right", list(MIB, MIB + 1, 20));

    // then
    assertEquals(202, response.statusCode(), response::body);
    assertEquals(
        List.of("accepted", "refused", "accepted"),
        LocalNode.array(response).stream()
            .map(it -> ((JsonObject) it).getString("status"))
            .toList());
    assertFinding("elements", "problem .* too large.*");
  }

  @Test
  void shouldApplyTheLimitOfABatchToAList() throws Exception {
    // given
    String longest = list(MIB, MIB, MIB, MIB - "[,,,]".length());
    assertEquals(202, post("lists", "right", longest).statusCode());
    assertFinding("lists", "");

    // when
    HttpResponse<String> response = post("lists", "right", longest + " ");

    // then
    assertEquals(413, response.statusCode());
    assertTrue(response.body().contains("raise http.bodyBytesMax"), response::body);
    assertFinding("lists", "problem .* too large.*");
  }

  @Test
  void shouldReportARefusedMessageOfAnEndpointWithoutAList() throws Exception {
    assertEquals(413, post("single", "right", message(MIB + 1)).statusCode());
    assertFinding("single", "problem .* too large.*");
    assertEquals(422, post("typed", "right", "{\"amount\": \"x\"}").statusCode());
    assertFinding("typed", "problem .* invalid.*");
  }

  @Test
  void shouldReportNoProblemForSendersThatAreNotVerified() throws Exception {
    assertEquals(401, post("stranger", "wrong", list(4 * MIB)).statusCode());
    assertEquals(401, post("stranger", "wrong", list(MIB)).statusCode());
    assertFinding("stranger", "");
    String signature = "sha256=" + "0".repeat(64);
    assertEquals(413, post("signed", "X-Hub-Signature-256", signature, list(4 * MIB)).statusCode());
    assertFinding("signed", "hint .* before it could check their signatures.*");
  }

  @ParameterizedTest
  @CsvSource({
    "gitlab, x-gitlab-token, right, 202",
    "gitlab, X-Gitlab-Token, wrong, 401",
    "gitlab, Authorization, Bearer right, 401",
    "apikey, X-API-Key, right, 202",
    "bare, Authorization, right, 202",
    "prefixed, Authorization, token right, 202",
    "prefixed, Authorization, right, 401"
  })
  void shouldReadTheTokenFromTheDeclaredHeader(
      String endpoint, String header, String value, int status) throws Exception {
    HttpResponse<String> response = post(endpoint, header, value, message(20));

    assertEquals(status, response.statusCode(), response::body);
    assertEquals(List.of(), response.headers().allValues("WWW-Authenticate"));
  }

  private static void assertFinding(String endpoint, String pattern) {
    Console console = new Console();
    var _ = console.run("doctor --url " + node.node().url());
    String found =
        console
            .out()
            .lines()
            .filter(it -> it.contains("endpoint '" + endpoint + "'"))
            .collect(Collectors.joining("\n"));
    assertTrue(found.matches(pattern), console::out);
  }

  private static String list(int... bytes) {
    return IntStream.of(bytes)
        .mapToObj(EndpointRefusalsTest::message)
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static String message(int bytes) {
    return "{\"text\":\"" + "x".repeat(bytes - "{'text':''}".length()) + "\"}";
  }

  private static HttpResponse<String> post(String endpoint, String token, String body)
      throws Exception {
    return post(endpoint, "Authorization", "Bearer " + token, body);
  }

  private static HttpResponse<String> post(
      String endpoint, String header, String value, String body) throws Exception {
    return node.post("/hooks/" + endpoint, "application/json", body.getBytes(UTF_8), header, value);
  }
}
