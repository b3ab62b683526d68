package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.config.ConfigLoader;
import io.distric.protocol.Assignment;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import io.distric.task.PlainJson;
import io.distric.task.http.ScriptedServer.Answer;
import io.distric.task.run.TaskRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs tasks with a secret against two local servers. */
final class SecretDestinationsTest {

  private static final String KEY = "whsec_0123456789abcdefghij";
  private static final String RIGHT = KEY.substring(0, 13);
  private static final String WRONG = KEY.substring(1, 12) + "xx";
  private static final SecretText.Part SECRET = new SecretText.Part("key", true);
  private static final SecretText IN_BODY = new SecretText("/body", List.of(SECRET));

  @AutoClose private final ScriptedServer api = new ScriptedServer();
  @AutoClose private final ScriptedServer other = new ScriptedServer();
  @TempDir private Path dir;

  @BeforeEach
  void writeSecret() throws IOException {
    Files.writeString(dir.resolve("key"), KEY);
  }

  @ParameterizedTest
  @CsvSource({
    "key=,    http.post, GUESS",
    "key=,    core.fail, GUESS",
    "key=API, http.post, GUESS",
    "key=API, http.post, OTHER/GUESS",
    "key=API, acme.GUESS, OTHER",
  })
  void shouldAnswerRightAndWrongGuessesAlike(String hosts, String type, String url) {
    // when
    FailTask right = guess(hosts, type, url, RIGHT);
    FailTask wrong = guess(hosts, type, url, WRONG);

    // then
    assertEquals(wrong.code(), right.code());
    assertEquals(wrong.message().replace(WRONG, RIGHT), right.message());
    assertEquals(List.of(), other.requests());
  }

  private FailTask guess(String hosts, String type, String url, String guess) {
    String written = url.replace("GUESS", guess).replace("OTHER", "http://" + authority(other));
    return failure(run(hosts, type.replace("GUESS", guess), Map.of("url", written), IN_BODY));
  }

  @Test
  void shouldRefuseBeforeItReadsTheSecret() throws IOException {
    // given
    Files.delete(dir.resolve("key"));
    SecretText inQuery =
        new SecretText("/url", List.of(new SecretText.Part(other.url() + "?k=", false), SECRET));

    // then
    assertEquals("forbidden", failure(post("key=API", other.url(), Map.of())).code());
    assertEquals("forbidden", failure(run("key=API", "http.get", Map.of(), inQuery)).code());
    assertEquals("secret_missing", failure(post("key=API", api.url(), Map.of())).code());
  }

  @Test
  void shouldNeitherQuoteNorMaskAUrlThatBeginsWithASecret() throws IOException {
    // given
    SecretText url = new SecretText("/url", List.of(SECRET, new SecretText.Part(RIGHT, false)));

    // when
    FailTask invalid = failure(run("key=API", "http.get", Map.of(), url));
    Files.writeString(dir.resolve("key"), other.url());
    FailTask refused = failure(run("key=API", "http.get", Map.of(), url));
    Files.writeString(dir.resolve("key"), api.url());
    Command allowed = run("key=API", "http.get", Map.of(), url);

    // then
    assertEquals("url must begin with http:// or https:// and contain a host", invalid.message());
    assertTrue(refused.message().contains("for the host that a secret names"), refused::message);
    assertInstanceOf(CompleteTask.class, allowed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Host                   | other.example                  | false
          hOsT                   | pay.example:8443               | false
          X-Forwarded-Host       | pay.example:443, other.example | false
          X_Forwarded_Host       | other.example                  | false
          X-HTTP-Host-Override   | other.example/.shop.example    | false
          Forwarded              | for=a;Host="other.example"     | false
          X-Original-URL         | //other.example/a              | false
          X-Rewrite-URL          | http://other.example/a         | false
          X-Forwarded-Host       | PAY.example:443, a.shop.example | true
          Forwarded              | for=a;host="pay.example:443"   | true
          X-Original-URL         | /a                             | true
          Referer                | http://other.example/a         | true
          """)
  void shouldCheckHeadersThatChooseAHost(String name, String value, boolean allowed) {
    // when
    Command report = post("key=API pay.example:443 *.shop.example", api.url(), Map.of(name, value));

    // then
    assertEquals(allowed ? 1 : 0, api.requests().size(), report::toString);
    assertEquals(!allowed, report instanceof FailTask it && it.code().equals("forbidden"));
  }

  @Test
  void shouldDemandHttpsIfTheEntryNamesIt() {
    // when
    FailTask failed = failure(post("key=https://API", api.url(), Map.of()));

    // then
    assertTrue(failed.message().contains("for http://" + authority(api)), failed::message);
    assertEquals(List.of(), api.requests());
    assertFalse(
        registry("key=https://*.pay.example")
            .secrets()
            .hosts()
            .refused(List.of("key"), true, "a.pay.example", 443)
            .isPresent());
  }

  @Test
  void shouldWarnOfEntriesThatAllowHttpToOtherMachines() {
    // given
    String hosts =
        "a=localhost 127.0.0.1:80 [::1] https://x.example,b=,c=https://x y:443 127.example";

    // when
    Map<String, String> warnings =
        registry(hosts).secrets().hosts().warnings(List.of("a", "b", "c", "d"));

    // then
    assertEquals(Set.of("c"), warnings.keySet());
    assertTrue(warnings.toString().endsWith("write https://y:443 https://127.example}"));
  }

  @ParameterizedTest
  @ValueSource(ints = {307, 308})
  void shouldRedirectABodyWithASecretOnlyWithinItsOrigin(int status) {
    // given
    api.answer(Answer.redirect(status, "/moved"));
    api.answer(Answer.redirect(status, other.url()));

    // when
    FailTask failed = failure(post("", api.url(), Map.of()));

    // then
    assertEquals("http_3xx", failed.code());
    assertEquals("/moved", api.last().target());
    assertEquals(List.of(), other.requests());
  }

  @Test
  void shouldReadAResultAtAnotherOriginWithoutTheBody() {
    // given
    api.answer(Answer.redirect(303, other.url()));

    // when
    Command report = post("", api.url(), Map.of());

    // then
    assertInstanceOf(CompleteTask.class, report);
    assertEquals(0, other.last().body().length);
  }

  @Test
  void shouldNotDenyTheFirstRequestIfItRefusesARedirect() {
    // given
    api.answer(Answer.redirect(303, other.url()));

    // when
    String message = failure(post("key=API", api.url(), Map.of())).message();

    // then
    assertTrue(message.contains("accepted the request"), message);
    assertTrue(message.endsWith("to allow it, add key=HOST"), message);
    assertFalse(message.contains("not sent"), message);
    assertEquals(List.of(), other.requests());
  }

  private Command post(String hosts, String url, Map<String, String> headers) {
    return run(hosts, "http.post", Map.of("url", url, "headers", headers), IN_BODY);
  }

  private Command run(String hosts, String type, Map<String, Object> input, SecretText secret) {
    Assignment task = HttpTasks.of(type, "{}");
    TaskReferences references = new TaskReferences(List.of(secret), null);
    return HttpTasks.runner(registry(hosts))
        .run(task.with(task.deadline(), PlainJson.write(input), references));
  }

  private TaskRegistry registry(String hosts) {
    String list = hosts.replace("API", authority(api));
    return TaskRegistry.load(
        ConfigLoader.with(Map.of("secrets.dir", dir.toString(), "secrets.hosts", list)));
  }

  private static String authority(ScriptedServer server) {
    return URI.create(server.url()).getAuthority();
  }

  private static FailTask failure(Command report) {
    return assertInstanceOf(FailTask.class, report);
  }
}
