package io.distric.verticle.backup;

import io.distric.backup.store.BackupName;
import io.distric.backup.store.ClusterBackups;
import io.distric.backup.store.ReadBack;
import io.distric.cause.ReleasedTexts;
import io.distric.config.BackupConfig;
import io.distric.dsl.value.Times;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reads a part of the target back after a backup, and describes the result for the operator. */
record BackupCheck(ClusterBackups backups, BackupConfig config) {

  private static final long MILLIS_MIN = 1000;
  private static final int EXAMPLES_MAX = 2;

  /** With very short settings, a single slow round is not worth a report. */
  private static final Duration BEHIND_MIN = Duration.ofMinutes(1);

  /**
   * Runs a round.
   *
   * @param spent time since the backup began
   */
  ReadBack.Result run(Duration spent) throws IOException {
    long start = System.nanoTime();
    Duration max = timeMax(config.every(), spent);
    return ReadBack.run(
        backups,
        Instant.now(),
        new ReadBack.Limits(
            config.checkWithin(),
            config.every(),
            () -> Duration.ofNanos(System.nanoTime() - start).compareTo(max) > 0,
            new Pace()));
  }

  /** A round ends before the next backup is due, unless backups leave it almost no time. */
  static Duration timeMax(Duration every, Duration spent) {
    long millis =
        Math.clamp(every.minus(spent).toMillis(), every.toMillis() / 10, every.toMillis() / 2);
    return Duration.ofMillis(Math.max(MILLIS_MIN, millis));
  }

  /** Returns what needs attention after a round; empty if nothing does. */
  String report(ReadBack.Result result) throws IOException {
    List<String> parts = new ArrayList<>();
    List<String> damaged = ReadBack.damaged(backups);
    if (!damaged.isEmpty()) {
      parts.add(describe(damaged));
    }
    if (!result.failure().isEmpty()) {
      parts.add("failed: " + result.failure());
    } else if (result.isBehind() && result.behind().compareTo(BEHIND_MIN) > 0) {
      parts.add(
          ("is behind, so it can miss damage for longer than backup.checkWithin (%s). If this"
                  + " lasts, raise this setting, or lower backup.keep")
              .formatted(Times.spell(config.checkWithin())));
    }
    return parts.isEmpty() ? "" : ReleasedTexts.BACKUP_CHECK + String.join(". It ", parts);
  }

  private String describe(List<String> damaged) {
    int shown = Math.min(damaged.size(), EXAMPLES_MAX);
    String text =
        "found damage in '%s' that the cluster has not mended: '%s'%s"
            .formatted(
                backups.target(),
                String.join("', '", damaged.subList(0, shown)),
                shown == damaged.size() ? "" : " and %d more".formatted(damaged.size() - shown));
    if (!damaged.stream().allMatch(BackupName::isOfErasure)) {
      text +=
          (". 'distric backup list --all' shows the damaged backups; delete their manifests in '%s'"
                  + " when you do not need them")
              .formatted(backups.manifests());
    }
    if (damaged.stream().anyMatch(BackupName::isOfErasure)) {
      text +=
          ". The cluster writes the object of an erasure again within backup.every, if it has its"
              + " content. Otherwise keep the object while backups from before the erasure exist,"
              + " because without it a restore brings erased data back";
    }
    return text;
  }
}
