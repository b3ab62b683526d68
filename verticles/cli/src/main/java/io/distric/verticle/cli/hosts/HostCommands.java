package io.distric.verticle.cli.hosts;

import io.distric.verticle.cli.session.Terminal;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The subcommands of {@code distric cluster} that write the folders of hosts, and revoke them. */
public final class HostCommands {

  static final String PACKAGE = "distric_VERSION_amd64.deb";

  private HostCommands() {}

  /** Adds them to the command {@code cluster}. */
  public static CommandLine addTo(CommandLine cluster) {
    cluster
        .getCommandSpec()
        .preprocessor((arguments, spec, _, _) -> keepAsNodeIds(arguments, spec));
    return cluster
        .addSubcommand("init", new InitClusterCommand())
        .addSubcommand("add-coordinator", new AddCoordinatorCommand())
        .addSubcommand("add-worker", new AddWorkerCommand())
        .addSubcommand("add-host", new AddHostCommand())
        .addSubcommand("renew", new RenewCommand())
        .addSubcommand("revoke", new RevokeCommand());
  }

  /** The name of a subcommand counts only as the first word, because it can also be a node id. */
  static boolean keepAsNodeIds(List<String> lastFirst, CommandSpec cluster) {
    if (!lastFirst.isEmpty() && !cluster.subcommands().containsKey(lastFirst.getLast())) {
      lastFirst.stream()
          .filter(cluster.subcommands()::containsKey)
          .distinct()
          .forEach(cluster::removeSubcommand);
    }
    return false;
  }

  /** Lists the folders of hosts, with the role and the node id of each. */
  static void printFolders(Terminal terminal, Path dir, List<Host> written, List<Host> all) {
    for (Host host : written) {
      String id = host.kind() == Host.Kind.LIBRARY ? "with a library" : host.nodeId(all);
      terminal.print("Wrote %s: %s %s".formatted(dir.resolve(host.name()), host.kind().role(), id));
    }
  }

  /** Prints the commands that copy and install the folder of a host. */
  static void printSteps(Terminal terminal, Path dir, Host host, String arguments) {
    // In a relative path, scp would take a colon as the end of a host, and a hyphen as an option.
    String path = dir.resolve(host.name()).toString();
    String local =
        path.matches("[\\w./][\\w./-]*") ? path : quoted(dir.toAbsolutePath().resolve(host.name()));
    String files = arguments.equals(PACKAGE) ? PACKAGE + " " + local : local;
    terminal.print("  scp -r %s %s:".formatted(files, host.name()));
    terminal.print(
        "  ssh -t %s sudo sh %1$s/install %s".formatted(host.name(), arguments).stripTrailing());
  }

  private static String quoted(Path path) {
    return "'" + path.toString().replace("'", "'\\''") + "'";
  }
}
