package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.format.Formats;
import io.distric.dsl.meaning.DateReading;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The functions that read the calendar and the clock in a time zone, and convert epoch times. */
public final class TimeFunctions {

  /** Timestamps of messages have years of four digits. */
  private static final BigDecimal SECONDS_MIN = seconds(Instant.parse("0000-01-01T00:00:00Z"));

  private static final BigDecimal SECONDS_END = seconds(Instant.parse("+10000-01-01T00:00:00Z"));

  private static final int MONTHS_MAX = 12 * 10_000;
  private static final int DAYS_MAX = 366 * 10_000;

  /** Working days are counted one by one, so this limits the time of a call. */
  public static final int WORKING_DAYS_MAX = 1000;

  private TimeFunctions() {}

  /** Reads the name of a time zone, such as {@code Europe/Berlin}, or an offset: {@code +02:00}. */
  public static Optional<ZoneId> zone(String name) {
    try {
      return Optional.of(ZoneId.of(name));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns a part of a time. The arguments are the time and an optional zone; the default is UTC.
   */
  static Value local(Value[] arguments, Function<ZonedDateTime, Value> part) {
    Optional<ZoneId> zone = Optional.of(ZoneOffset.UTC);
    if (arguments.length > 1) {
      zone = arguments[1] instanceof Value.Text(var name) ? zone(name) : Optional.empty();
    }
    if (zone.isEmpty() || !(Functions.timestamp(arguments[0]) instanceof Value.Time(var time))) {
      return MISSING;
    }
    try {
      return part.apply(inZone(arguments[0], time, zone.get()));
    } catch (DateTimeException e) {
      return MISSING;
    }
  }

  /**
   * A text with only a date means that day in each zone. It stays midnight in UTC where that lies
   * on the same day, so that these results are the same at each engine level.
   */
  private static ZonedDateTime inZone(Value written, Instant time, ZoneId zone) {
    ZonedDateTime local = time.atZone(zone);
    if (!(written instanceof Value.Text(var text))
        || text.length() != Times.DATE_LENGTH
        || DateReading.current().inUtc()) {
      return local;
    }
    LocalDate day = LocalDate.ofInstant(time, ZoneOffset.UTC);
    return day.equals(local.toLocalDate()) ? local : day.atStartOfDay(zone);
  }

  /** Adds months to a time. The arguments are the time, a whole number and an optional zone. */
  static Value addMonths(Value[] arguments) {
    return add(arguments, MONTHS_MAX, ZonedDateTime::plusMonths);
  }

  /** Adds days of the calendar, with the arguments of {@link #addMonths}. */
  static Value addDays(Value[] arguments) {
    return add(arguments, DAYS_MAX, ZonedDateTime::plusDays);
  }

  /** Adds days from Monday to Friday. An optional fourth argument lists the holidays. */
  static Value addWorkingDays(Value[] arguments) {
    Set<LocalDate> holidays = new HashSet<>();
    if (arguments.length > 3) {
      if (!(arguments[3] instanceof Value.Items(var listed))) {
        return MISSING;
      }
      for (Value holiday : listed) {
        Optional<LocalDate> date = date(holiday);
        if (date.isEmpty()) {
          return MISSING;
        }
        holidays.add(date.get());
      }
    }
    return add(
        arguments,
        WORKING_DAYS_MAX,
        (time, days) -> time.with(workingDay(time.toLocalDate(), days, holidays)));
  }

  /** Reads a date, such as {@code "2027-03-26"} or {@code @2027-03-26}, which is midnight (UTC). */
  public static Optional<LocalDate> date(Value value) {
    try {
      return Functions.timestamp(value) instanceof Value.Time(var time)
              && time.equals(time.truncatedTo(ChronoUnit.DAYS))
          ? Optional.of(LocalDate.ofInstant(time, ZoneOffset.UTC))
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static LocalDate workingDay(LocalDate from, int days, Set<LocalDate> holidays) {
    LocalDate day = from;
    int left = Math.abs(days);
    while (left > 0) {
      day = day.plusDays(Integer.signum(days));
      if (day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) <= 0 && !holidays.contains(day)) {
        left--;
      }
    }
    return day;
  }

  private static Value add(
      Value[] arguments, int countMax, BiFunction<ZonedDateTime, Integer, ZonedDateTime> plus) {
    if (!(arguments[1] instanceof Value.Num(var count))
        || count.abs().compareTo(BigDecimal.valueOf(countMax)) > 0
        || count.stripTrailingZeros().scale() > 0) {
      return MISSING;
    }
    return local(
        timeAndZone(arguments),
        time ->
            fromEpoch(new Value.Num(seconds(plus.apply(time, count.intValue()).toInstant())), 0));
  }

  /** Writes a time. The arguments are the time, a pattern and an optional zone. */
  static Value format(Value[] arguments) {
    return arguments[1] instanceof Value.Text(var pattern)
        ? local(
            timeAndZone(arguments),
            time -> Formats.time(time, pattern).<Value>map(Value.Text::new).orElse(MISSING))
        : MISSING;
  }

  private static Value[] timeAndZone(Value[] arguments) {
    return arguments.length > 2
        ? new Value[] {arguments[0], arguments[2]}
        : new Value[] {arguments[0]};
  }

  /**
   * Returns the whole units since 1970, rounded down.
   *
   * @param places 0 for seconds, 3 for milliseconds
   */
  static Value toEpoch(Value value, int places) {
    return Functions.timestamp(value) instanceof Value.Time(var time)
        ? new Value.Num(seconds(time).movePointRight(places).setScale(0, RoundingMode.FLOOR))
        : MISSING;
  }

  /** The reverse of {@link #toEpoch}. The number can have a fraction. */
  static Value fromEpoch(Value value, int places) {
    if (!(value instanceof Value.Num(var number))) {
      return MISSING;
    }
    BigDecimal seconds = number.movePointLeft(places);
    if (seconds.compareTo(SECONDS_MIN) < 0 || seconds.compareTo(SECONDS_END) >= 0) {
      return MISSING;
    }
    BigDecimal whole = seconds.setScale(0, RoundingMode.FLOOR);
    long nanos = seconds.subtract(whole).movePointRight(9).longValue();
    return new Value.Time(Instant.ofEpochSecond(whole.longValue(), nanos));
  }

  private static BigDecimal seconds(Instant time) {
    return BigDecimal.valueOf(time.getEpochSecond()).add(BigDecimal.valueOf(time.getNano(), 9));
  }
}
