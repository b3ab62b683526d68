package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.function.Function;

/** The functions that read the calendar and the clock in a time zone, and convert epoch times. */
public final class TimeFunctions {

  /** Timestamps of messages have years of four digits. */
  private static final BigDecimal SECONDS_MIN = seconds(Instant.parse("0000-01-01T00:00:00Z"));

  private static final BigDecimal SECONDS_END = seconds(Instant.parse("+10000-01-01T00:00:00Z"));

  private static final BigDecimal MONTHS_MAX = BigDecimal.valueOf(12 * 10_000);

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
      return part.apply(time.atZone(zone.get()));
    } catch (DateTimeException e) {
      return MISSING;
    }
  }

  /** Adds months to a time. The arguments are the time, a whole number and an optional zone. */
  static Value addMonths(Value[] arguments) {
    if (!(arguments[1] instanceof Value.Num(var months))
        || months.abs().compareTo(MONTHS_MAX) > 0
        || months.stripTrailingZeros().scale() > 0) {
      return MISSING;
    }
    Value[] timeAndZone =
        arguments.length > 2
            ? new Value[] {arguments[0], arguments[2]}
            : new Value[] {arguments[0]};
    return local(
        timeAndZone,
        time ->
            fromEpoch(new Value.Num(seconds(time.plusMonths(months.longValue()).toInstant())), 0));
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
