package io.distric.verticle.cli.hosts;

import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.Terminal;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The subcommands of {@code distric cluster} that write the folders of hosts. */
public final class HostCommands {

  static final String PACKAGE = "distric_VERSION_amd64.deb";

  private HostCommands() {}

  /** Adds them to the command {@code cluster}. */
  public static CommandLine addTo(CommandLine cluster) {
    return cluster
        .addSubcommand("init", new InitClusterCommand())
        .addSubcommand("add-coordinator", new AddCoordinatorCommand())
        .addSubcommand("add-worker", new AddWorkerCommand())
        .addSubcommand("renew", new RenewCommand());
  }

  /** Refuses arguments before the name of a subcommand, which would have no effect. */
  static void requireFirst(@Nullable CommandSpec command) throws CliException {
    if (command == null) {
      return;
    }
    ParseResult before = command.parent().commandLine().getParseResult();
    if (!before.matchedArgs().isEmpty()) {
      throw CliException.usage(
          ("'distric cluster %s' writes files and calls no node; leave out the arguments before"
                  + " '%1$s'. For a coordinator with this node id, write -- before the id")
              .formatted(command.name()));
    }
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
