package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.access.ScriptedProvider.Answer;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys, tickets, logins and access tokens on a node with the namespaces pay and pay2. */
final class NamespaceRolesTest {

  private static final String WRONG = "DC-5461";
  private static final String MESSAGE = "POST /messages {}";

  @TempDir private static Path dir;
  private static ScriptedProvider provider;
  private static LocalNode node;
  private static String admin;
  private static Team pay;
  private static Team pay2;

  @BeforeAll
  static void start() throws Exception {
    provider = new ScriptedProvider();
    node =
        LocalNode.start(
            dir,
            "rules: []",
            "http.insecure",
            "false",
            "http.origins",
            "https://app.example",
            "console.url",
            "https://ops.example/",
            "oidc.issuer",
            provider.issuer(),
            "oidc.clientId",
            "console",
            "oidc.tokenScope",
            "*",
            "oidc.audience",
            "api",
            "oidc.roles",
            "admin=platform, pay/viewer=one, pay/finance=one, pay/viewer=two, pay2/author=two,"
                + " pay2/viewer:hide-data=help");
    admin = node.node().key().orElseThrow();
    pay = new Team(node, "pay");
    pay2 = new Team(node, "pay2");
    LocalCluster.await(
        "the signing keys",
        () -> Team.call(node, token("one"), "", "GET /identity").statusCode() != 503);
  }

  @AfterAll
  static void stop() {
    try (ScriptedProvider _ = provider) {
      node.close();
    }
  }

  @Test
  void shouldGiveAnAccessTokenTheRolesOfOneNamespace() {
    assertEquals("pay [viewer, finance]", identity(token("one"), ""));
    assertEquals("pay2 [author]", identity(token("two"), "pay2"));
    assertEquals("pay2 [admin]", identity(token("platform"), "pay2"));
    assertEquals("default [admin]", identity(token("platform"), ""));
    expect(403, WRONG, Team.call(node, token("one"), "pay2", "GET /identity"));
    expect(403, WRONG, Team.call(node, token("one"), "missing", "GET /identity"));
    expect(403, "choose one of them", Team.call(node, token("two"), "", "GET /identity"));
    expect(403, "DC-5016", Team.call(node, token("two"), "pay", "DELETE /rules/pay"));
    expect(404, "DC-5460", Team.call(node, token("platform"), "missing", "GET /identity"));
  }

  @Test
  void shouldLogInAPersonWithoutARoleInDefault() throws Exception {
    // when
    Tab tab = signOn("two");

    // then
    assertTrue(tab.load(node).getBoolean("logged_in"));
    JsonArray listed = tab.json(node, "/api/v1/namespaces").getJsonArray("namespaces");
    assertEquals(
        List.of("pay", "pay2"),
        listed.stream().map(each -> ((JsonObject) each).getString("name")).toList());
    String stream = "/api/v1/stream?ticket=" + tab.token + "&namespace=";
    tab.token = "";
    expect(426, "this path is a stream", tab.settled(node, stream + "pay2"));
    expect(403, WRONG, tab.settled(node, stream + "default"));
  }

  @Test
  void shouldHideDataFromTheTokensAndLoginsOfAGroup() throws Exception {
    // when
    Tab tab = signOn("help");
    tab.load(node);

    // then
    expect(403, "DC-5171", tab.settled(node, "/api/v1/decisions"));
    expect(403, "DC-5171", Team.call(node, token("help"), "pay2", "GET /decisions"));
    expect(200, "instances", tab.settled(node, "/api/v1/instances"));
  }

  @Test
  void shouldKeepALoginWithAKeyInItsNamespace() throws Exception {
    // given
    Tab tab = new Tab();

    // when
    expect(200, "ci", tab.logIn(node, pay.key));

    // then
    assertEquals("pay", tab.json(node, "/api/v1/identity").getString("namespace"));
    expect(403, WRONG, tab.settled(node, "/api/v1/stream?namespace=pay2"));
  }

  @Test
  void shouldNotEndTheLoginOfAClientWithTheSameNameInAnotherNamespace() throws Exception {
    // given
    Tab other = new Tab();
    other.logIn(node, pay2.key);
    Tab stolen = new Tab();

    // when
    for (int i = 0; i < 40; i++) {
      Tab tab = new Tab();
      tab.logIn(node, pay.key);
      stolen = tab.copy();
      assertEquals(204, tab.post(node, "/logout", "").statusCode());
    }

    // then
    assertEquals(401, stolen.identityStatus(node));
    assertEquals(200, other.identityStatus(node));
  }

  @Test
  void shouldBindTicketsToTheirNamespaceAlsoForAnAdminOfTheCluster() {
    // given
    String ofPay = ticket(admin, "pay");
    String ofDefault = ticket(admin, "");

    // when, then
    expect(426, "stream", Team.call(node, "", "", ofPay));
    expect(426, "stream", Team.call(node, "", "", ofPay + "&namespace=pay"));
    expect(403, WRONG, Team.call(node, "", "", ofPay + "&namespace=pay2"));
    expect(403, WRONG, Team.call(node, "", "pay2", ofPay + "&namespace=pay"));
    expect(403, WRONG, Team.call(node, "", "default", ofPay));
    expect(403, WRONG, Team.call(node, "", "", ofDefault + "&namespace=pay"));
  }

  @Test
  void shouldEndKeysTicketsAndStreamsWithTheirNamespace() throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      // given
      Team old = new Team(node, "brief");
      String ticket = ticket(admin, "brief");
      SocketAnswers answers = new SocketAnswers();
      URI uri =
          URI.create(
              node.node().url().replace("http", "ws")
                  + "/api/v1"
                  + ticket.substring("GET ".length()));
      WebSocket socket = http.newWebSocketBuilder().buildAsync(uri, answers).join();
      old.json("PUT /task-limits/last.words?running=1");

      // when
      assertEquals(
          204, Team.call(node, admin, "", "DELETE /namespaces/brief?confirm=brief").statusCode());
      Team again = new Team(node, "brief");

      // then
      answers.closed.handle((_, _) -> true).get(1, TimeUnit.MINUTES);
      socket.abort();
      expect(401, "DC-5003", old.call(MESSAGE));
      expect(401, "DC-5003", Team.call(node, "", "", ticket));
      assertFalse(again.call("GET /audit").body().contains("last.words"));
      LocalCluster.await("the last record", () -> !records("brief", "last.words").isEmpty());
    }
  }

  @Test
  void shouldRecordEachChangeOnceInTheLogsOfItsNamespaceAndOfTheCluster() {
    // given
    String id =
        pay.json("POST /tokens {\"client\": \"shop\", \"roles\": [\"client\"]}")
            .getString("token_id");
    String viewer =
        Team.json(
                Team.call(
                    node, admin, "", "POST /tokens {\"client\": \"v\", \"roles\": [\"viewer\"]}"))
            .getString("key");

    // when
    pay.json("POST /rules {\"id\": \"audited\", \"actions\": [{\"emit\": \"seen\"}]}");

    // then
    LocalCluster.await("the copy", () -> !records("pay", "audited").isEmpty());
    assertEquals(List.of("catalog"), records("pay", "audited"));
    assertEquals(List.of("keys"), records("pay", id));
    expect(200, id, pay.call("GET /audit"));
    assertFalse(pay2.call("GET /audit").body().contains(id));
    expect(403, "DC-5016", Team.call(node, viewer, "", "GET /audit"));
    expect(200, id, Team.call(node, admin, "", "GET /tokens"));
    expect(200, "\"namespace\":\"pay\"", Team.call(node, admin, "", "DELETE /tokens/" + id));
  }

  @Test
  void shouldRefuseAContradictionOverTcp() throws Exception {
    try (FrameClient own = FrameClient.connect(node.node());
        FrameClient other = FrameClient.connect(node.node())) {
      // when
      own.send(1, FrameClient.HELLO, "x-api-key: " + pay.key, "");
      other.send(1, FrameClient.HELLO, "x-api-key: " + pay.key + "\nnamespace: pay2", "");

      // then
      assertEquals(200, own.read().status());
      assertEquals(403, other.read().status());
      assertEquals(202, own.message("{\"over\": \"tcp_of_pay\"}").status());
      assertEquals(403, own.message("namespace: pay2", "{}").status());
    }
  }

  @Test
  void shouldLetWebPagesSendAndReadTheHeader() throws Exception {
    // when
    HttpResponse<String> answer =
        node.get(
            "/api/v1/identity",
            "X-API-Key",
            pay.key,
            "Namespace",
            "pay",
            "Origin",
            "https://app.example");

    // then
    assertEquals("pay", answer.headers().firstValue("Namespace").orElse(""));
    assertTrue(
        answer
            .headers()
            .firstValue("Access-Control-Expose-Headers")
            .orElse("")
            .contains("Namespace"));
  }

  @Test
  void shouldNeverIgnoreTheHeaderOnANodeWithoutKeys(@TempDir Path folder) throws Exception {
    try (LocalNode open = LocalNode.start(folder, "rules: []")) {
      // given
      expect(404, "DC-5460", Team.call(open, "", "pay", MESSAGE));

      // when
      Team.json(Team.call(open, "", "", "POST /namespaces {\"name\": \"pay\"}"));

      // then
      expect(503, "has no rules", Team.call(open, "", "pay", MESSAGE));
      expect(200, "\"namespace\":\"pay\"", Team.call(open, "", "pay", "GET /identity"));
      expect(404, "DC-5460", Team.call(open, "", "", "GET /stream?namespace=pay2"));
    }
  }

  /** Returns the kinds of the cluster's audit records that name a namespace and contain a text. */
  private static List<String> records(String namespace, String text) {
    return Team.json(Team.call(node, admin, "", "GET /audit?limit=1000"))
        .getJsonArray("records")
        .stream()
        .map(JsonObject.class::cast)
        .filter(
            record ->
                namespace.equals(record.getString("namespace"))
                    && record.getString("what").contains(text))
        .map(record -> record.getString("kind"))
        .toList();
  }

  /** Returns a request that opens the stream of events with a new ticket. */
  private static String ticket(String key, String namespace) {
    String request = "POST /tickets {\"path\": \"/api/v1/stream\"}";
    return "GET /stream?ticket="
        + Team.json(Team.call(node, key, namespace, request)).getString("ticket");
  }

  private static Tab signOn(String group) throws Exception {
    Tab tab = new Tab();
    String url = tab.settled(node, "/sso").headers().firstValue("Location").orElseThrow();
    JsonObject claims =
        JsonObject.of(
            "aud",
            "console",
            "sub",
            "ada",
            "name",
            "Ada",
            "groups",
            group,
            "nonce",
            parameter(url, "nonce"));
    provider.tokens =
        Answer.of(
            JsonObject.of("id_token", provider.sign("JWT", claims), "access_token", "opaque"));
    tab.settled(node, "/sso-callback?code=c&state=" + parameter(url, "state"));
    return tab;
  }

  private static String identity(String key, String namespace) {
    JsonObject identity = Team.json(Team.call(node, key, namespace, "GET /identity"));
    return identity.getString("namespace") + " " + identity.getJsonArray("roles").getList();
  }

  private static String token(String group) {
    try {
      return provider.sign("at+jwt", JsonObject.of("aud", "api", "sub", group, "groups", group));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static String parameter(String url, String name) {
    return url.replaceFirst(".*[?&]" + name + "=([^&]*).*", "$1");
  }

  private static void expect(int status, String text, HttpResponse<String> answer) {
    assertEquals(status, answer.statusCode(), () -> answer.request() + " " + answer.body());
    assertTrue(answer.body().contains(text), () -> answer.request() + " " + answer.body());
  }
}
