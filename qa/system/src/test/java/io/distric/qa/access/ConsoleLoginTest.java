package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files of the console, and the login with a key. */
final class ConsoleLoginTest {

  private static final String KEY = "key-of-the-coordinator";
  private static final String JSON = "application/json";

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = withKey(dir, "http.idleTimeout", "1s");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldServeThePageWithAPolicyAndATag() throws Exception {
    // when
    HttpResponse<String> page = node.get("/", "Accept-Encoding", "gzip;q=0");
    HttpResponse<String> again = node.get("/", "If-None-Match", header(page, "ETag"));

    // then
    assertTrue(page.body().contains("<html"), page::body);
    assertEquals("text/html; charset=utf-8", header(page, "Content-Type"));
    String policy = header(page, "Content-Security-Policy");
    assertTrue(policy.contains("default-src 'none'") && !policy.contains("unsafe"), policy);
    assertEquals(304, again.statusCode());
    for (String path :
        List.of("/console/none.js", "/console/ConsoleFile.class", "/console/..%2F")) {
      assertEquals(404, node.get(path).statusCode(), path);
    }
    assertEquals(404, node.post("/", JSON, new byte[0]).statusCode());
  }

  @Test
  void shouldCompressTheFiles() throws Exception {
    // given
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + "/"))
            .header("Accept-Encoding", "br, gzip")
            .build();

    // when
    try (HttpClient client = HttpClient.newHttpClient();
        InputStream in =
            new GZIPInputStream(client.send(request, BodyHandlers.ofInputStream()).body())) {

      // then
      assertArrayEquals(node.get("/").body().getBytes(UTF_8), in.readAllBytes());
    }
  }

  @Test
  void shouldNeedBothTheCookieAndTheToken() throws Exception {
    // given
    Tab tab = new Tab();
    HttpResponse<String> login = tab.logIn(node, KEY);
    Tab otherSite = tab.copy();
    otherSite.token = "";
    Tab otherLogin = new Tab();
    otherLogin.logIn(node, KEY);
    otherLogin.token = tab.token;
    Tab onlyToken = tab.copy();
    onlyToken.cookies.clear();
    Tab forged = tab.copy();
    forged.cookies.replaceAll((_, value) -> value.replaceFirst("\\.", "IA."));

    // when, then
    assertFalse(tab.cookies.toString().contains(KEY) || login.body().contains(KEY));
    assertTrue(header(login, "Set-Cookie").endsWith("; Max-Age=28800; HttpOnly; SameSite=Strict"));
    assertEquals("no-store", header(login, "Cache-Control"));
    for (Tab refused : List.of(otherSite, otherLogin, onlyToken, forged)) {
      assertEquals(401, refused.identityStatus(node));
      assertEquals(401, refused.post(node, "/api/v1/messages", "{}").statusCode());
      assertThrows(ExecutionException.class, () -> refused.openStream(node));
    }
    assertEquals(401, otherSite.post(node, "/logout", "").statusCode());
    assertEquals("dev", tab.json(node, "/api/v1/identity").getString("client"));
    assertTrue(tab.post(node, "/api/v1/messages", "{}").statusCode() < 300);
  }

  @Test
  void shouldRefuseWrongKeysAndForms() throws Exception {
    // given
    byte[] body = JsonObject.of("key", KEY).encode().getBytes(UTF_8);
    Tab tab = new Tab();

    // when, then
    assertEquals(415, node.post("/login", "text/plain", body).statusCode());
    assertEquals(401, tab.logIn(node, "dk_wrong").statusCode());
    assertEquals(413, tab.logIn(node, "k".repeat(2000)).statusCode());
    assertEquals(403, tab.logIn(node, createKey("worker").getString("key")).statusCode());
    assertEquals(JsonObject.of("logged_in", false, "methods", List.of("key")), tab.load(node));
    String secure =
        header(node.post("/login", JSON, body, "Origin", "https://a.example"), "Set-Cookie");
    assertTrue(secure.contains("; Secure"), secure);
  }

  @Test
  void shouldEndTheLoginAndItsStreamWithTheKey() throws Exception {
    // given
    JsonObject key = createKey("viewer");
    Tab tab = new Tab();
    tab.logIn(node, key.getString("key"));
    CompletableFuture<String> stream = tab.openStream(node);
    assertEquals("anna", tab.load(node).getString("name"));
    assertEquals(403, tab.settled(node, "/api/v1/tokens").statusCode());

    // when
    URI url = URI.create(node.node().url() + "/api/v1/tokens/" + key.getString("token_id"));
    new Tab().send(HttpRequest.newBuilder(url).header("X-API-Key", KEY).DELETE());

    // then
    assertEquals(401, tab.identityStatus(node));
    assertFalse(tab.load(node).getBoolean("logged_in"));
    stream.get(1, TimeUnit.MINUTES);
  }

  @Test
  void shouldEndLoginsByTimeAndKeepThemToTheirCluster(@TempDir Path other) throws Exception {
    try (LocalNode brief = withKey(other, "console.loginDuration", "1s")) {
      // given
      Tab tab = new Tab();
      Tab foreign = new Tab();

      // when
      assertEquals(200, tab.logIn(brief, KEY).statusCode());
      foreign.logIn(node, KEY);

      // then
      assertEquals(401, foreign.identityStatus(brief));
      LocalCluster.await("the login has expired", () -> tab.identityStatus(brief) == 401);
    }
  }

  @Test
  void shouldLetOnlyItsOwnPagesUseANodeWithoutKeys(@TempDir Path other) throws Exception {
    try (LocalNode open =
        LocalNode.start(other, LocalNode.NO_MATCH, "console.url", "https://ops.example/distric")) {
      // when
      JsonObject login = new Tab().load(open);

      // then
      assertEquals("none", login.getString("method"));
      assertTrue(login.getBoolean("logged_in"));
      assertTrue(sendFrom(open, "https://ops.example") < 300);
      for (String page : List.of("https://other.example", "http://ops.example", "null")) {
        assertEquals(403, sendFrom(open, page), page);
      }
    }
  }

  @Test
  void shouldServeNothingIfTheConsoleIsOff(@TempDir Path other) throws Exception {
    try (LocalNode off = withKey(other, "console.enabled", "false")) {
      assertEquals(404, off.get("/").statusCode());
      assertEquals(404, new Tab().logIn(off, KEY).statusCode());
    }
  }

  private static LocalNode withKey(Path folder, String setting, String value) throws Exception {
    return LocalNode.start(
        folder, LocalNode.NO_MATCH, "http.insecure", "false", "http.key", KEY, setting, value);
  }

  private static int sendFrom(LocalNode open, String origin) throws Exception {
    return open.post("/api/v1/messages", JSON, "{}".getBytes(UTF_8), "Origin", origin).statusCode();
  }

  private static JsonObject createKey(String role) throws Exception {
    byte[] body = JsonObject.of("client", "anna", "roles", List.of(role)).toBuffer().getBytes();
    return LocalNode.object(node.post("/api/v1/tokens", JSON, body, "X-API-Key", KEY));
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }
}
