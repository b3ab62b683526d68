package io.distric.replica;

import java.util.List;
import java.util.Map;

/** The other members, as this node knows them apart from the logs. Thread-safe; never blocks. */
@FunctionalInterface
public interface Peers extends Relay {

  /** The value of {@code replica.entryBytesMax} of each node that has reported it, by node id. */
  default Map<String, Integer> entryLimits() {
    return Map.of();
  }

  /** Whether a node is another coordinator of this cluster, and answers or has just answered. */
  default boolean isConnected(String node) {
    return false;
  }

  /** See {@link ReplicaGroup#isOverdue}. */
  default boolean isOverdue(String node) {
    return false;
  }

  /** See {@link ReplicaGroup#isSilent}. */
  default boolean isSilent(String node) {
    return false;
  }

  /** How far the other members that answer have come in a log. */
  default List<LogProgress> progress(String log) {
    return List.of();
  }

  /** Whether this node joins, so that the others can remember a former member with its name. */
  default boolean isJoining() {
    return false;
  }

  /**
   * Whether this node may vote for a candidate. Raft's own conditions apply in addition.
   *
   * @param log name of the log
   * @param term term of the candidate's last entry
   * @param index index of this entry
   */
  default boolean allowVote(String log, long term, long index) {
    return true;
  }
}
