package io.distric.verticle.erasure;

import io.distric.access.AccessState;
import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.erasure.copies.AuditErasure;
import io.distric.erasure.copies.CopyReport;
import io.distric.erasure.copies.Mentions;
import io.distric.erasure.copies.StoredInstances;
import io.distric.verticle.bulk.StoredBulkActions;
import io.distric.workflow.InstanceQueries;
import io.distric.workflow.PartitionEngine;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the changes that erase the texts of operators, in a node or in a restore. Apply those of
 * the audit log first, because its records are also found through their bulk actions. Confined to
 * one thread.
 */
final class TextErasure {

  private final PartitionEngine first;
  private final StoredInstances stored;
  private final Mentions mentions;
  private final StoredBulkActions actions;
  private final Set<String> concerned;
  private final AuditErasure audit;

  /**
   * Finds the bulk actions of an erasure.
   *
   * @param first the engine of the first partition
   */
  TextErasure(PartitionEngine first, InstanceQueries queries, Mentions mentions)
      throws IOException {
    this.first = first;
    this.stored = StoredInstances.of(queries);
    this.mentions = mentions;
    this.actions = new StoredBulkActions(first.values());
    this.concerned = actions.concernedBy(mentions, stored);
    this.audit = new AuditErasure(mentions, actions.withAuditedValues(concerned));
  }

  /** Returns the ids of the bulk actions that the erasure covers. */
  Set<String> bulkActions() {
    return Set.copyOf(concerned);
  }

  /** Returns the numbers of the audit records that lose their details. */
  List<Long> records(AccessState log, CopyReport report) {
    return audit.records(log, report);
  }

  /** Returns the commands for the first partition of a running cluster. */
  List<Command> commands(CopyReport report) {
    return actions.commandsToErase(mentions, concerned, report);
  }

  /** See {@link StoredBulkActions#commandsForRestore}. */
  List<Command> commandsForRestore(Consumer<String> stopped) {
    return actions.commandsForRestore(mentions, concerned, stopped);
  }

  /** To replace a reason could restore a pause that an operator has just ended. */
  void namePauses(CopyReport report) {
    for (Pause pause : first.pauses().named().values()) {
      if (mentions.inTextFrom(pause.at()).isIn(pause.reason())) {
        report.leave(
            "the reason of the pause of %s; resume it, or pause it again with another reason"
                .formatted(pause.target().text()));
      }
    }
  }

  /** See {@link AuditErasure#nameUnlinked}. */
  void nameUnlinked(AccessState log, CopyReport report) throws IOException {
    audit.nameUnlinked(log, actions::firstInstances, stored, report);
  }
}
