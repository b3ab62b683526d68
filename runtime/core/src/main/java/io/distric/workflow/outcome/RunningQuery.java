package io.distric.workflow.outcome;

import io.distric.protocol.Assignment;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the assignments of the tasks that run in some worker sessions.
 *
 * @param tasks the wanted tasks, in the order of the answer; null: all, the oldest first
 * @param inputBytesMax after inputs of this size, the assignments {@linkplain Assignment#hasInput
 *     have none}
 */
public record RunningQuery(Set<String> sessions, @Nullable List<UUID> tasks, long inputBytesMax) {

  /** Asks for all tasks with their inputs. */
  public static RunningQuery all(Set<String> sessions) {
    return new RunningQuery(sessions, null, Long.MAX_VALUE);
  }
}
