package io.distric.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.InstanceRecord;
import io.distric.command.Entry;
import io.distric.command.EntryCodec;
import io.distric.workflow.outcome.Applied;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** An engine that applies a log at its own pace, and restarts from its last snapshot. */
final class SimulatedReplica {

  private final Supplier<PartitionEngine> start;
  private final List<byte[]> log;
  private final Listener listener;
  private PartitionEngine engine;
  private final StoredFiles files = new StoredFiles();
  private byte[] snapshot;
  private List<UUID> listed = List.of();
  private int snapshotAt;
  private int applied;

  SimulatedReplica(Supplier<PartitionEngine> start, List<byte[]> log, Listener listener) {
    this.start = start;
    this.log = log;
    this.listener = listener;
    this.engine = start.get();
    this.snapshot = EngineRig.snapshot(engine);
    files.add(engine);
  }

  /** Receives the results of each entry, also when a restarted replica applies it again. */
  interface Listener {
    void applied(SimulatedReplica replica, int index, Entry entry, Applied applied);
  }

  PartitionEngine engine() {
    return engine;
  }

  /** Applies the next entries of the log, up to this number. */
  void apply(int entriesMax) {
    for (int i = 0; i < entriesMax && applied < log.size(); i++) {
      Entry entry = EntryCodec.decode(ByteBuffer.wrap(log.get(applied)));
      applied++;
      listener.applied(this, applied, entry, engine.apply(applied, entry));
    }
  }

  void applyAll() {
    apply(Integer.MAX_VALUE);
  }

  /** Leaves out an entry, as a broken log would do. */
  void skipEntry() {
    applied++;
  }

  void takeSnapshot() {
    snapshot = EngineRig.snapshot(engine);
    snapshotAt = applied;
    listed = listed();
    files.add(engine);
  }

  private List<UUID> listed() {
    return EngineRig.open(engine).stream().map(InstanceRecord::id).toList();
  }

  void restart() {
    engine.reset();
    engine = start.get();
    files.restore(engine);
    assertArrayEquals(snapshot, EngineRig.snapshot(engine), "the files have another state");
    assertEquals(listed, listed(), "the lists differ after the restart");
    applied = snapshotAt;
  }
}
