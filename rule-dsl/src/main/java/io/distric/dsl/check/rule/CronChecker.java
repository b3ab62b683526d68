package io.distric.dsl.check.rule;

import io.distric.dsl.value.CronTimes;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks cron expressions: minute, hour, day of the month, month, day of the week. */
final class CronChecker {

  private static final Pattern PART =
      Pattern.compile("(\\*|[0-9A-Za-z]{1,3}(?:-[0-9A-Za-z]{1,3})?)(?:/([0-9]{1,3}))?");
  private static final int LENGTH_MAX = 256;

  private static final List<Field> FIELDS =
      List.of(
          new Field("minute", 0, 59, List.of()),
          new Field("hour", 0, 23, List.of()),
          new Field("day of the month", 1, 31, List.of()),
          new Field(
              "month",
              1,
              12,
              List.of(
                  "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov",
                  "dec")),
          new Field(
              "day of the week", 0, 7, List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat")));

  private record Field(String name, int low, int high, List<String> words) {}

  private CronChecker() {}

  /** The reason why a text is not a valid cron expression; empty if it is valid. */
  static Optional<String> fault(String text) {
    if (text.length() > LENGTH_MAX) {
      return Optional.of(
          "it has %d characters; at most %d are allowed".formatted(text.length(), LENGTH_MAX));
    }
    String[] parts = text.strip().split("\\s+", -1);
    if (parts.length != FIELDS.size()) {
      return Optional.of("it needs 5 fields, but has " + parts.length);
    }
    for (int i = 0; i < parts.length; i++) {
      for (String part : parts[i].split(",", -1)) {
        Optional<String> fault = fault(part, FIELDS.get(i));
        if (fault.isPresent()) {
          return fault;
        }
      }
    }
    return impossibleDay(parts[2], parts[3], parts[4]);
  }

  private static Optional<String> fault(String part, Field field) {
    if (part.equalsIgnoreCase(CronTimes.LAST_DAY) && field.equals(FIELDS.get(2))) {
      return Optional.empty();
    }
    Matcher matcher = PART.matcher(part);
    if (!matcher.matches()) {
      return Optional.of("'%s' is not a valid %s".formatted(part, field.name()));
    }
    String step = matcher.group(2);
    if (step != null && Integer.parseInt(step) == 0) {
      return Optional.of("the step of the %s must be at least 1".formatted(field.name()));
    }
    if (matcher.group(1).equals("*")) {
      return Optional.empty();
    }
    String[] ends = matcher.group(1).split("-", -1);
    int low = number(ends[0], field);
    int high = number(ends[ends.length - 1], field);
    if (low < field.low() || high < field.low() || low > field.high() || high > field.high()) {
      return Optional.of(
          "the %s is '%s', but must be between %d and %d"
              .formatted(field.name(), part, field.low(), field.high()));
    }
    return low > high
        ? Optional.of(
            "the range '%s' of the %s begins with the higher value; split it, as in %s-%d,%d-%s"
                .formatted(part, field.name(), ends[0], field.high(), field.low(), ends[1]))
        : Optional.empty();
  }

  /** Describes the first step of a valid expression that is longer than its whole field. */
  static Optional<String> longStep(String text) {
    String[] parts = text.strip().split("\\s+", -1);
    for (int i = 0; i < parts.length; i++) {
      Field field = FIELDS.get(i);
      for (String part : parts[i].split(",", -1)) {
        int slash = part.indexOf('/');
        if (slash > 0
            && Integer.parseInt(part.substring(slash + 1)) > field.high() - field.low() + 1) {
          return Optional.of(
              "'%s' selects only one %s, because a step does not go beyond %d"
                  .formatted(part, field.name(), field.high()));
        }
      }
    }
    return Optional.empty();
  }

  private static int number(String text, Field field) {
    int word = field.words().indexOf(text.toLowerCase(Locale.ROOT));
    if (word >= 0) {
      return word + field.low();
    }
    return text.chars().allMatch(Character::isDigit) ? Integer.parseInt(text) : -1;
  }

  /** Finds days that the month does not have, such as 31 June, unless a weekday is also given. */
  private static Optional<String> impossibleDay(String day, String month, String weekday) {
    boolean plain =
        day.chars().allMatch(Character::isDigit) && month.chars().allMatch(Character::isDigit);
    if (!plain || !weekday.equals("*")) {
      return Optional.empty();
    }
    return Integer.parseInt(day) > Month.of(Integer.parseInt(month)).maxLength()
        ? Optional.of("month %s has no day %s".formatted(month, day))
        : Optional.empty();
  }
}
