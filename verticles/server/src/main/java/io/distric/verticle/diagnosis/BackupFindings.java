package io.distric.verticle.diagnosis;

import io.distric.cause.FindingTopic;
import io.distric.dsl.value.Times;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds scheduled backups that are late or unsafe. */
public final class BackupFindings {

  private static final String AGE = "distric_backup_age";
  private static final String INTERVAL = "distric_backup_interval";

  /** Seconds that a backup may be late beyond one that is left out, as in the alert. */
  private static final int LATE_MAX = 600;

  private BackupFindings() {}

  static List<Finding> of(List<Report> reports) {
    Metrics metrics = newest(reports).orElse(null);
    if (metrics == null) {
      return List.of();
    }
    List<String> without =
        reports.stream()
            .filter(it -> !it.metrics().samples().isEmpty() && it.metrics().min(AGE).isEmpty())
            .map(Report::name)
            .toList();
    if (!without.isEmpty()) {
      return List.of(
          new Finding(
              true,
              "there are no backups while one of %s leads; %s".formatted(without, age(metrics)),
              "give all coordinators the same section backup"));
    }
    if (metrics.sum(AGE) <= 2 * metrics.sum(INTERVAL) + LATE_MAX) {
      return List.of();
    }
    return List.of(
        new Finding(
            true,
            "%s, but backup.every is %s"
                .formatted(age(metrics), Times.spell(Duration.ofSeconds(metrics.sum(INTERVAL)))),
            "see the log of the leader of tasks-0. A held cluster writes no backups"));
  }

  /** Returns the finding for a failure that the cluster has stored. */
  public static Finding failure(String what) {
    return new Finding(
        true,
        what,
        "remove the cause; the cluster tries again by itself, at most backup.every later",
        FindingTopic.BACKUP);
  }

  /** Returns whether the cluster has stored a failure. */
  public static boolean isFailing(Report report) {
    return report.metrics().sum("distric_backup_failing") > 0;
  }

  /** Describes the age of the last good backup; empty without scheduled backups. */
  static Optional<String> summary(List<Report> reports) {
    return newest(reports).map(BackupFindings::age);
  }

  /** A coordinator that is behind knows only an older backup. */
  private static Optional<Metrics> newest(List<Report> reports) {
    return reports.stream()
        .map(Report::metrics)
        .filter(it -> it.min(AGE).isPresent())
        .min(Comparator.comparingLong(it -> it.sum(AGE)));
  }

  private static String age(Metrics metrics) {
    String age = spell(Duration.ofSeconds(metrics.sum(AGE)));
    return metrics.sum("distric_backup_saved") > 0
        ? "the last good backup is %s old".formatted(age)
        : "there is no good backup yet, %s after they were turned on".formatted(age);
  }

  /** Rounds an age down to one unit, such as {@code 90s}, {@code 14m} or {@code 3d}. */
  public static String spell(Duration age) {
    for (ChronoUnit unit : List.of(ChronoUnit.DAYS, ChronoUnit.HOURS, ChronoUnit.MINUTES)) {
      long count = age.dividedBy(unit.getDuration());
      if (count >= 2) {
        return count + unit.name().substring(0, 1).toLowerCase(Locale.ROOT);
      }
    }
    return Math.max(0, age.toSeconds()) + "s";
  }
}
