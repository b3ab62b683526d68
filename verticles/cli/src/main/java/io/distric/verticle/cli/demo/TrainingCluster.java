package io.distric.verticle.cli.demo;

import io.distric.client.Client;
import io.distric.config.ConfigException;
import io.distric.config.ConfigLoader;
import io.distric.config.LoadedConfig;
import io.distric.verticle.cli.local.LocalCluster;
import io.distric.verticle.cli.local.LocalNode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.node.RunningMember;
import io.distric.verticle.node.RunningNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Three coordinators and a worker in this JVM, so that its cache gets the code of a cluster. After
 * {@link #stop}, they can start again with their data.
 */
final class TrainingCluster {

  private static final int COORDINATORS = 3;
  private static final long START_SECONDS_MAX = 120;

  /** Snapshots are frequent, and leaders stay although all nodes share a busy JVM. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "replica.snapshotLogBytes", "1Mi",
          "replica.electionTimeoutMin", "3s",
          "replica.electionTimeoutMax", "4s",
          "replica.segmentBytes", "16Mi");

  private final Session session;
  private final Path folder;
  private final LocalCluster files;
  private final List<LocalNode> nodes;
  private final List<RunningNode> coordinators = new CopyOnWriteArrayList<>();
  private final List<RunningMember> workers = new ArrayList<>();

  /**
   * Writes the configuration of the nodes.
   *
   * @param folder a new folder for their data
   * @param catalog folder of rules and workflows
   */
  TrainingCluster(Session session, Path folder, Path catalog) throws Exception {
    this.session = session;
    this.folder = folder;
    this.files = new LocalCluster(folder);
    files.create(new LocalCluster.Plan(COORDINATORS, 1, catalog.toString(), false));
    this.nodes = files.nodes();
  }

  /** Starts all nodes with some more settings. Returns the coordinators when all are ready. */
  List<RunningNode> start(Map<String, String> more) throws Exception {
    List<Callable<Boolean>> starts = new ArrayList<>();
    for (LocalNode node : nodes.subList(0, COORDINATORS)) {
      Map<String, String> settings = new HashMap<>(more);
      settings.putAll(SETTINGS);
      settings.put("execute.capacity", "0");
      starts.add(() -> coordinators.add(session.launcher().launch(load(node, settings).config())));
    }
    // A coordinator is ready only when the others run.
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<?> start : threads.invokeAll(starts, START_SECONDS_MAX, TimeUnit.SECONDS)) {
        if (start.isCancelled()) {
          throw new IOException("the cluster for the training is not ready; the machine is busy");
        }
        start.get();
      }
    }
    RunningNode first = coordinators.getFirst();
    files.createWorkerKeys(Client.builder().url(first.url()).key(first.key().orElse(null)).build());
    workers.add(session.workers().launch(load(nodes.getLast(), more), false));
    return List.copyOf(coordinators);
  }

  private LoadedConfig load(LocalNode node, Map<String, String> more) throws ConfigException {
    Map<String, String> settings = new HashMap<>(more);
    settings.put("telemetry.logFile", folder.resolve("nodes.log").toString());
    return ConfigLoader.load(node.config(), Map.of(), settings);
  }

  /** Stops the nodes that run. */
  void stop() {
    workers.forEach(RunningMember::stop);
    workers.clear();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      coordinators.forEach(node -> threads.execute(node::stop));
    }
    coordinators.clear();
  }
}
