package io.distric.verticle.cli.cluster;

import io.distric.client.Cluster;
import io.distric.client.json.JsonMap;
import io.distric.client.model.ClusterStatus;
import io.distric.client.model.EngineLevel;
import io.distric.client.model.MemberList;
import io.distric.client.model.Namespace;
import io.distric.client.model.ReplicatedLog;
import io.distric.command.Hold;
import io.distric.verticle.cli.catalog.CatalogUpgrades;
import io.distric.verticle.cli.client.NamespaceCommand;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.clock.ClockConfirmation;
import io.distric.verticle.cli.data.Release;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import io.distric.verticle.diagnosis.ZoneFindings;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric cluster VERB}: shows a cluster, and changes it. */
public final class ClusterCommand implements CliCommand {

  enum Verb {
    @VerbSpec(description = "Shows the replicated logs and their leaders.", options = "node output")
    status,

    @VerbSpec(description = "Lists the nodes.", options = "node output")
    nodes,

    @VerbSpec(
        description = {
          "Adds a coordinator that cluster.coordinators does not list.",
          "NODE is its node id."
        },
        arguments = "NODE",
        options = "node output",
        example = "n4")
    add,

    @VerbSpec(
        description = {"Removes a coordinator.", "NODE is its node id."},
        arguments = "NODE",
        options = "node output --confirm",
        optionTexts = "--confirm Accept that it can have the last copy of these namespaces.",
        example = "n3")
    remove,

    @VerbSpec(
        description = {
          "Makes a coordinator the leader of all replicated logs.",
          "NODE is its node id."
        },
        arguments = "NODE",
        options = "node output",
        example = "n2")
    transferLeader,

    @VerbSpec(
        description = {
          "Prepares a coordinator for a stop.",
          "NODE is its node id. Each namespace must keep a majority. Others become leaders"
              + " instead of it, and it gets no new tasks until it restarts."
        },
        arguments = "NODE",
        options = "node output --confirm",
        example = "n1")
    drain,

    @VerbSpec(
        description = {
          "Lets the cluster use the new features of its release.",
          "All coordinators must run this release. Older releases cannot open the data afterwards."
              + " It refuses while a stored item has an error or will behave differently, until you"
              + " correct or accept that."
        },
        options = "node output upgrade --dry-run",
        optionTexts = "--dry-run Only list what is left to correct or accept.",
        example = "--dry-run -f rules")
    finishUpgrade,

    @VerbSpec(
        description = {
          "Lets timers continue after a long stop.",
          "First shows what will expire, and asks."
        },
        options = "node output clock",
        example = "--dry-run")
    confirmClock,

    @VerbSpec(
        description = {
          "Lets workflows start again while the history database is far behind.",
          "The journal then deletes ended instances that the database lacks at the moment, when it"
              + " needs their room."
        },
        options = "node --accept-loss",
        optionTexts = "--accept-loss Accept that the database never gets these instances.",
        example = "--accept-loss")
    giveUpHistory,

    @VerbSpec(
        description = {
          "Makes a stopped coordinator the only member of a new cluster.",
          "Use it only if a majority of the coordinators is lost for good. It changes the"
              + " whole data folder, with all its namespaces."
        },
        options = "output --data --accept-loss",
        optionTexts = "--data Data folder of the coordinator; default: data.",
        refuses = "--namespace",
        example = "--data /var/lib/distric")
    recover,

    @VerbSpec(
        description = "Lets a coordinator start again after a recovered cluster has stopped it.",
        options = "output --data",
        optionTexts = "--data Data folder of the coordinator; default: data.",
        refuses = "--namespace",
        example = "--data /var/lib/distric")
    resume,

    @VerbSpec(
        description = {
          "Lets a restored cluster or namespace start its work.",
          "First asks whether the original is stopped, and whether later erasures are repeated."
        },
        options = "node output --keep-keys --yes",
        example = "--keep-keys none")
    release;

    @Override
    public String toString() {
      return Verbs.word(this);
    }
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final ClockConfirmation clock = new ClockConfirmation();
  @Mixin private final CatalogUpgrades upgrade = new CatalogUpgrades();

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", hidden = true)
  private @Nullable String name;

  @Option(
      names = "--accept-loss",
      description = "Accept the loss of everything that only other coordinators have stored.")
  private boolean acceptLoss;

  @Option(
      names = "--confirm",
      split = ",",
      paramLabel = "NAMESPACES",
      description =
          "Accept that these namespaces have no majority while the coordinator is stopped.")
  private List<String> confirmed = new ArrayList<>();

  @Option(
      names = "--keep-keys",
      paramLabel = "ID",
      split = ",",
      description =
          "The access keys of the backup that stay valid, separated by commas, or all, or none."
              + " The others are revoked.")
  private List<String> keptKeys = List.of();

  private final Verb verb;

  private ClusterCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            ClusterCommand::new,
            "Sets up a cluster, shows it, or changes its nodes.")
        .ignoring("node --accept-loss ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    return switch (verb) {
      case confirmClock -> clock.run(terminal, output, node.client(), node.namespace() != null);
      case giveUpHistory -> giveUpHistory(terminal);
      case recover -> new Recovery(terminal, output).run(node.data(), acceptLoss);
      case resume -> new Recovery(terminal, output).resume(node.data());
      case nodes -> print(terminal, cluster().members());
      case status -> print(terminal, cluster().status());
      case finishUpgrade -> finishUpgrade(terminal);
      case release -> release(terminal);
      case add -> change(terminal, Cluster::add);
      case remove -> change(terminal, (cluster, id) -> cluster.remove(id, confirmed));
      case transferLeader -> change(terminal, Cluster::transferLeader);
      case drain -> change(terminal, (cluster, id) -> cluster.drain(id, confirmed));
    };
  }

  private int finishUpgrade(Terminal terminal) throws IOException, CliException {
    if (clock.isDryRun()) {
      upgrade.list(terminal, output, node);
      return ExitCode.OK;
    }
    boolean complete = upgrade.finish(terminal, output, node);
    // The second request waits until all coordinators report the new level.
    return print(terminal, complete ? cluster().finishUpgrade() : cluster().status());
  }

  private int giveUpHistory(Terminal terminal) throws CliException {
    var _ = cluster().giveUpHistory(acceptLoss);
    terminal.print("The journal may delete the instances that the history database lacks so far.");
    return ExitCode.OK;
  }

  private int release(Terminal terminal) throws IOException, CliException, InterruptedException {
    // Programs read only the status from the standard output.
    Terminal dialog =
        output.json() || output.names()
            ? new Terminal(terminal.in(), terminal.err(), terminal.err(), false)
            : terminal;
    return print(terminal, new Release(dialog, keptKeys, clock.isAgreed()).run(node.client()));
  }

  private Cluster cluster() throws CliException {
    return node.client().cluster();
  }

  private int change(Terminal terminal, BiFunction<Cluster, String, ClusterStatus> change)
      throws CliException {
    String coordinator =
        CliException.required(
            name,
            "cluster %s needs the node id of a coordinator, see distric cluster nodes"
                .formatted(verb));
    return print(terminal, change.apply(cluster(), coordinator));
  }

  private int print(Terminal terminal, MemberList members) {
    if (output.json()) {
      terminal.print(AnswerJson.of(members).encode());
      return ExitCode.OK;
    }
    new ItemList(
            "node_id",
            "node_type",
            "address",
            "status",
            "last_seen",
            "capacity",
            "current_load",
            "zone",
            "version",
            "incarnation",
            "labels",
            "paused",
            "cpu",
            "memory",
            "host_name",
            "certificate_expires_at")
        .print(terminal, output, ResourceColumns.addTo(AnswerJson.ofAll(members.members())));
    return ExitCode.OK;
  }

  private int print(Terminal terminal, ClusterStatus status) throws CliException {
    if (output.json()) {
      terminal.print(AnswerJson.of(status).encode());
    } else {
      status(terminal, status);
    }
    return reportStopped(terminal, status);
  }

  /** Reports each replicated log that cannot accept entries. Returns the exit code. */
  private int reportStopped(Terminal terminal, ClusterStatus status) {
    int code = ExitCode.OK;
    for (ReplicatedLog log : status.logs()) {
      if (!log.isRunning() || log.leader().isEmpty()) {
        String why = log.isRunning() ? "has no leader" : "is stopped: " + log.detail();
        terminal.printError(
            "replicated log %s %s; 'distric doctor' says what to do".formatted(log.id(), why));
        code = ExitCode.UNAVAILABLE;
      }
    }
    return code;
  }

  private void status(Terminal terminal, ClusterStatus status) throws CliException {
    JsonMap nodes = status.nodeCounts();
    terminal.print(
        "cluster %s, catalog version %s, nodes active %s, suspected %s, failed %s%s"
            .formatted(
                status.json().get("cluster_id"),
                status.json().get("catalog_version"),
                nodes.get("active"),
                nodes.get("suspected"),
                nodes.get("failed"),
                survival(status)));
    JsonArray logs = new JsonArray();
    for (ReplicatedLog log : status.logs()) {
      // Without spaces, so that the members are one word for tools such as awk.
      logs.add(AnswerJson.of(log).put("members", names(log.members()).replace(", ", ",")));
    }
    new ItemList("id", "leader", "term", "commit", "applied", "members")
        .print(terminal, output, logs);
    if (!status.hostNames().isEmpty() && !output.names()) {
      List<String> hosts = new ArrayList<>();
      status.hostNames().forEach((id, host) -> hosts.add(id + " on " + host));
      terminal.print("Coordinators: " + names(hosts));
    }
    if (!output.names()) {
      ZoneFindings.summary(status).forEach(terminal::print);
      if (!status.leaderZones().isEmpty()) {
        terminal.print("Preferred zones for leaders: " + names(status.leaderZones()));
      }
      status.defaultKeys().ifPresent(keys -> terminal.print("Default idempotency keys: " + keys));
      if (!status.partitionBy().isEmpty()) {
        terminal.print("Partitions are selected by: " + String.join(", ", status.partitionBy()));
      }
    }
    // A cluster without further namespaces has nothing to add, and -o name lists only the logs.
    if (status.namespaces().size() > 1 && !output.names()) {
      terminal.print("");
      NamespaceCommand.print(terminal, output, status.namespaces());
    }
    if (status.isHeld()) {
      terminal.print("Held: " + Hold.reason(node.client().access().identity().namespace()) + ".");
    }
    upgrade(terminal, status.engineLevel());
  }

  /**
   * Prints the next step if the coordinators support a newer engine level than the data has. An
   * engine level is a version of the rules by which the workflow engine processes commands.
   */
  private void upgrade(Terminal terminal, EngineLevel level) {
    if (level.used().orElse(0) == 0) {
      return;
    }
    if (level.used().equals(level.newest())) {
      if (verb == Verb.finishUpgrade) {
        terminal.print(
            "The upgrade is finished: the engine level is " + level.used().orElse(0) + ".");
      }
      return;
    }
    List<String> older = level.older();
    List<String> unreachable = level.unreachable();
    terminal.print(
        older.isEmpty() && unreachable.isEmpty()
            ? "All coordinators run the new release, but the upgrade is not finished, so that its"
                + " new features are off. See what the finish changes with 'distric cluster"
                + " finish-upgrade --dry-run', and then run it without this option."
            : ("The upgrade cannot be finished until all coordinators run the new release. Older"
                    + " release: %s. Not reachable: %s.")
                .formatted(names(older), names(unreachable)));
  }

  private static String survival(ClusterStatus status) {
    if (status.survivesFailures().isEmpty()) {
      return "";
    }
    long failures = status.survivesFailures().getAsLong();
    List<String> stopped =
        status.namespaces().stream()
            .filter(it -> it.survivesFailures().orElse(0) < 0)
            .map(Namespace::name)
            .toList();
    return (failures < 0 ? "; no majority" : "; survives further failures: " + failures)
        + listed("not voting", status.notVoting())
        + listed("drained or unable to write", status.drained())
        + listed(
            "broken links",
            status.brokenLinks().stream()
                .map(
                    it ->
                        "%s to %s on port %s"
                            .formatted(
                                it.from(), it.to(), it.port() == 0 ? "ports.grpc" : it.port()))
                .toList())
        + listed("namespaces without a majority", stopped);
  }

  private static String listed(String heading, List<String> items) {
    return items.isEmpty() ? "" : "; " + heading + ": " + names(items);
  }

  private static String names(List<String> nodes) {
    return nodes.isEmpty() ? "none" : String.join(", ", nodes);
  }
}
