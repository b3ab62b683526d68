package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds dead letters, and warns before the limit of dead letters removes some or refuses new work.
 */
final class DeadLetterFindings {

  /**
   * From this use of the limit on, in percent, there is a finding. The alert has the same value.
   */
  private static final int USE_WARNING = 80;

  private static final int USE_FULL = 100;

  private DeadLetterFindings() {}

  /** Returns the findings for the namespace that the reports describe. */
  static List<Finding> of(List<Report> reports) {
    Report first = reports.getFirst();
    List<Finding> findings = new ArrayList<>();
    long dead =
        Diagnosis.partitionFigures(reports, "distric_dead_letters").values().stream()
            .mapToLong(Long::longValue)
            .sum();
    if (dead > 0) {
      findings.add(
          new Finding(
              false,
              dead + " failed workflow instances can be retried",
              "open 'Dead letters' in the console and choose Retry or Discard, or see "
                  + first.command("dead-letter list")));
    }
    long use = use(reports);
    if (use >= USE_WARNING) {
      String what =
          "failed workflow instances take %d %% of coordinate.deadLetterBytesMax; %s"
              .formatted(use, consequence(reports));
      findings.add(new Finding(refusesStarts(reports), what, makeRoom(first)));
    }
    long removed = reports.stream().mapToLong(DeadLetterFindings::removedAfterErrors).sum();
    if (removed > 0) {
      findings.add(
          new Finding(
              true,
              "coordinate.deadLetterBytesMax has removed %d instances that had failed with an error"
                  .formatted(removed),
              findRemoved(first)));
    }
    findings.addAll(DeadRequestFindings.of(reports));
    return findings;
  }

  /**
   * Returns the findings about the limit for the admins of the cluster. They have no figures, so
   * that they are equal whichever coordinators have reported.
   */
  static List<Finding> forCluster(List<Report> reports) {
    Report first = reports.getFirst();
    List<Finding> findings = new ArrayList<>();
    if (use(reports) >= USE_WARNING) {
      String what =
          "namespace '%s' has many failed workflow instances for coordinate.deadLetterBytesMax; %s"
              .formatted(first.namespace(), consequence(reports));
      findings.add(new Finding(refusesStarts(reports), what, makeRoom(first)));
    }
    if (reports.stream().anyMatch(report -> removedAfterErrors(report) > 0)) {
      String what =
          "namespace '%s' has removed instances that had failed with an error, because of coordinate.deadLetterBytesMax"
              .formatted(first.namespace());
      findings.add(new Finding(true, what, findRemoved(first)));
    }
    return findings;
  }

  static boolean refusesStarts(List<Report> reports) {
    return reports.stream().anyMatch(it -> it.metrics().keepsDeadLetters() && use(it) >= USE_FULL);
  }

  private static String consequence(List<Report> reports) {
    if (refusesStarts(reports)) {
      return "no workflow starts, because coordinate.keepDeadLetters is set";
    }
    return reports.stream().anyMatch(it -> it.metrics().keepsDeadLetters())
        ? "at 100 % no workflow starts, because coordinate.keepDeadLetters is set"
        : "at 100 % some are removed";
  }

  private static String makeRoom(Report report) {
    return "retry or discard some, see %s, or raise %s"
        .formatted(
            report.command("dead-letter list"), report.toRaise("coordinate.deadLetterBytesMax"));
  }

  private static String findRemoved(Report report) {
    return "%s names them. To keep the others, %s"
        .formatted(
            report.command("event follow --type dead_letter.removed --from start"),
            makeRoom(report));
  }

  private static long use(List<Report> reports) {
    return reports.stream().mapToLong(DeadLetterFindings::use).max().orElse(0);
  }

  /** Returns the highest use of the limit in a partition, in percent. */
  private static long use(Report report) {
    Map<Map<String, String>, Long> bytes =
        Diagnosis.partitionFigures(List.of(report), "distric_stored_bytes");
    return report
        .metrics()
        .positive("distric_stored_limit_bytes")
        .filter(limit -> "coordinate.deadLetterBytesMax".equals(limit.labels().get("limit")))
        .mapToLong(limit -> (long) (100 * bytes.getOrDefault(limit.labels(), 0L) / limit.value()))
        .max()
        .orElse(0);
  }

  /** Only the leader of a partition counts a removal. */
  private static long removedAfterErrors(Report report) {
    return report
        .metrics()
        .positive("distric_dead_letters_removed_total")
        .filter(sample -> !"fail_step".equals(sample.labels().get("kind")))
        .mapToLong(sample -> Math.round(sample.value()))
        .sum();
  }
}
