package io.distric.time;

import io.distric.dsl.value.Times;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Optional;

/** Reads the time in an option of a command, or in a query parameter. */
public final class TimeArgument {

  private TimeArgument() {}

  /**
   * Reads a time with an offset, a date, or a duration before now. Returns empty for another text.
   *
   * @param zone the zone in which a date begins
   */
  public static Optional<Instant> parse(String text, Instant now, ZoneId zone) {
    try {
      return exact(text)
          .or(() -> Times.duration(text).map(now::minus))
          .or(() -> Optional.of(LocalDate.parse(text).atStartOfDay(zone).toInstant()))
          .map(TimeArgument::inRange);
    } catch (DateTimeException | ArithmeticException _) {
      return Optional.empty();
    }
  }

  /** Reads only a time with an offset. */
  public static Optional<Instant> exact(String text) {
    try {
      // A '+' that a client did not encode arrives as a space.
      return Optional.of(inRange(OffsetDateTime.parse(text.replace(' ', '+')).toInstant()));
    } catch (DateTimeException | ArithmeticException _) {
      return Optional.empty();
    }
  }

  /** Says why {@link #parse} has refused the value of an option or parameter. */
  public static String fault(String name, String text) {
    return "%s must be a time with an offset such as 2026-01-31T08:00:00Z, a date such as 2026-01-31, or a duration before now such as 24h, not '%s'"
        .formatted(name, text);
  }

  /** Throws if the milliseconds do not fit into a long. */
  private static Instant inRange(Instant time) {
    return Instant.ofEpochMilli(time.toEpochMilli());
  }
}
