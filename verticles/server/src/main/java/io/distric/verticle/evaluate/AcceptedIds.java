package io.distric.verticle.evaluate;

import io.distric.message.FirstCopy;
import io.distric.partition.PartitionMachine;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The ids of messages that were accepted recently. Thread-safe. */
@FunctionalInterface
public interface AcceptedIds {

  /** Returns whether a client sent a message with this id before, and it was accepted. */
  boolean contains(int partition, String client, String messageId);

  /** Returns the accepted message with an id, or null. */
  default @Nullable FirstCopy find(int partition, String client, String messageId) {
    return null;
  }

  /** Returns the engine time at which a message was accepted; 0 if it is unknown. */
  default long acceptedAt(int partition, String client, String messageId) {
    return 0;
  }

  /** Returns the ids that the replicas of this node remember. */
  static AcceptedIds of(IntFunction<PartitionMachine> machines) {
    return new AcceptedIds() {
      @Override
      public boolean contains(int partition, String client, String messageId) {
        return machines.apply(partition).engine().hasAccepted(client, messageId);
      }

      @Override
      public @Nullable FirstCopy find(int partition, String client, String messageId) {
        return machines.apply(partition).engine().firstCopy(client, messageId);
      }

      @Override
      public long acceptedAt(int partition, String client, String messageId) {
        return machines.apply(partition).engine().acceptedAt(client, messageId);
      }
    };
  }
}
