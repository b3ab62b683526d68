package io.distric.task.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests paging from a secret address. Each task runs on a new worker. */
final class SealedLinksTest {
  private static final String KEY = "a1b2c3d4e5f6";

  @AutoClose private final ScriptedServer server = new ScriptedServer();
  @TempDir private Path dir;
  private String hosts = "";

  @BeforeEach
  void writeSecret() throws IOException {
    Files.writeString(dir.resolve("feed"), server.url() + "feeds/" + KEY + "/page1");
  }

  @ParameterizedTest
  @CsvSource({
    "page2, page3, '', /page3",
    "?page=2, ?page=3, '', /page1?page=3",
    "page2, page3?a=1, &b=2, /page3?a=1&b=2",
    "page2, page3, &/../../other, /page3?/../../other"
  })
  void shouldFollowLinksWithoutShowingTheSecret(
      String second, String third, String added, String target) throws IOException {
    // given
    String link = next(get(next(first(second)), third));

    // when
    Command report = get(link + added, "");

    // then
    assertInstanceOf(CompleteTask.class, report, report::toString);
    assertEquals("/feeds/" + KEY + target, server.last().target());
  }

  @Test
  void shouldAddAQueryToOneThatIsHidden() throws IOException {
    // given
    Files.writeString(dir.resolve("key"), KEY);
    String start = server.url() + "feed?key=";
    var parts = List.of(new SecretText.Part(start, false), new SecretText.Part("key", true));
    var references = new TaskReferences(List.of(new SecretText("/url", parts)), null);
    String link = next(run(start + "***", references, "/page2?key=" + KEY));

    // when
    Command report = get(link + "?limit=5", "");

    // then
    assertInstanceOf(CompleteTask.class, report, report::toString);
    assertEquals("/page2?key=" + KEY + "&limit=5", server.last().target());
  }

  @Test
  void shouldGiveEqualLinksTheSameText() throws IOException {
    assertEquals(next(first("page2")), next(first("page2")));
  }

  @Test
  void shouldHideTheSecretInTheErrorOfALaterPage() throws IOException {
    // given
    String link = next(first("page2"));
    server.answer(Answer.of(404, "no /feeds/" + KEY + "/page2"));

    // when
    FailTask failed = assertInstanceOf(FailTask.class, get(link, ""));

    // then
    assertEquals("http_4xx", failed.code());
    assertFalse(failed.toString().contains(KEY), failed::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "$, /../other, bad_input",
    "$, AAAA, secret_missing",
    ":feed:, :other:, secret_missing",
    "feed:.*, feed:A, secret_missing"
  })
  void shouldSendNothingForAChangedLink(String part, String replacement, String code)
      throws IOException {
    // given
    String link = next(first("page2")).replaceFirst(part, replacement);

    // when
    FailTask failed = assertInstanceOf(FailTask.class, get(link, ""));

    // then
    assertEquals(code + " BLOCKED", failed.code() + " " + failed.delivery());
    assertEquals(1, server.requests().size());
  }

  @Test
  void shouldSendNothingAfterTheSecretHasChanged() throws IOException {
    // given
    String link = next(first("page2"));
    Files.writeString(dir.resolve("feed"), server.url() + "feeds/another-key/page1");

    // when
    FailTask failed = assertInstanceOf(FailTask.class, get(link, ""));

    // then
    assertEquals("secret_missing", failed.code());
    assertEquals(1, server.requests().size());
  }

  @Test
  void shouldObeyTheHostsOfTheSecret() throws IOException {
    // given
    String link = next(first("page2"));
    hosts = "feed=feeds.test";

    // when
    FailTask failed = assertInstanceOf(FailTask.class, get(link, ""));

    // then
    assertEquals("forbidden", failed.code());
    assertFalse(failed.message().contains("127.0.0.1"), failed::message);
    assertEquals(1, server.requests().size());
  }

  private Command first(String next) {
    SecretText url = new SecretText("/url", List.of(new SecretText.Part("feed", true)));
    return run("***", new TaskReferences(List.of(url), null), next);
  }

  private Command get(String url, String next) {
    return run(url, TaskReferences.NONE, next);
  }

  private Command run(String url, TaskReferences references, String next) {
    if (!next.isEmpty()) {
      server.answer(new Answer(200, Map.of("Link", "<" + next + ">; rel=next"), new byte[0]));
    }
    var config = ConfigLoader.with(Map.of("secrets.dir", dir.toString(), "secrets.hosts", hosts));
    Assignment task = HttpTasks.of("http.get", "{}");
    return HttpTasks.runner(TaskRegistry.load(config))
        .run(task.with(task.deadline(), PlainJson.write(Map.of("url", url)), references));
  }

  private static String next(Command report) throws IOException {
    byte[] result = assertInstanceOf(CompleteTask.class, report, report::toString).result();
    assertFalse(new String(result, UTF_8).contains(KEY));
    return String.valueOf(((Map<?, ?>) PlainJson.readObject(result).get("links")).get("next"));
  }
}
