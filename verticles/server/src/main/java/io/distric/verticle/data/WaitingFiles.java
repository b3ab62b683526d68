package io.distric.verticle.data;

import io.distric.config.CoordinateConfig;
import io.distric.partition.PartitionMachine;
import io.distric.telemetry.Metrics;
import io.distric.verticle.refusal.StorageLimits;
import io.distric.workflow.state.tables.InstanceDisk;
import io.distric.workflow.state.tables.InstanceFiles;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The files in which the partitions keep their waiting instances. */
final class WaitingFiles implements AutoCloseable {

  /** Limits one call of {@link #move} to about a fifth of a second for each partition. */
  private static final int BATCHES_MAX = 100;

  /** Lets the apply thread take the lock between two batches. */
  private static final Duration GAP = Duration.ofMillis(1);

  private final List<InstanceFiles> opened = new ArrayList<>();

  /** Opens the files of a partition in a data folder. */
  InstanceDisk open(Path data, int partition, CoordinateConfig config, MeterRegistry registry)
      throws IOException {
    InstanceFiles files = InstanceFiles.open(folder(data, partition));
    opened.add(files);
    Tags tags = Tags.of(Metrics.PARTITION, Integer.toString(partition));
    registry.gauge(Metrics.INSTANCES_DISK_BYTES, tags, files, InstanceFiles::bytes);
    registry.gauge(Metrics.INSTANCES_DISK_FAILING, tags, files, it -> it.isUnwritable() ? 1 : 0);
    return new InstanceDisk(files, () -> StorageLimits.openBytesMax(config));
  }

  /** Deletes the files that a killed node has left. */
  static void deleteOld(Path data, int partition) throws IOException {
    InstanceFiles.open(folder(data, partition)).close();
  }

  private static Path folder(Path data, int partition) {
    return data.resolve("instances").resolve(Partitions.group(partition));
  }

  /** Moves instances that have waited for long, also while no entries arrive. Blocks. */
  static void move(PartitionMachine machine, InstantSource clock) {
    for (int i = 0; i < BATCHES_MAX && machine.moveWaiting(clock.millis()); i++) {
      LockSupport.parkNanos(GAP.toNanos());
    }
  }

  /** See {@link InstanceFiles#hasOutdated}. */
  boolean hasOutdated(int partition) {
    return opened.get(partition).hasOutdated();
  }

  @Override
  public void close() {
    opened.forEach(InstanceFiles::close);
  }
}
