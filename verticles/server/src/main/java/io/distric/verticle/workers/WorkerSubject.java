package io.distric.verticle.workers;

import io.distric.api.TaskDemand;
import io.distric.job.NextRound;
import io.distric.partition.PartitionMachine;
import io.distric.protocol.Addresses;
import io.distric.protocol.BrokenStream;
import io.distric.task.HideableTask;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.distric.workflow.state.views.OldestTask;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Follows the workers of a namespace, and serves their task types and the limits of tasks. */
public final class WorkerSubject implements Subject {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  private static final Duration PAUSE_MAX = Duration.ofSeconds(20);
  private static final Duration ROSTER_INTERVAL = Duration.ofMillis(500);
  private static final int PAUSE_FACTOR = 50;

  private final RunningNamespace namespace;
  private final ConnectedWorkers connected;
  private final Limits limits;
  private final RosterKeeper roster;

  public WorkerSubject(RunningNamespace namespace) {
    this.namespace = namespace;
    connected = new ConnectedWorkers(namespace.config.coordinate().leaseDuration());
    connected.register(namespace.registry);
    if (namespace.cluster.tls() != null) {
      connected.registerCertificates(namespace.registry, InstantSource.system());
    }
    roster = new RosterKeeper(namespace, connected, InstantSource.system());
    namespace.cluster.reserveNames(roster::isAgent);
    limits = new Limits(namespace.gateway, namespace.queries);
    MissingLabels missing = new MissingLabels(connected, namespace.registry);
    TaskGauges tasks = new TaskGauges(namespace.registry, namespace.config.scope().clock());
    var _ = namespace.jobs.start("task-gauges", () -> updateGauges(missing, tasks));
    watchReconnects(namespace);
  }

  private static void watchReconnects(RunningNamespace namespace) {
    Reconnects reconnects = new Reconnects(namespace.registry);
    EventBus bus = namespace.loops.vertx().eventBus();
    MessageConsumer<BrokenStream> breaks =
        bus.localConsumer(
            Addresses.BROKEN_STREAMS, broken -> reconnects.add(broken.body(), System.nanoTime()));
    namespace.resources.add("watch of reconnects", breaks::unregister);
    namespace.jobs.every("reconnects", CHECK_INTERVAL, () -> reconnects.update(System.nanoTime()));
  }

  /**
   * The work grows with the different labels of the waiting tasks, and so does the pause after it.
   */
  private NextRound updateGauges(MissingLabels missing, TaskGauges tasks) {
    long began = System.nanoTime();
    missing.update(specialDemands(), began);
    tasks.update(machines().stream().map(PartitionMachine::gauges).toList());
    long pause = PAUSE_FACTOR * (System.nanoTime() - began);
    // Not a part of the measured work, because it mostly waits for the current log entry.
    tasks.updateWaits(oldestTasks());
    return NextRound.after(
        Duration.ofNanos(Math.clamp(pause, CHECK_INTERVAL.toNanos(), PAUSE_MAX.toNanos())));
  }

  /** Leaves out replicas that are behind, because their tasks may have started long ago. */
  private List<OldestTask> oldestTasks() {
    return IntStream.range(0, namespace.partitions.size())
        .filter(partition -> namespace.health.check("log-" + Partitions.group(partition)).up())
        .mapToObj(namespace.partitions::machine)
        .flatMap(machine -> machine.oldestTasks().stream())
        .toList();
  }

  private List<PartitionMachine> machines() {
    return IntStream.range(0, namespace.partitions.size())
        .mapToObj(namespace.partitions::machine)
        .toList();
  }

  /** Returns the numbers of ready tasks that not every worker can run, the oldest first. */
  private Map<TaskDemand, Integer> specialDemands() {
    Map<TaskDemand, Integer> all = new LinkedHashMap<>();
    for (PartitionMachine machine : machines()) {
      machine
          .gauges()
          .specialDemands()
          .forEach((demand, tasks) -> all.merge(demand, tasks, Integer::sum));
    }
    return all;
  }

  @Override
  public List<Routes> routes() {
    return List.of(
        new WorkerRoutes(connected),
        new HostRunRoute(namespace, roster, connected),
        new RevocationRoute(namespace, connected, InstantSource.system()),
        new UnendedAttemptRoute(
            new HangingAttempts(machines(), namespace.gateway), namespace.reads),
        new WorkerTaskRoute(machines(), namespace.queries, namespace.reads),
        new TaskTypeRoute(namespace.catalog.taskTypes(), namespace.reads),
        new TaskLimitRoutes(limits, namespace.reads));
  }

  public ConnectedWorkers connected() {
    return connected;
  }

  /** Returns the task {@code workers.list}. */
  public HideableTask task() {
    return new WorkersTask(roster);
  }

  /** Begins to store the workers that come and go. Call it when workers can connect. */
  public void keepRoster() {
    namespace.jobs.every("worker-roster", ROSTER_INTERVAL, roster::store);
  }

  /** Returns the task types that have a limit. */
  public List<String> limitedTypes() {
    return List.copyOf(limits.all().keySet());
  }
}
