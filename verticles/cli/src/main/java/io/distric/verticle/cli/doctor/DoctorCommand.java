package io.distric.verticle.cli.doctor;

import io.distric.client.Client;
import io.distric.client.Cluster;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.client.model.Namespace;
import io.distric.client.model.TaskLimit;
import io.distric.verticle.cli.client.ClientErrors;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.diagnosis.BackupFindings;
import io.distric.verticle.diagnosis.Diagnosis.Report;
import io.distric.verticle.diagnosis.Finding;
import io.distric.verticle.diagnosis.Findings;
import io.distric.verticle.diagnosis.Metrics;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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

  @Option(
      names = "--production",
      description =
          "Also check the list for production in docs/operate/security.md; needs the role admin. An"
              + " unsafe setting gives exit code 1.")
  private boolean production;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    Findings collected = new Findings();
    Client cluster = node.client();
    boolean asked = false;
    for (URI url : cluster.urls()) {
      Client client = cluster.at(url);
      try {
        Report report = report(url, client);
        collected.add(
            report,
            optional(client.cluster()::endpoints).orElse(List.of()),
            optional(client.workers()::limits).orElse(List.of()).stream()
                .map(TaskLimit::taskType)
                .toList());
        optional(client.workers()::secrets).ifPresent(collected::add);
        optional(client.pauses().list().pageSize(Findings.PAUSES_MAX)::page)
            .ifPresent(page -> collected.addPauses(page.json()));
        // Only admins of the cluster get the list, which always has default.
        if (report.cluster().getJsonArray("namespaces", new JsonArray()).size() > 1
            || BackupFindings.isFailing(report)) {
          optional(client.cluster()::findings).ifPresent(collected::addOfCoordinator);
        } else if (!asked) {
          // One coordinator names the copies of all.
          optional(client.cluster()::findings).ifPresent(collected::addOfWholeCluster);
        }
        asked = true;
        if (production) {
          client.cluster().checklist().forEach(collected::add);
        }
      } catch (ProblemException | UnreachableException e) {
        collected.addSilent(url.toString(), String.valueOf(ClientErrors.of(e).getMessage()));
      }
    }
    List<Finding> findings = collected.list();
    findings.forEach(finding -> print(terminal, finding));
    if (!output.json()) {
      collected.zones().forEach(terminal::print);
      collected.backupAge().ifPresent(age -> terminal.print("Scheduled backups: " + age + "."));
    }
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
        Metrics.parse(optional(cluster::metrics).orElse("")),
        optional(() -> client.access().identity().namespace()).orElse(Namespace.DEFAULT));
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
    String kind = finding.kind();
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
