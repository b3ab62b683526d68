package io.distric.dsl.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.random.Cases;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CronTimesTest {

  private static final String BERLIN = "Europe/Berlin";

  @Test
  void shouldRunOnceOnEachDayThatMatchesEitherField() {
    CronTimes times = new CronTimes("0 0 1,3 * mon", "UTC", true);

    List<Instant> found = times.after(Instant.parse("2027-01-31T12:00:00Z"), 3);

    assertEquals(
        "[2027-02-01T00:00:00Z, 2027-02-03T00:00:00Z, 2027-02-08T00:00:00Z]", found.toString());
  }

  @Test
  void shouldRunFrequentJobsInBothHoursWhenTheClockGoesBack() {
    // given: 3:00 becomes 2:00 at 01:00 UTC
    CronTimes times = new CronTimes("*/5 * * * *", BERLIN);

    // when
    List<Instant> found = times.after(Instant.parse("2026-10-25T00:00:00Z"), 24);

    // then
    for (int i = 0; i < 24; i++) {
      assertEquals(
          Instant.parse("2026-10-25T00:05:00Z").plus(Duration.ofMinutes(5L * i)), found.get(i));
    }
  }

  @ParameterizedTest
  @CsvSource({
    // once, when the clock shows the time for the first time
    "30 2 * * *, 2026-10-24T12:00:00Z, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
    // the clock skips 2:30, so that the job runs at 3:00
    "30 2 * * *, 2026-03-28T12:00:00Z, 2026-03-29T01:00:00Z, 2026-03-30T00:30:00Z",
    // both day fields have to match: weekdays from the 3rd to the 20th
    "0 10 3-20 * 1-5, 2026-10-02T00:00:00Z, 2026-10-05T08:00:00Z, 2026-10-06T08:00:00Z",
    "0 12 L * *, 2028-01-31T12:00:00Z, 2028-02-29T11:00:00Z, 2028-03-31T10:00:00Z",
    "'0 12 15,l * *', 2027-02-01T00:00:00Z, 2027-02-15T11:00:00Z, 2027-02-28T11:00:00Z",
    "0 0 29 feb sun, 2026-01-01T00:00:00Z, 2032-02-28T23:00:00Z, 2060-02-28T23:00:00Z",
    "0 0 1 1 7, 2026-01-01T00:00:00Z, 2033-12-31T23:00:00Z, 2039-12-31T23:00:00Z",
  })
  void shouldFindTheNextTimes(String cron, Instant after, Instant first, Instant second) {
    assertEquals(List.of(first, second), new CronTimes(cron, BERLIN).after(after, 2));
  }

  @Test
  void shouldHaveNoTimesIfTheDateDoesNotExist() {
    assertEquals(Optional.empty(), new CronTimes("0 0 31 feb *", "UTC").after(Instant.EPOCH));
  }

  /** Compares the times with a search that looks at each minute. */
  @Test
  void shouldFindTheSameTimesAsACheckOfEveryMinute() {
    SplittableRandom random = new SplittableRandom(20_261_025);
    String[] minutes = {"*", "*/7", "30", "0,15,45", "5-20/5", "59"};
    String[] hours = {"*", "*/3", "2", "0", "1-3", "23", "0,2,12"};
    String[] zones = {BERLIN, "Australia/Lord_Howe", "America/Sao_Paulo", "Asia/Kolkata", "UTC"};
    // Changes of the clock in Berlin, on Lord Howe (30 minutes) and in Brazil (at midnight).
    String[] starts = {"2026-03-28", "2026-10-24", "2026-04-04", "2026-10-03", "2018-11-03"};
    for (int i = 0; i < Cases.of(30, 300); i++) {
      String cron =
          pick(minutes, random) + " " + pick(hours, random) + (i % 3 == 0 ? " * * 6,0" : " * * *");
      ZoneId zone = ZoneId.of(pick(zones, random));
      Instant start = Instant.parse(pick(starts, random) + "T00:00:00Z");
      Instant end = start.plus(Duration.ofDays(2));

      List<Instant> expected = slow(cron, zone, start, end);
      List<Instant> found = new CronTimes(cron, zone.getId()).after(start, expected.size() + 1);

      String where = cron + " in " + zone + " from " + start;
      assertEquals(expected, found.subList(0, expected.size()), where);
      assertEquals(true, found.getLast().isAfter(end), where);
    }
  }

  private static List<Instant> slow(String cron, ZoneId zone, Instant start, Instant end) {
    boolean frequent = cron.startsWith("*") || cron.split(" ", -1)[1].startsWith("*");
    List<Instant> times = new ArrayList<>();
    for (Instant t = start.plusSeconds(60); !t.isAfter(end); t = t.plusSeconds(60)) {
      ZonedDateTime shown = t.atZone(zone);
      boolean first = shown.withEarlierOffsetAtOverlap().toInstant().equals(t);
      boolean runs = shows(cron, shown.toLocalDateTime()) && (frequent || first);
      ZoneOffsetTransition change = zone.getRules().previousTransition(t.plusSeconds(1));
      if (!frequent && change != null && change.isGap() && change.getInstant().equals(t)) {
        for (LocalDateTime skipped = change.getDateTimeBefore();
            skipped.isBefore(change.getDateTimeAfter());
            skipped = skipped.plusMinutes(1)) {
          runs |= shows(cron, skipped);
        }
      }
      if (runs) {
        times.add(t);
      }
    }
    return times;
  }

  private static boolean shows(String cron, LocalDateTime time) {
    String[] fields = cron.split(" ", -1);
    boolean weekend =
        time.getDayOfWeek() == DayOfWeek.SATURDAY || time.getDayOfWeek() == DayOfWeek.SUNDAY;
    return matches(fields[0], time.getMinute())
        && matches(fields[1], time.getHour())
        && (fields[4].equals("*") || weekend);
  }

  private static boolean matches(String field, int number) {
    for (String part : field.split(",", -1)) {
      int slash = part.indexOf('/');
      int step = slash < 0 ? 1 : Integer.parseInt(part.substring(slash + 1));
      String range = slash < 0 ? part : part.substring(0, slash);
      String[] ends = range.equals("*") ? new String[] {"0", "59"} : range.split("-", -1);
      int low = Integer.parseInt(ends[0]);
      int high = Integer.parseInt(ends[ends.length - 1]);
      if (number >= low && number <= high && (number - low) % step == 0) {
        return true;
      }
    }
    return false;
  }

  private static String pick(String[] texts, SplittableRandom random) {
    return texts[random.nextInt(texts.length)];
  }
}
