package io.distric.config;

import io.distric.config.ExecuteConfig.Safeguard;
import io.distric.dsl.value.Times;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses values in configuration files, environment variables and flags. */
public final class ValueParser {

  /** Prevents an overflow when durations are converted to nanoseconds. */
  private static final Duration DURATION_MAX = Duration.ofDays(36_500);

  private static final Pattern SIZE = Pattern.compile("(-?\\d{1,18})(Ki|Mi|Gi)?");
  private static final Pattern RATIO = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(%)?");

  private static final Map<Class<?>, Function<String, Object>> PARSERS =
      Map.of(
          String.class, text -> text,
          Duration.class, ValueParser::duration,
          MemorySize.class, MemorySize::parse,
          Safeguard.class, Safeguard::parse,
          long.class, ValueParser::number,
          int.class, ValueParser::whole,
          boolean.class, ValueParser::truth,
          double.class, ValueParser::ratio);

  private ValueParser() {}

  /**
   * Parses a duration, such as {@code 250ms}, {@code 30s}, {@code 1h30m} or {@code 7d}.
   *
   * @throws IllegalArgumentException if the text is invalid; contains examples
   */
  public static Duration duration(String text) {
    Duration duration =
        Times.setting(text)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "must be a duration such as 250ms, 30s, 5m, 2h or 7d"));
    if (duration.compareTo(DURATION_MAX) > 0) {
      throw new IllegalArgumentException("must be at most 36500d");
    }
    return duration;
  }

  /**
   * Parses a whole number or a size, such as {@code 4096}, {@code 64Ki}, {@code 10Mi} or {@code
   * 1Gi}.
   *
   * @throws IllegalArgumentException if the text is invalid; contains examples
   */
  public static long number(String text) {
    Matcher matcher = SIZE.matcher(text.replace("_", ""));
    if (!matcher.matches()) {
      throw new IllegalArgumentException("must be an integer such as 4096, 64Ki or 10Mi");
    }
    long unit =
        switch (matcher.group(2)) {
          case "Ki" -> 1L << 10;
          case "Mi" -> 1L << 20;
          case "Gi" -> 1L << 30;
          case null, default -> 1L;
        };
    try {
      return Math.multiplyExact(Long.parseLong(matcher.group(1)), unit);
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException("must be less than 8 EiB", e);
    }
  }

  /** Splits a text at commas. */
  static List<String> list(String text) {
    return Arrays.stream(text.split(","))
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .toList();
  }

  /** Splits a list such as {@code gpu=yes,disk=ssd} into names and values. */
  static Map<String, String> map(String text) {
    Map<String, String> map = new TreeMap<>();
    for (String part : list(text)) {
      String[] pair = part.split("=", 2);
      map.put(pair[0], pair[1]);
    }
    return map;
  }

  /** Parses a value of a given type. */
  static Object read(Class<?> type, String text) {
    Function<String, Object> parser = PARSERS.get(type);
    if (parser == null) {
      throw new IllegalStateException(
          "internal error: unsupported type of a configuration key: " + type);
    }
    return parser.apply(text);
  }

  private static int whole(String text) {
    long number = number(text);
    if (number != (int) number) {
      throw new IllegalArgumentException("must be less than 2Gi");
    }
    return (int) number;
  }

  private static boolean truth(String text) {
    return switch (text) {
      case "true", "True", "TRUE" -> true;
      case "false", "False", "FALSE" -> false;
      default -> throw new IllegalArgumentException("must be true or false");
    };
  }

  /**
   * Parses a share, such as {@code 0.2} or {@code 20%}.
   *
   * @throws IllegalArgumentException if the text is invalid; contains examples
   */
  public static double ratio(String text) {
    Matcher matcher = RATIO.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("must be a fraction such as 0.2 or 20%");
    }
    double value = Double.parseDouble(matcher.group(1));
    return matcher.group(2) == null ? value : value / 100;
  }
}
