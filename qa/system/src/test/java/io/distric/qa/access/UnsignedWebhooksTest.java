package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends lists with tokens and passwords to a node that asks other clients for a key. */
final class UnsignedWebhooksTest {

  private static final String CATALOG =
      """
      endpoints:
        - name: alerts
          verify: 'bearer(secret("new"), secret("old"))'
          each: alerts
          id: [fingerprint, status]
          headers: [X-Team]
        - {name: lines, verify: 'basic("ann", secret("new"))', each: body()}
        # intended: R512
        - {name: busy, verify: 'bearer(secret("new"))', each: body()}
        # intended: R512
        - {name: wide, verify: 'bearer(secret("new"))', each: body(), headers: [X-Wide]}
        # intended: R512
        - {name: single, verify: 'bearer(secret("new"))'}
      rules:
        - id: alert
          conditions: [{expr: 'from_endpoint("alerts") and status == "firing"'}]
          actions: [{workflow: work, params: {host: {ref: labels.host}, headers: {ref: message_headers}}}]
        - {id: line, conditions: [{expr: 'from_endpoint("lines") and n > 1'}], actions: [{emit: seen}]}
      workflows:
        - {id: work, tasks: [{id: a, task: core.echo}]}
      """;

  private static final String NEW = "Bearer new-token";
  private static final String BASIC =
      "Basic " + Base64.getEncoder().encodeToString("ann:new-token".getBytes(UTF_8));
  private static final String KEY = "dk_" + "k".repeat(40);
  private static final int ITEMS_MAX = 20;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("new"), "new-token\n");
    Files.writeString(secrets.resolve("old"), "old-token");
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
            "coordinate.partitions",
            "2",
            "ingest.batchItemsMax",
            Integer.toString(ITEMS_MAX),
            "ingest.ratePerSecond",
            "1",
            "ingest.rateBurst",
            Integer.toString(ITEMS_MAX));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldStartOnlyTheNewElementsOfARepeatedRequest() throws Exception {
    // given
    List<JsonObject> first = results(post("alerts", NEW, alerts(alert("a"), alert("b"))));

    // when
    List<JsonObject> again =
        results(
            post(
                "alerts",
                "Bearer old-token",
                alerts(alert("c"), alert("b"), alert("a"), alert("c"))));

    // then
    assertEquals(List.of("a,firing", "b,firing"), column(first, "message_id"));
    assertEquals(List.of(false, true, true, true), column(again, "duplicate"));
    assertEquals(column(first, "instances").reversed(), column(again, "instances").subList(1, 3));
    String instance = again.getFirst().getJsonArray("instances").getString(0);
    assertEquals(
        JsonObject.of("host", "c", "headers", JsonObject.of("x-team", "ops")),
        LocalNode.object(get("/api/v1/instances/" + instance)).getJsonObject("input"));
    assertEquals(200, get("/api/v1/messages/c,firing/explain").statusCode());
  }

  @Test
  void shouldAcceptTheValidElementsAndCountTheOthers() throws Exception {
    // when
    List<JsonObject> results = results(post("alerts", NEW, alerts("5", alert("d"), "{}")));
    HttpResponse<String> none = post("alerts", NEW, alerts("{}"));

    // then
    assertEquals(List.of("refused", "accepted", "refused"), column(results, "status"));
    assertEquals("DC-1053", results.getLast().getJsonObject("error").getString("code"));
    assertRefused(400, "DC-1053", none);
    assertTrue(get("/metrics").body().contains("{endpoint=\"alerts\",status=\"bad_element\"} 2.0"));
  }

  @Test
  void shouldTakeABodyThatIsAList() throws Exception {
    assertEquals(
        List.of("unmatched", "accepted"),
        column(results(post("lines", BASIC, "[{\"n\": 1}, {\"n\": 2}]")), "status"));
    assertEquals(List.of(), results(post("lines", BASIC, "[]")));
    assertRefused(400, "DC-1053", post("lines", BASIC, "{}"));
    assertRefused(413, "DC-1015", post("lines", BASIC, list(ITEMS_MAX + 1)));
  }

  @Test
  void shouldSayWhichCredentialsAnEndpointNeeds() throws Exception {
    assertChallenge("Bearer realm=\"alerts\"", post("alerts", BASIC, alerts()));
    assertChallenge(
        "Bearer realm=\"alerts\", error=\"invalid_token\"",
        post("alerts", "Bearer " + KEY, alerts()));
    assertChallenge("Basic realm=\"lines\", charset=\"UTF-8\"", post("lines", "Basic YTpi", "[]"));
    assertChallenge(
        "Basic realm=\"lines\", charset=\"UTF-8\"",
        node.post("/hooks/lines", "application/json", "[]".getBytes(UTF_8)));
    assertEquals(401, node.get("/api/v1/endpoints", "Authorization", NEW).statusCode());
  }

  @Test
  void shouldCountEachElementForTheRateAndAskForARepetition() throws Exception {
    // given
    assertEquals(ITEMS_MAX, results(post("busy", NEW, list(ITEMS_MAX))).size());

    // when
    HttpResponse<String> refused = post("busy", NEW, list(ITEMS_MAX));

    // then
    assertRefused(503, "DC-1055", refused);
    assertTrue(refused.body().contains("ingest.ratePerSecond"), refused.body());
    assertTrue(refused.headers().firstValue("Retry-After").isPresent());
  }

  @Test
  void shouldAnswerALimitWithStatus503AlsoWithoutAList() throws Exception {
    assertEquals("unmatched", LocalNode.object(post("single", NEW, "{}")).getString("status"));
    LocalCluster.await("the limit", () -> post("single", NEW, "{}").statusCode() == 503);
  }

  @Test
  void shouldRepeatNoWorkOfARequestThatWasAcceptedInPart(@TempDir Path own) throws Exception {
    // given: one of two partitions is full
    String catalog = CATALOG.replace("{id: a, task: core.echo}", "{id: a, task: nobody.offers}");
    String secrets = dir.resolve("secrets").toString();
    String body =
        alerts(IntStream.range(0, 8).mapToObj(i -> alert("h" + i)).toArray(String[]::new));
    try (LocalNode small =
        LocalNode.start(
            own,
            catalog,
            "secrets.dir",
            secrets,
            "coordinate.partitions",
            "2",
            "coordinate.openInstancesMax",
            "1")) {
      results(post(small, "alerts", NEW, alerts(alert("first"))));
      HttpResponse<String> partial = post(small, "alerts", NEW, body);
      assertRefused(503, "DC-1055", partial);
      assertTrue(partial.body().matches(".*[1-7] of 8 elements.*"), partial.body());

      // when: the sender repeats the request while the partitions get room
      LocalCluster.await(
          "the request is accepted",
          () -> {
            for (String id : instances(small)) {
              small.post(
                  "/api/v1/instances/" + id + "/cancel", "application/json", "{}".getBytes(UTF_8));
            }
            return post(small, "alerts", NEW, body).statusCode() == 202;
          });

      // then
      LocalCluster.await("all alerts have instances", () -> instances(small).size() >= 9);
      assertEquals(9, instances(small).size());
    }
  }

  @Test
  void shouldCountTheHeadersOfEachElementForTheMemory(@TempDir Path own) throws Exception {
    String secrets = dir.resolve("secrets").toString();
    byte[] body = list(2000).getBytes(UTF_8);
    try (LocalNode small =
            LocalNode.start(
                own, CATALOG, "secrets.dir", secrets, "ingest.inflightBytesMax", "4Mi");
        Socket slow =
            new Socket(
                InetAddress.getLoopbackAddress(), URI.create(small.node().url()).getPort())) {
      // given: an unfinished message, because a node without any takes each request
      String head =
          "POST /api/v1/messages HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n";
      slow.getOutputStream().write((head + "Content-Length: 99\r\n\r\n{").getBytes(UTF_8));
      LocalCluster.await(
          "it takes memory",
          () ->
              small
                  .get("/metrics")
                  .body()
                  .lines()
                  .anyMatch(it -> it.matches("distric_ingest_bytes(\\{.*})? [1-9].*")));

      // when
      HttpResponse<String> wide =
          small.post(
              "/hooks/wide",
              "application/json",
              body,
              "Authorization",
              NEW,
              "X-Wide",
              "x".repeat(4000));

      // then
      assertRefused(503, "DC-1055", wide);
      assertTrue(wide.body().contains("ingest.inflightBytesMax"), wide.body());
      assertEquals(2000, results(post(small, "wide", NEW, list(2000))).size());
    }
  }

  private static List<String> instances(LocalNode of) {
    return of.json("/api/v1/instances").getJsonArray("instances").stream()
        .map(it -> ((JsonObject) it).getString("workflow_instance_id"))
        .toList();
  }

  private static String alert(String host) {
    return JsonObject.of(
            "fingerprint", host, "status", "firing", "labels", JsonObject.of("host", host))
        .encode();
  }

  private static String alerts(String... elements) {
    return "{\"status\": \"resolved\", \"alerts\": [" + String.join(",", elements) + "]}";
  }

  private static String list(int size) {
    return "[" + "{},".repeat(size - 1) + "{}]";
  }

  private static HttpResponse<String> post(String endpoint, String authorization, String body)
      throws Exception {
    return post(node, endpoint, authorization, body);
  }

  private static HttpResponse<String> post(
      LocalNode to, String endpoint, String authorization, String body) throws Exception {
    return to.post(
        "/hooks/" + endpoint,
        "application/json",
        body.getBytes(UTF_8),
        "Authorization",
        authorization,
        "X-Team",
        "ops");
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return node.get(path, "X-API-Key", KEY);
  }

  private static List<JsonObject> results(HttpResponse<String> response) {
    assertEquals(202, response.statusCode(), response::body);
    JsonArray all = LocalNode.array(response);
    return all.stream().map(JsonObject.class::cast).toList();
  }

  private static List<Object> column(List<JsonObject> results, String name) {
    return results.stream().map(it -> it.getValue(name)).toList();
  }

  private static void assertChallenge(String challenge, HttpResponse<String> response) {
    assertRefused(401, "DC-1054", response);
    assertEquals(List.of(challenge), response.headers().allValues("WWW-Authenticate"));
  }

  private static void assertRefused(int status, String code, HttpResponse<String> response) {
    assertEquals(status, response.statusCode(), response::body);
    assertEquals(code, LocalNode.object(response).getString("code"));
  }
}
