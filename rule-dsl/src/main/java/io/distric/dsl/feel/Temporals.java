package io.distric.dsl.feel;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the dates, times and durations of FEEL. Expressions hold them as texts in ISO
 * 8601, as messages do. The form of a text shows its type.
 */
public final class Temporals {
  public static final String DATE = "date";
  public static final String TIME = "time";
  public static final String DATE_AND_TIME = "date and time";
  public static final String DURATION = "duration";
  public static final String DAYS_AND_TIME = "days and time duration";
  public static final String YEARS_AND_MONTHS = "years and months duration";

  private static final int LENGTH_MAX = 100;
  private static final Pattern MONTHS = Pattern.compile("-?P([0-9]+Y)?([0-9]+M)?");
  private static final Pattern OFFSET = Pattern.compile(":.*[Z+-]");

  private Temporals() {}

  /** Whether a value has a type, or any temporal type if the name is empty. */
  static boolean is(Value value, String type) {
    String found =
        switch (read(value)) {
          case LocalDate _ -> DATE;
          case LocalTime _, OffsetTime _ -> TIME;
          case LocalDateTime _, ZonedDateTime _ -> DATE_AND_TIME;
          case Duration _ -> DAYS_AND_TIME;
          case Period _ -> YEARS_AND_MONTHS;
          case null, default -> null;
        };
    return found != null
        && (type.equals(DURATION) || type.isEmpty() ? found.endsWith(type) : found.equals(type));
  }

  /** Returns an object of {@code java.time}, or null for other values. */
  static @Nullable Object read(Value value) {
    try {
      return switch (value) {
        case Value.Time(var instant) -> instant.atZone(ZoneOffset.UTC);
        case Value.Length(var length) -> length;
        case Value.Text(var text) when text.length() <= LENGTH_MAX -> read(text);
        case Value.Text _, Value.Num _, Value.Bool _, Value.Items _, Value.Fields _ -> null;
        case Value.Missing _, Value.Null _ -> null;
      };
    } catch (DateTimeException | ArithmeticException e) {
      return null;
    }
  }

  private static Object read(String text) {
    if (text.startsWith("P") || text.startsWith("-P")) {
      return MONTHS.matcher(text).matches()
          ? Period.parse(text).normalized()
          : Duration.parse(text);
    }
    if (!text.contains(":")) {
      return LocalDate.parse(text);
    }
    int zone = text.indexOf('@');
    if (zone >= 0) {
      return LocalDateTime.parse(text.substring(0, zone))
          .atZone(ZoneId.of(text.substring(zone + 1)));
    }
    boolean hasOffset = OFFSET.matcher(text).find();
    if (text.contains("T")) {
      return hasOffset ? OffsetDateTime.parse(text).toZonedDateTime() : LocalDateTime.parse(text);
    }
    return hasOffset ? OffsetTime.parse(text) : LocalTime.parse(text);
  }

  /** Writes a result. It is missing if it is null, or out of range. */
  static Value computed(Supplier<@Nullable Object> result) {
    try {
      return write(result.get());
    } catch (DateTimeException | ArithmeticException e) {
      return MISSING;
    }
  }

  static Value write(@Nullable Object temporal) {
    String text =
        switch (temporal) {
          case LocalDate date -> date.toString();
          case LocalTime time -> DateTimeFormatter.ISO_LOCAL_TIME.format(time);
          case OffsetTime time -> DateTimeFormatter.ISO_OFFSET_TIME.format(time);
          case LocalDateTime time -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
          case ZonedDateTime time ->
              DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time)
                  + (time.getZone() instanceof ZoneOffset ? "" : "@")
                  + time.getZone();
          case Duration length -> spell(length);
          case Period period -> spell(period.toTotalMonths());
          case null, default -> null;
        };
    return text == null ? MISSING : new Value.Text(text);
  }

  private static String spell(Duration length) {
    if (length.isZero()) {
      return "PT0S";
    }
    Duration size = length.abs();
    BigDecimal seconds =
        BigDecimal.valueOf(size.toNanosPart(), 9).add(BigDecimal.valueOf(size.toSecondsPart()));
    String time =
        part(size.toHoursPart(), "H")
            + part(size.toMinutesPart(), "M")
            + (seconds.signum() == 0 ? "" : seconds.stripTrailingZeros().toPlainString() + "S");
    return (length.isNegative() ? "-P" : "P")
        + part(size.toDays(), "D")
        + (time.isEmpty() ? "" : "T" + time);
  }

  private static String spell(long months) {
    long size = Math.abs(months);
    return months == 0
        ? "P0M"
        : (months < 0 ? "-P" : "P") + part(size / 12, "Y") + part(size % 12, "M");
  }

  private static String part(long amount, String unit) {
    return amount == 0 ? "" : amount + unit;
  }
}
