package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.List;
import java.util.Optional;

/** Counts the instances that went on although an optional child or loop had left effects. */
final class StrandedFindings {

  private StrandedFindings() {}

  /** Only the leader of a partition counts such an instance. */
  static Optional<Finding> of(List<Report> reports) {
    long count =
        reports.stream()
            .mapToLong(it -> it.metrics().sum("distric_instances_stranded_total"))
            .sum();
    if (count == 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            false,
            "%s went on although an optional child or loop had failed and left effects behind"
                .formatted(count == 1 ? "1 instance" : count + " instances"),
            reports.getFirst().command("instance list --stranded-effects")
                + " lists them; finish or reverse these effects by hand. This hint counts since the"
                + " start of the coordinators"));
  }
}
