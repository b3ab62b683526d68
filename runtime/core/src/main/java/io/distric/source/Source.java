package io.distric.source;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A broker from which the node reads messages. Thread-safe. */
public interface Source extends AutoCloseable {

  /**
   * A partition of a topic.
   *
   * @param name such as {@code kafka/orders/3}
   * @param offset the first record that was not processed; -1 if reading has not begun
   * @param lag number of offsets from there to the end of the partition
   * @param fault why it is not read, and what to do; empty if it is read
   */
  record Partition(String name, long offset, long lag, String fault) {}

  /** Returns the current state for operators, with the last error if reading has stopped. */
  String state();

  /** Returns whether an error prevents the source from reading everything that it has to read. */
  boolean isFailing();

  /** Returns the number of records that this node has not read yet, as far as it is known. */
  long lag();

  /** Returns the partitions that this node has to read, sorted by their names. */
  default List<Partition> partitions() {
    return List.of();
  }

  /**
   * Stores that the reader of a partition may skip damaged records. Returns nothing unless this
   * partition stands at damaged records with this offset.
   */
  default Optional<CompletableFuture<Void>> skip(String partition, long offset) {
    return Optional.empty();
  }

  /** Returns the number of messages that were received and dropped, and are not sent again. */
  long dropped();

  /** Returns the number of skipped records that only delete a key from a compacted topic. */
  long tombstones();

  /** Stops reading. Records that were not confirmed are read again by the next reader. */
  @Override
  void close();
}
