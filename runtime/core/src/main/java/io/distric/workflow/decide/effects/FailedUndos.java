package io.distric.workflow.decide.effects;

import io.distric.api.Event;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Undo;
import io.distric.workflow.state.effects.Undoing;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Reports the undos in a record that have failed, and prepares their repetition. */
public final class FailedUndos {

  /** The step in which an undo has failed, and why. */
  private record First(String step, String why) {

    String text() {
      return "step '" + step + "' could not undo its task: " + why;
    }
  }

  private FailedUndos() {}

  /** Makes the first failed undo the error of an instance. */
  public static void report(InstanceDraft instance, Event.Failure cause) {
    First first = first(instance.record());
    PlanNode node = instance.plan().named(first.step);
    String message = Failures.withEarlier(first.text(), cause);
    instance.stopCompensating();
    instance.fail(
        new Event.Failure(Causes.COMPENSATION_FAILED, message), node == null ? -1 : node.ordinal());
  }

  /** Returns the first failed undo in the nested instances of a step, or null. */
  public static Event.@Nullable Failure inStep(EffectRecord record, String step) {
    return failedRuns(record).stream()
        .filter(run -> run.place().step().equals(step))
        .findFirst()
        .map(run -> new Event.Failure(Causes.COMPENSATION_FAILED, why(run)))
        .orElse(null);
  }

  private static First first(EffectRecord record) {
    List<EndedRun> runs = failedRuns(record);
    List<Undo> own =
        record.own().stream()
            .filter(Effect::hasFailedUndo)
            .sorted(Comparator.comparingInt(Effect::order).reversed())
            .map(Effect::requireUndo)
            .toList();
    int others = runs.size() + own.size() - 1;
    String more = others == 0 ? "" : "; " + others + " more could not either";
    return runs.isEmpty()
        ? new First(own.getFirst().step(), own.getFirst().failure() + more)
        : new First(runs.getFirst().place().step(), why(runs.getFirst()) + more);
  }

  private static List<EndedRun> failedRuns(EffectRecord record) {
    return record.hasFailedUndo()
        ? record.ended().list().stream().filter(run -> run.record().hasFailedUndo()).toList()
        : List.of();
  }

  private static String why(EndedRun run) {
    return run.place().description() + ": " + first(run.record()).text();
  }

  /** Returns a record whose unfinished compensations go on, at any depth. */
  public static EffectRecord repeated(EffectRecord record) {
    EffectRecord again =
        ownRepeated(record)
            .mapEnded(
                run ->
                    run.counts().unfinished() > 0
                            || (record.decidesOnce() && run.record().hasFailedUndo())
                        ? run.with(repeated(run.record()))
                        : run)
            .handled(false);
    return record.undoing().isUnfinished() ? again.with(Undoing.REPEATED) : again;
  }

  /** Returns a record whose own failed undos are pending again. */
  public static EffectRecord ownRepeated(EffectRecord record) {
    return record.mapOwn(it -> it.hasFailedUndo() ? it.withUndo(it.requireUndo().repeated()) : it);
  }

  /** Returns a record in which all undos have failed that a compensation would start. */
  public static EffectRecord abandoned(EffectRecord record, String why) {
    return record
        .mapOwn(it -> it.awaitsUndo() ? it.withUndo(it.requireUndo().failed(why)) : it)
        .mapEnded(
            run ->
                run.counts().pending() + run.counts().repeated() > 0
                    ? run.with(abandoned(run.record(), why))
                    : run)
        .with(Undoing.UNFINISHED);
  }

  /**
   * Fails the undos of the effects inside a step that are only counted. Returns whether some stand.
   */
  public static boolean failCounted(InstanceDraft instance, PlanNode node) {
    String prefix = node.id() + CountedEffects.INSIDE;
    String why = "the record has only counted its effects; check them and undo them by hand";
    instance.keep(
        instance
            .record()
            .mapOwn(
                it ->
                    it.step().startsWith(prefix) && it.awaitsUndo()
                        ? it.withUndo(it.requireUndo().failed(why))
                        : it));
    return instance.record().own().stream()
        .anyMatch(it -> it.step().startsWith(prefix) && it.hasFailedUndo());
  }

  /**
   * Returns a record in which an operator has undone some effects by hand, at any depth.
   *
   * @param chosen gets the id and the place of each failed undo, such as {@code each[3].refund}
   */
  public static EffectRecord doneByHand(
      EntryContext context,
      EffectRecord record,
      String prefix,
      BiPredicate<String, String> chosen) {
    if (!record.hasFailedUndo()) {
      return record;
    }
    EffectRecord changed = record;
    for (Effect effect : record.own()) {
      String step = effect.hasFailedUndo() ? effect.requireUndo().step() : null;
      if (step != null && chosen.test(step, prefix + step)) {
        changed = Requests.undone(changed, effect);
      }
    }
    for (EndedRun run : failedRuns(record)) {
      EndedRun next =
          run.with(doneByHand(context, run.record(), prefix + run.place().name() + ".", chosen));
      if (next.counts().undone() > run.counts().undone()) {
        changed = changed.with(next);
        changed =
            run.since() == 0
                ? changed
                : Successors.noteUndone(context, changed, run.place(), run.since());
      }
    }
    return changed;
  }
}
