package io.distric.task.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.command.Entry.Delivery;
import io.distric.protocol.Assignment;
import io.distric.protocol.TaskReferences;
import io.distric.task.PlainJson;
import io.distric.task.http.ScriptedServer.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what an attempt reports if it gets no access token. */
final class TokenFailuresTest {

  @AutoClose private final ScriptedServer api = new ScriptedServer();
  @AutoClose private final ScriptedServer login = new ScriptedServer();

  @ParameterizedTest
  @CsvSource({"503, NOT_SENT", "500, NOT_SENT", "429, NOT_SENT", "401, BLOCKED", "400, BLOCKED"})
  void shouldTellATemporaryErrorFromARefusedLogin(int status, Delivery expected) {
    // given
    login.answer(new Answer(status, Map.of("Retry-After", "7"), new byte[0]));

    // when
    FailTask failed = assertInstanceOf(FailTask.class, pay(login.url(), Duration.ofMinutes(1)));

    // then
    assertEquals("auth_failed " + expected, failed.exactCode() + " " + failed.delivery());
    assertEquals(7000, failed.retryAfterMillis());
    assertEquals(List.of(), api.requests());
  }

  @Test
  void shouldReportASilentTokenServerAsNotSent() throws IOException {
    // given
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {

      // when
      Command report = pay("http://127.0.0.1:" + silent.getLocalPort(), Duration.ofSeconds(1));

      // then
      FailTask failed = assertInstanceOf(FailTask.class, report);
      assertEquals("auth_failed NOT_SENT", failed.exactCode() + " " + failed.delivery());
    }
  }

  @ParameterizedTest
  @CsvSource({"503, NOT_RESENT", "401, ANSWERED"})
  void shouldNotReportNotSentAfterARequestWithARevokedToken(int status, Delivery expected) {
    // given
    byte[] token = PlainJson.write(Map.of("access_token", "first-token"));
    login.answer(new Answer(200, Map.of("Content-Type", "application/json"), token));
    assertInstanceOf(CompleteTask.class, pay(login.url(), Duration.ofMinutes(1)));
    api.answer(Answer.of(401, ""));
    login.answer(Answer.of(status, ""));

    // when
    FailTask failed = assertInstanceOf(FailTask.class, pay(login.url(), Duration.ofMinutes(1)));

    // then
    assertEquals("auth_failed " + expected, failed.exactCode() + " " + failed.delivery());
  }

  private Command pay(String tokenUrl, Duration timeout) {
    Map<String, String> auth =
        Map.of("type", "oauth2", "token_url", tokenUrl, "client_id", "a", "client_secret", "b");
    byte[] settings = PlainJson.write(Map.of("url", api.url(), "auth", auth));
    Assignment task = HttpTasks.of("http.post", "{\"path\":\"/pay\"}", 1, timeout);
    var connection = new TaskReferences.Connection("bank", settings, List.of());
    return ScriptedServer.RUNNER.run(
        task.with(task.deadline(), task.input(), new TaskReferences(List.of(), connection)));
  }
}
