package io.distric.verticle.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DevCommandTest {

  @TempDir private Path dir;

  @Test
  void shouldRefuseATestClockInTheDefaultFolder() {
    // given
    Console console = new Console();

    // when
    int code = console.run("dev --test-clock");

    // then
    assertEquals(ExitCode.USAGE, code, console::err);
    assertTrue(console.err().contains("--test-clock needs --data"), console::err);
  }

  @Test
  void shouldSuggestAMessageThatMatchesTheRulesOfInit() throws IOException {
    // given
    Console console = new Console();
    Path rules = dir.resolve("rules");
    assertEquals(0, console.run("init " + rules), console::err);

    // when
    Path message = Files.writeString(dir.resolve("m.json"), DevCommand.example(rules.toString()));

    // then
    assertEquals(0, console.run("eval -f " + rules + " --message " + message), console::err);
    assertTrue(console.out().contains("large_order"), console::out);
  }

  @Test
  void shouldOtherwiseSuggestTheMessageOfTheReadme() throws IOException {
    String readme = Files.readString(Path.of("../../README.md"));
    assertTrue(readme.contains(DevCommand.example("")));
    assertTrue(readme.contains(DevCommand.example(dir.toString())));
  }
}
