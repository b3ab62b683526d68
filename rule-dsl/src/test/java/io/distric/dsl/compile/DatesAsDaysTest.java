package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.meaning.DateReading;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the date functions of the matcher and of the interpreter with {@code java.time}. */
final class DatesAsDaysTest {

  private static final LocalDate HOLIDAY = LocalDate.parse("2027-03-08");

  private static final Model RULE =
      read(
          """
          table free key day rows [{ day: "2027-03-08" }]
          rule r {
            when join([
              date(at, zone), text(weekday(at, zone)), text(hour(at, zone)), text(minute(at, zone)),
              text(add_days(at, n, zone)), text(add_months(at, n, zone)),
              map([at], it => text(add_working_days(it, n, zone, free[*].day)))[0]
            ], " ") == expected
            emit "same"
          }
          """);

  private final Both current = new Both(RULE);

  @Test
  void shouldReadADateAsThatDayInEachZone() throws MalformedMessage {
    for (ZoneId zone : zones()) {
      for (LocalDate day : days(zone)) {
        Instant midnight = day.atStartOfDay(ZoneOffset.UTC).toInstant();
        ZonedDateTime instant = midnight.atZone(zone);
        boolean isBehindUtc = instant.getOffset().getTotalSeconds() < 0;
        ZonedDateTime asDay = isBehindUtc ? ZonedDateTime.of(day, LocalTime.MIN, zone) : instant;
        assertEquals(day, asDay.toLocalDate());
        int n = day.getDayOfMonth() % 5 - 2;

        current.expect(day.toString(), n, asDay);
        current.expect(midnight.toString(), n, instant);
        inUtc(() -> current.expect(day.toString(), n, instant));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          date(add_working_days("2027-03-05", 1, NY), NY)  | 2027-03-08           | 2027-03-05
          date(add_months("2027-03-01", 1, NY), NY)        | 2027-04-01           | 2027-03-28
          date(date("2027-03-05T12:00:00Z", NY), NY)       | 2027-03-05           | 2027-03-04
          date(DAY, NY)                                    | 2027-03-05           | 2027-03-03
          date(timestamp("2027-03-05"), NY)                | 2027-03-04           | 2027-03-04
          date("2027-03-05 00:00", NY)                     | 2027-03-04           | 2027-03-04
          text(add_days("2027-03-05", 1, "Europe/Berlin")) | 2027-03-06T00:00:00Z | 2027-03-06T00:00:00Z
          date("2027-02-30", NY) ?? "missing"              | missing              | missing
          weekday("2027-03-05", "T00:00+01:00")            | 2027-03-05T00:00+01:00 | 2027-03-05T00:00+01:00
          """)
  void shouldChangeOnlyWrongDays(String expression, String today, String before)
      throws MalformedMessage {
    // given
    Model model =
        read(
            """
            const NY = "America/New_York"
            const DAY = date("2027-03-05", NY)
            macro weekday(a, b) = a + b
            rule r { when (%s) == expected  emit "same" }
            """
                .formatted(expression));

    // when, then
    new Both(model).expect("{\"expected\":\"%s\"}".formatted(today));
    inUtc(() -> new Both(model).expect("{\"expected\":\"%s\"}".formatted(before)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          add_days(@2027-03-05, 1, zone)            | R825
          weekday(DAY, "America/New_York")          | R825
          date(today(), "Europe/Berlin")            | R825
          date(today(), "UTC")                      |
          date(today())                             |
          date("2027-03-05", zone)                  |
          date(@2027-03-05T10:00:00Z, zone)         |
          add_working_days(now(), 1, zone, [DAY])   |
          t[*].nmae                                 | R826
          t[*].name                                 |
          """)
  void shouldWarnOfAUtcDayInAZoneAndOfAnUnknownColumn(String expression, String code) {
    Model model =
        read(
            """
            const DAY = @2027-03-05
            table t key id rows [{ id: 1, name: "a" }]
            rule r { reply { v: %s } }
            """
                .formatted(expression));

    assertEquals(code == null ? List.of() : List.of(code), codes(model));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          key id           | join(t[*].name, "") == "ba"
          key id           | t[*].name == "a" and t[*].name == "b"
          key id           | length(t[*]) == 3 and t[2].name == "b"
          key id           | count(t[*], row => row.id > 1) == 2
          key id, kind     | sum(t[*].id) == 6
          key id by prefix | sum(t[*].id) == 6 and t["25"].name == "b"
          key id           | length(MAP[*].name) == 0
          """)
  void shouldListAColumnInTheOrderOfTheRows(String key, String condition) throws MalformedMessage {
    Model model =
        read(
            """
            const MAP = { x: { name: "a" } }
            table t %s rows [
              { id: 2, kind: 1, name: "b" }, { id: 3, kind: 1 }, { id: 1, kind: 1, name: "a" }]
            rule r { when %s  emit "same" }
            """
                .formatted(key, condition));

    new Both(model).expect("{}");
  }

  private static List<ZoneId> zones() {
    return Stream.concat(
            new TreeSet<>(ZoneId.getAvailableZoneIds()).stream(),
            Stream.of("-18:00", "-00:01", "+18:00"))
        .map(ZoneId::of)
        .toList();
  }

  /** Returns ordinary days, and those around two changes of the clocks, some of them at 0:00. */
  private static Set<LocalDate> days(ZoneId zone) {
    Set<LocalDate> days = new TreeSet<>();
    Stream.of("2027-03-01", "2027-03-05", "2028-01-28").map(LocalDate::parse).forEach(days::add);
    Instant after = Instant.parse("2018-01-01T00:00:00Z");
    for (int i = 0; i < 2; i++) {
      ZoneOffsetTransition change = zone.getRules().nextTransition(after);
      if (change != null) {
        after = change.getInstant();
        LocalDate day = change.getDateTimeAfter().toLocalDate();
        day.minusDays(1).datesUntil(day.plusDays(2)).forEach(days::add);
      }
    }
    return days;
  }

  private static LocalDate workingDay(LocalDate from, int n) {
    return n == 0
        ? from
        : Stream.iterate(from, day -> day.plusDays(Integer.signum(n)))
            .skip(1)
            .filter(day -> day.getDayOfWeek() != DayOfWeek.SATURDAY)
            .filter(day -> day.getDayOfWeek() != DayOfWeek.SUNDAY && !day.equals(HOLIDAY))
            .skip(Math.abs(n) - 1L)
            .findFirst()
            .orElseThrow();
  }

  private static void inUtc(Executable check) {
    var _ =
        DateReading.UTC.call(
            () -> {
              assertDoesNotThrow(check);
              return true;
            });
  }

  private static List<String> codes(Model model) {
    return Checker.check(model, Sources.of("a.distric")).stream().map(Diagnostic::code).toList();
  }

  private static Model read(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }

  /** The compiled matcher and the interpreter of a model with the rule {@code r}. */
  private static final class Both {
    private final Matcher matcher;
    private final Explainer explainer;

    Both(Model model) {
      matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model, 1);
      explainer = new Explainer(model, matcher, Dialects.NONE);
    }

    void expect(String at, int n, ZonedDateTime start) throws MalformedMessage {
      LocalDateTime working = workingDay(start.toLocalDate(), n).atTime(start.toLocalTime());
      String expected =
          "%s %d %d %d %s %s %s"
              .formatted(
                  start.toLocalDate(),
                  start.getDayOfWeek().getValue(),
                  start.getHour(),
                  start.getMinute(),
                  start.plusDays(n).toInstant(),
                  start.plusMonths(n).toInstant(),
                  ZonedDateTime.ofLocal(working, start.getZone(), start.getOffset()).toInstant());
      expect(
          "{\"at\":\"%s\",\"n\":%d,\"zone\":\"%s\",\"expected\":\"%s\"}"
              .formatted(at, n, start.getZone(), expected));
    }

    void expect(String message) throws MalformedMessage {
      byte[] json = message.getBytes(UTF_8);
      MessageView view = matcher.newView();
      Matches matches = matcher.newMatches();
      view.readJson(json, 0, json.length, 0, null);
      matcher.match(view, matches);
      String reason = explainer.one("r", json, 0, null).reason();
      assertEquals(1, matches.emits(), () -> message + ": " + reason);
      assertTrue(reason.startsWith("all conditions hold"), () -> message + ": " + reason);
    }
  }
}
