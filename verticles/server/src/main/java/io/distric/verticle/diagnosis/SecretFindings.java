package io.distric.verticle.diagnosis;

import io.distric.client.model.SecretReport;
import java.util.ArrayList;
import java.util.List;

/** Finds secrets that a node lacks or can send without TLS, and tasks that no worker supports. */
final class SecretFindings {

  private SecretFindings() {}

  static List<Finding> of(SecretReport report) {
    List<Finding> findings = new ArrayList<>();
    for (SecretReport.Secret secret : report.secrets()) {
      if (secret.usedBy().stream().allMatch(item -> item.startsWith("endpoint "))) {
        // EndpointFindings knows whether the endpoint has a second secret.
        continue;
      }
      for (SecretReport.NodeProblem warning : secret.withoutTls()) {
        findings.add(
            new Finding(
                false,
                "node %s can send the secret '%s' without TLS"
                    .formatted(warning.node(), secret.name()),
                warning.detail()));
      }
      String users = String.join(", ", secret.usedBy());
      for (SecretReport.NodeProblem problem : secret.problems()) {
        findings.add(
            new Finding(
                true,
                "node %s needs the secret '%s' for %s, but does not have it"
                    .formatted(problem.node(), secret.name(), users),
                problem.detail()));
      }
    }
    for (SecretReport.Unsupported need : report.unsupported()) {
      findings.add(
          new Finding(
              true,
              "tasks of type %s use %s, but no worker for this type supports %s"
                  .formatted(
                      need.taskType(),
                      need.feature(),
                      need.feature().endsWith("s") ? "them" : "it"),
              "these tasks wait; upgrade the workers, or see 'Secrets and connections' in"
                  + " docs/reference/worker-protocol.md"));
    }
    return findings;
  }
}
