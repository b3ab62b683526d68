package io.distric.workflow.state;

import io.distric.codec.Slice;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.workflow.state.instance.InstanceActivity;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.tables.InstanceIndex;
import io.distric.workflow.state.tables.InstanceStore;
import io.distric.workflow.state.tables.InstanceSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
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
  private final Function<Slice, InstanceState> decoder;
  private final Map<Long, Shape> shapes = new LinkedHashMap<>();
  private boolean trustsSummaries = true;

  // The next batch for the disk.
  private final WireWriter records = new WireWriter(1024);
  private final List<Decoded> decoded = new ArrayList<>();
  private final List<Summarized> summarized = new ArrayList<>();

  /** The properties of the first instance with a shape. */
  private static final class Shape {
    final InstanceHeader header;
    final InstanceIndex.Group group;

    /** The instances of the batch that is being added. They enter their group together. */
    final List<StoredInstance> added = new ArrayList<>();

    Shape(InstanceState first) {
      this.header = first.header;
      this.group = InstanceIndex.Group.of(first);
    }
  }

  /** An instance that is in the state already, and the place of its record in the batch. */
  private record Decoded(InstanceState instance, int start, int length) {}

  /** An instance that enters the state when its record is written. */
  private record Summarized(InstanceSummary summary, Shape shape, int start, int length) {}

  RestoredInstances(EngineState state, int count, Function<Slice, InstanceState> decoder) {
    this.state = state;
    this.areMany = count >= MANY;
    this.decoder = decoder;
    state.instances.reserve(Math.min(count, state.waiting.onDiskMax()));
  }

  void add(Slice record) {
    boolean toDisk = state.waiting.canWrite() && (areMany || state.waiting.hasMoved());
    InstanceSummary summary = toDisk ? InstanceSummary.read(record) : null;
    Shape shape = summary == null ? null : shapes.get(summary.shape());
    if (summary != null && shape != null) {
      int start = records.size();
      summarized.add(new Summarized(summary, shape, start, InstanceStore.addTo(records, record)));
      flushIfFull();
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
      shapes.put(summary.shape(), new Shape(instance));
    }
    if (toDisk && !isStale && InstanceActivity.waits(instance)) {
      int start = records.size();
      decoded.add(new Decoded(instance, start, InstanceStore.addTo(records, record)));
      flushIfFull();
    } else if (state.waiting.needsRoom()) {
      flush();
    }
  }

  private void flushIfFull() {
    if (records.size() >= BATCH_BYTES_MAX) {
      flush();
    }
  }

  /** Afterwards, all instances so far are in the state. Call it after the last one. */
  void flush() {
    try {
      if (records.size() > 0) {
        addWritten(state.waiting.write(records));
      }
    } catch (IOException _) {
      // The instances stay in the heap. The next move tries again, and reports the failure.
      summarized.forEach(next -> state.open.add(decoder.apply(record(next))));
    }
    records.clear();
    decoded.clear();
    summarized.clear();
    state.waiting.makeRoom();
  }

  /** Has the effect of {@link OpenInstances#add} and a move to the disk. */
  private void addWritten(long location) {
    for (Decoded next : decoded) {
      state.waiting.leaveHeap(
          next.instance, new StoredInstance(next.instance, location + next.start, next.length));
    }
    StoredInstance[] slots = new StoredInstance[summarized.size()];
    Arrays.setAll(slots, i -> slot(summarized.get(i), location));
    // In this short loop, the processor loads several parts of the large table at the same time.
    for (StoredInstance stored : slots) {
      state.instances.add(stored);
    }
    List<Shape> found = new ArrayList<>();
    for (int i = 0; i < slots.length; i++) {
      Summarized next = summarized.get(i);
      addOnDisk(slots[i], next.summary.keyHash());
      if (next.shape.added.isEmpty()) {
        found.add(next.shape);
      }
      next.shape.added.add(slots[i]);
    }
    for (Shape shape : found) {
      state.definitions.opened(shape.header, 0, shape.added.size());
      state.openIndex.enterGroup(shape.header.plan.workflow, shape.group, shape.added);
      shape.added.clear();
    }
  }

  private Slice record(Summarized known) {
    return InstanceStore.recordIn(records, known.start, known.length);
  }

  private StoredInstance slot(Summarized known, long batchLocation) {
    WireReader in = record(known).reader();
    return new StoredInstance(
        in.uuid(),
        in.varint(),
        known.shape.header.plan,
        known.summary.bytes(),
        known.summary.due(),
        batchLocation + known.start,
        known.length);
  }

  private void addOnDisk(StoredInstance stored, int keyHash) {
    state.outermost.add(stored);
    state.timers.add(stored);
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
