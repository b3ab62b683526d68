package io.distric.conformance;

import io.distric.client.Client;
import io.distric.client.DistricException;
import io.distric.client.model.AccessKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of coordinators in processes of their own. They run no tasks. Thread-safe. */
final class Coordinators implements AutoCloseable {

  static final Duration LEASE = Duration.ofSeconds(8);

  private static final Duration START_MAX = Duration.ofMinutes(4);
  private static final int PARTITIONS = 2;

  private record Ports(int http, int grpc, int raft) {}

  private final Path jar;
  private final Path dir;
  private final Map<String, String> settings;
  private final List<Ports> ports;
  private final String key = UUID.randomUUID().toString();
  private final Map<Integer, ChildProcess> processes = new ConcurrentHashMap<>();
  private final Client client;

  /**
   * Starts a cluster, and waits until it is ready.
   *
   * @param dir folder for its data and output
   * @param settings more variables for each coordinator
   */
  Coordinators(Path jar, Path dir, int size, Map<String, String> settings) {
    this.jar = jar;
    this.dir = dir;
    this.settings = Map.copyOf(settings);
    this.ports =
        Stream.generate(() -> new Ports(FreePorts.next(), FreePorts.next(), FreePorts.next()))
            .limit(size)
            .toList();
    this.client = client(Expect.PATIENCE);
    try {
      IntStream.range(0, size).forEach(this::start);
      IntStream.range(0, size).forEach(this::awaitReady);
    } catch (RuntimeException | AssertionError failed) {
      close();
      throw failed;
    }
  }

  /** Returns the node id of a coordinator. */
  static String name(int index) {
    return "c" + index;
  }

  Client client() {
    return client;
  }

  /** Returns a new client that asks the next coordinator if one does not answer in time. */
  Client client(Duration timeout) {
    String urls =
        IntStream.range(0, ports.size()).mapToObj(this::url).collect(Collectors.joining(","));
    return Client.builder().url(urls).key(key).timeout(timeout).retryFor(START_MAX).build();
  }

  List<Integer> grpcPorts() {
    return ports.stream().map(Ports::grpc).toList();
  }

  ChildProcess process(int index) {
    return Objects.requireNonNull(processes.get(index));
  }

  /** Creates a key with the role worker, and waits until all coordinators know it. */
  AccessKey createWorkerKey(String name) {
    AccessKey created = client.access().createKey(name, List.of("worker"), null);
    for (int i = 0; i < ports.size(); i++) {
      Client one = Client.builder().url(url(i)).key(key).build();
      Expect.soon(
          "coordinator " + name(i) + " knows the new key",
          () -> one.access().keys().stream().anyMatch(it -> it.id().equals(created.id())));
    }
    return created;
  }

  /** Starts a coordinator on its data. */
  void start(int index) {
    Ports own = ports.get(index);
    Map<String, String> variables = new HashMap<>(settings);
    variables.put("DISTRIC_NODE_ID", name(index));
    variables.put("DISTRIC_NODE_DATA", dir.resolve(name(index)).toString());
    variables.put("DISTRIC_HTTP_KEY", key);
    variables.put("DISTRIC_HTTP_PORT", Integer.toString(own.http()));
    variables.put("DISTRIC_PORTS_GRPC", Integer.toString(own.grpc()));
    variables.put("DISTRIC_PORTS_TCP", "0");
    variables.put("DISTRIC_REPLICA_PORT", Integer.toString(own.raft()));
    variables.put("DISTRIC_GOSSIP_ENABLED", "false");
    variables.put("DISTRIC_COORDINATE_LEASE_DURATION", LEASE.toSeconds() + "s");
    variables.put(
        "DISTRIC_CLUSTER_COORDINATORS",
        grpcPorts().stream().map(FreePorts::address).collect(Collectors.joining(",")));
    if (ports.size() > 1) {
      variables.put("DISTRIC_COORDINATE_PARTITIONS", Integer.toString(PARTITIONS));
      // Leaders must stay the same during the cases, also on a busy machine.
      variables.put("DISTRIC_CLUSTER_BALANCE_DELAY", "1h");
      variables.put("DISTRIC_REPLICA_ELECTION_TIMEOUT_MIN", "3s");
      variables.put("DISTRIC_REPLICA_ELECTION_TIMEOUT_MAX", "5s");
    }
    Path log = dir.resolve(name(index) + ".log");
    processes.put(
        index, new ChildProcess(ChildProcess.distric(jar, "coordinator"), variables, log));
  }

  void awaitReady(int index) {
    Client one = Client.builder().url(url(index)).key(key).retryFor(Duration.ZERO).build();
    ChildProcess process = process(index);
    Expect.soon(
        "coordinator " + name(index) + " is ready; its output is in " + dir,
        START_MAX,
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("a coordinator did not start. " + process.describe());
          }
          return Optional.of(one).filter(Coordinators::isReady);
        });
  }

  private static boolean isReady(Client coordinator) {
    try {
      return coordinator.cluster().readiness().isUp();
    } catch (DistricException starting) {
      return false;
    }
  }

  private String url(int index) {
    return "http://" + FreePorts.address(ports.get(index).http());
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::close);
  }
}
