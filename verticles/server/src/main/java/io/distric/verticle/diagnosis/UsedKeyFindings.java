package io.distric.verticle.diagnosis;

import io.distric.verticle.diagnosis.Diagnosis.Report;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import java.util.stream.Stream;

/** Warns if {@code once} drops requests, and before its keys leave no room for new instances. */
final class UsedKeyFindings {

  /** In percent. Above half of the limit, a partition drops the log lines of tasks. */
  private static final int USE_HINT = 40;

  private static final int USE_PROBLEM = 80;

  private static final int WORKFLOWS_MAX = 10;

  private UsedKeyFindings() {}

  /** Returns the findings for the namespace that the reports describe. */
  static List<Finding> of(List<Report> reports) {
    return Stream.concat(ofMemory(reports).stream(), ofDroppedInputs(reports).stream()).toList();
  }

  private static List<Finding> ofDroppedInputs(List<Report> reports) {
    List<String> workflows =
        reports.stream()
            .flatMap(it -> it.metrics().positive("distric_starts_other_input_total"))
            .filter(it -> Applied.OtherInput.DEFAULT.equals(it.labels().get("other_input")))
            .map(it -> "'" + it.labels().get("workflow") + "'")
            .distinct()
            .sorted()
            .limit(WORKFLOWS_MAX)
            .toList();
    if (workflows.isEmpty()) {
      return List.of();
    }
    return List.of(
        new Finding(
            false,
            "in namespace '%s', 'once' has skipped starts of %s that had a used key, but another input"
                .formatted(reports.getFirst().namespace(), String.join(", ", workflows)),
            "write other_input: \"fail\" beside once to keep such requests as dead letters, or"
                + " \"skip\" to drop them. This hint stays until the coordinators restart"));
  }

  private static List<Finding> ofMemory(List<Report> reports) {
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
