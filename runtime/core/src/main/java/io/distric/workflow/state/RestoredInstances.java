package io.distric.workflow.state;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Adds the open instances of a snapshot file to a state. If there are many, the records of those
 * that wait are copied to the disk. Those with a known {@link InstanceSummary#shape} are not even
 * decoded. Confined to the apply thread.
 */
final class RestoredInstances {

  /** Fewer instances stay in the heap while it has room, as they do after a change. */
  private static final int MANY = 10_000;

  private static final int BATCH_BYTES_MAX = 128 << 10;

  /** Instances with further shapes are decoded. */
  private static final int SHAPES_MAX = 10_000;

  private final EngineState state;
  private final boolean areMany;
  private final Function<byte[], InstanceState> decoder;
  private final Map<Long, Shape> shapes = new LinkedHashMap<>();
  private boolean trustsSummaries = true;

  // The next batch for the disk.
  private final List<byte[]> records = new ArrayList<>();
  private final List<Pending> pending = new ArrayList<>();
  private final WireWriter buffer = new WireWriter(1024);
  private int batchBytes;

  /** The first instance with a shape. */
  private record Shape(InstanceHeader header, InstanceIndex.Group group) {}

  private sealed interface Pending {}

  /** An instance that is in the state already. */
  private record Decoded(InstanceState instance) implements Pending {}

  /** An instance that enters the state when its record is written. */
  private record Summarized(InstanceSummary summary, Shape shape) implements Pending {}

  RestoredInstances(EngineState state, int count, Function<byte[], InstanceState> decoder) {
    this.state = state;
    this.areMany = count >= MANY;
    this.decoder = decoder;
    state.instances.reserve(Math.min(count, state.waiting.onDiskMax()));
  }

  void add(byte[] record) {
    boolean toDisk = state.waiting.canWrite() && (areMany || state.waiting.hasMoved());
    InstanceSummary summary = toDisk ? InstanceSummary.read(record) : null;
    Shape shape = summary == null ? null : shapes.get(summary.shape());
    if (summary != null && shape != null) {
      collect(record, new Summarized(summary, shape));
      return;
    }
    InstanceState instance = decoder.apply(record);
    state.open.add(instance);
    // The release that wrote the summary can have other indexes. Then the record is not copied.
    boolean isStale = summary != null && !summary.equals(InstanceSummary.of(instance));
    if (isStale) {
      trustsSummaries = false;
      shapes.clear();
    } else if (summary != null && trustsSummaries && shapes.size() < SHAPES_MAX) {
      shapes.put(summary.shape(), new Shape(instance.header, InstanceIndex.Group.of(instance)));
    }
    if (toDisk && !isStale && InstanceActivity.waits(instance)) {
      collect(record, new Decoded(instance));
    } else if (state.waiting.needsRoom()) {
      flush();
    }
  }

  private void collect(byte[] record, Pending next) {
    records.add(record);
    pending.add(next);
    batchBytes += record.length;
    if (batchBytes >= BATCH_BYTES_MAX) {
      flush();
    }
  }

  /** Afterwards, all instances so far are in the state. Call it after the last one. */
  void flush() {
    try {
      long location = records.isEmpty() ? 0 : state.waiting.write(records, buffer);
      for (int i = 0; i < records.size(); i++) {
        int length = InstanceStore.length(records.get(i));
        switch (pending.get(i)) {
          case Decoded(InstanceState instance) ->
              state.waiting.leaveHeap(instance, new StoredInstance(instance, location, length));
          case Summarized known -> addOnDisk(records.get(i), known, location, length);
        }
        location += length;
      }
    } catch (IOException _) {
      // The instances stay in the heap. The next move tries again, and reports the failure.
      for (int i = 0; i < records.size(); i++) {
        if (pending.get(i) instanceof Summarized) {
          state.open.add(decoder.apply(records.get(i)));
        }
      }
    }
    records.clear();
    pending.clear();
    batchBytes = 0;
    state.waiting.makeRoom();
  }

  /** Has the effect of {@link OpenInstances#add} and a move to the disk. */
  private void addOnDisk(byte[] record, Summarized known, long location, int length) {
    InstanceHeader like = known.shape.header;
    WireReader in = new WireReader(record);
    StoredInstance stored =
        new StoredInstance(in.uuid(), in.varint(), like.plan, known.summary, location, length);
    state.definitions.opened(like, 0);
    state.instances.add(stored);
    state.openIndex.enterGroup(like.plan.workflow, known.shape.group, stored.high, stored.low);
    state.outermost.add(stored);
    state.timers.add(stored);
    int keyHash = known.summary.keyHash();
    InstanceState withKeyInHeap =
        keyHash == 0 || state.keys.addOnDisk(stored, keyHash)
            ? null
            : Objects.requireNonNull(state.instances.get(stored.high, stored.low));
    if (withKeyInHeap != null) {
      state.keys.put(null, withKeyInHeap);
    }
    state.waiting.addOnDisk(stored, withKeyInHeap);
  }
}
