package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests and the table of outcomes show the signals that nothing uses. */
final class UnusedSignalStoriesTest {

  private static final String RULES =
      """
      message News match type is present { type: string  id: string }
      rule filed { on News  when type == "filed"  run claim { id: id } }
      rule report { on News  when type == "report"  signal claim.report { n: 1 } with { key: id } }
      rule gone { on News  when type == "gone"  signal claim.gone with { key: id } }
      rule beat { on News  when type == "beat"  signal claim.gone with { key: id, keep: 1d, drop: true } }
      rule off { on News  when type == "off"  cancel claim with { key: id } }
      rule quiet { on News  when type == "quiet"  cancel claim with { key: id, drop: true } }
      """;

  private static final String CLAIM =
      """
      workflow claim {
        input { id: string }
        key input.id with { once: 365d }
        steps {
          wait visit: signal("report", "gone") with { timeout: 21d } on timeout { finish expired: {} }
          if visit.signal == "gone" { finish ended: {} }
          wait review: approval("decided") with { timeout: 10d, roles: ["lead"] }
          task pay: bank.pay
        }
      }
      """;

  private static final String AT_ANY_STEP =
      """
      workflow claim {
        input { id: string }
        key input.id with { once: 365d }
        steps {
          wait end: signal("gone") with { ends_with_steps: true } while {
            wait visit: signal("report") with { timeout: 21d }
            wait review: approval("decided") with { timeout: 10d, roles: ["lead"] }
          }
          if end.signal is present { finish ended: {} }
          task pay: bank.pay
        }
      }
      """;

  private static final String PAID =
      """
      test "paid" {
        given { type: "filed", id: "c" }
        after 7d given { type: "report", id: "c" }
        %s
        mock decided => {} with { takes: 3d }  mock bank.pay => {}
        expect workflow claim completed
      }
      """;

  private static final String WITHDRAWN =
      """
      test "withdrawn" {
        given { type: "filed", id: "other" }
        after 1d given { type: "gone", id: "other" }
        expect workflow claim completed
      }
      """;

  private final Console console = new Console();
  private String rules = RULES;
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          after 1d given { type: "gone", id: "c" }    | signal claim.gone
          after 1d given signal claim.gone            | signal claim.gone
          after 9d given { type: "report", id: "c" }  | signal claim.report
          after 1d given { type: "report", id: "d" }  | signal claim.report
          after 9d given { type: "off", id: "c" }     | cancel claim
          """)
  void shouldFailUntilATestExpectsItsLoss(String given, String action) throws IOException {
    // given
    String expectation = "expect " + action + " with { unused: true }";

    // when
    int code = run("", CLAIM + PAID.formatted(given));

    // then
    assertEquals(1, code, this::printed);
    assertTrue(printed().contains(action + " was not used"), this::printed);
    assertTrue(printed().contains(expectation), this::printed);
    assertEquals(0, run("", CLAIM + PAID.formatted(given + "\n" + expectation)), this::printed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | 1d | beat   |
          0 | 9d | beat   |
          0 | 9d | quiet  |
          1 | 9d | beat   | expect signal claim.gone with { unused: true }
          1 | 9d | report | expect signal claim.report
          0 | 9d | report | expect signal claim.report { n: 1 } with { key: "c", unused: true }
          1 | 9d | report | expect signal claim.report { n: 2 } with { unused: true }
          1 | 9d | report | expect signal claim.report with { key: "d", unused: true }
          1 | 9d | report | expect cancel claim with { unused: true }
          """)
  void shouldAllowOnlyDroppedAndExpectedLosses(
      int expected, String pause, String type, String expectation) throws IOException {
    String clauses =
        "after %s given { type: \"%s\", id: \"c\" } %s"
            .formatted(pause, type, expectation == null ? "" : expectation);

    assertEquals(expected, run("", CLAIM + PAID.formatted(clauses)), this::printed);
  }

  @Test
  void shouldPlayTheSignalOfAnotherTestAtALaterWait() throws IOException {
    // when
    List<String> rows = rows(CLAIM + PAID.formatted("") + WITHDRAWN);

    // then
    String paid = "claim | completed | received: report, decided | in effect: pay | ";
    assertTrue(rows.contains(paid + "not used: gone"), rows::toString);
    assertTrue(rows.contains(paid + "not used after the end: gone, report"), rows::toString);
    assertFalse(
        rows.stream().anyMatch(it -> it.matches(".*by a client.*not used.*")), rows::toString);
  }

  @Test
  void shouldPlayASignalThatNoTestSends() throws IOException {
    // given
    rules = RULES.replace(", keep: 1d, drop: true", "");

    // when
    int code = run("--explore --disturbances 1", CLAIM + PAID.formatted(""));

    // then
    assertEquals(0, code, this::printed);
    assertTrue(printed().contains("in effect: pay | not used: gone"), this::printed);
  }

  @Test
  void shouldPlayASignalBeforeTheStart() throws IOException {
    // given
    rules = RULES.replace("keep: 1d, ", "");
    String reused = CLAIM.replace("once: 365d", "on_running: \"skip\"");

    // when
    List<String> rows = rows(reused + PAID.formatted(""));

    // then
    assertTrue(
        rows.contains("claim | completed | at expired | in effect: nothing | not used: report"),
        rows::toString);
  }

  @Test
  void shouldUseASignalAtEachStepInsideWhile() throws IOException {
    // when
    List<String> rows = rows(AT_ANY_STEP + PAID.formatted("") + WITHDRAWN);

    // then
    assertTrue(
        rows.contains("claim | completed | at ended | received: gone, report | in effect: nothing"),
        rows::toString);
    assertFalse(rows.stream().anyMatch(it -> it.contains("pay | not used: gone")), rows::toString);
  }

  @Test
  void shouldPrintAPassingTestForARowWithALoss() throws IOException {
    // given
    String row = "claim|completed|received:report,decided|ineffect:pay|notused:gone";
    assertEquals(0, run("--row " + row, CLAIM + PAID.formatted("") + WITHDRAWN), this::printed);
    String test = console.out().substring(console.out().indexOf("test \""));

    // when
    int code = run("", CLAIM + test);

    // then
    assertEquals(0, code, this::printed);
    assertTrue(test.contains("expect signal claim.gone with { unused: true }"), test);
  }

  private List<String> rows(String source) throws IOException {
    Path table = folder.resolve("outcomes.txt");
    assertEquals(0, run("--update --outcomes " + table, source), this::printed);
    return Files.readAllLines(table).stream().filter(it -> it.startsWith("claim")).toList();
  }

  private int run(String options, String source) throws IOException {
    Path file = Files.writeString(folder.resolve("a.distric"), rules + source);
    return console.run(("test -f " + file + " " + options).strip());
  }

  private String printed() {
    return console.out() + console.err();
  }
}
