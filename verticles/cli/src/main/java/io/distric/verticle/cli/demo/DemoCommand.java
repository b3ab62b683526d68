package io.distric.verticle.cli.demo;

import io.distric.client.Client;
import io.distric.config.ConfigLoader;
import io.distric.verticle.cli.node.Nodes;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.node.RunningNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code distric demo}. */
@Command(
    description =
        "Starts a node in a temporary folder, applies examples/payments, sends its messages and"
            + " checks their results. Deletes the folder at the end.")
public final class DemoCommand implements CliCommand {

  @Option(
      names = "--all",
      description =
          "Print the result of each workflow and the matches of each rule, instead of a few"
              + " examples.")
  private boolean all;

  @Option(names = "--keep", description = "Keep the node running until Ctrl-C.")
  private boolean keep;

  @Option(
      names = "--stay",
      description =
          "Run a simulated shop instead, until Ctrl-C: with live traffic, failures and approvals"
              + " to look at in the console.")
  private boolean stay;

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

  private Runnable removeHook = () -> {};

  @Override
  public int run(Session session) throws Exception {
    if (cluster && stay) {
      throw CliException.usage("--stay runs a single node; use --cluster with --keep");
    }
    if (all && stay) {
      throw CliException.usage("--stay prints no results; leave out --all, and use the console");
    }
    if (cluster) {
      return new ClusterDemo(session.terminal(), all).run(keep);
    }
    Path folder = Files.createTempDirectory("distric-demo-");
    removeHook = Nodes.addShutdownHook(() -> PaymentsExample.delete(folder));
    try {
      return stay ? runShop(session, folder) : runPayments(session, folder);
    } finally {
      removeHook.run();
      PaymentsExample.delete(folder);
    }
  }

  private int runPayments(Session session, Path folder) throws Exception {
    try (Bank bank = Bank.open()) {
      PaymentsExample.writeCatalog(folder.resolve("catalog"), bank.url());
      RunningNode node =
          launch(session, folder, PaymentsExample.settings(folder, httpPort), () -> {});
      return run(session.terminal(), node, bank);
    }
  }

  /** Output that is no terminal can end in a log, so it gets only the name of a file. */
  private static String shown(Terminal terminal, String key, Path file) throws IOException {
    return terminal.interactive() ? key : "in " + Files.writeString(file, key + "\n");
  }

  private int runShop(Session session, Path folder) throws Exception {
    Terminal terminal = session.terminal();
    try (ShopServices services = ShopServices.open();
        ExecutorService traffic = Executors.newSingleThreadExecutor()) {
      RunningNode node =
          launch(session, folder, Shop.prepare(folder, httpPort), traffic::shutdownNow);
      try {
        Shop shop = Shop.open(node, services.url());
        traffic.execute(
            () ->
                shop.run(
                    e -> terminal.printError("a request of the shop failed: " + e.getMessage())));
        terminal.print("A simulated shop is running, with orders, payments and some failures.");
        terminal.print("  console  " + node.url() + "/");
        String admin = shown(terminal, node.key().orElseThrow(), folder.resolve("admin.key"));
        String clerk = shown(terminal, shop.clerkKey(), folder.resolve("maria.key"));
        terminal.print("  key      " + admin + "  (log in with it; all roles)");
        terminal.print("  maria    " + clerk + "  (reads, and answers approvals)");
        terminal.print("Ctrl-C stops it and deletes its data.");
        Optional<String> fault = node.awaitStop();
        fault.ifPresent(terminal::printError);
        return fault.isEmpty() ? ExitCode.OK : ExitCode.BROKEN;
      } finally {
        traffic.shutdownNow();
        node.stop();
      }
    }
  }

  /** Starts the node. After that, a signal stops the senders of messages and the node. */
  private RunningNode launch(
      Session session, Path folder, Map<String, String> settings, Runnable stopSenders)
      throws Exception {
    RunningNode node = Nodes.launch(session, ConfigLoader.load(null, Map.of(), settings).config());
    Runnable removeNewHook =
        Nodes.addShutdownHook(
            () -> {
              stopSenders.run();
              node.stop();
              PaymentsExample.delete(folder);
            });
    removeHook.run();
    removeHook = removeNewHook;
    return node;
  }

  private int run(Terminal terminal, RunningNode node, Bank bank) throws Exception {
    terminal.print("node " + node.nodeId() + " is ready: " + node.url());
    terminal.print("simulated bank for its tasks: " + bank.url());
    try {
      Client client = Client.builder().url(node.url()).key(node.key().orElse(null)).build();
      // Only the demo of a cluster does something after half of the messages.
      boolean complete = new DemoRun(terminal, client, all, () -> {}).run();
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
}
