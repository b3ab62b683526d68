package io.distric.dsl.check.rule;

import static java.util.stream.Collectors.joining;

import io.distric.dsl.value.CronTimes;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks cron expressions: minute, hour, day of the month, month, day of the week. */
final class CronChecker {

  private static final Pattern PART =
      Pattern.compile("(\\*|[0-9A-Za-z]{1,3}(?:-[0-9A-Za-z]{1,3})?)(?:/([0-9]{1,3}))?");
  private static final Pattern ONE_HOUR_AT_A_TIME = Pattern.compile("[0-9]+|.*/(?!1$)[0-9]+");
  private static final int LENGTH_MAX = 256;

  private static final List<Field> FIELDS =
      List.of(
          new Field("minute", 0, 59, 60, List.of()),
          new Field("hour", 0, 23, 24, List.of()),
          new Field("day of the month", 1, 31, 0, List.of()),
          new Field("month", 1, 12, 12, names(Stream.of(Month.values()))),
          new Field(
              "day of the week",
              0,
              7,
              7,
              names(IntStream.range(-1, 6).mapToObj(DayOfWeek.MONDAY::plus))));

  /**
   * A field of an expression.
   *
   * @param cycle the number of values after which it starts again; 0 if this number varies
   * @param names the names of its values from {@code low} on
   */
  private record Field(String name, int low, int high, int cycle, List<String> names) {

    String shown(int value) {
      return names.isEmpty() ? Integer.toString(value) : names.get((value - low) % names.size());
    }
  }

  /** A part of a valid expression that runs at other times than it seems to. */
  record Doubt(String reason, String hint) {}

  private CronChecker() {}

  private static List<String> names(Stream<? extends Enum<?>> values) {
    return values
        .map(it -> it.name().charAt(0) + it.name().substring(1).toLowerCase(Locale.ROOT))
        .toList();
  }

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

  /** Finds the misleading parts of a valid expression. */
  static List<Doubt> doubts(String text) {
    List<Doubt> doubts = new ArrayList<>();
    String[] parts = text.strip().split("\\s+", -1);
    if (parts[0].equals("*") && ONE_HOUR_AT_A_TIME.matcher(parts[1]).matches()) {
      doubts.add(
          new Doubt(
              "'* %s' runs 60 times in each of its hours".formatted(parts[1]),
              "write the minute 0 for one run, or */1 for each minute"));
    }
    for (int i = 0; i < parts.length; i++) {
      for (String part : parts[i].split(",", -1)) {
        unevenStep(part, FIELDS.get(i)).ifPresent(doubts::add);
      }
    }
    return doubts;
  }

  /** A step looks like an interval, unless its range shows where it ends. */
  private static Optional<Doubt> unevenStep(String part, Field field) {
    String[] halves = part.split("/", -1);
    int step = halves.length == 1 ? 1 : Integer.parseInt(halves[1]);
    if (step == 1) {
      return Optional.empty();
    }
    String[] ends = halves[0].split("-", -1);
    int from = ends[0].equals("*") ? field.low() : number(ends[0], field);
    int to = ends.length == 1 ? field.high() : number(ends[1], field);
    boolean isEven =
        field.cycle() > 0
            && field.cycle() % step == 0
            && (from - field.low() < step || step == field.cycle());
    boolean isWhole = from == field.low() && to == field.high();
    boolean isOpen = ends.length == 1 || (isWhole && (to - from) % step != 0);
    if (isOpen ? isEven : from + step <= to) {
      return Optional.empty();
    }
    List<Integer> values =
        IntStream.iterate(from, it -> it <= to, it -> it + step).boxed().toList();
    String shown = values.stream().map(field::shown).distinct().collect(joining(", "));
    String list = values.stream().map(String::valueOf).collect(joining(","));
    return Optional.of(
        new Doubt(
            "'%s' gives no even intervals: it runs if the %s is %s"
                .formatted(part, field.name(), shown.replaceFirst(", (\\w+)$", " or $1")),
            "if these times are right, write %s in its place; a step starts again in each hour, day, week, month or year, so a fixed interval needs a 'repeat' with 'every'"
                .formatted(list)));
  }

  private static int number(String text, Field field) {
    for (int i = 0; i < field.names().size(); i++) {
      if (field.names().get(i).substring(0, 3).equalsIgnoreCase(text)) {
        return i + field.low();
      }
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
