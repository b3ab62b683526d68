package io.distric.workflow.state.messages;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.dsl.ast.Endpoint;
import io.distric.message.DedupLog;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * The ids in a {@link DedupWindow} that have a lifetime of their own, as a section of snapshots.
 * Confined to the apply thread.
 */
public final class LastingIds implements StatePart<LastingIds.Added> {

  private final DedupWindow window;

  /**
   * A new id.
   *
   * @param days its minimum lifetime, from 1 to {@link Endpoint#ID_DAYS_MAX}
   */
  public record Added(int days, DedupRecord id) {}

  public LastingIds(DedupWindow window) {
    this.window = window;
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.LASTING_IDS;
  }

  @Override
  public void apply(Added added) {
    window.add(added.days(), added.id());
  }

  @Override
  public Copy copy() {
    Map<Integer, DedupLog.Records> all = new TreeMap<>();
    int size = 0;
    for (Map.Entry<Integer, DedupQueue> queue : window.lasting().entrySet()) {
      all.put(queue.getKey(), queue.getValue().records());
      size += queue.getValue().keys();
    }
    return new Copy(
        size,
        snapshot -> {
          for (Map.Entry<Integer, DedupLog.Records> queue : all.entrySet()) {
            queue.getValue().forEach(packed -> snapshot.record(withDays(queue.getKey(), packed)));
          }
        });
  }

  private static byte[] withDays(int days, byte[] packed) {
    WireWriter out = new WireWriter(packed.length + 8);
    out.varint(days);
    out.bytes(packed);
    return out.toByteArray();
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    window.restore(in.varintIn(1, Endpoint.ID_DAYS_MAX), in.slice());
    in.expectEnd();
  }
}
