package io.distric.dsl.feel;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.value.Value;
import io.distric.dsl.value.Value.Num;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The properties of dates, times and durations, and the functions that create them. */
public final class TemporalFunctions {

  /** The names of all properties. Each is a number. */
  public static final List<String> PROPERTIES =
      List.of(
          "year month day weekday hour minute second years months days hours minutes seconds"
              .split(" ", -1));

  private static final Map<String, ChronoField> FIELDS =
      Map.of(
          "year", ChronoField.YEAR,
          "month", ChronoField.MONTH_OF_YEAR,
          "day", ChronoField.DAY_OF_MONTH,
          "weekday", ChronoField.DAY_OF_WEEK,
          "hour", ChronoField.HOUR_OF_DAY,
          "minute", ChronoField.MINUTE_OF_HOUR,
          "second", ChronoField.SECOND_OF_MINUTE);

  private TemporalFunctions() {}

  static Value property(Value value, String name) {
    ChronoField field = FIELDS.get(name);
    return switch (Temporals.read(value)) {
      case Temporal it when field != null && it.isSupported(field) -> Num.of(it.get(field));
      case Period it when name.equals("years") -> Num.of(it.getYears());
      case Period it when name.equals("months") -> Num.of(it.getMonths());
      case Duration it when name.equals("days") -> Num.of(it.toDays());
      case Duration it when name.equals("hours") -> Num.of(it.toHoursPart());
      case Duration it when name.equals("minutes") -> Num.of(it.toMinutesPart());
      case Duration it when name.equals("seconds") -> Num.of(it.toSecondsPart());
      case null, default -> MISSING;
    };
  }

  /** The functions {@code date}, {@code time}, {@code date and time} and {@code duration}. */
  static Value convert(Value value, String type) {
    Object temporal = Temporals.read(value);
    if (Temporals.is(value, type)) {
      return Temporals.write(temporal);
    }
    return Temporals.write(
        switch (temporal) {
          case Temporal _ when type.equals(Temporals.DATE) -> dateOf(temporal);
          case LocalDateTime it when type.equals(Temporals.TIME) -> it.toLocalTime();
          case ZonedDateTime it when type.equals(Temporals.TIME) -> OffsetTime.from(it);
          case LocalDate it when type.equals(Temporals.DATE_AND_TIME) -> it.atStartOfDay();
          case null, default -> null;
        });
  }

  private static @Nullable LocalDate dateOf(@Nullable Object value) {
    return value instanceof Temporal it && it.isSupported(ChronoField.EPOCH_DAY)
        ? LocalDate.from(it)
        : null;
  }

  static Value date(Value year, Value month, Value day) {
    return year instanceof Num(var y) && month instanceof Num(var m) && day instanceof Num(var d)
        ? Temporals.computed(
            () -> LocalDate.of(y.intValueExact(), m.intValueExact(), d.intValueExact()))
        : MISSING;
  }

  static Value dateWithTime(Value day, Value time) {
    LocalDate date = dateOf(Temporals.read(day));
    return Temporals.write(
        switch (Temporals.read(time)) {
          case LocalTime it when date != null -> date.atTime(it);
          case OffsetTime it when date != null -> date.atTime(it).toZonedDateTime();
          case null, default -> null;
        });
  }

  static Value monthsBetween(Value from, Value to) {
    LocalDate first = dateOf(Temporals.read(from));
    LocalDate last = dateOf(Temporals.read(to));
    return first == null || last == null
        ? MISSING
        : Temporals.computed(() -> Period.between(first, last));
  }
}
