package io.distric.verticle.cli.local;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric local-cluster}, which the script {@code deploy/local/cluster} calls. */
public final class LocalClusterCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Starts all nodes that do not run, and waits until they are ready.",
        options = "--data --coordinators --workers --catalog --insecure --set",
        example = "--catalog rules")
    up,

    @VerbSpec(
        description = "Shows the nodes, and which replicated logs they lead.",
        options = "--data")
    status,

    @VerbSpec(
        description = "Ends a node with SIGKILL.",
        arguments = "NODE",
        options = "--data",
        example = "n1")
    kill,

    @VerbSpec(
        description = "Stops the process of a node until 'resume'.",
        arguments = "NODE",
        options = "--data",
        example = "w1")
    pause,

    @VerbSpec(
        description = "Continues the process of a paused node.",
        arguments = "NODE",
        options = "--data",
        example = "w1")
    resume,

    @VerbSpec(
        description = "Stops all nodes. The next 'up' continues with their data.",
        options = "--data")
    down
  }

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", hidden = true)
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

  private final Verb verb;

  private LocalClusterCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            LocalClusterCommand::new,
            "Runs a cluster on this machine, with a process for each node.")
        .ignoring("--coordinators --workers --catalog --insecure --set ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    LocalCluster cluster = new LocalCluster(data);
    switch (verb) {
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
        CliException.required(name, verb + " needs the name of a node, such as n1 or w1"));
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
