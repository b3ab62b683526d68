package io.distric.workflow.state;

import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.UpgradeMark;
import io.distric.workflow.state.snapshot.SnapshotWriter;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A definition in a snapshot.
 *
 * @param lastUsed log index of the entry that last started an instance
 * @param renewed the source of the plan that has replaced an old one
 */
record StoredDefinition(
    Entry.Definition definition,
    long lastUsed,
    boolean hasOldPlan,
    byte @Nullable [] renewed,
    boolean hasRunMarked) {

  static void write(List<StoredDefinition> definitions, SnapshotWriter snapshot)
      throws IOException {
    for (StoredDefinition kept : definitions) {
      snapshot.block.text(kept.definition.workflow());
      snapshot.block.varint(kept.definition.version());
      snapshot.block.bytes(kept.definition.source());
      snapshot.block.varint(kept.lastUsed);
      if (snapshot.level > DefinitionTable.OLD_PLAN_LEVEL) {
        snapshot.block.flag(kept.hasOldPlan);
      }
      if (kept.hasOldPlan && EngineFeature.RENEWED_PLANS.isIn(snapshot.level)) {
        snapshot.block.bytesOrNull(kept.renewed);
      }
      if (snapshot.level >= UpgradeMark.LEVEL) {
        snapshot.block.flag(kept.hasRunMarked);
      }
      snapshot.flushIfFull();
    }
  }
}
