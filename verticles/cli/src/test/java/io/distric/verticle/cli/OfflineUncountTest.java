package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the action {@code uncount} in the commands that need no node. */
final class OfflineUncountTest {

  private static final String RULES =
      """
      window daily { key card  over day  sum spent: amount }
      rule limit { priority 2  when daily.spent > 100  reply { ok: false }  uncount daily }
      rule twice { priority 1  when daily.spent > 100  set seen = true  uncount daily  stop }
      rule trial { shadow true  uncount daily }
      rule allow { reply { ok: true } }
      """;
  private static final String PAYMENTS =
      """
      {"card": 1, "amount": 60, "at": "2026-01-15T12:00:00Z"}
      {"card": 1, "amount": 50, "at": "2026-01-15T12:01:00Z"}
      {"card": 1, "amount": 40, "at": "2026-01-15T12:02:00Z"}
      """;

  private final Console console = new Console();
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"distric", "yaml", "json"})
  void shouldUncountOnceInEachForm(String form) throws IOException {
    // given
    Console converter = new Console();
    assertEquals(
        0,
        converter.run(
            "convert --to " + form.replace("distric", "dsl") + " " + write("a.distric", RULES)),
        converter::err);
    String rules = write("b." + form, converter.out());

    // when
    int code =
        console.run("eval -o json --time-field at -f " + rules + " -m " + write("m", PAYMENTS));

    // then
    assertEquals(0, code, console::err);
    List<JsonObject> lines = console.out().lines().map(JsonObject::new).toList();
    assertEquals(
        List.of(60, 110, 100),
        lines.stream()
            .map(it -> it.getJsonObject("windows").getJsonObject("daily").getInteger("spent"))
            .toList());
    assertEquals(List.of("daily"), lines.get(1).getJsonArray("uncounts").getList());
  }

  @Test
  void shouldExplainWithoutTheEarlierMessagesThatWereUncounted() throws IOException {
    // when
    console.run(
        "explain --time-field at -f %s --earlier %s -m %s"
            .formatted(
                write("a.distric", RULES),
                write("m", PAYMENTS),
                write("m.json", PAYMENTS.lines().toList().getLast())));

    // then
    assertTrue(console.out().contains("(daily.spent is 140); uncounts daily"), console::out);
  }

  @Test
  void shouldReplayWhatUncountChanges() throws IOException {
    // when
    console.run(
        "replay -o json --time-field at -m %s -f %s --against %s"
            .formatted(
                write("m", PAYMENTS),
                write("a.distric", RULES),
                write("b.distric", RULES.replace("uncount daily", ""))));

    // then
    assertEquals(1, new JsonObject(console.out()).getInteger("changed"), console::out);
    assertTrue(console.out().contains("uncount different messages in window"), console::out);
  }

  @ParameterizedTest
  @CsvSource({
    "min low: n, uncount w, R276",
    "max top: n, uncount w, R276",
    "distinct kinds: n, uncount w, R276",
    "previous last: n, uncount w, R276",
    "sum all: n, uncount other, R275",
    "on A, on B  uncount w, R275"
  })
  void shouldRefuseWhatCannotBeTakenBack(String setting, String clauses, String code)
      throws IOException {
    // given
    String rules =
        """
        schema A match n == 1 { n: decimal }
        schema B match n == 2 { n: decimal }
        window w { over 1h  %s }
        rule r { %s }
        """
            .formatted(setting, clauses);

    // when
    int exit = console.run("check -f " + write("a.distric", rules));

    // then
    assertEquals(1, exit);
    assertTrue((console.out() + console.err()).contains("error " + code), console::err);
  }

  @Test
  void shouldKeepTheWordValidAsAName() throws IOException {
    String rules =
        "window uncount { over 1h }\n"
            + "rule uncount { when uncount.count > msg.uncount  uncount uncount }";
    assertEquals(0, console.run("check -f " + write("a.distric", rules)), console::err);
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }
}
