package io.distric.protocol;

import java.util.List;
import java.util.UUID;

/**
 * Orders to one worker from the leader of a partition. The receiver replies when it has taken or
 * written them.
 *
 * @param partition the partition of all tasks in the batch
 * @param term term of the leader; workers ignore orders of earlier leaders
 * @param complete whether {@code start} has all tasks of the partition that the worker has to run,
 *     so that it interrupts others
 * @param start attempts to run; a complete list can also {@linkplain Assignment#mention mention}
 *     some
 * @param cancel tasks to interrupt
 * @param awaited attempts to interrupt, whose real end the worker has to confirm
 */
public record AssignmentBatch(
    int partition,
    long term,
    boolean complete,
    List<Assignment> start,
    List<UUID> cancel,
    List<AttemptId> awaited) {

  /** Creates orders that ask for no confirmation. */
  public AssignmentBatch(
      int partition, long term, boolean complete, List<Assignment> start, List<UUID> cancel) {
    this(partition, term, complete, start, cancel, List.of());
  }
}
