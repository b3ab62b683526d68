package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.source.DiagnosticCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CheckCommandTest {

  private final Console console = new Console();
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"--strict", "--pedantic"})
  void shouldFailForWarningsOnlyIfStrict(String option) throws IOException {
    // given
    Path rules = write("rule early { run later }");

    // when
    int lenient = console.run("check -f " + rules);
    String warned = console.err();
    int strict = console.run("check " + option + " -f " + rules);

    // then
    assertEquals(0, lenient);
    assertTrue(warned.contains("warning R309"), warned);
    assertEquals(1, strict);
    assertTrue(console.out().strip().endsWith("0 errors, 1 warning"), console.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "lint", "test"})
  void shouldRefuseAMistakeAndFindTheNextOnes(String command) throws IOException {
    // given
    Path rules =
        write(
            """
            rule renewed { when zip == 01234 and since > 2026-01-31  run reveiw }
            workflow review { task a: core.noop }
            """);

    // when
    int code = console.run(command + " -f " + rules);

    // then
    assertEquals(1, code);
    assertTrue(console.err().contains("error R212: 01234 is read as"), console.err());
    assertTrue(console.err().contains("write @2026-01-31"), console.err());
    assertTrue(console.err().contains("error R302"), console.err());
  }

  @Test
  void shouldSuggestCarryWithoutFailingLint() throws IOException {
    // given
    Path rules =
        write(
            """
            rule opened { when kind == "loan"  run loan { balance: 5 } }
            workflow loan {
              repeat r: until book.result.balance <= 0 with { every: 1s, max: 9 } {
                task book: core.echo { balance: (r.result.book.balance ?? input.balance) - 1 }
              }
            }
            """);

    // when
    int code = console.run("lint -f " + rules);

    // then
    assertEquals(0, code, console.out());
    assertTrue(
        console
            .out()
            .contains("carry balance: input.balance then book.result.balance, and read r.balance"),
        console.out());
    assertEquals(0, console.run("check --pedantic -f " + rules));
  }

  @Test
  void shouldRefuseADeclarationThatANodeWouldNotStore() throws IOException {
    // given
    Path rules = write("const LONG = '" + "x".repeat(3 << 20) + "'");

    // when
    int code = console.run("check -f " + rules);

    // then
    assertEquals(1, code);
    assertTrue(
        console.err().contains("R505: constant 'LONG' has 3145730 characters"), console.err());
  }

  @Test
  void shouldCountTheWarningsOfCheckInTheSummaryOfLint() throws IOException {
    // when
    console.run("lint -f " + write("rule early { run later }"));

    // then
    assertEquals("1 warnings of distric check, and 0 other findings", console.out().strip());
  }

  @Test
  void shouldReportInvalidTasks() throws IOException {
    // given
    Path rules =
        write(
            """
            workflow w {
              task a: http.pst { url: "http://localhost/" }
              task b: http.get { ulr: "http://localhost/" }
              task c: core.sleep { duration: "soon" }
              task d: shop.order { duration: "soon" }
              task e: core.sleep { duration: 2s }
              task f: core.sleep { duration: 1h30m }
            }
            """);

    // when
    int code = console.run("check -f " + rules);

    // then
    String output = console.err();
    assertEquals(1, code, output);
    assertTrue(output.contains("no task type 'http.pst' is known"), output);
    assertTrue(output.contains("did you mean http.post?"), output);
    assertTrue(output.contains("http.get has no parameter 'ulr'"), output);
    assertTrue(output.contains("http.get needs the parameter 'url'"), output);
    assertTrue(output.contains("but is 'soon'"), output);
    assertEquals(1, output.lines().filter(line -> line.contains(": warning R504")).count(), output);
    assertEquals(3, output.lines().filter(line -> line.contains(": error R503")).count(), output);
  }

  @Test
  void shouldExplainEveryDiagnosticCode() {
    for (DiagnosticCode code : DiagnosticCode.values()) {
      // when
      int exit = console.run("help " + code.code());

      // then
      assertEquals(0, exit, code.code());
      assertFalse(console.out().isBlank(), code.code());
    }
  }

  @Test
  void shouldNotWarnAboutTheExamples() {
    assertEquals(0, console.run("check --pedantic -f ../../examples/payments"), console.err());
    assertEquals(0, console.run("check --pedantic -f ../../examples/scoring"), console.err());
  }

  private Path write(String rules) throws IOException {
    return Files.writeString(folder.resolve("rules.distric"), rules);
  }
}
