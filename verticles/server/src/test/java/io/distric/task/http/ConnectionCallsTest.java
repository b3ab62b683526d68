package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.ActiveConnections;
import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.config.ConfigLoader;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.protocol.Assignment;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import io.distric.task.PlainJson;
import io.distric.task.http.ScriptedServer.Answer;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs HTTP tasks with connections and restricted secrets against local servers. */
final class ConnectionCallsTest {

  private static final String KEY = "Jq8+key/Vw2=x7Lm";
  private static final String OAUTH =
      """
      url "API/" auth oauth2(token_url: "OTHER/token", client_id: "shop", client_secret: secret("key"),
        scope: "a b")
      """;

  @AutoClose private final ScriptedServer api = new ScriptedServer();
  @AutoClose private final ScriptedServer other = new ScriptedServer();
  @TempDir private Path dir;
  private TaskRunner runner;

  @BeforeEach
  void start() throws IOException {
    Files.writeString(dir.resolve("key"), KEY + "\n");
    restrict("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bearer(secret("key"))          | Authorization | Bearer Jq8+key/Vw2=x7Lm
          basic("u", secret("key"))      | Authorization | Basic dTpKcTgra2V5L1Z3Mj14N0xt
          header("X-Key", secret("key")) | X-Key         | Jq8+key/Vw2=x7Lm
          """)
  void shouldAuthenticateAndHideTheEcho(String auth, String header, String value) {
    // given
    api.answer(Answer.of(200, "got " + value));
    String settings = "url \"API\" headers { A: \"1\", B: 2 } auth " + auth;

    // when
    Command report =
        run(settings, Map.of("path", "/", "headers", Map.of("a", "own", header, "no")));

    // then
    assertEquals(List.of(value), api.last().headers().get(header));
    assertEquals(List.of("own"), api.last().headers().get("A"));
    assertEquals(List.of("2"), api.last().headers().get("B"));
    assertTrue(result(report).matches(".*\"got (Bearer |Basic )?\\*\\*\\*\".*"), result(report));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          API/v1/               | /a?b=1           | /v1/a?b=1
          API/v1/               | ''               | /v1/
          API/v1?v=2            | /a?b=1           | /v1/a?v=2&b=1
          API/v1?v=2            | API/v1/a?b=1&v=2 | /v1/a?b=1&v=2
          API?k=${secret("key")} | /a              | /a?k=Jq8%2Bkey%2FVw2%3Dx7Lm
          API/v1                | /a/../../b       |
          API/v1                | /%2E%2e/b        |
          API/v1                | '/.. '           |
          API/v1                | /x%2F..%2F..%2Fb |
          API/v1                | /x%5c..%5cb      |
          API/v1                | /x%252F%252e%252e/b |
          API/v1                | /%25%32%65./b    |
          API/v1                | /..%3Bx/b        |
          API/v1                | /..%00/b         |
          API/v1                | /.%09./b         |
          API/v1                | /a%2F..b%2Fc..   | /v1/a%2F..b%2Fc..
          API/v1                | API/v10          |
          API/v1                | OTHER/v1         |
          API                   | 0/a              |
          """)
  void shouldStayBelowTheUrl(String url, String path, String target) {
    // when
    Command report = run("url \"" + url + "\"", Map.of("path", addresses(path)));

    // then
    if (target == null) {
      assertEquals("bad_input", failure(report).code());
      assertEquals(0, api.requests().size() + other.requests().size());
    } else {
      assertEquals(target, api.last().target());
    }
  }

  @Test
  void shouldSendNothingWithoutPathSecretOrConnection() {
    // when
    FailTask noPath = failure(run("url \"API\"", Map.of()));
    FailTask noSecret = failure(get("url \"API\" auth bearer(secret(\"lost\"))"));
    FailTask noConnection =
        failure(run("http.get", Map.of(), List.of(), new TaskReferences.Connection("gone")));

    // then
    assertEquals("bad_input", noPath.code());
    assertEquals("secret_missing", noSecret.code());
    assertTrue(noSecret.retryable() && noSecret.message().contains("DISTRIC_SECRET_LOST"));
    assertEquals("bad_connection", noConnection.code());
    assertEquals(List.of(), api.requests());
  }

  @Test
  void shouldKeepATokenUntilItIsRefusedOrTheSecretChanges() throws IOException {
    // given
    List.of("first-token", "second-token", "third-token").forEach(this::issue);
    api.answer(Answer.of(200, "first-token"));
    api.answer(Answer.of(200, ""));
    api.answer(Answer.of(401, ""));

    // when
    String echoed = result(get(OAUTH));
    result(get(OAUTH));
    result(get(OAUTH));
    Files.writeString(dir.resolve("key"), "a new key");
    result(get(OAUTH));

    // then
    assertFalse(echoed.contains("first-token"), echoed);
    assertEquals(
        List.of("first", "first", "first", "second", "third"),
        api.requests().stream()
            .map(it -> it.headers().getFirst("Authorization").replaceAll("Bearer |-token", ""))
            .toList());
    assertEquals(
        "grant_type=client_credentials&scope=a+b",
        new String(other.last().body(), UTF_8).replace("%20", "+"));
    assertEquals("Basic c2hvcDphK25ldytrZXk=", other.last().headers().getFirst("Authorization"));
  }

  @Test
  void shouldReplaceATokenAfter403UnlessThatHasNotHelped() {
    // given
    List.of("first", "second", "third").forEach(this::issue);
    List.of(200, 403, 200, 403, 403, 403).forEach(status -> api.answer(Answer.of(status, "")));

    // when
    result(get(OAUTH));
    result(get(OAUTH));
    failure(get(OAUTH));
    failure(get(OAUTH));

    // then
    assertEquals(
        List.of("first", "first", "second", "second", "third", "third"),
        api.requests().stream()
            .map(it -> it.headers().getFirst("Authorization").replace("Bearer ", ""))
            .toList());
  }

  @Test
  void shouldSendFurtherParametersForAToken() {
    // given
    issue("first-token");
    String parameters = "parameters: { resource: \"urn:a\", tenant: secret(\"key\") }";

    // when
    result(get(OAUTH.replace("scope: \"a b\"", parameters)));

    // then
    assertEquals(
        "grant_type=client_credentials&resource=urn%3Aa&tenant=Jq8%2Bkey%2FVw2%3Dx7Lm",
        new String(other.last().body(), UTF_8));
  }

  @ParameterizedTest
  @ValueSource(ints = {303, 307, 308})
  void shouldAskNoOtherServerForAToken(int status) {
    // given
    other.answer(Answer.redirect(status, api.url()));

    // when
    FailTask failed = failure(get(OAUTH.replace("scope: \"a b\"", "credentials_in: \"body\"")));

    // then
    assertEquals("auth_failed", failed.exactCode());
    assertEquals(List.of(), api.requests());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "headers { Host: \"other.example\" } auth bearer(secret(\"key\"))",
        "headers { A: secret(\"key\") } auth header(\"Host\", \"other.example\")"
      })
  void shouldCheckTheHostHeaderOfAConnection(String settings) {
    // given
    restrict("key=127.0.0.1 localhost");

    // when
    FailTask failed = failure(get("url \"API\" " + settings));

    // then
    assertTrue(failed.message().contains("the host in the header 'Host'"), failed::message);
    assertEquals(List.of(), api.requests());
  }

  @Test
  void shouldReportARefusedTokenRequestAsWithoutEffect() {
    // given
    other.answer(Answer.of(400, "bad client " + KEY));

    // when
    FailTask failed = failure(get(OAUTH.replace("scope: \"a b\"", "credentials_in: \"body\"")));

    // then
    assertEquals("auth_failed", failed.exactCode());
    assertTrue(failed.message().endsWith("answered 400: bad client ***"), failed.message());
    assertTrue(new String(other.last().body(), UTF_8).contains("client_secret=Jq8%2Bkey"));
    assertEquals(List.of(), api.requests());
  }

  @Test
  void shouldSendARestrictedSecretOnlyToItsHosts() {
    // given
    restrict("KEY=" + addresses("API").substring("http://".length()) + " *.example");
    String auth = " auth bearer(secret(\"key\"))";
    List<SecretText> key = List.of(new SecretText("/a", List.of(new SecretText.Part("key", true))));
    api.answer(Answer.of(200, ""));
    api.answer(Answer.redirect(307, other.url()));

    // then
    result(get("url \"API\"" + auth));
    assertEquals("forbidden", failure(get("url \"API\"" + auth)).code());
    assertEquals("forbidden", failure(get("url \"OTHER\"" + auth)).code());
    assertEquals("forbidden", failure(get(OAUTH)).code());
    assertEquals("forbidden", failure(run("core.echo", Map.of("a", "***"), key, null)).code());
    assertEquals(List.of(), other.requests());
  }

  @Test
  void shouldNotRedirectCredentialsToAnotherServer() {
    // given
    api.answer(Answer.redirect(302, other.url()));

    // when
    result(get("url \"API\" auth header(\"X-Key\", secret(\"key\"))"));

    // then
    assertNull(other.last().headers().get("X-Key"));
  }

  @Test
  void shouldHideASecretThatAnErrorCutsOrThatIsAWholeUrl() throws IOException {
    // given
    Files.writeString(dir.resolve("hook"), api.url() + "services/T0123/Zx81kq");
    api.answer(Answer.of(500, "x".repeat(495) + KEY));
    api.answer(Answer.of(200, "no such path /services/T0123/Zx81kq"));

    // then
    FailTask cut = failure(get("url \"API\" auth bearer(secret(\"key\"))"));
    assertTrue(cut.message().endsWith("x***") && cut.details().contains("x***"), cut::toString);
    assertTrue(result(get("url secret(\"hook\")")).contains("no such path ***"));
  }

  @Test
  void shouldLimitTheTimeOfAnAnswerThatDoesNotEnd() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      // given
      FutureTask<Socket> answer =
          new FutureTask<>(
              () -> {
                Socket client = server.accept();
                var _ = client.getInputStream().read();
                client
                    .getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\na".getBytes(UTF_8));
                return client;
              });
      Thread.ofVirtual().start(answer);

      // when
      FailTask failed =
          failure(get("url \"http://127.0.0.1:" + server.getLocalPort() + "\" timeout 300ms"));

      // then
      assertEquals("timeout", failed.code());
      assertFalse(Thread.interrupted());
      if (answer.isDone()) {
        answer.get().close();
      }
    }
  }

  private void restrict(String hosts) {
    var config = ConfigLoader.with(Map.of("secrets.dir", dir.toString(), "secrets.hosts", hosts));
    runner = HttpTasks.runner(TaskRegistry.load(config));
  }

  private void issue(String token) {
    byte[] body = PlainJson.write(Map.of("access_token", token, "expires_in", 3600));
    other.answer(new Answer(200, Map.of("Content-Type", "application/json"), body));
  }

  private String addresses(String text) {
    return text.replace("API", api.url().replaceFirst("/$", ""))
        .replace("OTHER", other.url().replaceFirst("/$", ""));
  }

  private Command get(String settings) {
    return run(settings, Map.of("path", ""));
  }

  private Command run(String settings, Map<String, Object> input) {
    var read =
        new SourceReader()
            .read(new SourceText("a.distric", "connection c { " + addresses(settings) + " }"));
    assertEquals(List.of(), read.diagnostics());
    return run("http.get", input, List.of(), ActiveConnections.of(read.model()).get("c"));
  }

  private Command run(
      String type,
      Map<String, Object> input,
      List<SecretText> secrets,
      TaskReferences.Connection connection) {
    Assignment task = HttpTasks.of(type, "{}");
    return runner.run(
        task.with(
            task.deadline(), PlainJson.write(input), new TaskReferences(secrets, connection)));
  }

  private static String result(Command report) {
    return new String(
        assertInstanceOf(CompleteTask.class, report, report::toString).result(), UTF_8);
  }

  private static FailTask failure(Command report) {
    return assertInstanceOf(FailTask.class, report);
  }
}
