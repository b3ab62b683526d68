package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Sha256;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends signed requests over HTTP to a node that asks other clients for a key. */
final class EndpointsTest {

  private static final String CATALOG =
      """
      endpoints:
        - {name: stripe, verify: 'stripe(secret("new"), secret("old"))'}
        - {name: github, verify: 'github(secret("new"))'}
        - {name: standard, verify: 'standard_webhooks(secret("new"))', tolerance: 10m}
        - {name: form, verify: 'hmac_sha256(secret("new"), header: "X-Sig", encoding: "base64")', id: ref}
        # intended: R512
        - {name: busy, verify: 'hmac_sha256(secret("new"), header: "X-Sig", encoding: "base64")', id: false}
        # intended: R512
        - {name: lost, verify: 'hmac_sha256(secret("lost"), header: "X-Sig", encoding: "base64")', id: false}
      rules:
        - {id: stripe, conditions: [{expr: 'from_endpoint("stripe")'}], actions: [{emit: seen}]}
        - {id: standard, conditions: [{expr: 'from_endpoint("standard")'}], actions: [{emit: seen}]}
        - id: github
          conditions: [{expr: 'from_endpoint("github") and message_headers["x-github-event"] == "push"'}]
          actions: [{emit: seen}]
        - id: form
          conditions: [{expr: 'from_endpoint("form")'}]
          actions: [{workflow: work, params: {name: {ref: name}, tags: {ref: tag}}}]
        - {id: all, actions: [{emit: any}]}
      workflows:
        - {id: work, tasks: [{id: a, task: core.echo}]}
      """;

  private static final String NEW = secret("the new key of the test");
  private static final String OLD = secret("the old key of the test");
  private static final String KEY = "dk_" + "k".repeat(40);
  private static final String JSON = "application/json";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final List<String> SCHEMES = List.of("stripe", "github", "standard");
  private static final int BURST = 10;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("new"), NEW + "\n");
    Files.writeString(secrets.resolve("old"), OLD);
    node =
        LocalNode.start(
            dir,
            CATALOG,
            "secrets.dir",
            secrets.toString(),
            "http.insecure",
            "false",
            "http.key",
            KEY,
            "ingest.ratePerSecond",
            "1",
            "ingest.rateBurst",
            Integer.toString(BURST));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  @Tag("all")
  void shouldAcceptOnlyIntactAndRecentSignaturesOfTheProviders() throws Exception {
    // given
    List<JsonObject> requests = new ArrayList<>();
    SCHEMES.forEach(scheme -> requests.add(request(scheme, NEW, "good-" + scheme, 0)));
    requests.add(request("stripe", OLD, "during-change", 0));
    int valid = requests.size();
    SCHEMES.forEach(scheme -> requests.add(request(scheme, secret("other"), "bad-" + scheme, 0)));
    requests.add(request("stripe", NEW, "old", 400));
    requests.add(request("standard", NEW, "older", 700));

    // when
    List<JsonObject> signed = ProviderSignatures.headers(requests);

    // then
    for (int i = 0; i < requests.size(); i++) {
      JsonObject request = requests.get(i);
      if (i < valid) {
        assertAcceptedOnlyUnchanged(request, signed.get(i));
      } else {
        assertRefused(401, "DC-1050", send(request, request.getString("body"), signed.get(i)));
        assertEquals(404, explain(request.getString("id")).statusCode());
      }
    }
  }

  private static void assertAcceptedOnlyUnchanged(JsonObject request, JsonObject headers)
      throws Exception {
    String body = request.getString("body");
    String id = request.getString("id");
    assertRefused(401, "DC-1050", send(request, body.replace("ü", "ö"), headers));
    assertRefused(401, "DC-1050", send(request, body + " ", headers));
    for (String name :
        headers.fieldNames().stream().filter(it -> !it.endsWith("Delivery")).toList()) {
      JsonObject without = headers.copy();
      without.remove(name);
      assertRefused(401, "DC-1050", send(request, body, without));
      assertRefused(401, "DC-1050", send(request, body, headers.copy().put(name, "")));
    }
    assertEquals(404, explain(id).statusCode());

    JsonObject first = receipt(send(request, body, headers));
    JsonObject again = receipt(send(request, body, headers));
    JsonObject explained = LocalNode.object(explain(id));

    assertEquals(id, first.getString("message_id"));
    assertEquals(JsonArray.of("all", request.getString("scheme")), first.getJsonArray("matched"));
    assertEquals(
        List.of(false, true),
        Stream.of(first, again).map(it -> it.getBoolean("duplicate")).toList());
    assertEquals(first.getJsonArray("matched"), explained.getJsonArray("matched"));
    assertEquals(JsonArray.of(), explained.getJsonArray("notes"), explained.encode());
  }

  @Test
  void shouldVerifyTheBytesOfAFormThatArrivesInChunks() throws Exception {
    // given
    String body = "ref=f1&name=J%C3%BCrgen++Groß%20&&tag=a&tag=b";
    byte[] bytes = body.getBytes(UTF_8);
    URI url = URI.create(node.node().url());

    // when: a chunk for each byte, which also splits a character
    String answer;
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      socket.setSoTimeout(60_000);
      String head =
          "POST /hooks/form?x=1 HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Type: "
              + FORM
              + "\r\nTransfer-Encoding: chunked\r\nx-sig: "
              + sign(NEW, body)
              + "\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(UTF_8));
      for (byte each : bytes) {
        socket.getOutputStream().write(new byte[] {'1', '\r', '\n', each, '\r', '\n'});
      }
      socket.getOutputStream().write("0\r\n\r\n".getBytes(UTF_8));
      answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    // then
    assertTrue(answer.startsWith("HTTP/1.1 202"), answer);
    JsonObject receipt = new JsonObject(answer.substring(answer.indexOf('{')));
    assertEquals(
        JsonObject.of("name", "Jürgen  Groß ", "tags", JsonArray.of("a", "b")),
        LocalNode.object(get("/api/v1/instances/" + receipt.getJsonArray("instances").getString(0)))
            .getJsonObject("input"));
  }

  @Test
  void shouldGiveNoOtherClientTheIdentityOfAnEndpoint() throws Exception {
    // given
    receipt(post("form", NEW, "ref=same"));
    String claim =
        "{\"message_id\": \"same\", \"client\": \"/hooks/form\", \"endpoint\": \"form\"}";

    // when
    JsonObject keyed = receipt(withKey("/api/v1/messages", claim));
    HttpResponse<String> token =
        withKey("/api/v1/tokens", "{\"client\": \"/hooks/form\", \"roles\": [\"client\"]}");

    // then
    assertEquals(JsonArray.of("all"), keyed.getJsonArray("matched"));
    assertFalse(keyed.getBoolean("duplicate"));
    assertEquals(400, token.statusCode(), token::body);
    assertRefused(401, "DC-1050", withKey("/hooks/form", "{\"ref\": \"r\"}"));
  }

  @Test
  void shouldRefuseEverythingWhileTheSecretIsMissing() throws Exception {
    // given
    Path file = Files.writeString(dir.resolve("secrets/lost"), "s");
    LocalCluster.await("the secret is read", () -> post("lost", "s", "{}").statusCode() == 202);
    Console console = new Console();

    // when
    Files.delete(file);
    LocalCluster.await("the secret is gone", () -> post("lost", "s", "{}").statusCode() == 503);
    int exit = console.run("doctor --key " + KEY + " --url " + node.node().url());

    // then
    HttpResponse<String> refused = post("lost", "s", "{}");
    assertRefused(503, "DC-1052", refused);
    assertFalse(refused.body().contains(dir.toString()), refused.body());
    assertEquals(1, exit);
    assertTrue(console.out().contains("refuses all requests for endpoint 'lost'"), console.out());
    assertTrue(console.out().contains("create the file " + file), console.out());
  }

  @Test
  void shouldLimitOnlyTheVerifiedRequestsOfEachEndpoint() throws Exception {
    // given
    for (int i = 0; i < 3 * BURST; i++) {
      assertRefused(401, "DC-1050", post("busy", OLD, "{}"));
    }

    // when
    for (int i = 0; i < BURST; i++) {
      receipt(post("busy", NEW, "{}"));
    }
    LocalCluster.await("the limit", () -> post("busy", NEW, "{}").statusCode() == 429);

    // then
    receipt(post("form", NEW, "ref=beside-busy"));
    assertTrue(
        get("/metrics").body().contains("{endpoint=\"busy\",status=\"wrong_signature\"} 30.0"));
  }

  @Test
  void shouldRefuseRequestsThatAreNoMessages() throws Exception {
    assertRefused(404, "DC-1051", post("none", NEW, "{}"));
    assertRefused(400, "DC-1053", post("form", NEW, "name=no+id"));
    assertEquals(413, post("form", NEW, "a".repeat((1 << 20) + 1)).statusCode());
    assertEquals(405, node.get("/hooks/form").statusCode());
  }

  @Test
  void shouldUseTheEndpointOfATrialOnlyForThatTrial() throws Exception {
    // when
    JsonObject with =
        LocalNode.object(
            withKey("/api/v1/catalog/trial", "{\"message\": {}, \"endpoint\": \"stripe\"}"));
    JsonObject without = LocalNode.object(withKey("/api/v1/catalog/trial", "{\"message\": {}}"));

    // then
    assertEquals(JsonArray.of("all", "stripe"), with.getJsonArray("matched"));
    assertEquals(JsonArray.of("all"), without.getJsonArray("matched"));
    assertFalse(with.getJsonObject("explain").getJsonArray("near_misses").contains("stripe"));
    assertTrue(without.getJsonObject("explain").getJsonArray("near_misses").contains("stripe"));
  }

  private static String secret(String key) {
    return "whsec_" + Base64.getEncoder().encodeToString(key.getBytes(UTF_8));
  }

  private static JsonObject request(String scheme, String secret, String id, int ageSeconds) {
    long seconds = InstantSource.system().instant().getEpochSecond() - ageSeconds;
    String body = "{ \"id\" :\t\"" + id + "\",\r\n \"message_id\": 5, \"name\": \"Müller 😀\" }\n";
    return JsonObject.of(
        "scheme", scheme, "secret", secret, "id", id, "seconds", seconds, "body", body);
  }

  private static HttpResponse<String> send(JsonObject request, String body, JsonObject headers)
      throws Exception {
    List<String> pairs = new ArrayList<>(List.of("X-GitHub-Event", "push"));
    headers.forEach(it -> pairs.addAll(List.of(it.getKey(), it.getValue().toString())));
    String path = "/hooks/" + request.getString("scheme");
    return node.post(path, JSON, body.getBytes(UTF_8), pairs.toArray(String[]::new));
  }

  static String sign(String secret, String body) {
    return Base64.getEncoder().encodeToString(Sha256.sign(secret.getBytes(UTF_8), body));
  }

  private static HttpResponse<String> post(String endpoint, String secret, String body)
      throws Exception {
    return node.post("/hooks/" + endpoint, FORM, body.getBytes(UTF_8), "X-Sig", sign(secret, body));
  }

  private static HttpResponse<String> withKey(String path, String body) throws Exception {
    return node.post(path, JSON, body.getBytes(UTF_8), "X-API-Key", KEY);
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return node.get(path, "X-API-Key", KEY);
  }

  private static HttpResponse<String> explain(String id) throws Exception {
    return get("/api/v1/messages/" + id + "/explain");
  }

  private static JsonObject receipt(HttpResponse<String> response) {
    assertEquals(202, response.statusCode(), response::body);
    return LocalNode.object(response);
  }

  private static void assertRefused(int status, String code, HttpResponse<String> response) {
    assertEquals(status, response.statusCode(), response::body);
    assertEquals(code, LocalNode.object(response).getString("code"));
  }
}
