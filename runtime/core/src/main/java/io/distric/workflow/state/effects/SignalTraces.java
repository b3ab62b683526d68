package io.distric.workflow.state.effects;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The signals that the waits of an instance have taken, also in the nested instances of which its
 * {@link EffectRecord} has no details. Immutable.
 *
 * @param rekeyed the paths of the tasks that have got another idempotency key by a move, while an
 *     effect of theirs stood. Only an outermost instance has any
 */
public record SignalTraces(List<Trace> all, List<String> rekeyed) {

  public static final SignalTraces NONE = new SignalTraces(List.of(), List.of());

  /** Maximum number of signals. Beyond it, the largest trace loses its oldest one. */
  public static final int SIGNALS_MAX = 1000;

  /** Estimated memory of a trace without its signals, and of a path. */
  private static final long ENTRY_BYTES = 100;

  /**
   * Signals that have led to effects of the same tasks.
   *
   * @param step the step that is or contains their wait; empty if no wait has taken them
   * @param tasks the paths of these tasks inside the step, such as {@code rounds[*].post}
   * @param ids the ids of the signals, the oldest first
   */
  public record Trace(String step, String name, List<String> tasks, long[] ids) {

    /** Creates the trace of one signal without effects. */
    public Trace(String step, String name, long id) {
      this(step, name, List.of(), new long[] {id});
    }

    private boolean isLike(Trace other) {
      return step.equals(other.step) && name.equals(other.name) && tasks.equals(other.tasks);
    }

    private Trace with(long[] others) {
      return new Trace(step, name, tasks, others);
    }
  }

  public SignalTraces with(Trace added) {
    List<Trace> next = new ArrayList<>(all);
    Trace known = all.stream().filter(added::isLike).findFirst().orElse(null);
    if (known == null) {
      next.add(added);
    } else {
      long[] both = Arrays.copyOf(known.ids, known.ids.length + added.ids.length);
      System.arraycopy(added.ids, 0, both, known.ids.length, added.ids.length);
      next.set(next.indexOf(known), known.with(both));
    }
    for (int excess = signals() + added.ids.length - SIGNALS_MAX; excess > 0; ) {
      Trace largest = Collections.max(next, Comparator.comparingInt(it -> it.ids.length));
      int size = largest.ids.length;
      next.set(
          next.indexOf(largest),
          largest.with(Arrays.copyOfRange(largest.ids, Math.min(excess, size), size)));
      excess -= size;
    }
    next.removeIf(it -> it.ids.length == 0);
    return new SignalTraces(List.copyOf(next), rekeyed);
  }

  /** Returns the number of the signals. */
  public int signals() {
    return all.stream().mapToInt(it -> it.ids.length).sum();
  }

  public boolean isEmpty() {
    return all.isEmpty() && rekeyed.isEmpty();
  }

  long bytes() {
    long bytes = ENTRY_BYTES * rekeyed.size();
    for (Trace trace : all) {
      bytes += ENTRY_BYTES * (1 + trace.tasks.size()) + (long) Long.BYTES * trace.ids.length;
    }
    return bytes;
  }

  public void writeTo(WireWriter out) {
    out.varint(all.size());
    for (Trace trace : all) {
      out.text(trace.step);
      out.text(trace.name);
      out.varint(trace.tasks.size());
      trace.tasks.forEach(out::text);
      writeIds(out, trace.ids);
    }
    out.varint(rekeyed.size());
    rekeyed.forEach(out::text);
  }

  public static SignalTraces readFrom(WireReader in) {
    return new SignalTraces(
        in.list(4, () -> new Trace(in.text(), in.text(), in.list(1, in::text), readIds(in))),
        in.list(1, in::text));
  }

  static void writeIds(WireWriter out, long[] ids) {
    out.varint(ids.length);
    Arrays.stream(ids).forEach(out::i64);
  }

  static long[] readIds(WireReader in) {
    long[] ids = new long[in.count(Long.BYTES)];
    Arrays.setAll(ids, _ -> in.i64());
    return ids;
  }
}
