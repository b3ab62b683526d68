package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.command.Entry.Delivery;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.TaskError;
import io.distric.task.http.ScriptedServer.Answer;
import io.distric.task.run.AttemptLog;
import io.distric.task.run.TaskRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests redirects, and what the errors of HTTP tasks reveal. */
final class HttpCallTest {

  @AutoClose private final ScriptedServer server = new ScriptedServer();

  @ParameterizedTest
  @CsvSource({
    "http.post, 303, /result,    404, http_4xx, true",
    "http.post, 303, mailto:a@b, 200, http_3xx, true",
    "http.post, 303, '',         200, http_3xx, true",
    "http.post, 302, /result,    200, http_3xx, true",
    "http.post, 301, /moved,     200, http_3xx, false",
    "http.post, 307, /moved,     404, http_4xx, false",
    "http.get,  303, /result,    404, http_4xx, false",
  })
  void shouldTellWhetherARedirectedRequestMayHaveHadItsEffect(
      String type, int redirect, String location, int status, String code, boolean undone) {
    // given
    server.answer(Answer.redirect(redirect, location));
    server.answer(Answer.of(status, ""));

    // when
    FailTask failed = server.fail(type, Map.of());

    // then
    assertEquals(code, failed.code());
    assertEquals(undone, TaskError.leavesEffectUnknown(failed.exactCode()), failed::toString);
  }

  @Test
  void shouldRepeatOnlyTheGetBehindA303() {
    // given
    server.answer(Answer.redirect(303, "/receipt"));
    server.answer(Answer.of(503, ""));
    server.answer(Answer.of(429, ""));
    server.answer(Answer.of(200, "paid"));

    // when
    Map<String, Object> result = server.complete("http.post", Map.of());

    // then
    assertEquals("paid", result.get("body"));
    assertEquals(
        List.of("POST", "GET", "GET", "GET"),
        server.requests().stream().map(ScriptedServer.Request::method).toList());
  }

  @Test
  void shouldKeepTheEffectIfTheGetBehindA303ComesTooLate() {
    // given
    server.answer(Answer.redirect(303, "/receipt"));
    server.answer(new Answer(503, Map.of("Retry-After", "600"), new byte[0]));

    // when
    FailTask failed = server.fail("http.post", Map.of());

    // then
    assertEquals("http_5xx effect_unknown", failed.code() + " " + failed.exactCode());
    assertEquals(2, server.requests().size());
  }

  @ParameterizedTest
  @CsvSource({"false, NOT_SENT", "true, ANSWERED"})
  void shouldReportNotSentOnlyIfNoRequestWasWritten(boolean redirected, Delivery expected) {
    // given
    String closed;
    try (ScriptedServer gone = new ScriptedServer()) {
      closed = gone.url();
    }
    server.answer(Answer.redirect(307, closed));

    // when
    FailTask failed = server.fail("http.post", Map.of("url", redirected ? server.url() : closed));

    // then
    assertEquals("connect_failed " + expected, failed.code() + " " + failed.delivery());
  }

  @ParameterizedTest
  @CsvSource({"Zoe, Zoe, false", "Zoë, Zo?, true"})
  void shouldWarnOfAKeyThatTheServerGetsChanged(String key, String sent, boolean warns) {
    // given
    String input = "{\"url\":\"" + server.url() + "\"}";
    var task = HttpTasks.of("http.post", input, 1, Duration.ofMinutes(1), null, key);
    AttemptLog log = new AttemptLog();

    // when
    Command report = Objects.requireNonNull(ScriptedServer.RUNNER.begin(task, log)).rest().get();

    // then
    assertInstanceOf(CompleteTask.class, report);
    assertEquals(sent, server.last().headers().getFirst("Idempotency-Key"));
    assertEquals(warns, log.written() > 0);
  }

  @Test
  void shouldHideTheLoginInAnAcceptedErrorPageOfTheProxy() {
    // given
    NodeConfig config =
        ConfigLoader.with(
            Map.of(
                "proxy.url",
                server.url(),
                "proxy.user",
                "shop",
                "proxy.password",
                "pass",
                "proxy.except",
                "other.test"));
    server.answer(Answer.of(503, "Gerät: " + config.proxy().login()));

    // when
    Command report =
        HttpTasks.runner(TaskRegistry.load(config))
            .run(server.task("http.get", Map.of("ok", List.of(503))));

    // then
    assertEquals(config.proxy().login(), server.last().headers().getFirst("Proxy-Authorization"));
    String result = new String(assertInstanceOf(CompleteTask.class, report).result(), UTF_8);
    assertTrue(result.contains("Gerät: Basic ***"), result);
  }

  @Test
  void shouldUndoARequestWhoseResultCannotBeReached() {
    // given
    try (ScriptedServer gone = new ScriptedServer()) {
      server.answer(Answer.redirect(303, gone.url()));
    }

    String input = "{\"url\":\"" + server.url() + "\"}";

    // when
    Command report =
        ScriptedServer.RUNNER.run(HttpTasks.of("http.post", input, 1, Duration.ofSeconds(4)));

    // then
    FailTask failed = assertInstanceOf(FailTask.class, report);
    assertEquals(Delivery.ANSWERED, failed.delivery());
    assertEquals("connect_failed effect_unknown", failed.code() + " " + failed.exactCode());
    assertTrue(failed.message().contains("accepted the request"), failed::message);
  }

  @Test
  void shouldShowNeitherQueryNorPasswordInErrors() {
    // given
    String url = server.url().replace("://", "://me:SECRET@") + "x?token=SECRET";
    Map<String, Object> input = Map.of("url", url, "query", Map.of("key", "SECRET"));
    server.answer(Answer.of(503, "cannot POST /x?token=SECRET&key=SECRET"));
    server.answer(Answer.redirect(301, "/y?token=SECRET"));
    server.answer(Answer.of(304, ""));
    server.answer(Answer.of(200, "x".repeat(2 << 20)));
    List<FailTask> failures = new ArrayList<>();

    // when
    for (int i = 0; i < 4; i++) {
      failures.add(server.fail("http.post", input));
    }
    failures.add(server.fail("http.get", Map.of("headers", Map.of("Key", "SECRET\n"))));
    failures.add(server.fail("http.get", Map.of("url", "htp://h/?token=SECRET")));
    failures.add(server.fail("http.get", Map.of("url", "htp://me:SECRET?/@h/")));
    server.close();
    failures.add(server.fail("http.get", input));

    // then
    failures.forEach(failed -> assertFalse(failed.message().contains("SECRET"), failed::message));
    assertEquals(server.url() + "x answered 503: cannot POST /x", failures.getFirst().message());
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 302, 303})
  void shouldNotCountAnEventAsDeliveredAfterARedirect(int status) {
    // given
    server.answer(Answer.redirect(status, "/login"));

    // when
    Command report = deliver();

    // then
    assertEquals("http_3xx", assertInstanceOf(FailTask.class, report).code());
    assertEquals(1, server.requests().size());
  }

  @Test
  void shouldRepeatAnEventOnlyForTheSameServer() {
    try (ScriptedServer other = new ScriptedServer()) {
      // given
      server.answer(Answer.redirect(307, other.url()));
      server.answer(Answer.redirect(308, "/moved"));
      server.answer(new Answer(200, Map.of("Content-Encoding", "br"), new byte[1]));

      // then
      assertInstanceOf(FailTask.class, deliver());
      assertEquals(List.of(), other.requests());
      assertInstanceOf(CompleteTask.class, deliver());
      assertEquals("POST /moved", server.last().method() + " " + server.last().target());
    }
  }

  private Command deliver() {
    return ScriptedServer.RUNNER.deliver(server.task("http.post", Map.of("body", "event")));
  }
}
