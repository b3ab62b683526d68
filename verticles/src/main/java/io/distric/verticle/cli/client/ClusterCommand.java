package io.distric.verticle.cli.client;

import io.distric.command.Hold;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code distric cluster
 * status|nodes|add|remove|transfer-leader|drain|finish-upgrade|recover|release}.
 */
@Command(
    description = {
      "Shows the cluster, or changes its coordinators.",
      "add: adds a coordinator that cluster.coordinators does not list. remove: removes a"
          + " coordinator. transfer-leader: makes a coordinator the leader of all replicated logs."
          + " drain: prepares a coordinator for a stop: others become leaders instead of it, and it"
          + " gets no new tasks until it restarts. finish-upgrade: lets the cluster use the new"
          + " features of the release that all coordinators run; older releases cannot open the"
          + " data after that. recover: if a majority of the coordinators is lost for good, makes"
          + " the stopped one with the data folder --data the only member of a new cluster."
          + " release: lets a cluster start its work after 'backup restore --hold'."
    })
public final class ClusterCommand implements CliCommand {

  enum Verb {
    status,
    nodes,
    add,
    remove,
    transferLeader,
    drain,
    finishUpgrade,
    recover,
    release;

    /** Returns the word of the user: {@code transfer-leader}. */
    @Override
    public String toString() {
      return name().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    }
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.status;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Node id of the coordinator to change.")
  private @Nullable String name;

  @Option(
      names = "--accept-loss",
      description =
          "For recover: accept the loss of everything that only other coordinators have stored.")
  private boolean acceptLoss;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (verb == Verb.recover) {
      return new Recovery(terminal, output).run(node.data(), acceptLoss);
    }
    JsonObject answer = answer();
    if (output.json()) {
      terminal.print(answer.encode());
    } else if (verb == Verb.nodes) {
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
              "memory")
          .print(terminal, output, ResourceColumns.addTo(answer.getJsonArray("nodes")));
    } else {
      status(terminal, answer);
    }
    return reportStopped(terminal, answer);
  }

  private JsonObject answer() throws CliException, InterruptedException {
    if (verb == Verb.status || verb == Verb.nodes) {
      return node.client().get("/api/v1/cluster/" + verb);
    }
    if (verb == Verb.finishUpgrade || verb == Verb.release) {
      return node.client().post("/api/v1/cluster/" + verb);
    }
    String coordinator =
        CliException.required(
            name,
            "cluster %s needs the node id of a coordinator, see distric cluster nodes"
                .formatted(verb));
    return node.client()
        .post("/api/v1/cluster/nodes/%s/%s".formatted(NodeClient.encoded(coordinator), verb));
  }

  /** Reports each replicated log that cannot accept entries. Returns the exit code. */
  private int reportStopped(Terminal terminal, JsonObject answer) {
    int code = ExitCode.OK;
    for (Object each : answer.getJsonArray("groups", new JsonArray())) {
      JsonObject group = (JsonObject) each;
      boolean running = group.getBoolean("running", true);
      if (!running || group.getString("leader") == null) {
        String why = running ? "has no leader" : "is stopped: " + group.getString("detail");
        terminal.printError(
            "replicated log %s %s; 'distric doctor' says what to do"
                .formatted(group.getString("id"), why));
        code = ExitCode.UNAVAILABLE;
      }
    }
    return code;
  }

  private void status(Terminal terminal, JsonObject answer) {
    JsonObject nodes = answer.getJsonObject("nodes", new JsonObject());
    terminal.print(
        "cluster %s, catalog version %s, nodes active %s, suspected %s, failed %s"
            .formatted(
                answer.getString("cluster_id"),
                answer.getValue("catalog_version"),
                nodes.getValue("active"),
                nodes.getValue("suspected"),
                nodes.getValue("failed")));
    JsonArray groups = new JsonArray();
    for (Object each : answer.getJsonArray("groups", new JsonArray())) {
      JsonObject group = ((JsonObject) each).copy();
      // Without spaces, so that the members are one word for tools such as awk.
      String members = names(group.getJsonArray("members", new JsonArray())).replace(", ", ",");
      groups.add(group.put("members", members));
    }
    new ItemList("id", "leader", "term", "commit", "applied", "members")
        .print(terminal, output, groups);
    if (answer.getBoolean("held", false)) {
      terminal.print("Held: " + Hold.REASON + ".");
    }
    upgrade(terminal, answer.getJsonObject("engine_level", new JsonObject()));
  }

  /**
   * Prints the next step if the coordinators support a newer engine level than the data has. An
   * engine level is a version of the rules by which the workflow engine processes commands.
   */
  private void upgrade(Terminal terminal, JsonObject level) {
    Integer used = level.getInteger("used", 0);
    Integer newest = level.getInteger("newest", 0);
    if (used == 0 || used.equals(newest)) {
      return;
    }
    JsonArray older = level.getJsonArray("older", new JsonArray());
    JsonArray unreachable = level.getJsonArray("unreachable", new JsonArray());
    terminal.print(
        older.isEmpty() && unreachable.isEmpty()
            ? "All coordinators run the new release, but its new features are still off, so that"
                + " you can return to the older release. To finish the upgrade, run"
                + " 'distric cluster finish-upgrade'."
            : ("The upgrade cannot be finished until all coordinators run the new release. Older"
                    + " release: %s. Not reachable: %s.")
                .formatted(names(older), names(unreachable)));
  }

  private static String names(JsonArray nodes) {
    return nodes.isEmpty()
        ? "none"
        : nodes.stream().map(Object::toString).collect(Collectors.joining(", "));
  }
}
