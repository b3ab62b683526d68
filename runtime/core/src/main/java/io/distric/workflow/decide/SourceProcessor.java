package io.distric.workflow.decide;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.RefusedRecord;
import io.distric.command.SourceOffset;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.messages.RefusedRecords;
import io.distric.workflow.state.messages.SourcePositions;
import io.distric.workflow.state.requests.DeadRequests;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the progress of the sources that read from message brokers. */
final class SourceProcessor {

  private SourceProcessor() {}

  /** Decides to remember an accepted record; null for a message that has no record. */
  static void accept(Decision decision, EngineState state, @Nullable SourceOffset record) {
    if (record == null) {
      return;
    }
    decision.change(
        state.sources,
        new SourcePositions.Progress(record.part(), record.done(), record, decision.now()));
  }

  /** Decides to move the position of a part, and to add the records that were refused before it. */
  static void advance(Decision decision, EngineState state, Command.AdvanceSource advance) {
    long now = decision.now();
    long done = Math.max(0, state.sources.position(advance.part()));
    List<RefusedRecord> added =
        advance.refused().stream()
            .filter(record -> record.offset() >= done)
            .map(record -> record.stored(now))
            .toList();
    if (state.has(EngineFeature.DEAD_REQUESTS)) {
      // These report lost records. They are small and rare, so they pass the limit.
      added.forEach(it -> decision.change(state.deadRequests, DeadRequests.Added.of(it)));
    } else if (!added.isEmpty()) {
      decision.change(state.refused, new RefusedRecords.Added(added));
    }
    decision.change(
        state.sources, new SourcePositions.Progress(advance.part(), advance.next(), null, now));
  }
}
