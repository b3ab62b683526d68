package io.distric.protocol;

import io.distric.command.Command;
import java.util.List;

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
    int partition, String worker, String session, List<Command> reports, String releaseReason) {}
