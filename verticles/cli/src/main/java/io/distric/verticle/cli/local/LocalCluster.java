package io.distric.verticle.cli.local;

import io.distric.api.ProblemCode;
import io.distric.client.Client;
import io.distric.client.ClientBuilder;
import io.distric.client.ProblemException;
import io.distric.client.UnreachableException;
import io.distric.client.model.AccessKey;
import io.distric.client.model.ReplicatedLog;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Coordinators and workers on the loopback address, each in a process of its own. They keep running
 * when the command that started them has ended.
 */
public final class LocalCluster {

  private static final long POLL_MILLIS = 50;
  private static final long READY_NANOS_MAX = TimeUnit.MINUTES.toNanos(3);
  private static final long LEADER_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);
  private static final long STOP_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
  private static final Duration KEY_TIME_MAX = Duration.ofMinutes(1);

  private final Path folder;

  /**
   * Opens the cluster in a folder.
   *
   * @param folder folder for configuration, logs and data of all nodes
   */
  public LocalCluster(Path folder) {
    this.folder = folder.toAbsolutePath().normalize();
  }

  /**
   * Describes a new cluster.
   *
   * @param coordinators their number
   * @param workers their number
   * @param catalog folder of rules and workflows; empty: none
   * @param insecure whether clients need no key
   */
  public record Plan(int coordinators, int workers, String catalog, boolean insecure) {}

  /** All nodes, coordinators first. */
  public List<LocalNode> nodes() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches("[nw][0-9]+\\.yaml"))
          .map(name -> name.substring(0, name.length() - ".yaml".length()))
          .sorted()
          .map(name -> new LocalNode(folder.resolve(name)))
          .toList();
    }
  }

  /** Finds a node by its name. */
  public LocalNode node(String name) throws IOException, CliException {
    List<LocalNode> nodes = nodes();
    if (nodes.isEmpty()) {
      throw CliException.usage(
          "there is no cluster in %s; create one with 'distric local-cluster up', or change --data"
              .formatted(folder));
    }
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                CliException.usage(
                    "the cluster in %s has no node '%s'; its nodes are %s"
                        .formatted(folder, name, nodes.stream().map(LocalNode::name).toList())));
  }

  /** Writes the configuration files of the nodes, unless the cluster exists. */
  public void create(Plan plan) throws IOException, CliException {
    if (nodes().isEmpty()) {
      ClusterFiles.write(folder, plan);
    }
  }

  /**
   * Starts all nodes that do not run, and waits until all are ready.
   *
   * @param plan is used if the cluster is new
   * @param settings configuration keys of the nodes that are started
   */
  public void start(Plan plan, Map<String, String> settings)
      throws IOException, InterruptedException, CliException {
    create(plan);
    if (!workersWithAdminKey().isEmpty()) {
      start(LocalNode::isCoordinator, settings);
      createWorkerKeys(client().orElseThrow().retryFor(KEY_TIME_MAX).build());
    }
    start(_ -> true, settings);
  }

  private void start(Predicate<LocalNode> which, Map<String, String> settings)
      throws IOException, InterruptedException, CliException {
    List<LocalNode> nodes = nodes().stream().filter(which).toList();
    for (LocalNode node : nodes) {
      if (node.process().isEmpty()) {
        node.start(settings);
      }
    }
    for (LocalNode node : nodes) {
      awaitReady(node);
    }
  }

  /** Gives each worker a key of its own. Only running coordinators can create one. */
  public void createWorkerKeys(Client admin) throws IOException {
    for (LocalNode worker : workersWithAdminKey()) {
      AccessKey key = admin.access().createKey(worker.name(), List.of("worker"), null);
      String text = Files.readString(worker.config());
      Files.writeString(
          worker.config(), text.replace(worker.configuredKey(), key.secret().orElseThrow()));
    }
  }

  private List<LocalNode> workersWithAdminKey() throws IOException {
    List<LocalNode> nodes = nodes();
    String admin = nodes.getFirst().configuredKey();
    List<LocalNode> found = new ArrayList<>();
    for (LocalNode node : nodes) {
      if (!node.isCoordinator() && !admin.isEmpty() && node.configuredKey().equals(admin)) {
        found.add(node);
      }
    }
    return found;
  }

  private static void awaitReady(LocalNode node)
      throws IOException, InterruptedException, CliException {
    long deadline = System.nanoTime() + READY_NANOS_MAX;
    while (!node.isReady()) {
      boolean ended = node.process().isEmpty();
      if (ended || System.nanoTime() > deadline) {
        String end = Files.readString(node.log()).strip();
        throw CliException.of(
            ProblemCode.START_FAILED,
            "node %s %s; the end of %s: %s"
                .formatted(
                    node.name(),
                    ended ? "has ended" : "is not ready",
                    node.log(),
                    end.substring(end.lastIndexOf('\n') + 1)),
            ExitCode.FAILED);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Stops all nodes: first the workers, so that they can return their tasks. */
  public void stop() throws IOException, InterruptedException {
    stop(node -> !node.isCoordinator());
    stop(LocalNode::isCoordinator);
  }

  private void stop(Predicate<LocalNode> which) throws IOException, InterruptedException {
    List<LocalNode> nodes = nodes().stream().filter(which).toList();
    for (LocalNode node : nodes) {
      node.signal("TERM");
      // A paused process does not receive other signals.
      node.signal("CONT");
    }
    long deadline = System.nanoTime() + STOP_NANOS_MAX;
    for (LocalNode node : nodes) {
      while (node.process().isPresent()) {
        if (System.nanoTime() > deadline) {
          node.signal("KILL");
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }
  }

  /** The settings of a client for all coordinators that run; empty if none runs. */
  public Optional<ClientBuilder> client() throws IOException {
    List<String> urls = new ArrayList<>();
    LocalNode running = null;
    for (LocalNode node : nodes()) {
      Optional<String> url = node.url();
      if (url.isPresent()) {
        urls.add(url.get());
        running = node;
      }
    }
    // All coordinators of a cluster have the same key.
    return running == null ? Optional.empty() : Optional.of(running.client(String.join(",", urls)));
  }

  /** Waits until a coordinator leads a replicated log, and returns it. */
  public LocalNode leader(String log) throws IOException, InterruptedException, CliException {
    long deadline = System.nanoTime() + LEADER_NANOS_MAX;
    while (System.nanoTime() - deadline < 0) {
      for (Map.Entry<String, List<String>> leader : leaders().entrySet()) {
        if (leader.getValue().contains(log)) {
          return node(leader.getKey());
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    throw CliException.of(
        ProblemCode.UNREACHABLE,
        "the replicated log '%s' has no leader; see the logs of the coordinators in %s"
            .formatted(log, folder));
  }

  /** The replicated logs that each node leads, by node. */
  public Map<String, List<String>> leaders() throws IOException, InterruptedException {
    Map<String, List<String>> leaders = new TreeMap<>();
    try {
      for (ReplicatedLog log :
          client().map(it -> it.build().cluster().status().logs()).orElse(List.of())) {
        // During an election, a log has no leader.
        log.leader()
            .ifPresent(
                leader -> leaders.computeIfAbsent(leader, _ -> new ArrayList<>()).add(log.id()));
      }
      return leaders;
    } catch (ProblemException | UnreachableException noAnswer) {
      return Map.of();
    }
  }
}
