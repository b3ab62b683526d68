package io.distric.protocol;

import io.distric.command.Command;
import io.distric.command.LogLines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reports of a worker to the leader of a partition.
 *
 * @param worker id of the worker's node
 * @param session session of the worker
 * @param reports {@link Command.CompleteTask}, {@link Command.FailTask}, {@link
 *     Command.ReleaseTask} or {@link Command.ConfirmEnd}
 * @param releaseReason why the worker did not run the tasks that it releases; empty if the batch
 *     has none. For operators
 */
public record ReportBatch(
    int partition, String worker, String session, List<Command> reports, String releaseReason) {

  /** Code of the failed reply if the stream broke before the batch was acknowledged. */
  public static final int STREAM_BROKEN = 502;

  /** Like {@link #STREAM_BROKEN}, if nothing but the batch itself explains the break. */
  public static final int BROKE_STREAM = 413;

  /** Returns a batch of the same worker with other reports. */
  public ReportBatch with(List<Command> others) {
    return new ReportBatch(partition, worker, session, List.copyOf(others), releaseReason);
  }

  /** Replaces the logs that are not empty, in their order. Returns this batch if it has none. */
  public ReportBatch withLogs(Function<Command.EndAttempt, LogLines> replacement) {
    List<Command> changed = null;
    for (int i = 0; i < reports.size(); i++) {
      if (reports.get(i) instanceof Command.EndAttempt ended && !ended.log().isEmpty()) {
        changed = changed == null ? new ArrayList<>(reports) : changed;
        changed.set(i, ended.withLog(replacement.apply(ended)));
      }
    }
    return changed == null ? this : with(changed);
  }
}
