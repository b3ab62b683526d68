package io.distric.workflow.state.queue;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.workflow.state.snapshot.SnapshotReader;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.snapshot.StatePart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Says when the task with a position entered the {@link ReadyQueue}. Positions only grow, so a few
 * ranges of them replace a time in each task. No decision depends on it. Confined to the apply
 * thread.
 *
 * <p>A time is too early by at most a second, or by 1/32 of its age. So there are fewer than 1100
 * ranges, even if tasks wait for years.
 */
public final class ReadyTimes implements StatePart<ReadyTimes.Reached> {

  private static final long STEP_MILLIS = 1000;
  private static final int AGE_PARTS = 32;

  private final Supplier<ReadyQueue> ready;

  /** The oldest first. */
  private List<Range> ranges = new ArrayList<>();

  /**
   * The last log entry has ended.
   *
   * @param nextPosition the first position that no task has got
   * @param now engine time of that entry
   */
  public record Reached(long nextPosition, long now) {}

  /** The positions from the end of the previous range to this end, and the time of the first. */
  private record Range(long end, long time) {}

  public ReadyTimes(Supplier<ReadyQueue> ready) {
    this.ready = ready;
  }

  /** Returns the engine time of a waiting task; empty if it is not noted yet. */
  public OptionalLong of(long position) {
    return ranges.stream().filter(range -> position < range.end).mapToLong(Range::time).findFirst();
  }

  /** Forgets all times. The waiting tasks get the next one. */
  public void clear() {
    ranges.clear();
  }

  @Override
  public SnapshotSection section() {
    return SnapshotSection.READY_TIMES;
  }

  @Override
  public void apply(Reached reached) {
    if (reached.nextPosition == (ranges.isEmpty() ? 0 : ranges.getLast().end)) {
      return;
    }
    boolean continues = !ranges.isEmpty() && reached.now - ranges.getLast().time < STEP_MILLIS;
    if (continues) {
      ranges.add(new Range(reached.nextPosition, ranges.removeLast().time));
    } else {
      ranges = thinned(reached.now);
      ranges.add(new Range(reached.nextPosition, reached.now));
    }
  }

  /** Leaves out the ranges before the first waiting task, and joins old ones. */
  private List<Range> thinned(long now) {
    long first = ready.get().positions.first();
    List<Range> kept = new ArrayList<>();
    for (int i = 0; i < ranges.size(); i++) {
      Range range = ranges.get(i);
      long until = i + 1 < ranges.size() ? ranges.get(i + 1).time : now;
      if (!kept.isEmpty() && until - kept.getLast().time <= (now - until) / AGE_PARTS) {
        kept.add(new Range(range.end, kept.removeLast().time));
      } else if (first < range.end) {
        kept.add(range);
      }
    }
    return kept;
  }

  @Override
  public Copy copy() {
    if (ranges.isEmpty()) {
      return Copy.of(List.of());
    }
    WireWriter out = new WireWriter(64);
    out.varint(ranges.size());
    for (Range range : ranges) {
      out.varint(range.end);
      out.signed(range.time);
    }
    return Copy.of(List.of(out.toByteArray()));
  }

  @Override
  public void restore(SnapshotReader snapshot) throws IOException {
    WireReader in = new WireReader(snapshot.record());
    ranges.addAll(in.list(2, () -> new Range(in.varint(), in.signed())));
    in.expectEnd();
  }
}
