package io.distric.catalog.change.running;

import io.distric.catalog.item.CatalogFault;
import io.distric.catalog.item.CatalogItem;
import io.distric.catalog.item.ItemKey;
import io.distric.catalog.item.ItemKind;
import io.distric.catalog.item.RefusedException;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.value.CronTimes;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the schedules that lose or repeat a run, because a change gives them other times. A new
 * schedule counts as the successor of a deleted one that starts the same workflow.
 *
 * @param now current time in milliseconds since the epoch
 */
record ScheduleGaps(Comparison change, RunningWork work, long now) {

  /** Number of runs that show whether a schedule can run twice in a period. */
  private static final int SAMPLE = 30;

  /** A planned time counts as missed if it has not run after this delay. */
  private static final Duration DELAY_MAX = Duration.ofSeconds(10);

  /** The periods that can have one run each, the longest first. */
  private enum Period {
    MONTH,
    WEEK,
    DAY;

    LocalDate start(Instant time, Schedule schedule) {
      LocalDate date = LocalDate.ofInstant(time, ZoneId.of(schedule.zone()));
      return switch (this) {
        case MONTH -> date.withDayOfMonth(1);
        case WEEK -> date.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
        case DAY -> date;
      };
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  List<Diagnostic> find() throws RefusedException {
    Set<String> edited = change.edited(ItemKind.SCHEDULE).collect(Collectors.toSet());
    List<Schedule> olds = among(change.before().schedules(), edited);
    List<Schedule> nexts = among(change.after().schedules(), edited);
    List<Diagnostic> effects = new ArrayList<>();
    for (Schedule old : olds) {
      Schedule next = successor(old, nexts).orElse(null);
      if (next != null && !keepsTimes(old, next)) {
        compare(old, next, work.lastTime(old.id())).ifPresent(effects::add);
      }
    }
    return effects;
  }

  private static List<Schedule> among(List<Schedule> schedules, Set<String> ids) {
    return schedules.stream().filter(it -> ids.contains(it.id())).toList();
  }

  private Optional<Schedule> successor(Schedule old, List<Schedule> candidates) {
    List<Schedule> created =
        candidates.stream()
            .filter(it -> it.workflow().equals(old.workflow()))
            .filter(it -> !change.stored().contains(key(it)))
            .toList();
    return candidates.stream()
        .filter(it -> it.id().equals(old.id()))
        .findFirst()
        .or(() -> created.stream().filter(it -> hasSameTimes(old, it)).findFirst())
        .or(() -> created.stream().findFirst().filter(_ -> created.size() == 1));
  }

  private static boolean keepsTimes(Schedule old, Schedule next) {
    return old.id().equals(next.id()) && hasSameTimes(old, next);
  }

  private static boolean hasSameTimes(Schedule old, Schedule next) {
    return old.cron().equals(next.cron())
        && old.zone().equals(next.zone())
        && old.runsOnEitherDay() == next.runsOnEitherDay();
  }

  private Optional<Diagnostic> compare(Schedule old, Schedule next, long lastMillis) {
    long timedAt = change.stored().find(key(old)).map(CatalogItem::timedAt).orElse(0L);
    Instant present = Instant.ofEpochMilli(now);
    Optional<Instant> due = times(old).after(Instant.ofEpochMilli(Math.max(lastMillis, timedAt)));
    Instant coming = times(next).after(present).orElse(null);
    if (due.isEmpty() || coming == null) {
      return Optional.empty();
    }
    if (old.runsEachMissedTime() && due.get().plus(DELAY_MAX).isBefore(present)) {
      return Optional.of(
          effect(
              next,
              "drops its missed times, from %s on".formatted(due.get()),
              "resume the schedule, and change its times when it has caught up"));
    }
    Period period = period(old, next).filter(_ -> lastMillis > 0).orElse(null);
    if (period == null) {
      return Optional.empty();
    }
    Instant last = Instant.ofEpochMilli(lastMillis);
    String runs = "its last run was planned for %s, and the next for %s".formatted(last, coming);
    if (!period.start(coming, next).isAfter(period.start(last, old))) {
      String hint = "make the change after %s, or accept the second run".formatted(coming);
      return runsOncePerDay(old, next, period)
          ? Optional.empty()
          : Optional.of(effect(next, "runs twice in one " + period.word() + ": " + runs, hint));
    }
    LocalDate open = period.start(due.get(), old);
    if (!open.isAfter(period.start(last, old)) || !period.start(coming, next).isAfter(open)) {
      return Optional.empty();
    }
    return passed(next, period, open)
        .map(
            time ->
                "accept it, and run 'distric schedule run %s --planned-at %s'"
                    .formatted(next.id(), time))
        .map(hint -> effect(next, "loses a " + period.word() + ": " + runs, hint));
  }

  /** Returns the time of a schedule in the period that begins on a date, if it has passed. */
  private Optional<Instant> passed(Schedule schedule, Period period, LocalDate start) {
    Instant begin = start.atStartOfDay(ZoneId.of(schedule.zone())).toInstant();
    return times(schedule)
        .after(begin.minusMillis(1))
        .filter(time -> time.toEpochMilli() <= now && period.start(time, schedule).equals(start));
  }

  /** Returns the longest period in which neither schedule runs twice. */
  private Optional<Period> period(Schedule old, Schedule next) {
    return Stream.of(Period.values())
        .filter(period -> runsAtMostOnce(old, period) && runsAtMostOnce(next, period))
        .findFirst();
  }

  private boolean runsAtMostOnce(Schedule schedule, Period period) {
    List<Instant> runs = times(schedule).after(Instant.ofEpochMilli(now), SAMPLE);
    return runs.stream().map(it -> period.start(it, schedule)).distinct().count() == runs.size();
  }

  /** Whether the key of the workflow can stop the second run of a day. */
  private boolean runsOncePerDay(Schedule old, Schedule next, Period period) {
    return period == Period.DAY
        && old.workflow().equals(next.workflow())
        && hasOnce(change.before(), next)
        && hasOnce(change.after(), next)
        && next.params().stream()
            .flatMap(param -> ReadPaths.of(param.value()).stream())
            .anyMatch(path -> path.head().equals("day"));
  }

  private static boolean hasOnce(Model model, Schedule schedule) {
    return model.workflows().stream()
        .anyMatch(it -> it.id().equals(schedule.workflow()) && it.keyOptions().once().isPresent());
  }

  private Diagnostic effect(Schedule schedule, String what, String hint) {
    String message = "schedule '%s' %s".formatted(schedule.id(), what);
    return change.at(CatalogFault.SCHEDULE_GAP, key(schedule), schedule.span(), message, hint);
  }

  private static ItemKey key(Schedule schedule) {
    return new ItemKey(ItemKind.SCHEDULE, schedule.id());
  }

  private static CronTimes times(Schedule schedule) {
    return new CronTimes(schedule.cron(), schedule.zone(), schedule.runsOnEitherDay());
  }
}
