package io.distric.verticle.diagnosis;

import java.util.Optional;

/**
 * Finds partitions with different default keys, and settings that differ from the choice in force.
 */
final class KeyFindings {

  private KeyFindings() {}

  static Optional<Finding> of(Diagnosis.Report report) {
    return difference(report).map(report::withTopic);
  }

  private static Optional<Finding> difference(Diagnosis.Report report) {
    String place = report.isOfDefault() ? "" : "namespace '%s': ".formatted(report.namespace());
    String used = report.cluster().getString("default_keys", "");
    if (used.equals("mixed")) {
      return Optional.of(
          new Finding(
              true,
              place
                  + "the partitions have different default idempotency keys, so the keys of a new"
                  + " instance depend on its partition",
              "set coordinate.defaultKeys to the same value on all coordinators; see"
                  + " docs/operate/default-keys.md"));
    }
    if (report.metrics().sum("distric_default_keys_differing") == 0) {
      return Optional.empty();
    }
    String what =
        "%s%s has another coordinate.defaultKeys than the choice in force, which is '%s'"
            .formatted(place, report.name(), used);
    return Optional.of(
        new Finding(
            true,
            what + ", so the idempotency keys of new instances change when it becomes a leader",
            "give all coordinators the same value; see docs/operate/default-keys.md"));
  }
}
