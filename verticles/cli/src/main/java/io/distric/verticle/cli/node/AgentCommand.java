package io.distric.verticle.cli.node;

import io.distric.cause.ReleasedTexts;
import io.distric.config.LoadedConfig;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric agent}. */
@Command(
    description = {
      "Runs the commands of this host for the coordinators, and no other tasks. It opens no port.",
      "Ctrl-C or SIGTERM stops it after at most execute.grace (30 s). Root commands go on."
    },
    sortOptions = false)
public final class AgentCommand implements CliCommand {

  private static final Map<String, String> DEFAULTS =
      Map.of(
          "execute.commandsDir", "/etc/distric/commands",
          "execute.capacity", "16",
          "execute.grace", "30s",
          "execute.isolationRequired", "true",
          "node.eventLoops", "1",
          "telemetry.logFormat", "text");

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "File from 'distric cluster add-host'; default: /etc/distric/agent.yaml.")
  private Path config = Path.of("/etc/distric/agent.yaml");

  @Mixin private final SetFlag set = new SetFlag();

  @Override
  public int run(Session session) throws Exception {
    LoadedConfig loaded = set.load(config, Map.of(), DEFAULTS);
    try {
      return Nodes.runMember(() -> session.workers().launch(loaded, true));
    } catch (CliException ended) {
      // systemd restarts the agent after other refusals, which a coordinator's settings can cause.
      String error = String.valueOf(ended.getMessage());
      throw ReleasedTexts.isRevocation(error)
          ? CliException.withDiagnostics(error, ExitCode.NOT_ALLOWED, List.of())
          : ended;
    }
  }
}
