package io.distric.workflow;

import io.distric.api.Event;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.Command;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Small values that all coordinators need and that do not belong to a workflow, such as webhooks.
 * The engine does not interpret them. Only the apply thread changes them; any thread may read them.
 */
final class ClusterValues {

  /** Not configurable, because all replicas must decide alike. */
  private static final int VALUES_MAX = 20_000;

  private static final int BYTES_MAX = 64 << 10;

  private final ConcurrentSkipListMap<String, byte[]> values = new ConcurrentSkipListMap<>();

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
    decision.value = set;
    Command.Notice notice = set.notice();
    if (notice != null) {
      decision.events.add(
          new Event.ClusterChanged(
              decision.context.now(), notice.type(), notice.subject(), notice.data()));
    }
  }

  void set(String key, byte @Nullable [] value) {
    if (value == null) {
      values.remove(key);
    } else {
      values.put(key, value);
    }
  }

  /** Returns a view, which changes with later values. */
  SortedMap<String, byte[]> all() {
    return Collections.unmodifiableSortedMap(values);
  }

  SortedMap<String, byte[]> copy() {
    return new TreeMap<>(all());
  }

  /** Returns the records of {@link #copy} for a snapshot. */
  static List<byte[]> records(SortedMap<String, byte[]> values) {
    return SnapshotSection.records(values, WireWriter::bytes);
  }

  /** Adds a record of a snapshot. */
  void restore(byte[] record) {
    WireReader in = new WireReader(record);
    values.put(in.text(), in.bytes());
  }
}
