package io.distric.workflow.state.steps;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The signals that waits of an instance have taken, and after which no further wait has begun.
 * Signals that were lost, or after which a step has failed, stay in the list for the repetitions of
 * their requests.
 *
 * @param all the oldest first
 */
public record TakenSignals(List<Taken> all) {

  public static final TakenSignals NONE = new TakenSignals(List.of());

  /** Beyond this number, the oldest used signal leaves the list, or else the oldest one. */
  private static final int SIZE_MAX = 1000;

  /** Maximum number of failed steps that are noted for one signal. */
  private static final int FAILED_MAX = 10;

  /** Estimated memory of a step in a path. */
  private static final long STEP_BYTES = 80;

  /** Added to the stored length of a path if the stage and the failed steps follow it. */
  private static final int EXTENDED = 1 << 16;

  /** How far the instance is with a signal. The names are stored. */
  public enum Stage {
    /** The steps after its wait can still run. */
    OPEN,
    /** These steps were stopped. */
    INTERRUPTED,
    /** A later wait has begun. */
    USED,
    /** A retry has dropped the signal before a wait took it. */
    DROPPED
  }

  /**
   * A signal and its wait.
   *
   * @param path the steps from the instance to the wait, through loops, blocks and children; empty
   *     unless the stage is {@code OPEN}
   * @param failed the optional steps after the wait that have failed
   */
  public record Taken(long id, Stage stage, List<Step> path, List<String> failed) {

    public Taken(long id, List<Step> path) {
      this(id, path.isEmpty() ? Stage.INTERRUPTED : Stage.OPEN, path, List.of());
    }

    public static Taken dropped(long id) {
      return new Taken(id, Stage.DROPPED, List.of(), List.of());
    }

    public boolean isOpen() {
      return stage == Stage.OPEN;
    }

    private Taken at(Stage end) {
      return new Taken(id, end, List.of(), failed);
    }

    private Taken withFailed(Stream<String> steps) {
      return new Taken(id, stage, path, steps.distinct().limit(FAILED_MAX).toList());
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

  /** Returns the newest open signal that a wait has taken, or null. */
  public @Nullable Taken lastAt(List<Step> wait) {
    return all.reversed().stream().filter(it -> it.path.equals(wait)).findFirst().orElse(null);
  }

  public TakenSignals with(Taken signal) {
    List<Taken> kept = new ArrayList<>(all);
    if (kept.size() >= SIZE_MAX) {
      kept.remove(
          all.stream().filter(it -> it.stage == Stage.USED).findFirst().orElse(all.getFirst()));
    }
    kept.add(signal);
    return new TakenSignals(List.copyOf(kept));
  }

  /** Marks open signals as used. Only those with failed steps stay in the list. */
  public TakenSignals used(Predicate<Taken> done) {
    return new TakenSignals(
        changed(done, it -> it.at(Stage.USED)).all.stream()
            .filter(it -> it.stage != Stage.USED || !it.failed.isEmpty())
            .toList());
  }

  /** Marks open signals as interrupted. */
  public TakenSignals interrupted(Predicate<Taken> stopped) {
    return changed(stopped, it -> it.at(Stage.INTERRUPTED));
  }

  /** Notes a failed step for some of the open signals. */
  public TakenSignals withFailed(String step, Predicate<Taken> before) {
    return changed(before, it -> it.withFailed(Stream.concat(it.failed.stream(), Stream.of(step))));
  }

  /** Forgets some failed steps of the open signals. */
  public TakenSignals withoutFailed(Predicate<String> repeated) {
    return changed(_ -> true, it -> it.withFailed(it.failed.stream().filter(repeated.negate())));
  }

  private TakenSignals changed(Predicate<Taken> chosen, UnaryOperator<Taken> change) {
    return new TakenSignals(
        all.stream().map(it -> it.isOpen() && chosen.test(it) ? change.apply(it) : it).toList());
  }

  /** Returns the optional steps that have failed after the waits of the signals with an id. */
  public List<String> failedAfter(long id) {
    return all.stream()
        .filter(it -> it.id == id)
        .flatMap(it -> it.failed.stream())
        .distinct()
        .toList();
  }

  long bytes() {
    return isEmpty()
        ? 0
        : STEP_BYTES
            * all.stream().mapToLong(it -> Math.max(1L, it.path.size()) + it.failed.size()).sum();
  }

  public void writeTo(WireWriter out) {
    out.varint(all.size());
    for (Taken signal : all) {
      boolean extended = !signal.equals(new Taken(signal.id, signal.path));
      out.i64(signal.id);
      out.varint(signal.path.size() + (extended ? EXTENDED : 0));
      for (Step step : signal.path) {
        out.text(step.id);
        out.varint(step.number);
      }
      if (extended) {
        out.text(signal.stage.name());
        out.varint(signal.failed.size());
        signal.failed.forEach(out::text);
      }
    }
  }

  public static TakenSignals readFrom(WireReader in) {
    return new TakenSignals(in.list(9, () -> readSignal(in)));
  }

  private static Taken readSignal(WireReader in) {
    long id = in.i64();
    int head = in.varintIn(0, 2 * EXTENDED - 1);
    List<Step> path = new ArrayList<>();
    while (path.size() < head % EXTENDED) {
      path.add(new Step(in.text(), in.varintIn(0, Integer.MAX_VALUE)));
    }
    return head < EXTENDED
        ? new Taken(id, List.copyOf(path))
        : new Taken(id, Stage.valueOf(in.text()), List.copyOf(path), in.list(1, in::text));
  }
}
