package io.distric.verticle.coordinate;

import io.distric.command.Command;
import io.distric.command.Room;
import io.distric.config.NodeConfig;
import io.distric.dsl.value.ValueBudget;
import io.distric.verticle.refusal.StorageLimits;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.state.EngineGauges;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the {@link Room} in the replicated state with the configuration of the leader, and warns
 * when it is full. Confined to the partition's context.
 */
final class RoomSetting {

  private static final Logger LOG = LoggerFactory.getLogger(RoomSetting.class);
  private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * A record of effects can have as much in each namespace as in one with the whole default room.
   */
  private static final int RECORDS_PER_HEAP = 10;

  private long warnsAt = System.nanoTime();

  /** Returns the commands that bring the state in line with the configuration. */
  List<Command> changes(NodeConfig config, PartitionEngine engine, EngineGauges state) {
    long inputBytes =
        Math.max(config.ingest().messageBytesMax(), config.execute().resultBytesMax());
    long recordBytes = Runtime.getRuntime().maxMemory() / RECORDS_PER_HEAP;
    Room room =
        new Room(
            StorageLimits.openBytesMax(config.coordinate()),
            ValueBudget.bytesMax(inputBytes),
            0,
            0,
            recordBytes);
    if (engine.isRoomFull() && System.nanoTime() - warnsAt >= 0) {
      warnsAt = System.nanoTime() + WARNING_NANOS;
      LOG.warn(
          "Loops and child workflows wait for room, because their open instances take {} of the {}"
              + " bytes of coordinate.openBytesMax{}. Cancel instances, or raise the limit",
          engine.nestedBytes(),
          room.bytes(),
          config.coordinate().openBytesMax().scope().memoryHint());
    }
    Room stored = Room.of(engine.values());
    if (room.bytes() == stored.bytes()
        && room.valueBytesMax() == stored.valueBytesMax()
        && recordBytes == stored.recordBytes()) {
      return List.of();
    }
    boolean hasInstances = state.openInstances() + state.deadLetters() > 0;
    return List.of((hasInstances ? room.after(stored, state.now()) : room).toCommand());
  }
}
