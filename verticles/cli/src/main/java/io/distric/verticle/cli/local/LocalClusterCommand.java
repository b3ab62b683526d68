package io.distric.verticle.cli.local;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric local-cluster}, which the script {@code deploy/local/cluster} calls. */
@Command(
    description = {
      "Runs a cluster on this machine, with a process for each node.",
      "  up      start all nodes that do not run, and wait until they are ready",
      "  status  show the nodes, and which replicated logs they lead",
      "  kill    end a node with SIGKILL",
      "  pause   stop the process of a node for some time",
      "  resume  continue it",
      "  down    stop all nodes; the next up continues with their data"
    },
    sortOptions = false)
public final class LocalClusterCommand implements CliCommand {

  enum Action {
    up,
    status,
    kill,
    pause,
    resume,
    down
  }

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Action action = Action.status;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Node for kill, pause and resume, such as n1 or w1.")
  private @Nullable String name;

  @Option(
      names = "--coordinators",
      paramLabel = "N",
      description = "Coordinators of a new cluster; default: ${DEFAULT-VALUE}.")
  private int coordinators = 3;

  @Option(
      names = "--workers",
      paramLabel = "N",
      description = "Workers of a new cluster; default: ${DEFAULT-VALUE}.")
  private int workers = 2;

  @Option(
      names = "--catalog",
      paramLabel = "DIR",
      description = "For a new cluster: folder of rules and workflows.")
  private @Nullable Path catalog;

  @Option(names = "--insecure", description = "For a new cluster: accept clients without a key.")
  private boolean insecure;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set a configuration key of the nodes that this command starts.")
  private Map<String, String> settings = new LinkedHashMap<>();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Folder of the cluster; default: ${DEFAULT-VALUE}.")
  private Path data = Path.of("data", "cluster");

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    LocalCluster cluster = new LocalCluster(data);
    switch (action) {
      case up -> {
        String rules = catalog == null ? "" : catalog.toAbsolutePath().normalize().toString();
        if (terminal.interactive()) {
          terminal.printError("Starting the nodes in " + data + ". This can take a minute.");
        }
        cluster.start(new LocalCluster.Plan(coordinators, workers, rules, insecure), settings);
        print(terminal, cluster);
      }
      case status -> print(terminal, cluster);
      case kill -> named(cluster).signal("KILL");
      case pause -> named(cluster).signal("STOP");
      case resume -> named(cluster).signal("CONT");
      case down -> cluster.stop();
    }
    return ExitCode.OK;
  }

  private LocalNode named(LocalCluster cluster) throws IOException, CliException {
    return cluster.node(
        CliException.required(name, action + " needs the name of a node, such as n1 or w1"));
  }

  private void print(Terminal terminal, LocalCluster cluster)
      throws IOException, InterruptedException {
    Map<String, List<String>> leaders = cluster.leaders();
    Table table = new Table("NAME", "ROLE", "STATE", "HTTP", "GRPC", "LEADS");
    for (LocalNode node : cluster.nodes()) {
      Optional<JsonObject> listen = node.announced().map(file -> file.getJsonObject("listen"));
      table.row(
          node.name(),
          node.isCoordinator() ? "coordinator" : "worker",
          node.state(),
          listen.map(ports -> ports.getString("http", "")).orElse(""),
          listen.map(ports -> ports.getString("grpc", "")).orElse(""),
          String.join(", ", leaders.getOrDefault(node.name(), List.of())));
    }
    table.print(terminal);
  }
}
