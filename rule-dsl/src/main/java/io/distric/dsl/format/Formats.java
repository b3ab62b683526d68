package io.distric.dsl.format;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The notations of {@code format_number}, {@code format_time} and the functions that pad. */
public final class Formats {

  /** Maximum length of a pattern, and of a padded text. */
  public static final int LENGTH_MAX = 1000;

  /** The other letters of the JDK look alike, but mean a year of weeks or a day of the year. */
  private static final List<String> TIME_PARTS =
      List.of(
          "yyyy", "yy", "M", "MM", "MMM", "MMMM", "d", "dd", "EEE", "EEEE", "H", "HH", "h", "hh",
          "a", "mm", "ss", "SSS", "XX", "XXX");

  private static final Pattern QUOTED = Pattern.compile("'[^']*'");
  private static final Pattern TIME_PART = Pattern.compile("([A-Za-z])\\1*+|['\\[\\]{}#]");
  private static final Pattern THOUSANDS = Pattern.compile("(?<=\\d)(?=(?:\\d{3})++$)");

  private Formats() {}

  /** Writes a number with exactly some decimal places. Halves are rounded away from 0. */
  public static String number(BigDecimal number, int places, String point, String separator) {
    String[] parts = number.setScale(places, RoundingMode.HALF_UP).toPlainString().split("\\.", 2);
    String whole = String.join(separator, THOUSANDS.split(parts[0]));
    return parts.length == 1 ? whole : whole + point + parts[1];
  }

  /** Writes a time. Empty if the pattern has a {@link #timeFault}. */
  public static Optional<String> time(ZonedDateTime time, String pattern) {
    return timeFault(pattern).isPresent()
        ? Optional.empty()
        : Optional.of(DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time));
  }

  /** Returns what is wrong with the pattern of a time. */
  public static Optional<String> timeFault(String pattern) {
    if (pattern.length() > LENGTH_MAX) {
      return Optional.of("has more than " + LENGTH_MAX + " characters");
    }
    String unquoted = QUOTED.matcher(pattern).replaceAll(" ");
    List<String> parts = TIME_PART.matcher(unquoted).results().map(MatchResult::group).toList();
    String letters = String.join("", parts);
    for (String part : parts) {
      if (!TIME_PARTS.contains(part)) {
        return Optional.of("has " + part + ", which is no part of a time");
      }
    }
    if (letters.contains("h") != letters.contains("a")) {
      return Optional.of("needs both h and a for a clock of 12 hours, or HH for 24 hours");
    }
    if (letters.contains("mm") && letters.contains("d") && !letters.matches(".*[Hh]mm.*")) {
      return Optional.of("has the minutes, mm, in place of the month, MM");
    }
    return unquoted.contains("H:MM") || unquoted.contains("h:MM") || letters.contains("MMss")
        ? Optional.of("has the month, MM, in place of the minutes, mm")
        : Optional.empty();
  }

  /** Returns the characters that a text lacks. Empty unless the filler is one character. */
  public static Optional<String> padding(String text, int length, String filler) {
    return filler.codePointCount(0, filler.length()) == 1
        ? Optional.of(filler.repeat(Math.max(0, length - text.codePointCount(0, text.length()))))
        : Optional.empty();
  }
}
