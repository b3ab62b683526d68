package io.distric.verticle.erasure;

import io.distric.access.AccessState;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Pause;
import io.distric.erasure.copies.AuditErasure;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Mentions;
import io.distric.verticle.bulk.StoredBulkActions;
import io.distric.workflow.PartitionEngine;
import java.util.List;

/**
 * The changes that erase the texts of operators, in a node or in a restore. Apply those of the
 * audit log first, because its records are also found through their bulk actions.
 *
 * @param records the numbers of the audit records that lose their details
 * @param commands for the first partition
 */
record TextErasure(List<Long> records, List<Command> commands) {

  /** Finds the changes, and notes in the report what they erase and leave. */
  static TextErasure find(
      AccessState log, PartitionEngine first, Mentions mentions, CopyReport report) {
    StoredBulkActions actions = new StoredBulkActions(first.values());
    List<Long> records =
        new AuditErasure(mentions, actions.concernedBy(mentions)).records(log, report);
    boolean dropsPayloads = EngineFeature.ERASED_REASONS.isIn(first.gauges().level());
    List<Command> commands = actions.commandsToErase(mentions, dropsPayloads, report);
    // To replace a reason could restore a pause that an operator has just ended.
    for (Pause pause : first.pauses().named().values()) {
      if (mentions.inTextFrom(pause.at()).isIn(pause.reason())) {
        report.leave(
            "the reason of the pause of %s; resume it, or pause it again with another reason"
                .formatted(pause.target().text()));
      }
    }
    return new TextErasure(records, commands);
  }
}
