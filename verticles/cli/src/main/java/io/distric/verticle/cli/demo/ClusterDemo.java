package io.distric.verticle.cli.demo;

import io.distric.client.Client;
import io.distric.verticle.cli.local.LocalCluster;
import io.distric.verticle.cli.local.LocalNode;
import io.distric.verticle.cli.node.Nodes;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/** The demo on a cluster that loses its leader and a worker. */
final class ClusterDemo {

  private static final int COORDINATORS = 3;
  private static final int WORKERS = 2;
  private static final Duration RETRY_TIME = Duration.ofSeconds(60);

  /** The replicated log whose leader is killed. */
  private static final String LOG = "tasks-0";

  private final Terminal terminal;
  private final boolean all;

  ClusterDemo(Terminal terminal, boolean all) {
    this.terminal = terminal;
    this.all = all;
  }

  /**
   * Runs the demo.
   *
   * @param keep whether the cluster keeps running until Ctrl-C
   * @return exit code
   */
  int run(boolean keep) throws Exception {
    Path folder = Files.createTempDirectory("distric-demo-");
    LocalCluster cluster = new LocalCluster(folder.resolve("cluster"));
    Runnable removeHook = Nodes.addShutdownHook(() -> stopAndDelete(cluster, folder));
    try (Bank bank = Bank.open()) {
      Path catalog = folder.resolve("catalog");
      PaymentsExample.writeCatalog(catalog, bank.url());
      terminal.print("starting %d coordinators and %d workers".formatted(COORDINATORS, WORKERS));
      cluster.start(
          new LocalCluster.Plan(COORDINATORS, WORKERS, catalog.toString(), false), Map.of());
      Client client = cluster.client().orElseThrow().retryFor(RETRY_TIME).build();
      boolean complete = new DemoRun(terminal, client, all, () -> kill(cluster)).run();
      terminal.print("the bank answered " + bank.requests() + " requests");
      if (keep) {
        terminal.print("the cluster keeps running in " + folder + "; Ctrl-C stops it");
        new CountDownLatch(1).await();
      }
      return complete ? ExitCode.OK : ExitCode.FAILED;
    } finally {
      removeHook.run();
      stopAndDelete(cluster, folder);
    }
  }

  private void kill(LocalCluster cluster) throws Exception {
    LocalNode leader = cluster.leader(LOG);
    leader.signal("KILL");
    cluster.node("w1").signal("KILL");
    terminal.print("killed the leading coordinator " + leader.name() + " and the worker w1");
  }

  private static void stopAndDelete(LocalCluster cluster, Path folder) {
    try {
      cluster.stop();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    PaymentsExample.delete(folder);
  }
}
