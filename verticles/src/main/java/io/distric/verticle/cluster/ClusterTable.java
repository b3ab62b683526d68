package io.distric.verticle.cluster;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.partition.PartitionMachine;
import io.distric.protocol.Addresses;
import io.distric.protocol.OperatorCommands;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.Replicas;
import io.distric.verticle.Delivery;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.process.EventLoops;
import io.distric.webhook.Webhooks;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The values that all coordinators share, such as webhooks. The first partition stores them, and
 * its leader changes them. Thread-safe.
 */
public final class ClusterTable implements Webhooks.Table {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterTable.class);

  private static final int STORED_SECONDS_MAX = 30;

  private final EventBus bus;
  private final PartitionMachine machine;
  private final ReplicaGroup log;

  public ClusterTable(Partitions partitions, Replicas replicas, EventLoops loops) {
    this.bus = loops.vertx().eventBus();
    this.machine = partitions.machine(0);
    this.log = replicas.group(Partitions.group(0));
  }

  /** Returns whether the cluster can store values: no coordinator runs an older release. */
  public boolean isAvailable() {
    return EngineFeature.CLUSTER_VALUES.isIn(machine.gauges().level());
  }

  @Override
  public boolean leads() {
    return log.status().leads() && isAvailable();
  }

  @Override
  public SortedMap<String, byte[]> values() {
    return machine.engine().values();
  }

  @Override
  public boolean put(List<Command.SetValue> changes) throws InterruptedException {
    // RELAYED means that the values are not forwarded: if another node leads, they are outdated.
    return put(changes, Delivery.RELAYED);
  }

  /** Sends a value that only this node changes to the leader. {@link #values} shows the result. */
  public void putAtLeader(Command.SetValue change) throws InterruptedException {
    var _ = put(List.of(change), Delivery.LOCAL);
  }

  private boolean put(List<Command.SetValue> changes, DeliveryOptions delivery)
      throws InterruptedException {
    try {
      var _ =
          bus.request(
                  Addresses.coordinate(0), new OperatorCommands(0, List.copyOf(changes)), delivery)
              .toCompletionStage()
              .toCompletableFuture()
              .get(STORED_SECONDS_MAX, TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("values of the cluster were not stored", e);
      return false;
    }
  }
}
