package io.distric.verticle.cli.hosts;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric cluster add-worker}. */
@Command(description = "Writes the folder of a further worker.")
final class AddWorkerCommand implements CliCommand {

  @Parameters(paramLabel = "HOST", description = "Name or IPv4 address of the worker.")
  private String name = "";

  @Option(
      names = "--library",
      description =
          "The worker is your program in Python, TypeScript or Java: write the environment file"
              + " worker.env for it.")
  private boolean library;

  @Mixin private final FolderOption folder = new FolderOption();
  @Mixin private final DaysOption days = new DaysOption();

  @Override
  public int run(Session session) throws Exception {

    Host host = Host.parse(name, library ? Host.Kind.LIBRARY : Host.Kind.WORKER);
    ClusterFolder cluster = folder.open();
    var _ = cluster.add(host, days.validity());

    Terminal terminal = session.terminal();
    HostCommands.printFolders(terminal, folder.dir(), List.of(host), cluster.hosts());
    terminal.print("Copy and install it:");
    HostCommands.printSteps(
        terminal, folder.dir(), host, library ? "--user USER" : HostCommands.PACKAGE);
    return ExitCode.OK;
  }
}
