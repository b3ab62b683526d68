package io.distric.verticle.cli.hosts;

import io.distric.client.Client;
import io.distric.client.DistricException;
import io.distric.client.json.Json;
import io.distric.client.model.Worker.HostRun;
import io.distric.verticle.cli.client.DataOption;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric task run}. */
@Command(
    sortOptions = false,
    description = {
      "Runs a command on the agents of many hosts.",
      "Prints the exit code and the output of each."
          + " --body has its parameters. Needs the role admin.",
      "Exits with 1 if a host has failed, is absent, or lacks the command."
    })
public final class TaskRunCommand implements CliCommand {

  @Parameters(paramLabel = "COMMAND", description = "Its task type, such as host.uptime.")
  private String command = "";

  @Option(
      names = "--on",
      paramLabel = "LABEL=VALUE",
      split = ",",
      description = "Only the hosts with all these labels.")
  private List<String> on = new ArrayList<>();

  @Option(names = "--all", description = "All hosts.")
  private boolean all;

  @Option(
      names = "--parallel",
      paramLabel = "N",
      description = "Hosts at once; default: 1000, or 1 with --max-failures.")
  private @Nullable Integer parallel;

  @Option(
      names = "--max-failures",
      paramLabel = "N",
      description =
          "Run in waves of --parallel hosts, and begin no wave after N hosts have failed.")
  private @Nullable Integer failuresMax;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "Time limit on each host; default: 5m.")
  private @Nullable String timeout;

  @Option(names = "--dry-run", description = "Only list the hosts.")
  private boolean dryRun;

  @Option(
      names = "--idempotency-key",
      paramLabel = "KEY",
      description = "A repeated command with the same key starts no second run.")
  private @Nullable String idempotencyKey;

  @Mixin private final DataOption data = new DataOption();
  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  private TaskRunCommand() {}

  /** Adds this command below {@code distric task}. */
  public static Verbs addTo(Verbs task) {
    return task.add("run", TaskRunCommand::new, "host.uptime --on role=web");
  }

  @Override
  public int run(Session session) throws CliException, IOException {
    Map<String, String> labels = labels();
    Map<String, Object> options = new LinkedHashMap<>();
    options.put("parameters", Json.raw(data.read(session.terminal())));
    options.put("dry_run", dryRun);
    Optional.ofNullable(parallel).ifPresent(it -> options.put("parallel", it));
    Optional.ofNullable(failuresMax).ifPresent(it -> options.put("max_failures", it));
    Optional.ofNullable(timeout).ifPresent(it -> options.put("timeout", it));
    Client client = node.client();
    String key = idempotencyKey == null ? UUID.randomUUID().toString() : idempotencyKey;
    HostRun run;
    try {
      run = client.workers().run(command, labels, options, key);
    } catch (DistricException failed) {
      if (failed.isOutcomeUnknown() && !dryRun) {
        session
            .terminal()
            .printError("the run may have started; repeat it only with --idempotency-key " + key);
      }
      throw failed;
    }
    return new HostResults(session.terminal(), output, run).print(client);
  }

  private Map<String, String> labels() throws CliException {
    if (all != on.isEmpty()) {
      throw CliException.usage(
          "choose the hosts either with --on, such as --on role=web, or with --all");
    }
    Map<String, String> labels = new LinkedHashMap<>();
    for (String label : on) {
      String[] parts = label.split("=", 2);
      if (parts.length < 2 || labels.put(parts[0], parts[1]) != null) {
        throw CliException.usage(
            "--on cannot use '%s'; write LABEL=VALUE, and name each label once".formatted(label));
      }
    }
    return labels;
  }
}
