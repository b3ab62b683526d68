package io.distric.verticle.cli.hosts;

import io.distric.client.model.Worker;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric cluster revoke}. */
@Command(
    description =
        "Revokes the certificates of hosts or workers at all coordinators, and ends their"
            + " connections.",
    sortOptions = false)
final class RevokeCommand implements CliCommand {

  @Parameters(
      paramLabel = "HOST",
      arity = "1..*",
      description = "Names in the certificates, as 'distric worker list' shows them.")
  private List<String> names = new ArrayList<>();

  @Option(names = "--force", description = "Also revoke names that the coordinator has not seen.")
  private boolean force;

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public int run(Session session) throws CliException {
    List<Worker.Revocation> revoked = node.client().workers().revoke(names, force);
    if (output.json() || output.names()) {
      new ItemList("certificate").print(session.terminal(), output, revoked);
      return ExitCode.OK;
    }
    for (Worker.Revocation each : revoked) {
      session
          .terminal()
          .print(
              "Revoked the certificates of %s that were issued until %s."
                  .formatted(each.certificate(), each.issuedUntil()));
    }
    if (force || revoked.stream().anyMatch(Worker.Revocation::agent)) {
      session
          .terminal()
          .print(
              "Root commands that have begun go on until their time limit, and cannot be cancelled"
                  + " now. See docs/reference/hosts.md.");
    }
    if (!revoked.stream().allMatch(Worker.Revocation::agent)) {
      session
          .terminal()
          .print(
              "A worker can also have an access key and the keys of gossip. Replace them, see"
                  + " docs/reference/hosts.md.");
    }
    return ExitCode.OK;
  }
}
