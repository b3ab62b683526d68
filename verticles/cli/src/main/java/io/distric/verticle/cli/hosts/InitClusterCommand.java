package io.distric.verticle.cli.hosts;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric cluster init}. */
@Command(
    description =
        "Writes the keys and certificates of a new cluster, and a folder to install on each host.",
    sortOptions = false)
final class InitClusterCommand implements CliCommand {

  private static final int COORDINATORS_FOR_A_FAILURE = 3;

  @Option(
      names = "--coordinators",
      required = true,
      split = ",",
      paramLabel = "HOSTS",
      description = "Names or IPv4 addresses of the coordinators, usually three or five.")
  private List<String> coordinators = new ArrayList<>();

  @Option(
      names = "--workers",
      split = ",",
      paramLabel = "HOSTS",
      description = "Names or IPv4 addresses of the workers; default: none.")
  private List<String> workers = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description =
          "Data folder of a single node on this machine, which becomes the first of --coordinators"
              + " with its data and its key.")
  private @Nullable Path from;

  @Option(names = "--out", paramLabel = "DIR", description = "Folder to create; default: cluster.")
  private Path out = Path.of("cluster");

  @Mixin private final DaysOption days = new DaysOption();

  @Override
  public int run(Session session) throws Exception {

    if (coordinators.isEmpty()) {
      throw CliException.usage("--coordinators has no host; give one, three or five");
    }
    List<Host> hosts = new ArrayList<>();
    for (String name : coordinators) {
      hosts.add(Host.parse(name, Host.Kind.COORDINATOR));
    }
    for (String name : workers) {
      hosts.add(Host.parse(name, Host.Kind.WORKER));
    }
    SingleNode grown = from == null ? null : SingleNode.read(hosts.getFirst(), from);
    // Later commands read the hosts in this order, so all hosts get the same list.
    hosts.sort(Comparator.comparing(Host::name));
    ClusterFolder.create(out, hosts, grown, InstantSource.system().instant(), days.validity());

    Terminal terminal = session.terminal();
    for (Host host : hosts) {
      String id =
          grown != null && grown.host().equals(host)
              ? grown.id() + ", with the data"
              : host.nodeId(hosts);
      HostCommands.printFolder(terminal, out, host, id);
    }
    warn(terminal, grown);
    if (coordinators.size() < COORDINATORS_FOR_A_FAILURE) {
      terminal.print("The cluster stops if a coordinator fails. Three would survive one failure.");
    }
    terminal.print("Keep %s secret, and back it up: it has all keys.".formatted(out));
    terminal.print("Copy and install the folder of each host, for example:");
    HostCommands.printSteps(terminal, out, hosts.getFirst(), HostCommands.PACKAGE);
    if (grown != null) {
      terminal.print(
          "Then restart the node on %s. For your own settings and clients, see docs/operate/growth.md."
              .formatted(grown.host().name()));
    }
    return ExitCode.OK;
  }

  private void warn(Terminal terminal, @Nullable SingleNode grown) {
    if (grown == null && workers.isEmpty()) {
      terminal.printError(
          "warning: nothing in this cluster runs tasks, so they would wait. Add a host with"
              + " 'distric cluster add-worker', or set execute.capacity in the distric.yaml of each"
              + " coordinator");
    }
    if (grown != null && !grown.data().startsWith(Path.of(HostFiles.DATA).getParent())) {
      terminal.printError(
          ("warning: the service distric can write only in /var/lib/distric, so it cannot use '%s'."
                  + " Start this coordinator yourself, or see docs/operate/growth.md")
              .formatted(grown.data()));
    }
  }
}
