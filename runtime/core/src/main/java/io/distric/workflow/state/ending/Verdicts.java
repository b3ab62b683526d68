package io.distric.workflow.state.ending;

import io.distric.api.ends.EndReason;
import io.distric.api.ends.Trouble;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the whole record of a scope, and decides about each standing effect. Loops and children are
 * transparent. Deciding again about a marked record changes no mark. Used once.
 */
public final class Verdicts {

  private final End end;
  private final Fates fates = new Fates();

  /**
   * What holds for all effects of one instance in the scope.
   *
   * @param prefix the beginning of the places of its steps
   * @param isReached whether the end has stopped it. Only then can its own options ask for undos
   * @param isHalfDone whether each effect that remains is a trouble, unless it may stay
   * @param kept why a point outside of it keeps its effects; null if none does
   */
  private record Region(
      String prefix,
      UndoPolicy policy,
      boolean isReached,
      boolean isHalfDone,
      @Nullable Kept kept) {}

  private record Kept(String why, boolean isCommit) {

    static @Nullable Kept by(@Nullable Point point) {
      return point == null ? null : new Kept(point.why(), point.kind().isCommit());
    }
  }

  private Verdicts(End end) {
    this.end = end;
  }

  public static EndVerdict decide(EndScope scope, End end) {
    return new Verdicts(end).of(scope);
  }

  private EndVerdict of(EndScope scope) {
    Region region = region(scope);
    Points points = new Points(scope.run(), region.policy, end);
    EffectRecord record = visit(scope.run(), region, points);
    Point commit =
        points.all().stream().filter(it -> it.kind().isCommit()).findFirst().orElse(null);
    if (end instanceof End.Escalated(EndReason reason)
        && (reason.kind() == EndReason.Kind.ESCALATE || !fates.hasTroubles())) {
      fates.trouble(Trouble.Kind.ESCALATED, reason.name(), "has left the instance to an operator");
    } else if (commit != null && end instanceof End.Failed && !scope.isOptional()) {
      String step = commit.kind() == Point.Kind.COMMIT ? "commit" : commit.name();
      fates.trouble(Trouble.Kind.ESCALATED, step, "keeps the steps before it");
    }
    String why = fates.pointOr(why(scope.run(), region));
    boolean isRetried = fates.isBlocked() || !scope.around().isEmpty() || !region.policy.undoes();
    if (!isRetried) {
      // Nothing is kept for a retry, so the undone instances end as compensated.
      record = record.mapAll(it -> isLimited(it) ? it.withoutLimit() : it);
    } else if (fates.isBlocked() && region.policy.undoes() && record.counts().hasUndos()) {
      UndoLimit limit = record.limit();
      record = isWhole(scope.run().record()) ? record : record.with(limit(why, limit));
    } else if (region.policy.undoes() && points.all().isEmpty() && isLimited(record)) {
      record = record.withoutLimit();
    }
    return fates.toVerdict(record, why);
  }

  /** Lists the undone steps of a scope that an operator can retry. */
  private static UndoLimit limit(String why, @Nullable UndoLimit marked) {
    return marked == null
        ? new UndoLimit(why, List.of())
        : new UndoLimit(why, marked.steps(), marked.continued(), false);
  }

  private static boolean isLimited(EffectRecord record) {
    UndoLimit limit = record.limit();
    return limit != null && !limit.isEmpty() && record.undoing().isUnfinished();
  }

  /** An instance that has begun to undo all its steps cannot continue them any more. */
  private static boolean isWhole(EffectRecord record) {
    return record.undoing() != Undoing.NONE && record.limit() == null;
  }

  private Region region(EndScope scope) {
    UndoPolicy policy =
        switch (end) {
          case End.Failed _, End.Cancelled _ -> scope.policy(0);
          case End.Undone _ -> UndoPolicy.UP_TO_COMMITS;
          case End.WaitEnded(boolean undoes) ->
              undoes ? UndoPolicy.UP_TO_COMMITS : UndoPolicy.UNSAID;
          case End.Escalated _, End.Finished _, End.Stopped _ -> UndoPolicy.NEVER;
        };
    String contested = end instanceof End.Undone ? null : scope.run().contested();
    Kept kept =
        contested == null
            ? Kept.by(end.isStop() ? null : scope.pointBehind(end))
            : new Kept(
                "'" + contested + "' was refused, but an earlier attempt may have had its effect",
                false);
    boolean isReached = !(end instanceof End.Escalated) && !end.isFinish();
    return new Region("", policy, isReached, scope.isOptional() && !end.isStop(), kept);
  }

  private static String why(RecordedRun run, Region region) {
    if (region.kept != null) {
      return region.kept.why;
    }
    return run.points().stream()
        .min(Comparator.comparing(it -> it.kind() == Point.Kind.SIGNAL))
        .map(Point::why)
        .orElse("");
  }

  /** Decides about the effects of an instance and of those inside it. Returns its marked record. */
  private EffectRecord visit(RecordedRun run, Region region, Points points) {
    EffectRecord record = run.record();
    Set<String> steps = new TreeSet<>();
    Set<String> continued = new TreeSet<>();
    List<Effect> own =
        record.own().stream()
            .filter(Effect::stands)
            .sorted(Comparator.comparingInt(Effect::order))
            .collect(Collectors.toCollection(ArrayList::new));
    List<EndedRun> runs = record.ended().list();
    while (!own.isEmpty() || !runs.isEmpty()) {
      if (runs.isEmpty() || (!own.isEmpty() && own.getLast().order() > runs.getLast().order())) {
        Effect effect = own.removeLast();
        if (isUndone(run, effect, region, points)) {
          steps.add(CountedEffects.steps(effect.step()).getFirst());
        }
        continue;
      }
      EndedRun nested = runs.removeLast();
      int before = fates.undoCount();
      EffectRecord marked = visitNested(run.inner(nested), region, points);
      if (fates.undoCount() > before) {
        record = record.with(nested.with(marked));
        String step = nested.place().step();
        if (region.policy.undoes()) {
          (points.areIn(step) ? continued : steps).add(step);
        }
      }
    }
    visitCounted(run, region);
    if (steps.isEmpty() && continued.isEmpty()) {
      return record;
    }
    boolean isPartial =
        region.prefix.isEmpty() || !region.policy.undoes() || !points.all().isEmpty();
    return isWhole(record) || !isPartial
        ? record.withoutLimit().with(Undoing.REPEATED)
        : limited(record, steps, continued, why(run, region));
  }

  private static EffectRecord limited(
      EffectRecord record, Set<String> steps, Set<String> continued, String why) {
    UndoLimit earlier = record.limit();
    if (earlier != null) {
      steps.addAll(earlier.steps());
      continued.addAll(earlier.continued());
      continued.removeAll(steps);
    }
    return record
        .with(new UndoLimit(why, List.copyOf(steps), List.copyOf(continued), false))
        .with(Undoing.REPEATED);
  }

  private EffectRecord visitNested(RecordedRun run, Region outer, Points points) {
    EffectRecord record = run.record();
    RunPlace place = Objects.requireNonNull(record.place());
    WorkflowPlan plan = run.plan();
    EndCause cause = record.cause();
    boolean isReached = outer.isReached && run.isCut() && !place.onFailure();
    boolean asks =
        plan != null && place.kind() == RunPlace.Kind.CHILD && (isReached || outer.policy.undoes());
    UndoPolicy policy = plan != null && asks ? inChild(outer.policy, plan) : outer.policy;
    Region region =
        place.onFailure()
            ? new Region(outer.prefix + place.name() + ".", UndoPolicy.NEVER, false, false, null)
            : new Region(
                outer.prefix + place.name() + ".",
                policy,
                isReached,
                outer.isHalfDone
                    || (end instanceof End.Escalated
                        && place.kind() != RunPlace.Kind.BLOCK
                        && cause != null
                        && cause.isTroubled()),
                outer.kept == null && record.counts().hasUndos()
                    ? Kept.by(points.keeping(place, run.isCut()))
                    : outer.kept);
    if (record.undoing() == Undoing.UNFINISHED
        && record.isHandled()
        && !record.hasFailedUndo()
        && record.ended().allMatch(it -> it.counts().unfinished() == 0)) {
      fates.trouble(
          Trouble.Kind.FAILED_HANDLER,
          outer.prefix + place.name(),
          "has not completed its 'on failure'");
    }
    int before = fates.undoCount();
    EffectRecord marked = visit(run, region, new Points(run, policy, end));
    return cause != null && fates.undoCount() > before
        ? marked.withCause(cause.with(EndCause.Decided.NO))
        : marked;
  }

  /** The option {@code auto_undo: false} speaks of failures, and not of the end of a wait. */
  private UndoPolicy inChild(UndoPolicy outer, WorkflowPlan child) {
    UndoPolicy policy = outer.inside(child);
    return end instanceof End.WaitEnded && !policy.undoes() ? outer : policy;
  }

  /** Decides about one standing effect. */
  private boolean isUndone(RecordedRun run, Effect effect, Region region, Points points) {
    String place = region.prefix + effect.step();
    boolean isCutOff = end instanceof End.WaitEnded && region.isReached && effect.isInDoubt();
    if (effect.awaitsUndo() && (region.policy.undoes() || isCutOff)) {
      Kept kept =
          region.kept == null
              ? Kept.by(points.keeping(CountedEffects.steps(effect.step()).getFirst()))
              : region.kept;
      if (kept == null) {
        fates.undo(region.prefix, effect);
        return true;
      }
      if (!(kept.isCommit && end instanceof End.WaitEnded)) {
        fates.prevented(place, kept.why);
      }
    } else if (effect.hasFailedUndo()) {
      fates.trouble(
          Trouble.Kind.FAILED_UNDO,
          place,
          "could not be undone: " + effect.requireUndo().failure());
    } else if (effect.isContested() && !(end instanceof End.Undone)) {
      fates.trouble(
          Trouble.Kind.DOUBT, place, "was refused, but an earlier attempt may have had its effect");
    } else if (!effect.is(Effect.ON_FAILURE)
        && (effect.undo() != null || !run.mayStay(effect.step()))) {
      remains(place, effect.isInDoubt(), region);
    }
    fates.stay(region.prefix, effect);
    return false;
  }

  private void visitCounted(RecordedRun run, Region region) {
    run.record()
        .counted()
        .forEach(
            (path, effects) -> {
              if (effects.count() > 0 && !effects.onFailure() && !run.mayStay(path)) {
                remains(region.prefix + path, false, region);
              }
            });
  }

  /** Judges an effect that nothing undoes, and that may not stay. */
  private void remains(String place, boolean isInDoubt, Region region) {
    boolean isUnwanted =
        region.isHalfDone
            ? region.policy != UndoPolicy.UP_TO_COMMITS
            : !region.policy.acceptsRest()
                && (end.isAccident() || (isInDoubt && (region.isReached || !end.isStop())));
    if (isInDoubt && (isUnwanted || end instanceof End.Escalated)) {
      fates.trouble(Trouble.Kind.DOUBT, place, "may have had its effect, and is not undone");
    } else if (isUnwanted) {
      fates.trouble(Trouble.Kind.EFFECT_REMAINS, place, "has had its effect, and is not undone");
    }
  }
}
