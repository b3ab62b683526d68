package io.distric.backup;

import io.distric.codec.DamagedBytesException;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.Hold;
import io.distric.partition.DefinitionReader;
import io.distric.replica.LogMachine;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.state.snapshot.UnknownLevelException;
import io.distric.workflow.state.tables.InstanceDisk;
import io.distric.workflow.state.tables.InstanceFiles;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.List;

/** Adds the {@link Hold} to the state of a partition in a backup. */
final class HeldState {

  private HeldState() {}

  /** Reads a state, and returns the changed one, which needs the files until it is written. */
  static LogMachine.Snapshot of(int partition, InputStream state, InstanceFiles files)
      throws IOException {
    InstanceDisk disk = new InstanceDisk(files, Runtime.getRuntime().maxMemory() / 2);
    PartitionEngine engine =
        new PartitionEngine(partition, DefinitionReader::read, PartitionEngine.LEVEL_MAX, disk);
    try {
      engine.restore(state);
    } catch (DamagedBytesException | UnknownLevelException unreadable) {
      throw new IOException(
          "the state of partition %d in the backup cannot be read: %s"
              .formatted(partition, unreadable.getMessage()),
          unreadable);
    }
    int level = Math.max(engine.gauges().level(), EngineFeature.LEVEL_WORKING);
    List<Command> commands = List.of(new Command.RaiseLevel(level), Hold.begin());
    // The entry is not part of the log, so it changes neither the index nor the time.
    Entry entry = new Entry(0, new SecureRandom().nextLong(), List.of(), List.of(), commands);
    engine.apply(engine.gauges().index(), entry);
    return engine.view()::writeTo;
  }
}
