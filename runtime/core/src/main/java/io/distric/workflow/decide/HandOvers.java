package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.workflow.state.CountedEffects;
import io.distric.workflow.state.Effect;
import io.distric.workflow.state.EffectCounts;
import io.distric.workflow.state.EffectRecord;
import io.distric.workflow.state.EndedRun;
import io.distric.workflow.state.RunPlace;
import io.distric.workflow.state.StoppedRun;
import io.distric.workflow.state.Undoing;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Passes records between nested instances and outer ones. A record that nothing depends on is
 * reduced to counts beyond a limit, so that a long loop without undo tasks does not grow.
 */
final class HandOvers {

  /** Number of nested instances, at all depths, up to which a record has all details. */
  static final int RUNS_MAX = 1000;

  /** Number of the first rounds of a {@code repeat} of which a record has all details. */
  static final int ROUNDS_MAX = 20;

  /** Estimated memory of a record above which its loops start nothing more, in bytes. */
  static final long BYTES_MAX = 256L << 20;

  /** Size up to which the input of an instance without undo tasks is kept, in bytes. */
  private static final int INPUT_BYTES_MAX = 1 << 10;

  private static final Event.Failure NO_CAUSE = new Event.Failure(Compensation.CANCELLED, "");

  private HandOvers() {}

  /**
   * Returns what a nested instance leaves at its end. The outer one gives it a position.
   *
   * @param stopped the state that its step keeps, or null
   */
  static EndedRun of(InstanceDraft ended, @Nullable StoppedRun stopped) {
    EffectRecord record = ended.record();
    EffectCounts counts = record.counts();
    boolean mayReopen =
        counts.hasUndos()
            || counts.unfinished() > 0
            || (record.cause() != null && counts.standing() > 0);
    StoppedRun steps = stopped == null && mayReopen ? ended.stopped(NO_CAUSE, null, 0) : stopped;
    byte[] input = ended.header.input;
    return new EndedRun(
        record, 0, 0, steps, steps != null || input.length <= INPUT_BYTES_MAX ? input : null);
  }

  /** Adds what the nested instance with an id has left to the record of the outer one. */
  static void add(InstanceDraft outer, EndedRun ended, UUID id) {
    EffectRecord record = outer.record();
    EffectRecord inner = ended.record();
    EffectCounts counts = inner.counts();
    EndedRun old = record.ended().get(ended.place());
    if (old == null && counts.needed() == 0 && !mayContinue(ended)) {
      if (inner.isEmpty()) {
        return;
      }
      if (isBeyondLimits(record, ended)) {
        outer.effects = counted(record, ended);
        return;
      }
    }
    int stood = old == null ? 0 : old.since();
    if (old != null && stood > 0 && counts.undone() > old.record().counts().undone()) {
      record = record.withUndone(ended.place().step(), stood);
    }
    boolean reopened = old != null && inner.isReopened();
    int order = old != null && reopened ? old.order() : record.position() + 1;
    int since = stood > 0 ? stood : order;
    EndedRun source = old != null && reopened && !isOwn(old, id) ? old : ended;
    if (old != null && source.equals(old) && inner.undoing() == Undoing.NONE) {
      inner = inner.withCause(old.record().cause()).handled(old.record().isHandled());
    }
    outer.effects =
        record.with(
            new EndedRun(
                inner.reopened(false),
                order,
                counts.hasUndos() ? since : 0,
                source.steps(),
                source.input()));
  }

  /** An instance with another id has only stood in for the one that made the effects. */
  private static boolean isOwn(EndedRun run, UUID id) {
    return run.steps() != null && run.steps().id().equals(id);
  }

  private static boolean mayContinue(EndedRun run) {
    return run.record().cause() != null && run.steps() != null;
  }

  private static boolean isBeyondLimits(EffectRecord outer, EndedRun run) {
    return (run.place().kind() == RunPlace.Kind.ROUND && run.place().number() >= ROUNDS_MAX)
        || outer.ended().runs() + run.counts().runs() > RUNS_MAX;
  }

  private static EffectRecord counted(EffectRecord outer, EndedRun run) {
    SortedMap<String, CountedEffects> all = new TreeMap<>(outer.counted());
    count(all, run, "", outer.position() + 1, false);
    return outer.withCounted(all);
  }

  private static void count(
      Map<String, CountedEffects> all, EndedRun run, String outside, int order, boolean failure) {
    String prefix = outside + run.place().step() + CountedEffects.INSIDE;
    boolean onFailure = failure || run.place().onFailure();
    EffectRecord record = run.record();
    for (Effect effect : record.own()) {
      CountedEffects one =
          CountedEffects.NONE.with(
              effect.stands() ? 1 : 0, order, onFailure || effect.is(Effect.ON_FAILURE));
      all.merge(prefix + effect.step(), one, CountedEffects::plus);
    }
    record
        .counted()
        .forEach(
            (path, some) ->
                all.merge(
                    prefix + path,
                    some.with(some.count(), order, onFailure || some.onFailure()),
                    CountedEffects::plus));
    record.ended().list().forEach(inner -> count(all, inner, prefix, order, onFailure));
  }

  /**
   * Returns the record with which a nested instance runs. The outer record keeps its copy until the
   * instance ends.
   *
   * @param anew whether it starts from its beginning, and does not continue
   */
  static EffectRecord back(EffectRecord outer, RunPlace place, boolean anew) {
    EndedRun earlier = outer.ended().get(place);
    if (earlier == null) {
      return outer.newInside(place);
    }
    EffectRecord record = earlier.record().at(place).withCause(null).handled(false);
    return anew ? ofEarlierRun(record) : record;
  }

  /** Returns a record whose steps run again from their beginning. */
  static EffectRecord ofEarlierRun(EffectRecord record) {
    return record.mapAll(
        each ->
            each.mapOwn(Effect::ofEarlierRun)
                .with(each.undoing() == Undoing.FINISHED ? Undoing.NONE : each.undoing()));
  }
}
