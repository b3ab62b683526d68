package io.distric.workflow.state;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Small values that all coordinators need and that do not belong to a workflow, such as webhooks.
 * The engine does not interpret them. Only the apply thread changes them; any thread may read them.
 */
public final class ClusterValues implements StatePart<Command.SetValue> {

  private final ConcurrentSkipListMap<String, byte[]> values = new ConcurrentSkipListMap<>();
  private volatile SortedMap<String, byte[]> view = Collections.unmodifiableSortedMap(values);

  @Override
  public SnapshotSection section() {
    return SnapshotSection.VALUES;
  }

  @Override
  public void apply(Command.SetValue set) {
    byte[] value = set.value();
    if (value == null) {
      values.remove(set.key());
    } else {
      values.put(set.key(), value);
    }
  }

  /** Returns a view, which changes with later values. */
  public SortedMap<String, byte[]> all() {
    return view;
  }

  /**
   * Shows the values of another state instead of its own ones. Its own changes then reach neither
   * state: a dry run only adds entries for the audit log, which it does not read.
   */
  void share(ClusterValues other) {
    view = other.view;
  }

  @Override
  public Copy copy() {
    return Copy.sharing(new TreeMap<>(all()), WireWriter::bytes);
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    values.put(in.text(), in.bytes());
  }
}
