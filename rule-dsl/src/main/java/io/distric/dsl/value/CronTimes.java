package io.distric.dsl.value;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The times of a cron expression in a time zone.
 *
 * <p>If the minute or the hour begins with {@code *}, the expression means a frequent job: it runs
 * whenever the clock shows a matching time, in both hours if the clock goes back, and not in an
 * hour that the clock skips. Other expressions mean times of the day: each runs once. If the clock
 * skips the time, it runs when the skipped time is over.
 */
public final class CronTimes {

  /** In the field for the day of the month: its last day. */
  public static final String LAST_DAY = "L";

  /** 29 February falls on each day of the week within 40 years. */
  private static final int DAYS_MAX = 366 * 40;

  private static final String MONTHS = "janfebmaraprmayjunjulaugsepoctnovdec";
  private static final String WEEKDAYS = "sunmontuewedthufrisat";
  private static final int WORD = 3;
  private static final int WEEK = 7;

  private final BitSet minutes;
  private final BitSet hours;
  private final BitSet days;
  private final BitSet months;
  private final BitSet weekdays;
  private final boolean lastDay;
  private final boolean eitherDay;
  private final boolean frequent;
  private final ZoneId zone;

  /** Parses an expression whose days must match both day fields. */
  public CronTimes(String cron, String zone) {
    this(cron, zone, false);
  }

  /**
   * Parses an expression that the checker has accepted.
   *
   * @param cron five fields: minute, hour, day of the month, month, day of the week
   * @param zone name of the time zone, such as {@code Europe/Berlin}
   * @param eitherDay whether one day field is enough, if neither is {@code *}
   * @throws RuntimeException if the expression or the name is invalid
   */
  public CronTimes(String cron, String zone, boolean eitherDay) {
    String[] fields = cron.strip().toLowerCase(Locale.ROOT).split("\\s+", -1);
    this.minutes = numbers(fields[0], 0, 59, "");
    this.hours = numbers(fields[1], 0, 23, "");
    this.days = numbers(fields[2], 1, 31, "");
    this.lastDay = hasLastDay(cron);
    this.eitherDay = eitherDay && !fields[2].equals("*") && !fields[4].equals("*");
    this.months = numbers(fields[3], 1, 12, MONTHS);
    this.weekdays = numbers(fields[4], 0, WEEK, WEEKDAYS);
    // Sunday can be 0 or 7. DayOfWeek has 7.
    if (weekdays.get(0)) {
      weekdays.set(WEEK);
    }
    this.frequent = fields[0].startsWith("*") || fields[1].startsWith("*");
    this.zone = ZoneId.of(zone);
  }

  /** Returns whether an expression has {@link #LAST_DAY} among its days of the month. */
  public static boolean hasLastDay(String cron) {
    String[] fields = cron.strip().split("\\s+", -1);
    return fields.length > 2
        && Arrays.stream(fields[2].split(",", -1)).anyMatch(LAST_DAY::equalsIgnoreCase);
  }

  private static BitSet numbers(String field, int low, int high, String words) {
    BitSet numbers = new BitSet();
    for (String part : field.split(",", -1)) {
      if (part.equalsIgnoreCase(LAST_DAY)) {
        continue;
      }
      String[] range = part.split("/", -1);
      String[] ends = range[0].split("-", -1);
      boolean all = range[0].equals("*");
      int from = all ? low : number(ends[0], low, words);
      // A single number with a step begins a range: 5/10 means 5, 15, 25 and so on.
      int to =
          all || (ends.length == 1 && range.length > 1)
              ? high
              : number(ends[ends.length - 1], low, words);
      int step = range.length > 1 ? Integer.parseInt(range[1]) : 1;
      for (int number = from; number <= to; number += step) {
        numbers.set(number);
      }
    }
    return numbers;
  }

  private static int number(String text, int low, String words) {
    int word = text.length() == WORD ? words.indexOf(text) : -1;
    return word < 0 ? Integer.parseInt(text) : word / WORD + low;
  }

  /** Returns the first time after another one; empty if there is none within 40 years. */
  public Optional<Instant> after(Instant time) {
    LocalDate date = time.atZone(zone).toLocalDate();
    for (int i = 0; i < DAYS_MAX; i++, date = date.plusDays(1)) {
      if (matches(date)) {
        Optional<Instant> found = frequent ? frequent(date, time) : fixed(date, time);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the next times, in order. */
  public List<Instant> after(Instant time, int count) {
    List<Instant> times = new ArrayList<>();
    Optional<Instant> next = after(time);
    while (next.isPresent() && times.size() < count) {
      times.add(next.get());
      next = after(next.get());
    }
    return times;
  }

  private boolean matches(LocalDate date) {
    boolean day =
        days.get(date.getDayOfMonth()) || (lastDay && date.getDayOfMonth() == date.lengthOfMonth());
    boolean weekday = weekdays.get(date.getDayOfWeek().getValue());
    return months.get(date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
  }

  /** Goes through all minutes of a day, including those that the clock shows twice. */
  private Optional<Instant> frequent(LocalDate date, Instant after) {
    ZonedDateTime minute = date.atStartOfDay(zone);
    if (!minute.toInstant().isAfter(after)) {
      minute = after.atZone(zone).truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
    }
    while (minute.toLocalDate().equals(date)) {
      if (hours.get(minute.getHour()) && minutes.get(minute.getMinute())) {
        return Optional.of(minute.toInstant());
      }
      minute = minute.plusMinutes(1);
    }
    return Optional.empty();
  }

  private Optional<Instant> fixed(LocalDate date, Instant after) {
    for (int hour = hours.nextSetBit(0); hour >= 0; hour = hours.nextSetBit(hour + 1)) {
      for (int min = minutes.nextSetBit(0); min >= 0; min = minutes.nextSetBit(min + 1)) {
        Instant planned = instant(date.atTime(LocalTime.of(hour, min)));
        if (planned.isAfter(after)) {
          return Optional.of(planned);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the first time at which the clock shows a time, or has skipped it. */
  private Instant instant(LocalDateTime local) {
    ZoneOffsetTransition change = zone.getRules().getTransition(local);
    return change != null && change.isGap() ? change.getInstant() : local.atZone(zone).toInstant();
  }
}
