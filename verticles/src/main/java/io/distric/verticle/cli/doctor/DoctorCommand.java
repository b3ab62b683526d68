package io.distric.verticle.cli.doctor;

import io.distric.verticle.cli.client.NodeClient;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.doctor.Diagnosis.Report;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code distric doctor}. */
@Command(
    description = {
      "Finds problems of a node or cluster, and says what to do about each.",
      "For a cluster, give all coordinators: --url http://a:8080,http://b:8080,http://c:8080.",
      "Changes nothing. The exit code is 1 if something prevents work, else 0."
    })
public final class DoctorCommand implements CliCommand {

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    List<Finding> findings = new ArrayList<>();
    List<Report> reports = new ArrayList<>();
    List<Finding> hints = List.of();
    for (NodeClient client : node.clients("http")) {
      try {
        Report report = report(client);
        if (reports.isEmpty()) {
          hints = PartitionHints.of(report, client);
        }
        reports.add(report);
      } catch (CliException e) {
        findings.add(
            new Finding(true, client.base() + " gives no report", String.valueOf(e.getMessage())));
      }
    }
    if (!reports.isEmpty()) {
      findings.addAll(Diagnosis.of(reports));
      reports.stream()
          .flatMap(it -> ReplicaFindings.of(it.health()).stream())
          .distinct()
          .forEach(findings::add);
      findings.sort(Comparator.comparing(finding -> !finding.problem()));
    }
    findings.addAll(hints);
    findings.forEach(finding -> print(terminal, finding));
    if (findings.isEmpty() && !output.json()) {
      terminal.print("No problems found.");
    }
    return findings.stream().anyMatch(Finding::problem) ? ExitCode.FAILED : ExitCode.OK;
  }

  private static Report report(NodeClient client) throws CliException, InterruptedException {
    return new Report(
        client.base().toString(),
        NodeClient.json(client.answer("/health/ready")),
        client.get("/api/v1/cluster/status"),
        client.get("/api/v1/cluster/nodes").getJsonArray("nodes"),
        client.get("/api/v1/workers").getJsonArray("workers"),
        Metrics.parse(client.answer("/metrics").body()));
  }

  private void print(Terminal terminal, Finding finding) {
    String kind = finding.problem() ? "problem" : "hint";
    terminal.print(
        output.json()
            ? new JsonObject()
                .put("kind", kind)
                .put("what", finding.what())
                .put("advice", finding.advice())
                .encode()
            : "%-8s %s%n         -> %s".formatted(kind, finding.what(), finding.advice()));
  }
}
