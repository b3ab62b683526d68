package io.distric.storage;

import io.distric.api.InstanceFilter;
import io.distric.api.InstanceRecord;
import io.distric.storage.EventJournal.Gap;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A database for finished workflow instances. The methods block and are thread-safe. They throw an
 * {@link IOException} while the database does not answer, and work again afterwards.
 */
public interface HistoryBackend extends AutoCloseable {

  /** Log index up to which the instances of a partition are stored; 0: none. */
  long position(int partition) throws IOException;

  /**
   * Stores a batch and its position atomically, or nothing if the position is not {@link
   * Batch#after}, for example because another coordinator has stored the batch.
   *
   * @return the position after the call
   */
  long store(Batch batch) throws IOException;

  /** Log entries whose instances were deleted from all journals before they could be stored. */
  List<Gap> gaps(int partition) throws IOException;

  /** The instance with an id. */
  Optional<InstanceRecord> find(UUID instance) throws IOException;

  /**
   * Lists instances in descending order of their ids, which is the order of their creation. The
   * records are {@link InstanceRecord#listed}, so they have no logs.
   *
   * @param before only instances with lower ids
   * @param limit maximum number of instances
   */
  Found newest(InstanceFilter filter, UUID before, int limit) throws IOException;

  /**
   * Deletes some old instances, those first that ended first.
   *
   * @param endedBefore deletes all instances with an earlier end, in milliseconds since the epoch
   * @param bytesMax maximum size of all instances
   * @return whether there are more to delete
   */
  boolean retain(long endedBefore, long bytesMax) throws IOException;

  /** Deletes instances. Ignores unknown ids. */
  void erase(List<UUID> instances) throws IOException;

  /**
   * Deletes some instances whose {@link InstanceRecord#expiresAt} has passed.
   *
   * @param now time in milliseconds since the epoch
   * @return whether there are more to delete
   */
  boolean expire(long now) throws IOException;

  /**
   * Returns the {@link HistoryTables#prefix} of each namespace other than {@code default} that has
   * tables on the same server, also of those that the cluster does not know.
   */
  default List<String> namespaceTables() throws IOException {
    return List.of();
  }

  /** Removes deleted instances from the files, if the node can. May take many minutes. */
  default void compact() throws IOException {}

  /** Lets the current and all further calls of {@link #compact} end early, before a close. */
  default void stopCompacting() {}

  @Override
  void close();

  /** The lowest id of an instance that was created at a time. Ids begin with this time. */
  static UUID firstId(long createdAt) {
    return new UUID(Math.clamp(createdAt, 0, Long.MAX_VALUE >>> 16) << 16, 0);
  }

  /**
   * The instances that ended in a range of log entries.
   *
   * @param after index of the entry before the range
   * @param to index of the last entry
   * @param gap whether the instances of the range are missing
   * @param instances the instances, each only once: the last record of a retried one
   */
  record Batch(int partition, long after, long to, boolean gap, List<InstanceRecord> instances) {

    /** Copies the list, without outdated records. */
    public Batch {
      SequencedMap<UUID, InstanceRecord> last = new LinkedHashMap<>();
      instances.forEach(instance -> last.put(instance.id(), instance));
      instances = List.copyOf(last.values());
    }
  }

  /**
   * A part of a list.
   *
   * @param reached if the search ended early: instances with lower ids were not searched
   */
  record Found(List<InstanceRecord> instances, @Nullable UUID reached) {

    public Found {
      instances = List.copyOf(instances);
    }
  }
}
