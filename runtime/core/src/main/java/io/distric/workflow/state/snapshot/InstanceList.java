package io.distric.workflow.state.snapshot;

import io.distric.codec.WireWriter;
import io.distric.workflow.state.codec.InstanceWriter;
import io.distric.workflow.state.instance.InstanceSlot;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.StoredInstance;
import io.distric.workflow.state.tables.InstanceStore;
import io.distric.workflow.state.tables.InstanceSummary;
import io.distric.workflow.state.tables.InstanceTable;
import io.distric.workflow.state.tables.RemovedInstances;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Writes the instances of a table to a snapshot file. Each has the form of a record of the {@link
 * InstanceStore}, so that those on disk are copied without decoding them.
 */
public record InstanceList(InstanceTable.Copy table) implements ListCopy {

  @Override
  public Version version() {
    return new Version(table.number(), table.removed().count());
  }

  @Override
  public boolean knowsChangesSince(Version earlier) {
    return earlier.changes() <= table.number() && earlier.removals() >= table.removed().forgotten();
  }

  @Override
  public void write(SnapshotWriter out, @Nullable Version since) throws IOException {
    InstanceSlot[] changed = table.changedSince(since == null ? 0 : since.changes());
    // Only instances with equal sequences change their places.
    Arrays.sort(changed, (a, b) -> compare(InstanceTable.sequence(a), InstanceTable.tag(a), b));
    Queue<RemovedInstances.Key> removed =
        new ArrayDeque<>(since == null ? List.of() : table.removed().after(since.removals()));
    ListWriter list = new ListWriter(out, 0);
    InstanceStore store = table.store();
    InstanceStore.Reader records = store == null ? null : store.new Reader();
    WireWriter record = new WireWriter(1024);
    InstanceWriter writer = new InstanceWriter(record, out.level);
    for (InstanceSlot slot : changed) {
      writeRemovals(removed, slot, list);
      record.clear();
      writer.forgetRepeated();
      switch (slot) {
        case InstanceState instance -> {
          writer.write(instance);
          InstanceSummary.append(record, instance);
        }
        case StoredInstance stored -> Objects.requireNonNull(records).copy(stored, record);
      }
      list.element(
          InstanceTable.sequence(slot), InstanceTable.tag(slot), record.buffer(), 0, record.size());
    }
    writeRemovals(removed, null, list);
    list.end();
  }

  /** Writes the removals whose keys come before an instance, or all. */
  private static void writeRemovals(
      Queue<RemovedInstances.Key> removed, @Nullable InstanceSlot before, ListWriter list)
      throws IOException {
    for (RemovedInstances.Key key = removed.peek(); key != null; key = removed.peek()) {
      if (before != null && compare(key.sequence(), key.tag(), before) >= 0) {
        return;
      }
      list.removal(key.sequence(), key.tag());
      removed.remove();
    }
  }

  private static int compare(long sequence, long tag, InstanceSlot other) {
    return ListWriter.compare(
        sequence, tag, InstanceTable.sequence(other), InstanceTable.tag(other));
  }
}
