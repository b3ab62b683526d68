package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import java.util.List;

/** Warns before the keys of {@code once} leave no room for new instances. */
final class UsedKeyFindings {

  /** In percent. Above half of the limit, a partition drops the log lines of tasks. */
  private static final int USE_HINT = 40;

  private static final int USE_PROBLEM = 80;

  private UsedKeyFindings() {}

  /** Returns the findings for the namespace that the reports describe. */
  static List<Finding> of(List<Report> reports) {
    long use =
        reports.stream()
            .flatMap(it -> it.metrics().positive("distric_used_keys_ratio"))
            .mapToLong(it -> Math.round(100 * it.value()))
            .max()
            .orElse(0);
    if (use < USE_HINT) {
      return List.of();
    }
    Report first = reports.getFirst();
    boolean isProblem = use >= USE_PROBLEM;
    // The text has no exact figure, so that it is equal whichever coordinators have reported.
    return List.of(
        new Finding(
            isProblem,
            "in namespace '%s', the keys that 'once' keeps take at least %d %% of coordinate.openBytesMax; a full partition starts no workflow"
                .formatted(first.namespace(), isProblem ? USE_PROBLEM : USE_HINT),
            "raise %s. A shorter 'once' applies only to new instances"
                .formatted(first.toRaise("coordinate.openBytesMax"))));
  }
}
