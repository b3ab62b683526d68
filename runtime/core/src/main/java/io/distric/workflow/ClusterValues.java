package io.distric.workflow;

import io.distric.api.Event;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Small values that all coordinators need and that do not belong to a workflow, such as webhooks.
 * The engine does not interpret them. Only the apply thread changes them; any thread may read them.
 */
final class ClusterValues implements StatePart<Command.SetValue> {

  /** Not configurable, because all replicas must decide alike. */
  private static final int VALUES_MAX = 20_000;

  private static final int BYTES_MAX = 64 << 10;

  private final ConcurrentSkipListMap<String, byte[]> values = new ConcurrentSkipListMap<>();
  private final SortedMap<String, byte[]> view = Collections.unmodifiableSortedMap(values);

  /** Changes nothing and publishes no event if the value is the same as before. */
  void decide(Decision decision, Command.SetValue set) {
    byte[] before = values.get(set.key());
    if (Arrays.equals(before, set.value())) {
      return;
    }
    if (before == null && values.size() >= VALUES_MAX) {
      decision.rejected(
          Outcome.Reason.OVERLOADED,
          "cannot store '"
              + set.key()
              + "': the cluster already has "
              + VALUES_MAX
              + " values, the maximum");
      return;
    }
    if (set.value() != null && set.value().length > BYTES_MAX) {
      decision.rejected(
          Outcome.Reason.NOT_POSSIBLE,
          "cannot store '"
              + set.key()
              + "': it has "
              + set.value().length
              + " bytes, but at most "
              + BYTES_MAX
              + " are possible");
      return;
    }
    decision.change(this, set);
    Command.Notice notice = set.notice();
    if (notice != null) {
      decision.events.add(
          new Event.ClusterChanged(
              decision.context.now(), notice.type(), notice.subject(), notice.data()));
    }
  }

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
  SortedMap<String, byte[]> all() {
    return view;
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
