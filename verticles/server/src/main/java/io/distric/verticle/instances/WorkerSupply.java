package io.distric.verticle.instances;

import io.distric.api.ClusterStatus;
import io.distric.api.InstanceRecord.TaskRecord;
import io.distric.api.Status;
import io.distric.api.TaskDemand;
import io.distric.verticle.workers.ConnectedWorkers;
import io.distric.workflow.InstanceQueries;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Says what tasks wait for, from the workers and the state of the cluster at one moment. */
final class WorkerSupply implements Reasons.Workers {
  private final ConnectedWorkers workers;
  private final Supplier<ClusterStatus> cluster;
  private final InstanceQueries queries;
  private final long now = System.nanoTime();
  private @Nullable ClusterStatus status;

  /** Creates the view. It asks for the status only when it needs it, because that is expensive. */
  WorkerSupply(ConnectedWorkers workers, Supplier<ClusterStatus> cluster, InstanceQueries queries) {
    this.workers = workers;
    this.cluster = cluster;
    this.queries = queries;
  }

  @Override
  public boolean lack(TaskDemand demand) {
    return !queries.runsOnCoordinators(demand.type())
        && workers.lack(demand, status().pausedWorkers().keySet(), now);
  }

  @Override
  public Optional<String> waitingFor(UUID instance, TaskRecord task) {
    if (task.status().terminal() && task.waitingFor() == null) {
      return Optional.empty();
    }
    if (status().held()) {
      return Optional.of("the command 'distric cluster release' in this namespace, which is held")
          .filter(reason -> task.status() == Status.PENDING || task.status() == Status.RUNNING);
    }
    if (task.status() == Status.PENDING
        && task.waitingFor() == null
        && queries.runsOnCoordinators(task.type())) {
      return Optional.of("a coordinator to run '%s'".formatted(task.type()));
    }
    return leader(instance)
        .flatMap(known -> workers.waitingForConnection(task, known, now))
        .or(() -> workers.waitingFor(task, status().pausedWorkers(), now));
  }

  private ClusterStatus status() {
    if (status == null) {
      status = cluster.get();
    }
    return status;
  }

  /** Returns the leader of an instance's partition, if some coordinator lacks a worker. */
  private Optional<ClusterStatus.Coordinator> leader(UUID instance) {
    boolean workersMissing =
        status().coordinators().stream().anyMatch(it -> !it.missingWorkers().isEmpty());
    OptionalInt partition = workersMissing ? queries.partition(instance) : OptionalInt.empty();
    return partition.isPresent() ? status().leader(partition.getAsInt()) : Optional.empty();
  }
}
