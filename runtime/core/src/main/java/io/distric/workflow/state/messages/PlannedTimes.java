package io.distric.workflow.state.messages;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.PlannedTime;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * For each schedule, its last planned time, and the times that started nothing. A time is accepted
 * only once, whichever leader proposes it. Only the apply thread changes it; any thread may read
 * it.
 */
public final class PlannedTimes implements StatePart<PlannedTimes.Passed> {

  /** If there are more schedules, the one with the earliest time is forgotten. */
  private static final int SCHEDULES_MAX = 100_000;

  /** Times in milliseconds since the epoch, by the id of the schedule. */
  private final ConcurrentSkipListMap<String, Long> last = new ConcurrentSkipListMap<>();

  /** Has only the schedules that have skipped a time. */
  private final ConcurrentSkipListMap<String, Runs> skipping = new ConcurrentSkipListMap<>();

  /** A planned time was accepted. */
  public record Passed(PlannedTime time, boolean skipped) {}

  /**
   * The past of a schedule. Times are planned ones, in milliseconds since the epoch; 0: none.
   *
   * @param lastRun the last time that started an instance
   * @param skipped number of times that started none
   */
  public record Runs(long lastRun, long skipped, long lastSkipped) {

    /** Adds the past of the same schedule in another partition. */
    public Runs plus(Runs other) {
      return new Runs(
          Math.max(lastRun, other.lastRun),
          skipped + other.skipped,
          Math.max(lastSkipped, other.lastSkipped));
    }
  }

  public boolean accepts(PlannedTime time) {
    Long before = last.get(time.schedule());
    return before == null || before < time.at();
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.SCHEDULES;
  }

  @Override
  public void apply(Passed passed) {
    PlannedTime time = passed.time;
    Runs old = runs(time.schedule());
    if (passed.skipped) {
      skipping.put(time.schedule(), new Runs(old.lastRun, old.skipped + 1, time.at()));
    } else if (old.skipped > 0) {
      skipping.put(time.schedule(), new Runs(time.at(), old.skipped, old.lastSkipped));
    }
    last.put(time.schedule(), time.at());
    if (last.size() > SCHEDULES_MAX) {
      String oldest = Collections.min(last.entrySet(), Map.Entry.comparingByValue()).getKey();
      last.remove(oldest);
      skipping.remove(oldest);
    }
  }

  /** Returns the past of a schedule. */
  public Runs runs(String schedule) {
    return skipping.getOrDefault(schedule, new Runs(last.getOrDefault(schedule, 0L), 0, 0));
  }

  /** Returns the number of skipped times of all schedules. */
  public long skipped() {
    return skipping.values().stream().mapToLong(Runs::skipped).sum();
  }

  /** Returns a view, which changes with later times. */
  public SortedMap<String, Long> all() {
    return Collections.unmodifiableSortedMap(last);
  }

  @Override
  public Copy copy() {
    SortedMap<String, Runs> runs = new TreeMap<>();
    last.keySet().forEach(schedule -> runs.put(schedule, runs(schedule)));
    return Copy.sharing(runs, PlannedTimes::write);
  }

  private static void write(WireWriter out, Runs runs) {
    if (runs.skipped == 0) {
      out.signed(runs.lastRun);
      return;
    }
    out.signed(Math.max(runs.lastRun, runs.lastSkipped));
    out.signed(runs.lastRun);
    out.varint(runs.skipped);
    out.signed(runs.lastSkipped);
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    String schedule = in.text();
    last.put(schedule, in.signed());
    if (in.remaining() > 0) {
      skipping.put(schedule, new Runs(in.signed(), in.varint(), in.signed()));
    }
  }
}
