package io.distric.workflow.ledger;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.MoveEffect;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * An engine with its clock and its worker. Stories use it one after the other, because compiling
 * their workflows takes longer than running them.
 */
final class Partition {

  final PartitionEngine engine;
  long now = EngineRig.START;

  /** The number of the worker's session. */
  int session;

  private final Consumer<Applied> observer;
  private long index;

  Partition(Plot plot, Consumer<Applied> observer) {
    this.observer = observer;
    this.engine = new PartitionEngine(0, plot);
  }

  Applied apply(Command command, List<Entry.Definition> definitions, long seed) {
    var slots = new Entry.SlotReservation("w", "s" + session, List.of(), 100);
    Entry entry = new Entry(now, seed, List.of(slots), definitions, List.of(command));
    Applied applied = engine.apply(++index, entry);
    observer.accept(applied);
    return applied;
  }

  /** Returns what the dry run of a retry or a move lists; nothing for other commands. */
  List<MoveEffect> dryRun(Command command) {
    if (command instanceof Command.MoveInstance move) {
      return engine.previewMoves(List.of(move), now).getFirst().effects();
    }
    return command instanceof Command.RetryInstance retry
        ? engine.previewRepair(retry, now).effects()
        : List.of();
  }

  void load(byte[] snapshot) {
    try {
      engine.restore(new ByteArrayInputStream(snapshot));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
