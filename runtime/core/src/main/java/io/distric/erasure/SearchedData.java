package io.distric.erasure;

import io.distric.api.ErasedIds;
import io.distric.partition.PartitionMachine;
import io.distric.storage.EventJournal;
import io.distric.storage.HistoryStore;
import java.util.List;

/**
 * The stores of a namespace on one coordinator.
 *
 * @param machines the machine of each partition, in order
 * @param journals the journal of each partition, in order
 */
public record SearchedData(
    List<PartitionMachine> machines, List<EventJournal> journals, HistoryStore history) {

  public SearchedData {
    machines = List.copyOf(machines);
    journals = List.copyOf(journals);
  }

  /** Returns the ids that an erasure hides in a partition. The first partition gets them first. */
  public ErasedIds hiddenBy(String erasure, int partition) {
    return machines.get(partition).engine().erasures().hiddenBy(erasure);
  }
}
