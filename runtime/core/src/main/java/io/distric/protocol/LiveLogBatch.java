package io.distric.protocol;

import io.distric.command.LogLines;
import java.util.Map;

/**
 * New lines of running attempts, from a worker to the leader of a partition.
 *
 * @param session session of the worker
 * @param logs for each attempt its new lines; all earlier lines count as dropped
 */
public record LiveLogBatch(int partition, String session, Map<AttemptId, LogLines> logs) {

  public LiveLogBatch {
    logs = Map.copyOf(logs);
  }
}
