package io.distric.task.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.command.Command;
import io.distric.command.Entry.Delivery;
import io.distric.config.NodeConfig;
import io.distric.task.http.HttpTasks;
import io.distric.task.run.TaskRegistry;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how far the report of a mail says that it got. */
final class MailReportsTest {
  private static final String MAIL =
      """
      {"server": "smtp://127.0.0.1", "from": "shop@example.test", "to": "ann@example.test",
       "subject": "Hello", "text": "Hello"}
      """;

  @ParameterizedTest
  @CsvSource({
    "UNAVAILABLE, false, NOT_SENT",
    "BROKEN, false, NOT_SENT",
    "BROKEN, true, UNKNOWN",
    "DEFERRED, false, NOT_SENT",
    "DEFERRED, true, ANSWERED",
    "REFUSED, false, ANSWERED",
    "LOGIN_FAILED, false, BLOCKED",
    "INSECURE, false, BLOCKED",
    "INSECURE, true, UNKNOWN"
  })
  void shouldCountAMailAsSentWithItsLastLine(
      MailTransport.End end, boolean lastLine, Delivery expected) {
    // given
    TaskRegistry tasks = TaskRegistry.load(NodeConfig.defaults().execute());
    tasks.sendMailWith(
        (_, _, _, commit) -> {
          assertEquals(lastLine, lastLine && commit.getAsBoolean());
          return CompletableFuture.completedFuture(new MailTransport.Result(end, "no"));
        });

    // when
    Command report = HttpTasks.runner(tasks).run(HttpTasks.of("smtp.send", MAIL));

    // then
    assertEquals(expected, assertInstanceOf(Command.FailTask.class, report).delivery());
  }
}
