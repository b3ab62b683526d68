package io.distric.verticle.gateway;

import io.distric.api.Problem;
import io.distric.command.Command;
import io.distric.partition.PartitionMachine;
import io.distric.protocol.CommandResult;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.supervision.Replicas;
import io.distric.verticle.data.Partitions;
import io.distric.webhook.Webhooks;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The values that all coordinators share, such as webhooks. The first partition stores them, and
 * its leader changes them. Thread-safe.
 */
public final class ClusterTable implements Webhooks.Table {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterTable.class);

  /** The partition that stores the values. */
  public static final int PARTITION = 0;

  private final PartitionGateway gateway;
  private final PartitionMachine machine;
  private final ReplicaGroup log;

  public ClusterTable(Partitions partitions, Replicas replicas, PartitionGateway gateway) {
    this.gateway = gateway;
    this.machine = partitions.machine(PARTITION);
    this.log = replicas.group(Partitions.group(PARTITION));
  }

  @Override
  public boolean leads() {
    return log.status().leads();
  }

  @Override
  public SortedMap<String, byte[]> values() {
    return machine.engine().values();
  }

  @Override
  public boolean put(List<Command.SetValue> changes) throws InterruptedException {
    // If another node leads, the changes are outdated.
    return isStored(gateway.sendAsLeader(PARTITION, changes));
  }

  /** Sends a value that only this node changes to the leader. {@link #values} shows the result. */
  public void putAtLeader(Command.SetValue change) throws InterruptedException {
    var _ = isStored(gateway.send(PARTITION, List.of(change)));
  }

  private static boolean isStored(Future<CommandResult> sent) throws InterruptedException {
    try {
      if (sent.get() instanceof CommandResult.Refused(Problem problem)) {
        LOG.debug("values of the cluster were not stored: {}", problem.detail());
        return false;
      }
      return true;
    } catch (ExecutionException e) {
      throw new IllegalStateException("the gateway reports failures as results", e);
    }
  }
}
