package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds dead letters, and warns before their limit removes some or refuses new work. */
final class DeadLetterFindings {

  /**
   * From this use of the limit on, in percent, there is a finding. The alert has the same value.
   */
  private static final int USE_WARNING = 80;

  private static final String ADVICE =
      "retry or discard some, see 'distric dead-letter list', or raise"
          + " coordinate.deadLetterBytesMax on all coordinators";

  private DeadLetterFindings() {}

  static List<Finding> of(List<Report> reports) {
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
              "see 'distric dead-letter list', then redrive or discard them"));
    }
    long use = reports.stream().mapToLong(DeadLetterFindings::use).max().orElse(0);
    if (use >= USE_WARNING) {
      String what =
          "failed workflow instances take "
              + use
              + " % of coordinate.deadLetterBytesMax; at 100 % some are removed, or with"
              + " coordinate.keepDeadLetters no workflow starts";
      findings.add(new Finding(false, what, ADVICE));
    }
    long removed = reports.stream().mapToLong(DeadLetterFindings::removedAfterErrors).sum();
    if (removed > 0) {
      findings.add(
          new Finding(
              true,
              "coordinate.deadLetterBytesMax has removed %d instances that had failed with an error"
                  .formatted(removed),
              "'distric event follow --type dead_letter.removed --from start' names them. To keep"
                  + " the others, "
                  + ADVICE));
    }
    return findings;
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
