package io.distric.verticle.cli.demo;

import io.distric.client.Client;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.verticle.cli.node.Nodes;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.RunningNode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code distric demo}. */
@Command(
    description =
        "Starts a node in a temporary folder, applies examples/payments, sends its messages and"
            + " checks their results. Deletes the folder at the end.")
public final class DemoCommand implements CliCommand {

  @Option(names = "--keep", description = "Keep the node running until Ctrl-C.")
  private boolean keep;

  @Option(
      names = "--http-port",
      paramLabel = "N",
      description = "HTTP port; default: 0, a free port.")
  private int httpPort;

  @Option(
      names = "--cluster",
      description =
          "Run three coordinators and two workers as processes, and kill the leader and a worker"
              + " after half of the messages.")
  private boolean cluster;

  @Override
  public int run(Session session) throws Exception {
    if (cluster) {
      return new ClusterDemo(session.terminal()).run(keep);
    }
    Path folder = Files.createTempDirectory("distric-demo-");
    Runnable removeHook = Nodes.addShutdownHook(() -> PaymentsExample.delete(folder));
    try (Bank bank = Bank.open()) {
      PaymentsExample.writeCatalog(folder.resolve("catalog"), bank.url());
      NodeConfig config =
          ConfigLoader.load(null, Map.of(), PaymentsExample.settings(folder, httpPort)).config();
      RunningNode node = Nodes.launch(session, config);
      // From now on, a signal must also stop the node.
      Runnable removeNewHook = Nodes.addShutdownHook(() -> stopAndDelete(node, folder));
      removeHook.run();
      removeHook = removeNewHook;
      return run(session.terminal(), node, bank);
    } finally {
      removeHook.run();
      PaymentsExample.delete(folder);
    }
  }

  private int run(Terminal terminal, RunningNode node, Bank bank) throws Exception {
    terminal.print("node " + node.nodeId() + " is ready: " + node.url());
    terminal.print("simulated bank for its tasks: " + bank.url());
    try {
      Client client = Client.builder().url(node.url()).key(node.key().orElse(null)).build();
      // Only the demo of a cluster does something after half of the messages.
      boolean complete = new DemoRun(terminal, client, () -> {}).run();
      terminal.print("the bank answered " + bank.requests() + " requests");
      if (keep) {
        terminal.print("");
        terminal.print("the node keeps running: " + node.url());
        node.key().ifPresent(key -> terminal.print("its key: " + key));
        terminal.print("Ctrl-C stops it.");
        node.awaitStop();
      }
      return complete ? ExitCode.OK : ExitCode.FAILED;
    } finally {
      node.stop();
    }
  }

  private static void stopAndDelete(RunningNode node, Path folder) {
    node.stop();
    PaymentsExample.delete(folder);
  }
}
