package io.distric.verticle.coordinate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.command.Command;
import io.distric.command.TaggedFields.Field;
import io.distric.config.ClientPriorities;
import io.distric.config.CoordinateConfig;
import io.distric.config.NodeConfig;
import io.distric.protocol.EvaluatedBatch;
import io.distric.telemetry.MessageLimit;
import io.distric.verticle.refusal.StorageLimits;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Refuses messages when a limit of the node is reached. Confined to the partition's context. */
final class Admission {

  private static final int RETRY_SECONDS = 1;

  private final CoordinateConfig config;
  private final ClientPriorities priorities;
  private final BooleanSupplier diskIsFull;
  private final CoordinateMeters meters;

  Admission(NodeConfig config, BooleanSupplier diskIsFull, CoordinateMeters meters) {
    this.config = config.coordinate();
    this.priorities = new ClientPriorities(config.ingest());
    this.diskIsFull = diskIsFull;
    this.meters = meters;
  }

  /**
   * Checks all limits.
   *
   * @param messages number of new messages
   * @return the reply to the messages; null if they are accepted
   */
  @Nullable Problem check(int messages, PartitionLeader leader) {
    if (diskIsFull.getAsBoolean()) {
      meters.refused(MessageLimit.FREE_SPACE, messages);
      return StorageLimits.DISK_FULL;
    }
    int queued = leader.queued();
    if (queued + messages > config.queueMax()) {
      return overloaded(
          messages,
          MessageLimit.QUEUE,
          config.queueMax(),
          queued + " messages and task results are waiting for the replicated log");
    }
    int open = leader.state().openInstances();
    MessageLimit reached = StorageLimits.ofPartition(config, open, leader.openBytes());
    if (reached == MessageLimit.OPEN_INSTANCES) {
      return overloaded(
          messages,
          MessageLimit.OPEN_INSTANCES,
          config.openInstancesMax(),
          open + " workflow instances are open");
    }
    if (reached == MessageLimit.OPEN_BYTES) {
      return overloaded(
          messages,
          MessageLimit.OPEN_BYTES,
          StorageLimits.openBytesMax(config),
          open + " open workflow instances take " + leader.openBytes() + " bytes of memory");
    }
    return null;
  }

  /**
   * Selects the messages of clients whose priority is too low while so much of the limits is used.
   *
   * @return the messages by their position in the batch
   */
  SortedMap<Integer, Command.AcceptMessage> lowPriority(
      EvaluatedBatch batch, PartitionLeader leader) {
    SortedMap<Integer, Command.AcceptMessage> low = new TreeMap<>();
    if (!priorities.areEqual()) {
      long use = use(leader);
      for (int i = 0; i < batch.messages().size(); i++) {
        Command.AcceptMessage message = batch.messages().get(i);
        if (use >= priorities.percent(message.client())) {
          low.put(i, message);
        }
      }
    }
    return low;
  }

  /** Selects the messages that start workflows while dead letters fill their limit, by position. */
  SortedMap<Integer, Command.AcceptMessage> newWork(EvaluatedBatch batch, PartitionLeader leader) {
    SortedMap<Integer, Command.AcceptMessage> starts = new TreeMap<>();
    if (StorageLimits.refusesStarts(config, leader.state().deadLetterBytes())) {
      for (int i = 0; i < batch.messages().size(); i++) {
        Command.AcceptMessage message = batch.messages().get(i);
        // An operator's restart takes the place of an ended instance, such as a dead letter.
        if (message.runs().stream()
            .anyMatch(it -> it.fields().bytes(Field.EARLIER_INPUT) == null)) {
          starts.put(i, message);
        }
      }
    }
    return starts;
  }

  /** Returns the reply to the messages that {@link #newWork} has selected. */
  Problem refuseNewWork(int messages) {
    meters.refused(MessageLimit.DEAD_LETTERS, messages);
    return StorageLimits.DEAD_LETTERS_FULL;
  }

  /** Returns the reply to messages of low priority. */
  Problem refuseLowPriority(int messages, PartitionLeader leader) {
    meters.refused(MessageLimit.PRIORITIES, messages);
    return ProblemCode.OVERLOADED.retry(
        ("the node is overloaded: its queue or its open workflow instances use %d %% of their"
                + " limit, and messages of this client have a low priority (see ingest.priorities);"
                + " try again")
            .formatted(use(leader)),
        RETRY_SECONDS);
  }

  /** Returns how much of the limit with the highest use is in use, in percent. */
  private long use(PartitionLeader leader) {
    long queued = 100L * leader.queued() / config.queueMax();
    long open = 100L * leader.state().openInstances() / config.openInstancesMax();
    long bytes = 100 * leader.openBytes() / StorageLimits.openBytesMax(config);
    return Math.max(queued, Math.max(open, bytes));
  }

  private Problem overloaded(int messages, MessageLimit limit, long max, String reason) {
    meters.refused(limit, messages);
    String hint =
        limit == MessageLimit.OPEN_BYTES ? config.openBytesMax().scope().memoryHint() : "";
    return ProblemCode.OVERLOADED.retry(
        reason + ", but " + limit.key() + " allows " + max + hint + "; try again", RETRY_SECONDS);
  }
}
