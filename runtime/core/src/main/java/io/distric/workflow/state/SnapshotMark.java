package io.distric.workflow.state;

import io.distric.codec.WireWriter;
import io.distric.workflow.state.snapshot.ListCopy;
import io.distric.workflow.state.snapshot.SnapshotSection;
import java.util.SortedMap;

/**
 * Identifies the state in a snapshot file, so that a later file needs only the changes since then.
 * It keeps no data in the heap. Immutable.
 */
public final class SnapshotMark {

  /**
   * A file continues only one of the same period. An erasure ends a period, so that a leader never
   * sends erased data to a member that has deleted it.
   *
   * @param state the {@link EngineState#identity}
   */
  record Period(Object state, int level, long erasures) {

    static Period of(EngineState state) {
      return new Period(state.identity, state.level, state.erasures.commands);
    }
  }

  final Period period;
  final SortedMap<SnapshotSection, ListCopy.Version> lists;

  /** The file contains these bytes, and so does each file that continues it. */
  final byte[] name;

  SnapshotMark(
      Period period, EngineGauges gauges, SortedMap<SnapshotSection, ListCopy.Version> lists) {
    this.period = period;
    this.lists = lists;
    WireWriter out = new WireWriter(64);
    out.varint(gauges.index());
    out.i64(gauges.hash());
    for (ListCopy.Version version : lists.values()) {
      out.varint(version.changes());
      out.varint(version.removals());
    }
    this.name = out.toByteArray();
  }
}
