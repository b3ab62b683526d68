package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.People;
import io.distric.qa.access.ScriptedProvider.Answer;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests logins and access tokens with the claims of Okta, Entra ID and Keycloak. */
final class ProviderDifferencesTest {

  private static final String CATALOG =
      """
      workflows:
        - {id: pay, tasks: [{id: ok, wait: {signal: approved}, roles: [finance], separate: false}]}
      """;
  private static final String IDENTITY = "/api/v1/identity";

  @TempDir private static Path dir;
  private static ScriptedProvider provider;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    provider = new ScriptedProvider();
    node = start(dir, Map.of("oidc.tokenPersonClaim", "uid"));
  }

  @AfterAll
  static void stop() {
    try (ScriptedProvider _ = provider) {
      node.close();
    }
  }

  @BeforeEach
  void refuseUserInfo() {
    provider.userInfo = ScriptedProvider.REFUSAL;
  }

  @Test
  void shouldKnowOnePersonInALoginAndAnAccessToken() throws Exception {
    // given
    Tab login = logIn(node, person("00u1", "Ada"));
    String approve = propose(node, login);

    // when
    HttpResponse<String> own = holder(token("00u1")).post(node, approve, "{}");
    HttpResponse<String> nobody = holder(token("00u1").putNull("uid")).post(node, approve, "{}");
    HttpResponse<String> other = holder(token("00u2")).post(node, approve, "{}");

    // then
    assertAnswer(403, "another person must decide", own);
    assertAnswer(403, "does not identify a person", nobody);
    assertEquals(200, other.statusCode(), other::body);
  }

  @Test
  void shouldRefuseEachTokenWhileNoScopeIsSet(@TempDir Path other) throws Exception {
    try (LocalNode unscoped = start(other, Map.of("oidc.tokenScope", ""))) {
      assertAnswer(
          401, "oidc.tokenScope is not set", holder(token("u")).settled(unscoped, IDENTITY));
    }
  }

  @Test
  void shouldLetPeopleApproveTheProposalOfAProgram() throws Exception {
    // given
    Tab program = holder(token("").putNull("uid").put("sub", "0oa7").put("cid", "0oa7"));
    String approve = propose(node, program);

    // when
    HttpResponse<String> answer = logIn(node, person("00u1", "Ada")).post(node, approve, "{}");

    // then
    assertEquals(200, answer.statusCode(), answer::body);
  }

  @Test
  void shouldKeepTokensFromApprovalsUntilTheirClaimIsSet(@TempDir Path other) throws Exception {
    try (LocalNode plain = start(other, Map.of("oidc.tokenScope", "*"))) {
      // given
      Tab login = logIn(plain, person("00u1", "Ada"));
      Tab token = holder(token("00u1"));
      String byLogin = propose(plain, login);
      String byToken = propose(plain, token);
      String key = "{\"client\": \"bob\", \"roles\": [\"approver\"]}";
      Tab bob = new Tab();
      bob.token = LocalNode.object(login.post(plain, "/api/v1/tokens", key)).getString("key");

      // when, then
      assertAnswer(403, "oidc.tokenPersonClaim", token.post(plain, byLogin, "{}"));
      assertAnswer(403, "may be its author", login.post(plain, byToken, "{}"));
      assertEquals(200, bob.post(plain, byToken, "{}").statusCode());
      assertEquals(
          List.of("viewer", "admin", "finance"),
          token.json(plain, IDENTITY).getJsonArray("roles").getList());
      JsonObject bare = token("00u1").putNull("scp");
      assertEquals(200, holder(bare).identityStatus(plain));
      assertAnswer(401, "'nonce'", holder(bare.copy().put("nonce", "n")).settled(plain, IDENTITY));
      Tab ofConsole = holder(bare.copy().put("aud", List.of("console", "api")));
      assertAnswer(401, "the console as an audience", ofConsole.settled(plain, IDENTITY));
    }
  }

  @Test
  void shouldIdentifyPeopleByAnotherClaimThanTheSubject(@TempDir Path other) throws Exception {
    Map<String, String> settings =
        Map.of("oidc.personClaim", "oid", "oidc.tokenPersonClaim", "oid");
    try (LocalNode entra = start(other, settings)) {
      // when
      Tab login = logIn(entra, person("for-the-console", "Ada").put("oid", "o1"));
      Tab token = holder(token("for-the-api").put("oid", "o1"));
      JsonObject without = attempt(entra, new Tab(), person("for-the-console", "Ada"));

      // then
      String id = People.id(provider.issuer(), "o1");
      assertEquals(id, login.json(entra, IDENTITY).getString("client"));
      assertEquals(id, token.json(entra, IDENTITY).getString("client"));
      assertTrue(without.getString("error").contains("no claim 'oid'"), without::encode);
    }
  }

  @Test
  void shouldSayWhyATokenIsRefused() throws Exception {
    // given
    Map<String, Tab> refused =
        Map.of(
            "the type 'logout+jwt'", holder("logout+jwt", token("u")),
            "the type 'ID'", holder(token("u").put("typ", "ID")),
            "bound to a key", holder(token("u").put("cnf", new JsonObject().put("x5t#S256", "h"))),
            "type 'DPoP'", holder(token("u").put("typ", "DPoP")),
            "the claim 'at_hash'", holder(token("u").put("at_hash", "h")),
            "lacks the scope 'distric'", holder(token("u").put("scp", "openid distric.read")),
            "but for [other]", holder(token("u").put("aud", "other")),
            "expired at 1970", holder(token("u").put("exp", 1)),
            "requestedAccessTokenVersion",
                holder(token("u").put("iss", "https://sts.windows.net/t/")),
            "issuer 'a???", holder(token("u").put("iss", "a\"é\\")));
    JsonObject valid = token("u").putNull("scp").put("scope", "openid distric").put("nonce", "n");

    // when, then
    assertEquals(200, holder(valid).identityStatus(node));
    assertEquals(200, holder("at+jwt", valid).identityStatus(node));
    for (Map.Entry<String, Tab> each : refused.entrySet()) {
      Tab tab = each.getValue();
      for (HttpResponse<String> answer :
          List.of(tab.settled(node, IDENTITY), tab.post(node, "/api/v1/messages", "{}"))) {
        String challenge = answer.headers().firstValue("WWW-Authenticate").orElseThrow();
        assertAnswer(401, "the access token is refused", answer);
        assertTrue(challenge.contains("error=\"invalid_token\""), challenge);
        assertTrue(challenge.contains(each.getKey()), challenge);
      }
    }
  }

  @Test
  void shouldSayWhichGroupsTheProviderHasSent() throws Exception {
    // given
    provider.userInfo = Answer.of(JsonObject.of("sub", "u"));
    JsonObject elsewhere = JsonObject.of("groups", "src1");
    Tab tooMany = logIn(node, person("u", "U").putNull("groups").put("_claim_names", elsewhere));
    Tab paths = logIn(node, person("u", "U").put("groups", List.of("/platform")));
    Tab none = holder(token("u").putNull("groups"));

    // when, then
    assertAnswer(403, "too many groups", tooMany.settled(node, "/api/v1/tokens"));
    assertAnswer(403, "the groups [/platform]", paths.settled(node, "/api/v1/tokens"));
    assertAnswer(403, "no claim 'groups'", none.settled(node, "/api/v1/tokens"));
    assertTrue(tooMany.json(node, IDENTITY).getString("groups_note").contains("too many"));
  }

  @Test
  void shouldNeedUserInfoOnlyForGroups() throws Exception {
    // when
    JsonObject nameless = attempt(node, new Tab(), person("00u5", ""));
    JsonObject groupless = attempt(node, new Tab(), person("00u5", "Eve").putNull("groups"));
    provider.userInfo =
        new Answer(200, "application/jwt", provider.sign("JWT", person("00u6", "Signed")));
    JsonObject signed = attempt(node, new Tab(), person("00u6", ""));

    // then
    assertEquals("00u5", nameless.getString("name"));
    assertFalse(groupless.getBoolean("logged_in"));
    assertTrue(groupless.getString("error").contains("no claim 'groups'"), groupless::encode);
    assertEquals("Signed", signed.getString("name"));
  }

  @Test
  void shouldLimitFailedLoginsButNotForKnownBrowsers(@TempDir Path other) throws Exception {
    try (LocalNode limited = start(other, Map.of())) {
      // given
      Tab known = logIn(limited, person("00u1", "Ada"));
      provider.tokens = ScriptedProvider.REFUSAL;
      Tab stranger = new Tab();
      String callback = callback(begin(limited, stranger));
      int before = provider.tokenRequests.get();

      // when
      for (int i = 0; i < 30; i++) {
        stranger.copy().settled(limited, callback);
      }
      int requests = provider.tokenRequests.get() - before;
      JsonObject again = attempt(limited, known, person("00u1", "Ada again"));

      // then: the requests can fall into two minutes
      assertTrue(requests >= 10 && requests <= 20, () -> requests + " requests");
      assertEquals("Ada again", again.getString("name"));
    }
  }

  @Test
  void shouldShowTheNameOfWhoHasAnswered() throws Exception {
    // given
    Tab maria = logIn(node, person("00u7", "Maria López"));
    JsonObject receipt = LocalNode.object(maria.post(node, "/api/v1/workflows/pay/run", "{}"));
    String instance = "/api/v1/instances/" + receipt.getJsonArray("instances").getString(0);

    // when
    maria.post(node, instance + "/signals", "{\"name\": \"approved\"}");

    // then
    String who = "Maria López (" + People.id(provider.issuer(), "00u7") + ")";
    LocalCluster.await(
        "the answer has the name",
        () -> {
          JsonObject task = maria.json(node, instance).getJsonArray("tasks").getJsonObject(0);
          return who.equals(task.getString("answered_by"));
        });
  }

  private static LocalNode start(Path folder, Map<String, String> more) throws Exception {
    Map<String, String> settings =
        Map.of(
            "http.insecure", "false",
            "console.url", "https://ops.example/",
            "oidc.issuer", provider.issuer(),
            "oidc.clientId", "console",
            "oidc.audience", "api",
            "oidc.tokenScope", "distric",
            "oidc.roles", "admin=platform, finance=platform, viewer=*");
    String[] pairs =
        Stream.concat(settings.entrySet().stream(), more.entrySet().stream())
            .flatMap(each -> Stream.of(each.getKey(), each.getValue()))
            .toArray(String[]::new);
    LocalNode started = LocalNode.start(folder, CATALOG, pairs);
    // Waits until the node has the signing keys.
    holder(token("first")).identityStatus(started);
    return started;
  }

  /** Proposes to end the approval of changes, and returns the path that approves this. */
  private static String propose(LocalNode at, Tab author) throws Exception {
    author.post(at, "/api/v1/catalog/approval?required=true", "");
    JsonObject answer =
        LocalNode.object(author.post(at, "/api/v1/catalog/approval?required=false", ""));
    long id = answer.getJsonObject("proposal").getLong("proposal_id");
    return "/api/v1/proposals/" + id + "/approve";
  }

  private static JsonObject person(String subject, String name) {
    JsonObject claims = JsonObject.of("aud", "console", "sub", subject, "groups", "platform");
    return name.isEmpty() ? claims : claims.put("name", name);
  }

  /** Returns the claims of an access token of Okta, whose subject is the login name. */
  private static JsonObject token(String user) {
    return JsonObject.of("aud", "api", "sub", user + "@example.com", "uid", user)
        .put("scp", List.of("distric"))
        .put("groups", List.of("platform"));
  }

  private static Tab holder(JsonObject claims) throws Exception {
    return holder("JWT", claims);
  }

  private static Tab holder(String type, JsonObject claims) throws Exception {
    Tab tab = new Tab();
    tab.token = provider.sign(type, claims);
    return tab;
  }

  private static Tab logIn(LocalNode at, JsonObject claims) throws Exception {
    Tab tab = new Tab();
    JsonObject login = attempt(at, tab, claims);
    assertTrue(login.getBoolean("logged_in"), login::encode);
    return tab;
  }

  private static JsonObject attempt(LocalNode at, Tab tab, JsonObject claims) throws Exception {
    String url = begin(at, tab);
    String idToken = provider.sign("JWT", claims.put("nonce", parameter(url, "nonce")));
    provider.tokens = Answer.of(JsonObject.of("id_token", idToken, "access_token", "opaque"));
    tab.settled(at, callback(url));
    return tab.load(at);
  }

  private static String begin(LocalNode at, Tab tab) {
    return tab.settled(at, "/sso").headers().firstValue("Location").orElseThrow();
  }

  private static String callback(String url) {
    return "/sso-callback?code=c&state=" + parameter(url, "state");
  }

  private static String parameter(String url, String name) {
    return url.replaceFirst(".*[?&]" + name + "=([^&]*).*", "$1");
  }

  private static void assertAnswer(int status, String text, HttpResponse<String> answer) {
    assertEquals(status, answer.statusCode(), answer::body);
    assertTrue(answer.body().contains(text), answer::body);
  }
}
