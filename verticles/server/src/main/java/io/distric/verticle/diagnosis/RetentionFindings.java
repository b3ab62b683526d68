package io.distric.verticle.diagnosis;

import io.distric.config.RetentionSetting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds data that stays for longer than its retention or its erasure allows, or for a shorter time.
 */
final class RetentionFindings {

  private RetentionFindings() {}

  static List<Finding> of(Diagnosis.Report report) {
    List<Finding> found = new ArrayList<>();
    String where = report.isOfDefault() ? "" : "namespace '%s': ".formatted(report.namespace());
    if (report.metrics().sum("distric_purge_overdue_seconds") > 0) {
      found.add(
          new Finding(
              false,
              where
                  + report.name()
                  + " has not removed expired and erased data from its disk within"
                  + " coordinate.purgeWithin",
              "check that each log has a leader and the disk has free space, and read the log of"
                  + " the node. If snapshots take long, raise coordinate.purgeWithin"));
    }
    if (report.metrics().sum("distric_backup_erasures_failing") > 0) {
      found.add(
          new Finding(
              true,
              where + "the backup target lacks an erasure, so a restore would bring its data back",
              "the log of %s has the reason; it tries again by itself".formatted(report.name())));
    }
    report
        .metrics()
        .positive("distric_journal_cut_seconds")
        .forEach(cut -> found.add(endedBySize(where + report.name(), cut)));
    limitsAboveDisk(report).ifPresent(found::add);
    return found.stream().map(report::withTopic).toList();
  }

  private static Optional<Finding> limitsAboveDisk(Diagnosis.Report report) {
    long disk = report.metrics().sum("distric_disk_bytes");
    long limits = report.metrics().sum("distric_disk_limits_bytes");
    if (disk == 0 || limits <= disk) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            false,
            ("the disk of %s has %d MiB, but the limits of its journals and replica.freeSpaceMin"
                    + " add up to %d MiB. On a full disk, the node refuses messages and can delete"
                    + " history early")
                .formatted(report.name(), disk >> 20, limits >> 20),
            "enlarge the disk, or lower journal.decisionBytes (for each namespace) and"
                + " journal.retentionBytes (for each partition); see docs/operate/disk.md"));
  }

  private static Finding endedBySize(String node, Metrics.Sample cut) {
    String setting = cut.labels().getOrDefault("limit", "");
    String data = setting.equals(RetentionSetting.DECISION_BYTES.key()) ? "decisions" : "events";
    Duration reach = Duration.ofSeconds((long) cut.value());
    String time =
        reach.toHours() < 2 ? Math.max(1, reach.toMinutes()) + " min" : reach.toHours() + " h";
    return new Finding(
        false,
        "%s has %s of only the last %s: %s ends their history before journal.retention"
            .formatted(node, data, time, setting),
        "raise %s on all coordinators, or lower journal.retention; see docs/operate/disk.md"
            .formatted(setting));
  }
}
