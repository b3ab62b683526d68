package io.distric.dsl.feel;

import static io.distric.dsl.value.Comparison.isAbsent;
import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.Value.Num;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import org.jspecify.annotations.Nullable;

/** Compares dates, times and durations, and computes with them. */
final class TemporalOperators {
  private TemporalOperators() {}

  static Value equal(Value left, Value right, DmnEngine engine) {
    if (isAbsent(left) || isAbsent(right)) {
      return FeelValues.equal(left, right);
    }
    return order(left, right, engine) instanceof Num(var order)
        ? Value.Bool.of(order.signum() == 0)
        : MISSING;
  }

  static Value order(Value left, Value right, DmnEngine engine) {
    Object other = comparable(right, engine);
    Integer order =
        switch (comparable(left, engine)) {
          case LocalDate a when other instanceof LocalDate b -> a.compareTo(b);
          case LocalTime a when other instanceof LocalTime b -> a.compareTo(b);
          case LocalDateTime a when other instanceof LocalDateTime b -> a.compareTo(b);
          case OffsetTime a when other instanceof OffsetTime b ->
              engine.isCamunda() ? a.compareTo(b) : Duration.between(b, a).compareTo(Duration.ZERO);
          case ZonedDateTime a when other instanceof ZonedDateTime b ->
              engine.isCamunda() ? a.compareTo(b) : a.toInstant().compareTo(b.toInstant());
          case Duration a when other instanceof Duration b -> a.compareTo(b);
          case Period a when other instanceof Period b ->
              Long.compare(a.toTotalMonths(), b.toTotalMonths());
          case null, default -> null;
        };
    return order == null ? MISSING : Num.of(Integer.signum(order));
  }

  /** Drools gives a date and time without a zone that of its server, which is UTC here. */
  private static @Nullable Object comparable(Value value, DmnEngine engine) {
    Object temporal = Temporals.read(value);
    return engine == DmnEngine.DROOLS && temporal instanceof LocalDateTime local
        ? local.atZone(ZoneOffset.UTC)
        : temporal;
  }

  static Value add(Value left, Value right) {
    Object a = Temporals.read(left);
    Object b = Temporals.read(right);
    return Temporals.computed(() -> a instanceof TemporalAmount ? plus(b, a) : plus(a, b));
  }

  private static @Nullable Object plus(@Nullable Object base, @Nullable Object amount) {
    return switch (base) {
      case LocalDate date when amount instanceof Duration length ->
          date.atStartOfDay().plus(length).toLocalDate();
      case Temporal time when amount instanceof TemporalAmount length -> time.plus(length);
      case Duration a when amount instanceof Duration b -> a.plus(b);
      case Period a when amount instanceof Period b -> a.plus(b);
      case null, default -> null;
    };
  }

  static Value subtract(Value left, Value right, DmnEngine engine) {
    Object a = Temporals.read(left);
    return Temporals.computed(
        () ->
            switch (Temporals.read(right)) {
              case Duration length -> plus(a, length.negated());
              case Period months -> plus(a, months.negated());
              case Temporal b when a instanceof Temporal later -> between(b, later, engine);
              case null, default -> null;
            });
  }

  private static @Nullable Duration between(Temporal from, Temporal to, DmnEngine engine) {
    boolean fit = from.getClass() == to.getClass();
    // Camunda does not subtract a date from a date and time.
    return (fit || !engine.isCamunda()) && withTime(from).getClass() == withTime(to).getClass()
        ? Duration.between(withTime(from), withTime(to))
        : null;
  }

  private static Temporal withTime(Temporal value) {
    return value instanceof LocalDate date ? date.atStartOfDay(ZoneOffset.UTC) : value;
  }

  /** Camunda drops the fraction of the factor. */
  static Value multiply(Value left, Value right, DmnEngine engine) {
    Object length = Temporals.read(left instanceof Num ? right : left);
    Value factor = left instanceof Num ? left : right;
    return like(
        length, Arithmetic.multiply(size(length), engine.isCamunda() ? whole(factor) : factor));
  }

  /** Camunda drops the fraction of the quotient of two durations. */
  static Value divide(Value left, Value right, DmnEngine engine) {
    Object length = Temporals.read(left);
    if (right instanceof Num) {
      return like(length, Arithmetic.divide(size(length), right));
    }
    Object divisor = Temporals.read(right);
    if (length == null || divisor == null || length.getClass() != divisor.getClass()) {
      return MISSING;
    }
    Value quotient = Arithmetic.divide(size(length), size(divisor));
    return engine.isCamunda() ? whole(quotient) : quotient;
  }

  private static Value whole(Value value) {
    return value instanceof Num(var number)
        ? new Num(number.setScale(0, RoundingMode.DOWN))
        : MISSING;
  }

  /** The seconds or months of a duration. */
  private static Value size(@Nullable Object length) {
    return switch (length) {
      case Duration it ->
          new Num(BigDecimal.valueOf(it.getNano(), 9).add(BigDecimal.valueOf(it.getSeconds())));
      case Period it -> Num.of(it.toTotalMonths());
      case null, default -> MISSING;
    };
  }

  /** The reverse of {@link #size}. It drops fractions of seconds and months, as the engines do. */
  private static Value like(@Nullable Object length, Value size) {
    return whole(size) instanceof Num(var amount)
        ? Temporals.computed(
            () ->
                length instanceof Period
                    ? Period.ofMonths(amount.intValueExact())
                    : Duration.ofSeconds(amount.longValueExact()))
        : MISSING;
  }
}
