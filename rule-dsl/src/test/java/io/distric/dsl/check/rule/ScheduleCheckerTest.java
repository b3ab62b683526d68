package io.distric.dsl.check.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ScheduleCheckerTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 9 */14 * *    | day of the month is 1, 15 or 29   | 0 9 1,15,29 * *
          0 9 1-31/14 * * | day of the month is 1, 15 or 29   | 0 9 1-29/14 * *
          0 9 */2 * *     | 27, 29 or 31                      | 0 9 1-31/2 * *
          0 9 * * 5/2     | day of the week is Friday or Sunday | 0 9 * * 5,7
          0 9 * * fri-fri/2 | day of the week is Friday       | 0 9 * * FRI
          */7 * * * *     | 42, 49 or 56                      | 0-56/7 * * * *
          */90 * * * *    | minute is 0                       | */60 * * * *
          30/15 * * * *   | minute is 30 or 45                | 5/15 * * * *
          0 */5 * * *     | hour is 0, 5, 10, 15 or 20        | 0 1/3 * * *
          0 0 1 */5 *     | January, June or November         | 0 0 1 jan/3 *
          * 9 * * *       | 60 times                          | */1 9 * * *
          * */2 * * *     | 60 times                          | * 9-17/1 * * 1-5/2
          0 6 31 feb *    | never runs                        | 0 6 L feb *
          """)
  void shouldNameTheTimesOfAMisleadingExpression(String wrong, String times, String right) {
    String schedule = "schedule s \"%s\" run w";

    List<Diagnostic> found = language(schedule.formatted(wrong));

    assertEquals("R329", codes(found));
    assertTrue(found.getFirst().message().contains(times), found::toString);
    assertEquals("", codes(language(schedule.formatted(right))));
    assertEquals("", codes(language("// intended: R329\n" + schedule.formatted(wrong))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "0 2 * * *" run w { at: day }                         | R862
          "0 2 * * *" run w { at: planned_at }                  | R862
          "0 2 * * *" run w { at: date(now()) }                 | R862
          "0 2 * * *" run w { at: day } with { missed: "each" } | ''
          "0 2 * * *" run w { at: day } with { missed: "once" } | ''
          "0 2 * * *" run w { at: schedule }                    | ''
          "0 2 * * *" run w { at: dya }                         | R463
          "0 2 1 * mon" run w                                   | R335
          "0 2 1 * mon" run w with { days: "both" }             | ''
          "0 2 31 feb mon" run w with { days: "either" }        | ''
          """)
  void shouldDemandAChoice(String schedule, String expected) {
    assertEquals(expected, codes(language("schedule s " + schedule)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.json", "a.yaml"})
  void shouldTakeTheChoicesInEachFormat(String file) {
    String text =
        """
        {"workflows": [{"id": "w", "tasks": [{"id": "t", "task": "x.y"}]}],
         "schedules": [{"id": "s", "cron": "0 2 1 * 1", "workflow": "w",
           "params": {"at": {"expr": "day"}}%s}]}
        """;

    assertEquals("R335 R862", codes(check(file, text.formatted(""))));
    assertEquals(
        "", codes(check(file, text.formatted(", \"days\": \"either\", \"missed\": \"once\""))));
  }

  private static List<Diagnostic> language(String schedule) {
    return check("a.distric", "workflow w { task t: x.y { all: input } }\n" + schedule);
  }

  private static List<Diagnostic> check(String file, String text) {
    ReadResult read = new SourceReader().read(new SourceText(file, text));
    assertEquals(List.of(), read.diagnostics());
    return Checker.check(read.model(), Sources.of(file)).stream()
        .filter(Mistakes::isMistake)
        .toList();
  }

  private static String codes(List<Diagnostic> found) {
    return found.stream().map(Diagnostic::code).collect(Collectors.joining(" "));
  }
}
