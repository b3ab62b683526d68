package io.distric.verticle.workers;

import io.distric.api.ClusterStatus;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.api.TaskDemand;
import io.distric.api.WorkerFeature;
import io.distric.placement.SilentWorkers;
import io.distric.protocol.WorkerHello;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The workers that send heartbeats to this node. Thread-safe. */
public final class ConnectedWorkers {

  private static final Map<WorkerFeature, String> ADVICE =
      Map.of(
          WorkerFeature.ISOLATION,
          "; use a script or plugin on Linux, or write isolation: \"jvm\" at the task",
          WorkerFeature.GUARDS,
          "; a value chooses the host of the task, so upgrade a worker to 3.0.0 or later");

  private final ConcurrentSkipListMap<String, Heartbeat> byName = new ConcurrentSkipListMap<>();
  private final long leaseNanos;
  private volatile SilentWorkers silent = SilentWorkers.NONE;

  /**
   * Creates an empty table.
   *
   * @param lease how long a worker counts as connected after its last heartbeat
   */
  public ConnectedWorkers(Duration lease) {
    this.leaseNanos = lease.toNanos();
  }

  /**
   * The last heartbeat of a worker. Its time is that of {@link System#nanoTime}.
   *
   * @param disconnected whether its session has no stream to any coordinator
   */
  private record Heartbeat(WorkerHello hello, long nanos, boolean disconnected) {}

  /**
   * A worker whose lease has not ended.
   *
   * @param takesTasks false if it is disconnected or silent, or has no slots because it shuts down
   */
  record Presence(WorkerHello hello, boolean takesTasks) {}

  /** Adds the metrics of the connected workers. */
  public void register(MeterRegistry registry) {
    registry.gauge(Metrics.WORKERS_SLOTS, this, it -> it.sum(WorkerHello::capacity));
    registry.gauge(Metrics.WORKERS_RUNNING, this, it -> it.sum(WorkerHello::running));
    registry.gauge(Metrics.WORKERS_STUCK, this, it -> it.sum(hello -> (int) hello.stuck()));
  }

  /** Adds a gauge with the time until the first certificate of a connected worker expires. */
  void registerCertificates(MeterRegistry registry, InstantSource clock) {
    registry.gauge(
        Metrics.WORKERS_CERTIFICATE_EXPIRES,
        this,
        it ->
            it.all(System.nanoTime()).stream()
                .filter(hello -> hello.certificateEnd() != 0)
                .mapToDouble(
                    hello ->
                        TimeUnit.MILLISECONDS.toSeconds(hello.certificateEnd() - clock.millis()))
                .min()
                .orElse(Double.NaN));
  }

  /**
   * Stores the heartbeat of a worker. A new worker removes the lost ones, which limits the table.
   *
   * @param nanos time of the heartbeat, by {@link System#nanoTime}
   */
  void hello(WorkerHello hello, long nanos) {
    if (byName.put(hello.worker(), new Heartbeat(hello, nanos, false)) == null) {
      removeExpired(nanos);
    }
  }

  /** A session has lost its streams to all coordinators. */
  void disconnected(String session) {
    byName.computeIfPresent(
        WorkerHello.workerOf(session),
        (_, last) ->
            last.hello.session().equals(session)
                ? new Heartbeat(last.hello, last.nanos, true)
                : last);
  }

  /**
   * Returns the workers by their names.
   *
   * @param nanos current time, by {@link System#nanoTime}
   */
  Map<String, Presence> presences(long nanos) {
    removeExpired(nanos);
    Map<String, Presence> all = new TreeMap<>();
    byName.forEach(
        (name, last) -> {
          boolean takesTasks = !last.disconnected && !isSilent(name) && last.hello.capacity() != 0;
          all.put(name, new Presence(last.hello, takesTasks));
        });
    return all;
  }

  void setSilent(SilentWorkers latest) {
    silent = latest;
  }

  boolean isSilent(String worker) {
    return silent.contains(worker);
  }

  private void removeExpired(long nanos) {
    byName.values().removeIf(heartbeat -> nanos - heartbeat.nanos > leaseNanos);
  }

  /**
   * Returns the last heartbeats, sorted by the names of the workers.
   *
   * @param nanos current time, by {@link System#nanoTime}
   */
  public List<WorkerHello> all(long nanos) {
    removeExpired(nanos);
    return byName.values().stream().map(Heartbeat::hello).toList();
  }

  /** Returns the sum of a number in the last heartbeats. */
  int sum(ToIntFunction<WorkerHello> number) {
    return all(System.nanoTime()).stream().mapToInt(number).sum();
  }

  /**
   * Returns the last heartbeat of a worker.
   *
   * @param nanos current time, by {@link System#nanoTime}
   */
  Optional<WorkerHello> find(String worker, long nanos) {
    removeExpired(nanos);
    return Optional.ofNullable(byName.get(worker)).map(Heartbeat::hello);
  }

  /**
   * Returns what a pending task waits for, if this is known.
   *
   * @param paused workers that get no new tasks, with the reason
   * @param nanos current time, by {@link System#nanoTime}
   */
  public Optional<String> waitingFor(TaskRecord task, Map<String, String> paused, long nanos) {
    if (task.waitingFor() != null) {
      return Optional.of(task.waitingFor());
    }
    List<WorkerHello> workers = all(nanos);
    if (task.status() != Status.PENDING || workers.isEmpty()) {
      return Optional.empty();
    }
    String type = task.type();
    List<WorkerHello> offers = workers.stream().filter(hello -> hello.offers(type)).toList();
    if (offers.isEmpty()) {
      return Optional.of("a worker that can run the task type '" + type + "'");
    }
    TaskDemand demand = task.demand();
    if (demand == null) {
      return Optional.empty();
    }
    // If workers have the labels, the reason is what these workers lack.
    List<WorkerHello> labelled = offers.stream().filter(it -> demand.allows(it.labels())).toList();
    List<WorkerHello> candidates = labelled.isEmpty() ? offers : labelled;
    List<WorkerHello> able = candidates.stream().filter(it -> supports(it, demand)).toList();
    if (able.isEmpty()) {
      return Optional.of("a worker for '%s' that %s".formatted(type, lacking(candidates, demand)));
    }
    List<WorkerHello> fit = able.stream().filter(hello -> demand.allows(hello.labels())).toList();
    if (fit.isEmpty()) {
      return Optional.of(
          "a worker for '%s' with the labels of %s".formatted(type, demand.locality()));
    }
    List<WorkerHello> heard = fit.stream().filter(it -> !silent.contains(it.worker())).toList();
    if (heard.isEmpty()) {
      return Optional.of("a worker for '%s' that is not silent".formatted(type));
    }
    List<WorkerHello> active =
        heard.stream().filter(hello -> !paused.containsKey(hello.worker())).toList();
    if (active.isEmpty()) {
      String worker = heard.getFirst().worker();
      return Optional.of("worker '%s', which is paused: %s".formatted(worker, paused.get(worker)));
    }
    return Optional.of("a free slot for '%s' on %s".formatted(type, names(active)));
  }

  /**
   * Returns the connection for which a ready task waits, if all workers that may be able to run it
   * are connected only to other coordinators than the leader of its partition.
   *
   * @param nanos current time, by {@link System#nanoTime}
   */
  public Optional<String> waitingForConnection(
      TaskRecord task, ClusterStatus.Coordinator leader, long nanos) {
    TaskDemand demand = task.demand();
    if (task.status() != Status.PENDING || task.waitingFor() != null || demand == null) {
      return Optional.empty();
    }
    List<String> candidates = new ArrayList<>(leader.missingWorkers());
    for (WorkerHello hello : all(nanos)) {
      if (!hello.offers(task.type())
          || !supports(hello, demand)
          || !demand.allows(hello.labels())) {
        candidates.remove(hello.worker());
      } else if (!candidates.contains(hello.worker())) {
        return Optional.empty();
      }
    }
    return candidates.stream()
        .findFirst()
        .map(
            worker ->
                "a connection of worker '%s' to coordinator '%s', which assigns the task"
                    .formatted(worker, leader.id()));
  }

  /**
   * Returns whether no worker can run the tasks with a demand.
   *
   * @param unusable names of workers that get no tasks, besides the silent ones
   * @param nanos current time, by {@link System#nanoTime}
   */
  public boolean lack(TaskDemand demand, Set<String> unusable, long nanos) {
    return all(nanos).stream()
        .filter(hello -> !unusable.contains(hello.worker()) && !silent.contains(hello.worker()))
        .noneMatch(
            hello ->
                hello.offers(demand.type())
                    && supports(hello, demand)
                    && demand.allows(hello.labels()));
  }

  /**
   * Returns the demands that require labels which no worker for their type has. Silent workers do
   * not count.
   *
   * @param nanos current time, by {@link System#nanoTime}
   */
  List<TaskDemand> withMissingLabels(Set<TaskDemand> demands, long nanos) {
    Map<String, List<WorkerHello>> byLabel = new HashMap<>();
    for (WorkerHello hello : all(nanos)) {
      for (String label :
          isSilent(hello.worker()) ? List.<String>of() : TaskDemand.labels(hello.labels())) {
        byLabel.computeIfAbsent(label, _ -> new ArrayList<>()).add(hello);
      }
    }
    return demands.stream()
        .filter(demand -> !demand.allows(Map.of()))
        .filter(
            demand ->
                demand.requiredLabels().stream()
                    .map(label -> byLabel.getOrDefault(label, List.of()))
                    .min(Comparator.comparingInt(List::size))
                    .orElseThrow()
                    .stream()
                    .noneMatch(it -> demand.allows(it.labels()) && it.offers(demand.type())))
        .toList();
  }

  /** Says what workers lack for a demand, and what helps. */
  private static String lacking(List<WorkerHello> workers, TaskDemand demand) {
    if (workers.stream().allMatch(it -> lacksSandbox(it, demand.type()))) {
      return "has a sandbox; use Linux 5.13 or later with Landlock, or set"
          + " execute.isolationRequired to false";
    }
    return demand.needs().stream()
        .filter(need -> workers.stream().anyMatch(it -> !it.features(demand.type()).contains(need)))
        .map(need -> ADVICE.getOrDefault(need, ""))
        .collect(Collectors.joining("", "supports " + demand.needsText(), ""));
  }

  private static boolean supports(WorkerHello hello, TaskDemand demand) {
    return hello.features(demand.type()).containsAll(demand.needs())
        && !lacksSandbox(hello, demand.type());
  }

  /** A worker that has to isolate a type, but cannot, offers no slots for it. */
  private static boolean lacksSandbox(WorkerHello hello, String type) {
    List<WorkerFeature> features = hello.features(type);
    return hello.capacity() > 0
        && features.contains(WorkerFeature.ISOLATED_BY_DEFAULT)
        && !features.contains(WorkerFeature.ISOLATION)
        && hello.tasks().stream().anyMatch(it -> it.type().equals(type) && it.capacity() == 0);
  }

  private static String names(List<WorkerHello> workers) {
    return workers.size() == 1
        ? "worker '" + workers.getFirst().worker() + "'"
        : workers.size() + " workers";
  }

  /**
   * Adds load, labels and resources to the nodes of a cluster, and adds workers that are not
   * members of the cluster, such as those in other languages. Silent workers are suspected.
   *
   * @param nanos current time, by {@link System#nanoTime}
   * @param millis current time in milliseconds since the epoch
   */
  public List<ClusterStatus.Node> addTo(List<ClusterStatus.Node> members, long nanos, long millis) {
    removeExpired(nanos);
    Map<String, Heartbeat> others = new TreeMap<>(byName);
    List<ClusterStatus.Node> nodes = new ArrayList<>();
    for (ClusterStatus.Node member : members) {
      Heartbeat heard = others.remove(member.id());
      nodes.add(
          heard == null
              ? member
              : member
                  .withHeartbeat(
                      heard.hello.running(), heard.hello.labels(), heard.hello.resources())
                  .on(heard.hello.hostName(), heard.hello.certificateEnd()));
    }
    others
        .values()
        .forEach(
            heard -> {
              long silence = TimeUnit.NANOSECONDS.toMillis(nanos - heard.nanos);
              nodes.add(node(heard.hello, millis - silence));
            });
    nodes.replaceAll(node -> silent.contains(node.id()) ? node.silent() : node);
    return nodes;
  }

  private static ClusterStatus.Node node(WorkerHello hello, long seen) {
    return new ClusterStatus.Node(
        hello.worker(),
        "worker",
        "",
        "active",
        seen,
        hello.capacity(),
        hello.running(),
        hello.labels().getOrDefault(WorkerHello.ZONE, ""),
        hello.origin().version(),
        0,
        hello.labels(),
        hello.resources(),
        hello.hostName(),
        hello.certificateEnd());
  }
}
