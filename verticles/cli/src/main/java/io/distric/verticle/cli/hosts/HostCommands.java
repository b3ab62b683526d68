package io.distric.verticle.cli.hosts;

import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.Verbs;
import java.nio.file.Path;
import java.util.List;

/** The subcommands of {@code distric cluster} that write the folders of hosts, and revoke them. */
public final class HostCommands {

  static final String PACKAGE = "distric_VERSION_amd64.deb";

  private HostCommands() {}

  /** Adds them to the command {@code cluster}. */
  public static Verbs addTo(Verbs cluster) {
    return cluster
        .add(
            "init", InitClusterCommand::new, "--coordinators n1.lan,n2.lan,n3.lan --workers w1.lan")
        .add("add-coordinator", AddCoordinatorCommand::new, "n4.example.com --dir cluster")
        .add("add-worker", AddWorkerCommand::new, "w3.example.com --dir cluster")
        .add("add-host", AddHostCommand::new, "web1.example.com --label role=web")
        .add("renew", RenewCommand::new, "--dir cluster")
        .add("revoke", RevokeCommand::new, "web1.example.com");
  }

  /** Lists the folders of hosts, with the role and the node id of each. */
  static void printFolders(Terminal terminal, Path dir, List<Host> written, List<Host> all) {
    for (Host host : written) {
      String id = host.kind() == Host.Kind.LIBRARY ? "with a library" : host.nodeId(all);
      printFolder(terminal, dir, host, id);
    }
  }

  static void printFolder(Terminal terminal, Path dir, Host host, String id) {
    terminal.print("Wrote %s: %s %s".formatted(dir.resolve(host.name()), host.kind().role(), id));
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
