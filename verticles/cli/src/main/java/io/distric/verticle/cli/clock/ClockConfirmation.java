package io.distric.verticle.cli.clock;

import io.distric.client.Client;
import io.distric.client.Cluster.EngineTime;
import io.distric.client.ProblemException;
import io.distric.client.model.Namespace;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** {@code distric cluster confirm-clock} and its options. */
public final class ClockConfirmation {

  @Option(names = "--dry-run", description = "Only show what will expire.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Option(
      names = "--force",
      description = "Do not wait for running tasks, which can then time out.")
  private boolean force;

  public boolean isDryRun() {
    return dryRun;
  }

  public boolean isAgreed() {
    return yes;
  }

  /**
   * Shows the previews, asks, and confirms. Returns the exit code.
   *
   * @param onlyOwn whether an admin of the cluster leaves out the other namespaces
   */
  public int run(Terminal terminal, OutputOption output, Client client, boolean onlyOwn)
      throws IOException {
    List<String> names = namespaces(client, onlyOwn);
    Refusals refusals = new Refusals(terminal);
    Map<String, Instant> late = new LinkedHashMap<>();
    refusals.tryEach(
        names,
        name -> {
          EngineTime preview = client.inNamespace(name).cluster().previewClock();
          print(terminal, output, name, preview);
          preview.notice().ifPresent(_ -> late.put(name, preview.time()));
        });
    if (late.isEmpty() || dryRun) {
      return refusals.exitCode;
    }
    if (!yes && !terminal.agrees("This cannot be undone. Is the clock right?")) {
      terminal.printError("the clock was not confirmed; answer 'yes', or add --yes");
      return ExitCode.FAILED;
    }
    refusals.tryEach(
        late.keySet(),
        name -> {
          Instant time = Objects.requireNonNull(late.get(name));
          var _ = client.inNamespace(name).cluster().confirmClock(time, force);
          if (!output.json() && !output.names()) {
            terminal.print("Confirmed the clock of namespace '%s'.".formatted(name));
          }
        });
    return refusals.exitCode;
  }

  /** Reports the namespaces that refuse a request, so that they do not keep the others waiting. */
  private static final class Refusals {
    private final Terminal terminal;
    private int exitCode = ExitCode.OK;

    Refusals(Terminal terminal) {
      this.terminal = terminal;
    }

    void tryEach(Collection<String> names, Consumer<String> request) {
      for (String name : names) {
        try {
          request.accept(name);
        } catch (ProblemException refused) {
          terminal.printError("namespace '%s': %s".formatted(name, refused.getMessage()));
          exitCode = ExitCode.ofStatus(refused.status());
        }
      }
    }
  }

  private static List<String> namespaces(Client client, boolean onlyOwn) {
    List<Namespace> all = onlyOwn ? List.of() : client.cluster().status().namespaces();
    return all.isEmpty()
        ? List.of(client.access().identity().namespace())
        : all.stream().map(Namespace::name).toList();
  }

  private static void print(
      Terminal terminal, OutputOption output, String name, EngineTime preview) {
    JsonObject json = AnswerJson.of(preview);
    if (output.json()) {
      terminal.print(json.put("namespace", name).encode());
    } else if (output.names()) {
      preview.notice().ifPresent(_ -> terminal.print(name));
    } else if (preview.notice().isEmpty()) {
      terminal.print("The clock of namespace '%s' needs no confirmation.".formatted(name));
    } else {
      terminal.print(preview.notice().get());
      terminal.print(
          "The clock of the coordinator shows %s, and that of this machine %s. After a confirmation:"
              .formatted(
                  preview.time().truncatedTo(ChronoUnit.SECONDS),
                  Instant.now().truncatedTo(ChronoUnit.SECONDS)));
      new ItemList("count", "workflow_id", "effect")
          .print(terminal, output, json.getJsonArray("expiring"));
      terminal.print(
          "Cooldowns end. Ended instances, events, stored messages and notes about refused"
              + " records are deleted if they are beyond their retention.");
      terminal.print("Business keys with 'once' become free if their time has passed.");
      terminal.print("The jump also applies to work that arrives before you confirm.");
    }
  }
}
