package io.distric.verticle.launch;

import io.distric.workflow.PartitionEngine;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three coordinators in this JVM that form a cluster: n0, n1 and n2. Each has a worker. */
final class LocalCluster implements AutoCloseable {

  private static final int SIZE = 3;
  private static final long START_SECONDS_MAX = 90;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Path dir;
  private final String catalog;
  private final String[] settings;
  private final List<Integer> grpc;
  private final List<Integer> raft;
  private final List<Integer> http;
  private final List<CompletableFuture<LocalNode>> nodes = new ArrayList<>();

  /** The highest engine level that each node supports when it starts. */
  final int[] engineLevels = new int[SIZE];

  /**
   * Creates a cluster without starting its nodes.
   *
   * @param settings pairs of settings and values for all nodes
   */
  LocalCluster(Path dir, String catalog, String... settings) throws IOException {
    this.dir = dir;
    this.catalog = catalog;
    this.settings = settings;
    List<Integer> ports = FreePorts.find(3 * SIZE);
    grpc = ports.subList(0, SIZE);
    raft = new ArrayList<>(ports.subList(SIZE, 2 * SIZE));
    http = ports.subList(2 * SIZE, 3 * SIZE);
    for (int i = 0; i < SIZE; i++) {
      nodes.add(new CompletableFuture<>());
    }
    Arrays.fill(engineLevels, PartitionEngine.LEVEL_MAX);
  }

  /** Starts the nodes of a new cluster, and waits until they are ready. */
  static LocalCluster start(Path dir, String catalog, String... settings) throws Exception {
    LocalCluster cluster = new LocalCluster(dir, catalog, settings);
    cluster.start(0, 1, 2);
    return cluster;
  }

  /** Sets the ports of the replicated logs, before the nodes start. */
  void useRaftPorts(List<Integer> ports) {
    Collections.copy(raft, ports);
  }

  List<LocalNode> nodes() {
    return nodes.stream().filter(CompletableFuture::isDone).map(CompletableFuture::join).toList();
  }

  /** Waits until a node leads the first partition, and returns it. */
  LocalNode leader() {
    List<LocalNode> found = new ArrayList<>();
    await("a leader", () -> found.addAll(leadersOfFirstPartition()));
    return found.getFirst();
  }

  private List<LocalNode> leadersOfFirstPartition() throws Exception {
    JsonArray groups =
        LocalNode.object(nodes().getFirst().get("/api/v1/cluster/status")).getJsonArray("groups");
    String leader =
        groups.stream()
            .map(JsonObject.class::cast)
            .filter(group -> group.getString("id").equals("tasks-0"))
            .findFirst()
            .orElseThrow()
            .getString("leader");
    return nodes().stream().filter(node -> node.node().nodeId().equals(leader)).toList();
  }

  void stop(LocalNode node) {
    node.close();
    nodes.replaceAll(
        each -> each.isDone() && each.join().equals(node) ? new CompletableFuture<>() : each);
  }

  /** The URLs of all nodes. They stay the same when nodes are restarted. */
  List<String> urls() {
    return http.stream().map(port -> "http://127.0.0.1:" + port).toList();
  }

  /** The port of the first node for gRPC. */
  int grpcPort() {
    return grpc.getFirst();
  }

  /** The port of the first node for the replicated logs. */
  int raftPort() {
    return raft.getFirst();
  }

  int raftPort(int n) {
    return raft.get(n);
  }

  /** The value of {@code cluster.coordinators} that lists the first nodes. */
  String coordinators(int count) {
    return grpc.stream()
        .limit(count)
        .map(port -> "127.0.0.1:" + port)
        .collect(Collectors.joining(","));
  }

  /** The data folder of a node. */
  Path data(int n) {
    return dir.resolve("n" + n).resolve("data");
  }

  /** Starts nodes, and waits until they are ready. */
  void start(int... numbers) throws Exception {
    for (int n : numbers) {
      var _ = startLater(n);
    }
    for (int n : numbers) {
      node(n);
    }
  }

  /**
   * Starts a node without waiting for it.
   *
   * @param own pairs of settings and values for this start of the node
   */
  Future<LocalNode> startLater(int n, String... own) {
    Stream<String> all = Stream.of("cluster.coordinators", coordinators(SIZE));
    return openLater(n, Stream.concat(all, Stream.of(own)).toArray(String[]::new));
  }

  /** Starts a node that knows of no other coordinators, without waiting for it. */
  Future<LocalNode> startAloneLater(int n) {
    return openLater(n);
  }

  private Future<LocalNode> openLater(int n, String... more) {
    CompletableFuture<LocalNode> started = new CompletableFuture<>();
    nodes.set(n, started);
    Thread.ofPlatform()
        .name("start-n" + n)
        .start(
            () -> {
              try {
                started.complete(open(n, more));
              } catch (IOException | InterruptedException | RuntimeException | Error failed) {
                started.completeExceptionally(failed);
              }
            });
    return started;
  }

  /** Starts a node that knows of no other coordinators. */
  void startAlone(int n) throws IOException, InterruptedException {
    nodes.set(n, CompletableFuture.completedFuture(open(n)));
  }

  private LocalNode open(int n, String... more) throws IOException, InterruptedException {
    // A pause of a busy machine must not make the nodes elect another leader.
    List<String> all = new ArrayList<>(List.of("replica.electionTimeoutMin", "5s"));
    all.addAll(List.of("replica.electionTimeoutMax", "10s"));
    all.addAll(List.of(settings));
    all.addAll(List.of(more));
    all.addAll(List.of("node.id", "n" + n, "gossip.enabled", "false"));
    all.addAll(List.of("ports.grpc", String.valueOf(grpc.get(n))));
    all.addAll(List.of("replica.port", String.valueOf(raft.get(n))));
    all.addAll(List.of("http.port", String.valueOf(http.get(n))));
    Path folder = Files.createDirectories(dir.resolve("n" + n));
    return LocalNode.start(engineLevels[n], folder, catalog, all.toArray(String[]::new));
  }

  LocalNode node(int n) throws InterruptedException, ExecutionException, TimeoutException {
    return nodes.get(n).get(START_SECONDS_MAX, TimeUnit.SECONDS);
  }

  void stop(int n) throws InterruptedException, ExecutionException, TimeoutException {
    node(n).close();
    nodes.set(n, new CompletableFuture<>());
  }

  /** Deletes the data folder of a node that was stopped. */
  void deleteData(int n) throws IOException {
    try (Stream<Path> files = Files.walk(data(n))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /** The replicated logs, as a node sees them. */
  List<JsonObject> groups(int n) throws Exception {
    JsonArray groups =
        LocalNode.object(node(n).get("/api/v1/cluster/status")).getJsonArray("groups");
    return groups.stream().map(JsonObject.class::cast).toList();
  }

  /** The leader of each replicated log, as a node sees it; empty for a log without a leader. */
  List<String> leaders(int n) throws Exception {
    return groups(n).stream()
        .map(group -> Objects.requireNonNullElse(group.getString("leader"), ""))
        .toList();
  }

  /** Waits until all replicated logs have a number of members. */
  void awaitMembers(int n, int members) {
    await(
        members + " members",
        () -> groups(n).stream().allMatch(g -> g.getJsonArray("members").size() == members));
  }

  /** A condition that may fail while nodes start and stop. */
  interface Condition {
    boolean holds() throws Exception;
  }

  static void await(String what, Condition condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
    BooleanSupplier holds =
        () -> {
          try {
            return condition.holds();
          } catch (Exception notYet) {
            return false;
          }
        };
    while (!holds.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("not in time: " + what);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  @Override
  public void close() {
    nodes.parallelStream()
        .filter(node -> node.isDone() && !node.isCompletedExceptionally())
        .forEach(node -> node.join().close());
  }
}
