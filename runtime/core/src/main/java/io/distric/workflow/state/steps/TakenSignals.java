package io.distric.workflow.state.steps;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The signals that waits of an instance have taken, and after which no further wait has begun.
 * Interrupted signals stay in the list, for the repetitions of their requests.
 *
 * @param all the oldest first
 */
public record TakenSignals(List<Taken> all) {

  public static final TakenSignals NONE = new TakenSignals(List.of());

  /** Beyond this number, the oldest signal counts as used. */
  private static final int SIZE_MAX = 1000;

  /** Estimated memory of a step in a path. */
  private static final long STEP_BYTES = 80;

  /**
   * A signal and its wait.
   *
   * @param path the steps from the instance to the wait, through loops, blocks and children; empty
   *     if the steps after the wait were stopped
   */
  public record Taken(long id, List<Step> path) {
    public boolean isInterrupted() {
      return path.isEmpty();
    }
  }

  /**
   * A step in a path. It has an id instead of an ordinal, because the instance can move.
   *
   * @param number the round or element in which the path goes on
   */
  public record Step(String id, int number) {}

  public boolean isEmpty() {
    return all.isEmpty();
  }

  public TakenSignals with(Taken signal) {
    Stream<Taken> kept = all.stream().skip(all.size() < SIZE_MAX ? 0 : 1);
    return new TakenSignals(Stream.concat(kept, Stream.of(signal)).toList());
  }

  /** Removes signals that are not interrupted. */
  public TakenSignals without(Predicate<Taken> done) {
    return new TakenSignals(
        all.stream().filter(it -> it.isInterrupted() || !done.test(it)).toList());
  }

  /** Marks signals as interrupted. */
  public TakenSignals interrupted(Predicate<Taken> stopped) {
    return new TakenSignals(
        all.stream().map(it -> stopped.test(it) ? new Taken(it.id, List.of()) : it).toList());
  }

  long bytes() {
    return isEmpty()
        ? 0
        : STEP_BYTES * all.stream().mapToLong(it -> Math.max(1, it.path.size())).sum();
  }

  public void writeTo(WireWriter out) {
    out.varint(all.size());
    for (Taken signal : all) {
      out.i64(signal.id);
      out.varint(signal.path.size());
      for (Step step : signal.path) {
        out.text(step.id);
        out.varint(step.number);
      }
    }
  }

  public static TakenSignals readFrom(WireReader in) {
    return new TakenSignals(in.list(9, () -> new Taken(in.i64(), readPath(in))));
  }

  private static List<Step> readPath(WireReader in) {
    return in.list(2, () -> new Step(in.text(), in.varintIn(0, Integer.MAX_VALUE)));
  }
}
