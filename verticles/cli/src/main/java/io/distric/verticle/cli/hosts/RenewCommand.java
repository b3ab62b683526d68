package io.distric.verticle.cli.hosts;

import io.distric.access.VisibleText;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code distric cluster renew}. */
@Command(description = "Writes new certificates to the folders of hosts. All keys stay the same.")
final class RenewCommand implements CliCommand {

  @Parameters(paramLabel = "HOST", description = "Names of the hosts; default: all.")
  private List<String> names = new ArrayList<>();

  @Mixin private final FolderOption folder = new FolderOption();
  @Mixin private final DaysOption days = new DaysOption();

  @Override
  public int run(Session session) throws Exception {

    ClusterFolder cluster = folder.open();
    List<Host> hosts = chosen(cluster.hosts());
    Instant end = cluster.renew(hosts, days.validity());

    Terminal terminal = session.terminal();
    for (Host host : hosts) {
      terminal.print("Renewed %s until %s".formatted(folder.dir().resolve(host.name()), end));
    }
    terminal.print("Copy and install each of these folders again, for example:");
    HostCommands.printSteps(terminal, folder.dir(), hosts.getFirst(), "");
    return ExitCode.OK;
  }

  private List<Host> chosen(List<Host> all) throws CliException {
    if (all.isEmpty()) {
      throw CliException.usage(
          "'%s' has no folders of hosts; restore them from your backup".formatted(folder.dir()));
    }
    List<String> known = all.stream().map(Host::name).toList();
    List<String> wanted = names.stream().map(Host::normalized).toList();
    for (String name : wanted) {
      if (!known.contains(name)) {
        throw CliException.usage(
            "'%s' has no host '%s'; give some of %s"
                .formatted(folder.dir(), VisibleText.of(name), String.join(", ", known)));
      }
    }
    return all.stream().filter(host -> wanted.isEmpty() || wanted.contains(host.name())).toList();
  }
}
