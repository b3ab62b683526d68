package io.distric.workflow;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.PlannedTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * For each schedule, the last planned time at which it started a workflow. A time is accepted only
 * once, whichever leader proposes it. Only the apply thread changes it; any thread may read it.
 */
final class PlannedTimes {

  /** If there are more schedules, the one with the earliest time is forgotten. */
  private static final int SCHEDULES_MAX = 100_000;

  /** Times in milliseconds since the epoch, by the id of the schedule. */
  private final ConcurrentSkipListMap<String, Long> last = new ConcurrentSkipListMap<>();

  boolean accepts(PlannedTime time) {
    Long before = last.get(time.schedule());
    return before == null || before < time.at();
  }

  void add(PlannedTime time) {
    last.put(time.schedule(), time.at());
    if (last.size() > SCHEDULES_MAX) {
      last.remove(Collections.min(last.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
  }

  /** Returns a view, which changes with later times. */
  SortedMap<String, Long> all() {
    return Collections.unmodifiableSortedMap(last);
  }

  SortedMap<String, Long> copy() {
    return new TreeMap<>(all());
  }

  /** Returns the records of {@link #copy} for a snapshot. */
  static List<byte[]> records(SortedMap<String, Long> times) {
    return SnapshotSection.records(times, WireWriter::signed);
  }

  /** Adds a record of a snapshot. */
  void restore(byte[] record) {
    WireReader in = new WireReader(record);
    last.put(in.text(), in.signed());
  }
}
