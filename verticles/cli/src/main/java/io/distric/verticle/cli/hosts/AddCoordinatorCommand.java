package io.distric.verticle.cli.hosts;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code distric cluster add-coordinator}. */
@Command(
    description =
        "Writes the folder of a further coordinator, and adds its address to the other folders.")
final class AddCoordinatorCommand implements CliCommand {

  @Parameters(paramLabel = "HOST", description = "Name or IPv4 address of the coordinator.")
  private String name = "";

  @Mixin private final FolderOption folder = new FolderOption();
  @Mixin private final DaysOption days = new DaysOption();

  @Override
  public int run(Session session) throws Exception {

    Host host = Host.parse(name, Host.Kind.COORDINATOR);
    ClusterFolder cluster = folder.open();
    List<Path> missed = cluster.add(host, days.validity());

    Terminal terminal = session.terminal();
    HostCommands.printFolders(terminal, folder.dir(), List.of(host), cluster.hosts());
    for (Path file : missed) {
      terminal.printError(
          "the list of coordinators in '%s' has been edited; add %s to it yourself"
              .formatted(file, host.name()));
    }
    terminal.print("Copy and install it:");
    HostCommands.printSteps(terminal, folder.dir(), host, HostCommands.PACKAGE);
    terminal.print("Then make it a member. On a coordinator of the cluster, run:");
    terminal.print("  sudo distric cluster add " + host.nodeId(cluster.hosts()));
    terminal.print(
        "Copy and install the other folders again, without the package. They have its address"
            + " now.");
    return ExitCode.OK;
  }
}
