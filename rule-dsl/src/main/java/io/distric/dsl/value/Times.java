package io.distric.dsl.value;

import static java.util.Locale.ROOT;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and formats timestamps and durations. */
public final class Times {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int UNITS_MAX = 8;

  /** The length of {@code 2026-01-15}. */
  static final int DATE_LENGTH = 10;

  /** The length of {@code 2026-01-15T12:00:00Z}. */
  private static final int COMPLETE_LENGTH_MIN = 20;

  private static final String COMMON_FORM = "0000-00-00T00:00:00.000000000";

  /**
   * While this is bound, only timestamps with seconds and an offset are accepted. Workflow engines
   * bind it to replay log entries that were written under this rule.
   */
  public static final ScopedValue<Boolean> COMPLETE_ONLY = ScopedValue.newInstance();

  private Times() {}

  /**
   * Reads a timestamp in a usual form of ISO 8601: {@code 2026-01-15}, {@code 2026-01-15T12:00Z},
   * {@code 2026-01-15T12:00:00.250+02:00}. A date is the start of its day. Times without an offset
   * are in UTC.
   */
  public static Optional<Instant> instant(String text) {
    if (!beginsWithDate(text)) {
      return Optional.empty();
    }
    return COMPLETE_ONLY.isBound() ? completeInstant(text) : usualInstant(text);
  }

  /** Whether a text that {@link #instant} accepts has a time of day, but no offset. */
  public static boolean lacksOffset(String text) {
    for (int at = text.length() - 1; at > DATE_LENGTH; at--) {
      if ("Zz+-".indexOf(text.charAt(at)) >= 0) {
        return false;
      }
    }
    return text.length() > DATE_LENGTH;
  }

  /** Whether a text looks like a date, a time or a duration. */
  public static boolean resemblesTime(String text) {
    return beginsWithDate(text) || text.indexOf(':') > 0 || length(text).isPresent();
  }

  /** Reads a timestamp with seconds and an offset: {@code 2026-01-15T12:00:00Z}. */
  static Optional<Instant> completeInstant(String text) {
    if (text.length() < COMPLETE_LENGTH_MIN || text.charAt(DATE_LENGTH) != 'T') {
      return Optional.empty();
    }
    try {
      Instant common = commonInstant(text);
      return Optional.of(common == null ? Instant.parse(text) : common);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Reads the same forms as {@link #instant}, and ignores {@link #COMPLETE_ONLY}. */
  static Optional<Instant> usualInstant(String text) {
    if (!beginsWithDate(text)) {
      return Optional.empty();
    }
    Instant common = commonInstant(text);
    if (common != null) {
      return Optional.of(common);
    }
    try {
      LocalDate date = LocalDate.parse(text.substring(0, DATE_LENGTH));
      if (text.length() == DATE_LENGTH) {
        return Optional.of(date.atStartOfDay(ZoneOffset.UTC).toInstant());
      }
      if (" Tt".indexOf(text.charAt(DATE_LENGTH)) < 0) {
        return Optional.empty();
      }
      int end = DATE_LENGTH + 1;
      while (end < text.length() && ":.0123456789".indexOf(text.charAt(end)) >= 0) {
        end++;
      }
      LocalTime time = LocalTime.parse(text.substring(DATE_LENGTH + 1, end));
      ZoneOffset offset =
          end == text.length()
              ? ZoneOffset.UTC
              : ZoneOffset.of(text.substring(end).toUpperCase(ROOT));
      return Optional.of(date.atTime(time).toInstant(offset));
    } catch (DateTimeException e) {
      // Only Instant accepts 24:00:00 and leap seconds.
      return completeInstant(text);
    }
  }

  /**
   * Reads the {@link #COMMON_FORM}, with 0 to 9 decimal places and a Z, much faster than the JDK.
   * Returns null for all other texts.
   */
  private static @Nullable Instant commonInstant(String text) {
    int end = text.length() - 1;
    if (text.length() < COMPLETE_LENGTH_MIN
        || end > COMMON_FORM.length()
        || text.charAt(end) != 'Z'
        || text.charAt(end - 1) == '.') {
      return null;
    }
    for (int at = 0; at < end; at++) {
      char found = text.charAt(at);
      if ((found >= '0' && found <= '9' ? '0' : found) != COMMON_FORM.charAt(at)) {
        return null;
      }
    }
    try {
      LocalDate date = LocalDate.of(digits(text, 0, 4), digits(text, 5, 2), digits(text, 8, 2));
      LocalTime time = LocalTime.of(digits(text, 11, 2), digits(text, 14, 2), digits(text, 17, 2));
      return Instant.ofEpochSecond(date.toEpochSecond(time, ZoneOffset.UTC), digits(text, 20, 9));
    } catch (DateTimeException outOfRange) {
      return null;
    }
  }

  /** Reads a number. The positions from the final Z on count as zeros. */
  private static int digits(String text, int from, int count) {
    int number = 0;
    for (int at = from; at < from + count; at++) {
      number = 10 * number + (at < text.length() - 1 ? text.charAt(at) - '0' : 0);
    }
    return number;
  }

  private static boolean beginsWithDate(String text) {
    return text.length() >= DATE_LENGTH
        && text.charAt(4) == '-'
        && text.charAt(7) == '-'
        && skip(text, 0, true) == 4;
  }

  /**
   * Reads a duration: {@code 250ms}, {@code 30s}, {@code 1h30m}, {@code 7d}, or one in ISO 8601
   * without months and years, such as {@code PT12H}.
   */
  public static Optional<Duration> length(String text) {
    boolean iso = text.startsWith("P") || text.startsWith("-P");
    return iso && !EarlierMeaning.applies() ? IsoDurations.read(text) : lengthInUnits(text);
  }

  private static Optional<Duration> lengthInUnits(String text) {
    boolean negative = text.startsWith("-");
    Duration sum = Duration.ZERO;
    int at = negative ? 1 : 0;
    if (at == text.length()) {
      return Optional.empty();
    }
    try {
      for (int parts = 0; at < text.length(); parts++) {
        int unit = skip(text, at, true);
        int next = skip(text, unit, false);
        if (unit == at || parts == UNITS_MAX) {
          return Optional.empty();
        }
        long amount = Long.parseLong(text, at, unit, 10);
        Duration each = unit(text.substring(unit, next));
        if (each.isZero()) {
          return Optional.empty();
        }
        sum = sum.plus(each.multipliedBy(amount));
        at = next;
      }
    } catch (ArithmeticException | NumberFormatException e) {
      return Optional.empty();
    }
    return Optional.of(negative ? sum.negated() : sum);
  }

  /**
   * Reads a duration in the parameters of a task or of a request. Accepts the same texts as {@link
   * #length} except for negative ones, and {@code 0} without a unit.
   */
  public static Optional<Duration> duration(String text) {
    return text.equals("0")
        ? Optional.of(Duration.ZERO)
        : length(text).filter(length -> !length.isNegative());
  }

  /**
   * Reads a setting that is stored as it is written. Like {@link #duration}, but without ISO 8601,
   * which older releases in the same cluster refuse.
   */
  public static Optional<Duration> setting(String text) {
    return text.contains("P") ? Optional.empty() : duration(text);
  }

  /** Formats a duration in the largest unit without a remainder. Zero is {@code 0s}. */
  public static String spell(Duration length) {
    if (length.isNegative()) {
      return "-" + spell(length.negated());
    }
    long seconds = length.getSeconds();
    int nanos = length.getNano();
    if (nanos == 0) {
      return spellSeconds(seconds);
    }
    String head = seconds == 0 ? "" : spellSeconds(seconds);
    if (nanos % NANOS_PER_MILLI == 0) {
      return head + nanos / NANOS_PER_MILLI + "ms";
    }
    return head + nanos + "ns";
  }

  /**
   * Converts a text to the type of {@code model}. Returns other values, and texts that do not fit,
   * unchanged.
   */
  static Value like(Value model, Value value) {
    return model instanceof Value.Time ? instantOrSame(value) : Functions.durationOrSame(value);
  }

  /** Converts a text to a timestamp if {@link #instant} accepts it. Keeps other values. */
  static Value instantOrSame(Value value) {
    return value instanceof Value.Text(var text)
        ? instant(text).<Value>map(Value.Time::new).orElse(value)
        : value;
  }

  /** Returns the position after a sequence of digits, or of other characters. */
  private static int skip(String text, int from, boolean digits) {
    int at = from;
    while (at < text.length() && (text.charAt(at) >= '0' && text.charAt(at) <= '9') == digits) {
      at++;
    }
    return at;
  }

  private static Duration unit(String name) {
    return switch (name) {
      case "ns" -> Duration.ofNanos(1);
      case "us" -> Duration.ofNanos(1_000);
      case "ms" -> Duration.ofMillis(1);
      case "s" -> Duration.ofSeconds(1);
      case "m" -> Duration.ofMinutes(1);
      case "h" -> Duration.ofHours(1);
      case "d" -> Duration.ofDays(1);
      default -> Duration.ZERO;
    };
  }

  private static String spellSeconds(long seconds) {
    if (seconds == 0 || seconds % 60 != 0) {
      return seconds + "s";
    }
    if (seconds % 3_600 != 0) {
      return seconds / 60 + "m";
    }
    return seconds % 86_400 == 0 ? seconds / 86_400 + "d" : seconds / 3_600 + "h";
  }
}
