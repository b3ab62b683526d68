package io.distric.catalog.change.running;

import static io.distric.catalog.change.running.FakeWork.files;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each change is made on Wednesday, 13 January 2027, at 05:00 UTC. */
final class ScheduleGapsTest {

  private static final String BILLING =
      """
      schedule %s "%s" run bill { day: day } with { missed: "each" }
      workflow bill { input { day: string }  %s  steps { task a: core.noop } }
      """;

  private final FakeWork work = new FakeWork();

  @AfterEach
  void close() {
    work.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 7 * * *   | 12T07 | 0 3 * * *    | loses a day
          0 3 * * *   | 13T03 | 0 7 * * *    | runs twice in one day
          0 7 * * 1-5 | 12T07 | 0 3 * * 1-5  | loses a day
          0 7 * * 1   | 11T07 | 0 7 * * 5    | runs twice in one week
          0 7 * * 5   | 08T07 | 0 7 * * 1    | loses a week
          0 7 1 * *   | 01T07 | 0 7 20 * *   | runs twice in one month
          0 7 * * *   | 10T07 | 0 8 * * *    | drops its missed times, from 2027-01-11T07
          0 7 * * *   | 12T07 | 0 9 * * *    | ''
          0 3 * * *   | 13T03 | 0 1 * * *    | ''
          0 7 * * *   | 12T07 | 0 3 * * 1    | ''
          0 7 * * 1   | 11T07 | 0 9 * * 1    | ''
          0 3 * * *   | 13T03 | 0 3,15 * * * | ''
          0 * * * *   | 13T05 | 30 * * * *   | ''
          """)
  void shouldRefuseOnlyTimesThatLoseOrRepeatARun(
      String old, String last, String next, String effect) {
    // given
    run(old, last);

    // when
    List<String> refusals = work.refusals(files(BILLING.formatted("s", next, "")));

    // then
    assertEquals(
        effect.isEmpty() ? List.of() : List.of("schedule 's' " + effect),
        refusals.stream().map(it -> it.substring(0, it.indexOf(':'))).toList());
  }

  @Test
  void shouldCompareARenamedScheduleWithItsPredecessor() {
    // given
    run("0 7 * * *", "12T07");

    // then
    assertEquals(
        List.of(
            "schedule 't' loses a day: its last run was planned for 2027-01-12T07:00:00Z, and the"
                + " next for 2027-01-14T03:00:00Z"),
        work.refusals(files(BILLING.formatted("t", "0 3 * * *", ""))));
    assertEquals(List.of(), work.refusals(files(BILLING.formatted("t", "0 7 * * *", ""))));
  }

  @Test
  void shouldLetOnceStopTheSecondRunOfADay() {
    // given
    String once = "key input.day with { once: 30d }";
    run("0 3 * * *", "13T03");

    // then
    assertEquals(1, work.refusals(files(BILLING.formatted("s", "0 7 * * *", once))).size());
    work.catalog.done(files(BILLING.formatted("s", "0 3 * * *", once)));
    assertEquals(List.of(), work.refusals(files(BILLING.formatted("s", "0 7 * * *", once))));
  }

  private void run(String cron, String last) {
    work.catalog.done(files(BILLING.formatted("s", cron, "")));
    work.lastTime = Instant.parse("2027-01-" + last + ":00:00Z").toEpochMilli();
    work.catalog.now.set(Instant.parse("2027-01-13T05:00:00Z").toEpochMilli());
  }
}
