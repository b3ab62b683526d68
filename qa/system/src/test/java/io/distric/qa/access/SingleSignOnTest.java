package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.People;
import io.distric.access.Sha256;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People use three coordinators behind one address, with a real provider of OpenID Connect. */
@Tag("all")
final class SingleSignOnTest {

  /** No request goes to this address. The test takes the part of the proxy. */
  private static final String CONSOLE = "https://ops.example/distric/";

  private static final String KEY = "key-of-the-coordinators";
  private static final String CATALOG =
      """
      workflows:
        - {id: pay, tasks: [{id: ok, wait: {signal: approved}, roles: [finance], separate: false}]}
      """;

  @TempDir private static Path dir;
  private static LocalCluster cluster;
  private static TestProvider provider;
  private static String issuer;
  private static List<LocalNode> nodes;
  private static JsonObject loginWithoutProvider;

  @BeforeAll
  static void start() throws Exception {
    int port = FreePorts.find(1).getFirst();
    issuer = "http://127.0.0.1:" + port;
    Map<String, String> settings =
        Map.of(
            "http.insecure", "false",
            "http.key", KEY,
            "http.idleTimeout", "1s",
            "console.url", CONSOLE,
            "oidc.issuer", issuer,
            "oidc.clientId", "console",
            "oidc.clientSecret", TestProvider.SECRET,
            "oidc.audience", "distric-api",
            "oidc.tokenScope", "*",
            "oidc.roles", "admin=platform, viewer=staff, client=accounting, finance=accounting");
    String[] pairs =
        settings.entrySet().stream()
            .flatMap(each -> List.of(each.getKey(), each.getValue()).stream())
            .toArray(String[]::new);
    cluster = LocalCluster.start(dir, CATALOG, pairs);
    nodes = cluster.nodes();
    Tab early = new Tab();
    early.settled(nodes.get(0), "/sso");
    loginWithoutProvider = early.load(nodes.get(0));
    provider = new TestProvider(port, CONSOLE + "sso-callback");
  }

  @AfterAll
  static void stop() {
    try (TestProvider _ = provider) {
      cluster.close();
    }
  }

  @Test
  void shouldHaveATypedAndLintedProvider() throws Exception {
    TestProvider.check();
  }

  @Test
  void shouldStartWhileTheProviderIsDown() {
    assertEquals(List.of("key", "sso"), loginWithoutProvider.getJsonArray("methods").getList());
    assertRefused(loginWithoutProvider, "the provider cannot be reached");
  }

  @Test
  void shouldHoldALoginAtEveryCoordinatorUntilItsLogout() throws Exception {
    // given
    Tab tab = new Tab();
    HttpResponse<String> back = comeBack(tab, visitProvider(tab, "maria", url -> url));
    JsonObject login = tab.load(nodes.get(2));
    JsonObject identity = tab.json(nodes.get(0), "/api/v1/identity");
    CompletableFuture<String> stream = tab.openStream(nodes.get(2));
    Tab stolen = tab.copy();
    Tab otherDevice = logIn("maria");

    // when
    int status = tab.post(nodes.get(1), "/logout", "").statusCode();

    // then
    assertEquals("./#/instances?status=failed", location(back));
    assertTrue(back.headers().allValues("Set-Cookie").toString().contains("; Secure; HttpOnly"));
    assertEquals("Maria López", login.getString("name"));
    assertEquals("sso", login.getString("method"));
    assertEquals(People.id(issuer, "maria"), identity.getString("client"));
    assertEquals(List.of("client", "viewer", "finance"), identity.getJsonArray("roles").getList());
    assertEquals(204, status);
    stream.get(1, TimeUnit.MINUTES);
    for (LocalNode node : nodes) {
      LocalCluster.await("the logout is known", () -> stolen.identityStatus(node) == 401);
      assertEquals(200, otherDevice.identityStatus(node));
    }
  }

  @Test
  void shouldTellWhyALoginHasFailed() throws Exception {
    assertRefused(attempt("guest", url -> url), "Gus Guest is in no group");
    assertRefused(attempt("", url -> url), "the login was cancelled");
    assertRefused(attempt("ada", url -> url.replace("state=", "state=x")), "did not begin");
    assertRefused(attempt("ada", url -> url.replace("nonce=", "nonce=x")), "another login");
    assertRefused(
        attempt("ada", url -> url.replaceFirst("challenge=.{8}", "challenge=00000000")),
        "invalid_grant");
  }

  @Test
  void shouldAcceptTheAnswerOfTheProviderOnceAndOnlyInItsBrowser() throws Exception {
    // given
    Tab tab = new Tab();
    String callback = visitProvider(tab, "ada", url -> url);
    Tab again = tab.copy();
    Tab other = new Tab();

    // when
    comeBack(other, callback);
    comeBack(tab, callback);
    comeBack(again, callback);

    // then
    assertTrue(tab.load(nodes.get(0)).getBoolean("logged_in"));
    assertRefused(again.load(nodes.get(0)), "invalid_grant");
    assertRefused(other.load(nodes.get(0)), "did not begin");
    assertFalse(other.load(nodes.get(0)).containsKey("error"));
  }

  @Test
  void shouldReturnOnlyToPlacesInTheConsole() {
    for (String place : List.of("//other.example", "%23a%0D%0Ab", "%23" + "a".repeat(1000))) {
      assertEquals(400, new Tab().settled(nodes.get(0), "/sso?return=" + place).statusCode());
    }
  }

  @Test
  void shouldAcceptOnlyValidAccessTokens() throws Exception {
    // given
    long now = Instant.now().getEpochSecond();
    Tab robot = holder(provider.tokenOfRobot());
    String[] parts = robot.token.split("\\.", -1);
    String hmac = encode("{\"alg\":\"HS256\"}".getBytes(UTF_8)) + "." + parts[1];
    List<String> invalid =
        List.of(
            provider.sign(claims().put("iss", issuer + "/other")),
            provider.sign(claims().put("aud", "console")),
            provider.sign(claims().put("exp", now - 1)),
            provider.sign(claims().putNull("exp")),
            provider.sign(claims().put("nbf", now + 600)),
            provider.sign(claims().put("sub", "")),
            parts[0] + "." + encode(claims().toBuffer().getBytes()) + "." + parts[2],
            encode("{\"alg\":\"none\"}".getBytes(UTF_8)) + "." + parts[1] + ".",
            hmac + "." + encode(Sha256.sign(TestProvider.SECRET.getBytes(UTF_8), hmac)),
            "ey.%.x");
    LocalNode node = nodes.get(2);
    LocalCluster.await("the node has the keys", () -> robot.identityStatus(node) == 200);

    // when, then
    assertEquals(403, robot.settled(node, "/api/v1/tokens").statusCode());
    assertEquals(200, holder(provider.sign(claims())).settled(node, "/api/v1/tokens").statusCode());
    for (String token : invalid) {
      assertEquals(401, holder(token).identityStatus(node), token);
    }
  }

  @Test
  void shouldEndTheStreamOfAnExpiredAccessToken() throws Exception {
    // given
    LocalNode node = nodes.get(1);
    Tab brief = new Tab();
    URI url = URI.create(node.node().url() + "/api/v1/stream");

    // when: on a slow machine, a token can expire before its stream is open
    LocalCluster.await(
        "a stream was open, and has ended",
        () -> {
          brief.token = provider.sign(claims().put("exp", Instant.now().getEpochSecond() + 2));
          HttpRequest.Builder stream =
              HttpRequest.newBuilder(url)
                  .headers("Accept", "text/event-stream", "Authorization", "Bearer " + brief.token);
          return brief.send(stream).statusCode() == 200;
        });

    // then
    assertEquals(401, brief.identityStatus(node));
  }

  @Test
  void shouldFollowTheKeysOfTheProvider() throws Exception {
    for (String algorithm : List.of("PS256", "ES256")) {
      // given
      Tab old = holder(provider.tokenOfRobot());
      LocalCluster.await("the token is valid", () -> old.identityStatus(nodes.get(0)) == 200);

      // when
      provider.replaceKey(algorithm);

      // then
      assertEquals(200, logIn("victor").identityStatus(nodes.get(2)));
      Tab fresh = holder(provider.tokenOfRobot());
      LocalCluster.await("the new key is known", () -> fresh.identityStatus(nodes.get(0)) == 200);
      assertEquals(401, old.identityStatus(nodes.get(0)));
    }
  }

  @Test
  void shouldRecordTheNameOfWhoAnswersAnApproval() throws Exception {
    // given
    Tab maria = logIn("maria");
    LocalNode node = nodes.get(0);
    JsonObject receipt = LocalNode.object(maria.post(node, "/api/v1/workflows/pay/run", "{}"));
    String id = receipt.getJsonArray("instances").getString(0);
    String signals = "/api/v1/instances/" + id + "/signals";
    provider.setPerson("clerk", "Maria López", "staff");

    // when
    int namesake = logIn("clerk").post(node, signals, "{\"name\": \"approved\"}").statusCode();
    HttpResponse<String> answer = maria.post(node, signals, "{\"name\": \"approved\"}");

    // then
    assertEquals(403, namesake);
    assertEquals(200, answer.statusCode(), answer::body);
    String who = "Maria López (" + People.id(issuer, "maria") + ")";
    LocalCluster.await("the record has the name", () -> authors("answer step").contains(who));
  }

  @Test
  void shouldTellPeopleApartBySubjectAndNotByName() throws Exception {
    // given: a proposal to switch approval off
    LocalNode node = nodes.get(0);
    provider.setPerson("first", "dev", "platform");
    provider.setPerson("second", "dev", "platform");
    Tab author = logIn("first");
    author.post(node, "/api/v1/catalog/approval?required=true", "");
    author.post(node, "/api/v1/catalog/approval?required=false", "");
    provider.setPerson("first", "Somebody (" + People.id(issuer, "second") + ")", "platform");

    // when
    HttpResponse<String> renamed = logIn("first").post(node, "/api/v1/proposals/1/approve", "{}");
    HttpResponse<String> second = logIn("second").post(node, "/api/v1/proposals/1/approve", "{}");

    // then
    assertTrue(renamed.body().contains("another person must decide"), renamed::body);
    assertEquals(200, second.statusCode(), second::body);
    assertEquals(List.of("dev (" + People.id(issuer, "first") + ")"), authors("propose 1"));
    assertNotEquals(People.id(issuer, "first"), People.id(issuer + "/other", "first"));
  }

  private static List<String> authors(String text) {
    return holder(KEY).json(nodes.get(0), "/api/v1/audit").getJsonArray("records").stream()
        .map(JsonObject.class::cast)
        .filter(record -> record.getString("what").contains(text))
        .map(record -> record.getString("who"))
        .toList();
  }

  private static JsonObject claims() {
    return JsonObject.of("iss", issuer, "sub", "ada", "groups", "platform")
        .put("aud", List.of("other", "distric-api"))
        .put("exp", Instant.now().getEpochSecond() + 600);
  }

  private static Tab holder(String token) {
    Tab tab = new Tab();
    tab.token = token;
    return tab;
  }

  private static Tab logIn(String subject) throws Exception {
    Tab tab = new Tab();
    comeBack(tab, visitProvider(tab, subject, url -> url));
    JsonObject login = tab.load(nodes.get(2));
    assertTrue(login.getBoolean("logged_in"), login::encode);
    return tab;
  }

  private static JsonObject attempt(String subject, UnaryOperator<String> change) throws Exception {
    Tab tab = new Tab();
    comeBack(tab, visitProvider(tab, subject, change));
    return tab.load(nodes.get(2));
  }

  /**
   * Begins a login at the first node, and returns the address to which the provider sends the tab.
   *
   * @param change changes the address at the provider
   */
  private static String visitProvider(Tab tab, String subject, UnaryOperator<String> change)
      throws Exception {
    String start = "/sso?return=%23/instances%3Fstatus%3Dfailed";
    URI url = URI.create(change.apply(location(tab.settled(nodes.get(0), start))));
    while (!url.toString().startsWith(CONSOLE)) {
      HttpRequest.Builder request = HttpRequest.newBuilder(url);
      if (url.getPath().startsWith("/interaction/")) {
        request.POST(BodyPublishers.ofString("subject=" + subject));
      }
      url = url.resolve(location(tab.send(request)));
    }
    return url.toString();
  }

  /** Opens the address at the second node, as a proxy would that removes the prefix. */
  private static HttpResponse<String> comeBack(Tab tab, String callback) {
    return tab.settled(nodes.get(1), "/" + callback.substring(CONSOLE.length()));
  }

  private static String location(HttpResponse<String> response) {
    assertEquals(303, response.statusCode(), response::body);
    return response.headers().firstValue("Location").orElseThrow();
  }

  private static void assertRefused(JsonObject login, String reason) {
    assertFalse(login.getBoolean("logged_in"));
    assertTrue(login.getString("error", "").contains(reason), login::encode);
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
