package io.distric.workflow.state.ending;

import io.distric.api.ends.EndReason;
import io.distric.api.ends.Trouble;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.effects.RunPlace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the whole record of a scope, and decides about each standing effect. Loops and children are
 * transparent. A second verdict about the same end adds no mark. Used once.
 */
public final class Verdicts {

  private static final String ESCALATES = "has left the instance to an operator";

  private final End end;

  private final Fates fates = new Fates();

  private Verdicts(End end) {
    this.end = end;
  }

  public static EndVerdict decide(EndScope scope, End end) {
    return new Verdicts(end).of(scope);
  }

  private EndVerdict of(EndScope scope) {
    Region region = Region.of(scope, end);
    Points points = new Points(scope.run(), region.policy(), end);
    EffectRecord record = visit(scope.run(), region, points);
    addEscalation(scope, points);
    String why = fates.pointOr(why(scope.run(), region));
    if (!region.policy().undoes()) {
      return fates.toVerdict(record, why);
    }
    if (fates.isBlocked() && record.counts().hasUndos()) {
      record = UndoMarks.stoppedAt(record, why);
    } else if (!fates.isBlocked() && scope.around().isEmpty()) {
      // No retry follows, so all undone instances end as compensated.
      record = record.mapAll(UndoMarks::unlimited);
    } else if (!fates.isBlocked() && points.all().isEmpty()) {
      record = UndoMarks.unlimited(record);
    }
    return fates.toVerdict(record, why);
  }

  private void addEscalation(EndScope scope, Points points) {
    if (end instanceof End.Escalated(EndReason reason)
        && (reason.kind() == EndReason.Kind.ESCALATE || !fates.hasTroubles())) {
      fates.trouble(Trouble.Kind.ESCALATED, reason.name(), ESCALATES);
    }
    Point commit =
        points.all().stream()
            .filter(it -> it.kind().isCommit() && it.kind() != Point.Kind.ESCALATION)
            .findFirst()
            .orElse(null);
    if (commit != null && end instanceof End.Failed && !scope.isOptional()) {
      String step = commit.kind() == Point.Kind.COMMIT ? "commit" : commit.name();
      fates.trouble(Trouble.Kind.ESCALATED, step, "keeps the steps before it");
    }
  }

  private static String why(RecordedRun run, Region region) {
    Region.Kept kept = region.kept();
    if (kept != null) {
      return kept.why();
    }
    return run.points().stream()
        .min(Comparator.comparing(it -> it.kind() == Point.Kind.SIGNAL))
        .map(Point::why)
        .orElse("");
  }

  /** Decides about the effects of an instance, the last one first. Returns its marked record. */
  private EffectRecord visit(RecordedRun run, Region region, Points points) {
    EffectRecord record = run.record();
    UndoMarks marks = new UndoMarks();
    List<Effect> own = new ArrayList<>(record.own().stream().filter(Effect::stands).toList());
    own.sort(Comparator.comparingInt(Effect::order));
    List<EndedRun> runs = record.ended().list();
    while (!own.isEmpty() || !runs.isEmpty()) {
      if (runs.isEmpty() || (!own.isEmpty() && own.getLast().order() > runs.getLast().order())) {
        visit(run, own.removeLast(), region, points, marks);
        continue;
      }
      EndedRun nested = runs.removeLast();
      EffectRecord marked = visitNested(run.inner(nested), nested.place(), region, points);
      record = marked == null ? record : record.with(nested.with(marked));
      if (marked != null && region.policy().undoes()) {
        boolean isKept =
            region.kept() != null
                || points.keeping(nested.place(), run.inner(nested).isCut()) != null;
        marks.add(nested.place().step(), isKept || points.areIn(nested.place().step()));
      }
    }
    visitCounted(run, region);
    if (marks.isEmpty()) {
      return record;
    }
    // The troubles of the whole scope decide whether the scope itself keeps its limit.
    boolean isPartial =
        region.prefix().isEmpty()
            || !region.policy().undoes()
            || region.kept() != null
            || !points.all().isEmpty();
    return isPartial ? marks.limited(record, why(run, region)) : UndoMarks.whole(record);
  }

  /** Returns the marked record of a nested instance, or null if nothing in it is undone. */
  private @Nullable EffectRecord visitNested(
      RecordedRun run, RunPlace place, Region outer, Points points) {
    if (run.hasFailedHandler()) {
      fates.trouble(
          Trouble.Kind.FAILED_HANDLER,
          outer.prefix() + place.name(),
          "has not completed its 'on failure'");
    }

    // An element of keep_going ends before its loop, and two ends can come at the same moment.
    EndCause own = run.record().cause();
    boolean escalates =
        (end instanceof End.Failed || end instanceof End.Cancelled)
            && outer.isReached()
            && own != null
            && own.hasEscalated();
    if (escalates) {
      fates.trouble(Trouble.Kind.ESCALATED, outer.prefix() + place.name(), ESCALATES);
    }
    int before = fates.undoCount();
    Region region = escalates ? outer.untouched(place) : outer.inside(run, place, points);
    EffectRecord marked = visit(run, region, new Points(run, region.policy(), end));
    if (fates.undoCount() == before) {
      return null;
    }
    // This verdict replaces that of a scope inside.
    EndCause cause = marked.cause();
    return cause == null ? marked : marked.withCause(cause.with(EndCause.Decided.NO));
  }

  private void visit(
      RecordedRun run, Effect effect, Region region, Points points, UndoMarks marks) {
    String place = region.prefix() + effect.step();
    String step = CountedEffects.steps(effect.step()).getFirst();
    // An undo that was sent may have arrived, so nothing keeps its effect.
    boolean isBegun = effect.awaitsUndo() && effect.requireUndo().request() != null;
    if (effect.isContested() && !(end instanceof End.Undone)) {
      fates.trouble(Trouble.Kind.DOUBT, place, Fates.CONTESTED);
    } else if (isBegun || region.undoes(effect, run.record())) {
      Region.Kept kept =
          region.kept() == null ? Region.Kept.by(points.keeping(step)) : region.kept();
      if (kept == null || isBegun || run.isOptionalDoubt(effect)) {
        fates.undo(region.prefix(), effect);
        marks.add(step, false);
        return;
      }
      if (!(kept.isCommit() && end instanceof End.WaitEnded)) {
        fates.prevented(place, kept.why());
      }
    } else if (effect.hasFailedUndo()) {
      fates.trouble(
          Trouble.Kind.FAILED_UNDO,
          place,
          "could not be undone: " + effect.requireUndo().failure());
    } else if (!effect.is(Effect.ON_FAILURE)
        && (effect.undo() != null || !run.mayStay(effect.step()))
        && region.objectsTo(effect.isInDoubt())) {
      fates.remains(place, effect.isInDoubt());
    }
    fates.stay(region.prefix(), effect);
  }

  private void visitCounted(RecordedRun run, Region region) {
    for (Map.Entry<String, CountedEffects> counted : run.record().counted().entrySet()) {
      CountedEffects effects = counted.getValue();
      if (effects.count() > 0
          && !effects.onFailure()
          && !run.mayStay(counted.getKey())
          && region.objectsTo(false)) {
        fates.remains(region.prefix() + counted.getKey(), false);
      }
    }
  }
}
