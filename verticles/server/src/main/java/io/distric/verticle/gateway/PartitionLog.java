package io.distric.verticle.gateway;

import io.distric.partition.PartitionMachine;
import io.distric.replica.supervision.SupervisedGroup;
import java.util.concurrent.CompletableFuture;

/** The replicated log of a partition on this node. Thread-safe; the methods do not block. */
public interface PartitionLog {

  /** Returns the index of the last entry that this node has applied. */
  long applied();

  /** See {@link SupervisedGroup#catchUp}. */
  CompletableFuture<Void> catchUp();

  /** See {@link SupervisedGroup#lacksAnswers}. */
  default boolean lacksAnswers() {
    return false;
  }

  /** Returns the log that a state machine applies. */
  static PartitionLog of(SupervisedGroup log, PartitionMachine machine) {
    return new PartitionLog() {
      @Override
      public long applied() {
        // The log learns of an entry after the machine, and the machine gets no empty entries.
        return Math.max(machine.gauges().index(), log.status().applied());
      }

      @Override
      public CompletableFuture<Void> catchUp() {
        return log.catchUp();
      }

      @Override
      public boolean lacksAnswers() {
        return log.lacksAnswers();
      }
    };
  }
}
