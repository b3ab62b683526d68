package io.distric.verticle.cli.doctor;

import io.distric.client.Client;
import io.distric.client.Cluster;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.verticle.cli.client.ClientErrors;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.doctor.Diagnosis.Report;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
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
    Set<Finding> secrets = new LinkedHashSet<>();
    Client cluster = node.client();
    for (URI url : cluster.urls()) {
      Client client = cluster.at(url);
      try {
        Report report = report(url, client);
        if (reports.isEmpty()) {
          hints = PartitionHints.of(report, client);
        }
        reports.add(report);
        optional(client.workers()::secrets).map(SecretFindings::of).ifPresent(secrets::addAll);
        optional(client.cluster()::endpoints)
            .ifPresent(all -> findings.addAll(EndpointFindings.of(url, all)));
      } catch (ProblemException | UnreachableException e) {
        String why = String.valueOf(ClientErrors.of(e).getMessage());
        findings.add(new Finding(true, url + " gives no report", why));
      }
    }
    if (!reports.isEmpty()) {
      findings.addAll(Diagnosis.of(reports));
      findings.addAll(secrets);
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

  private static Report report(URI url, Client client) {
    Cluster cluster = client.cluster();
    return new Report(
        url.toString(),
        optional(() -> AnswerJson.of(cluster.readiness())).orElseGet(JsonObject::new),
        AnswerJson.of(cluster.status()),
        AnswerJson.ofAll(cluster.members().members()),
        AnswerJson.ofAll(client.workers().list()),
        Metrics.parse(optional(cluster::metrics).orElse("")));
  }

  /** Returns a part of a report that the node or a proxy may refuse. */
  private static <T> Optional<T> optional(Supplier<T> part) {
    try {
      return Optional.of(part.get());
    } catch (ProblemException refused) {
      return Optional.empty();
    } catch (UnreachableException lost) {
      if (lost.status() < 400) {
        throw lost;
      }
      return Optional.empty();
    }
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
