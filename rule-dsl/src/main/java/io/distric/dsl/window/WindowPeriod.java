package io.distric.dsl.window;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The span of time that a window holds. */
public sealed interface WindowPeriod {

  /** Returns the time until which a message has to count, in milliseconds since the epoch. */
  long end(long timeMillis);

  /** The current step and the 60 steps before it. A step is a sixtieth of the length. */
  record Sliding(long lengthMillis) implements WindowPeriod {

    @Override
    public long end(long timeMillis) {
      return timeMillis + lengthMillis;
    }
  }

  /** The current hour, day, week, month or year in a time zone. */
  record Calendar(Unit unit, ZoneId zone) implements WindowPeriod {

    /** Returns the end of the period that contains a time, in milliseconds since the epoch. */
    @Override
    public long end(long timeMillis) {
      ZonedDateTime time = Instant.ofEpochMilli(timeMillis).atZone(zone);
      LocalDate day = time.toLocalDate();
      ZonedDateTime end =
          switch (unit) {
            case HOUR -> time.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            case DAY -> day.plusDays(1).atStartOfDay(zone);
            case WEEK -> day.with(TemporalAdjusters.next(DayOfWeek.MONDAY)).atStartOfDay(zone);
            case MONTH -> day.with(TemporalAdjusters.firstDayOfNextMonth()).atStartOfDay(zone);
            case YEAR -> day.with(TemporalAdjusters.firstDayOfNextYear()).atStartOfDay(zone);
          };
      return end.toInstant().toEpochMilli();
    }
  }

  /** A unit of the calendar. Weeks begin on Monday. */
  enum Unit {
    HOUR,
    DAY,
    WEEK,
    MONTH,
    YEAR;

    /** Finds a unit by its word in the rule language. */
    public static Optional<Unit> named(String word) {
      return Arrays.stream(values()).filter(unit -> unit.word().equals(word)).findFirst();
    }

    /** The unit in the rule language. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
