package io.distric.command;

import java.util.List;

/**
 * An entry of a partition's log: a batch of commands, and the data that the engine needs to process
 * them in the same way on all replicas.
 *
 * @param stamp engine time in milliseconds since the epoch; the engine ignores a time that is
 *     earlier than the previous one
 * @param seed random number for ids and jitter
 * @param reservations reserved worker slots, in the order of their use
 * @param definitions workflow definitions that the partition may not know
 */
public record Entry(
    long stamp,
    long seed,
    List<SlotReservation> reservations,
    List<Definition> definitions,
    List<Command> commands) {

  /**
   * Worker slots that the leader has reserved for this entry.
   *
   * @param worker id of the worker's node
   * @param session id of one run of the worker process
   * @param types task types, or keys of {@code TaskDemand}s, for which the slots can be used;
   *     empty: all task types
   * @param leaseMillis the lease of the worker if it confirms the ends of attempts, see {@link
   *     EngineFeature#CONFIRMED_ENDS}; else 0
   */
  public record SlotReservation(
      String worker, String session, List<String> types, int slots, long leaseMillis) {

    /** Reserves slots of a worker that confirms no ends. */
    public SlotReservation(String worker, String session, List<String> types, int slots) {
      this(worker, session, types, slots, 0);
    }

    /** Returns the same slots of a worker that confirms ends. */
    public SlotReservation withLease(long millis) {
      return new SlotReservation(worker, session, types, slots, millis);
    }
  }

  /**
   * A workflow definition from the catalog.
   *
   * @param source the definition in canonical JSON
   */
  public record Definition(String workflow, long version, byte[] source) {}
}
