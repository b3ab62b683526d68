package io.distric.workflow.decide.effects;

import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.decide.effects.MovedRecords.Pair;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.decide.values.UndoValues;
import io.distric.workflow.decide.values.ValueSource;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.KeptValues;
import io.distric.workflow.state.effects.Undo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each effect of a moved instance the undo task of the new version. The undo must still read
 * the values with which its task ran, so these are copied if the move changes them. Collects the
 * changes for the dry run. Used once.
 */
final class MovedUndos {

  private final Set<MoveEffect> changes = new LinkedHashSet<>();

  // The ids of the ended instances of which the record lacks the results, or the input.
  private final Set<UUID> withoutSteps = new TreeSet<>();
  private final Set<UUID> withoutInput = new TreeSet<>();

  /** The ids of the instances whose loops have gone on since the round that is being moved. */
  private final Set<UUID> inLaterRound = new TreeSet<>();

  /** Returns what the dry run lists. */
  Set<MoveEffect> changes() {
    return changes;
  }

  /** Returns the paths of the constants, settings and inputs that differ in two versions. */
  static List<List<String>> changed(InstanceDraft old, InstanceDraft moved) {
    List<List<String>> paths = new ArrayList<>();
    Map<String, Value> before = old.plan().fixed.constants();
    Map<String, Value> after = moved.plan().fixed.constants();
    Stream.concat(before.keySet().stream(), after.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
        .forEach(name -> paths.add(List.of(name)));
    for (String name : List.of(InstanceScope.INPUT, InstanceScope.CONFIGURATION)) {
      InputChecks.differences(old.scope().lookup(name), moved.scope().lookup(name))
          .forEach(field -> paths.add(List.of(name, field)));
    }
    return paths;
  }

  /** Notes what the record lacks of an ended instance, before its effects are moved. */
  void noteEnded(UUID id, EndedRun run, boolean continues, UUID outer) {
    if (run.steps() == null) {
      withoutSteps.add(id);
    }
    if (run.input() == null) {
      withoutInput.add(id);
    }
    if (!continues) {
      inLaterRound.add(outer);
    }
  }

  /** Returns from an ended instance to its outer one. */
  void leave(UUID outer) {
    inLaterRound.remove(outer);
  }

  /** Returns an entry that nothing has to undo. Its next attempt gets the new undo task. */
  Effect withoutEffect(Pair pair, Effect effect) {
    return effect.isUndone() || pair.changed().isEmpty() ? effect : effect.with(KeptValues.NONE);
  }

  /**
   * Returns an effect that stands, for the new version.
   *
   * @param old its task in the old version, or null
   * @param node its task in the new version, or null
   */
  Effect of(Pair pair, Effect effect, @Nullable PlanNode old, @Nullable PlanNode node) {
    String place = pair.prefix() + effect.step();
    if (old == null || node == null || !old.kind().equals(node.kind())) {
      return withoutTask(pair, effect, place);
    }
    PlanNode oldUndo = UndoValues.undoOf(pair.old().plan(), effect);
    Effect kept = effect.with(changedValues(pair, effect, old, oldUndo));
    if (node.undo() < 0) {
      if (effect.undo() != null) {
        remains(place, "its task has no undo in that version");
      }
      return kept.withUndo(null);
    }
    PlanNode undo = pair.moved().plan().node(node.undo());
    Undo before = effect.undo();
    Effect moved =
        kept.with(runValues(pair, kept, oldUndo, undo))
            .withUndo(before == null ? new Undo(undo.id()) : before.named(undo.id()));
    String lost = UndoValues.lost(moved, undo);
    if (lost != null) {
      remains(place, "its undo needs '" + lost + "', which was not kept");
    } else if (oldUndo == null) {
      changes.add(new MoveEffect(MoveEffect.Kind.UNDO, pair.prefix() + undo.id(), "is new"));
    } else if (!oldUndo.kind().equals(undo.kind())
        || !Arrays.equals(input(pair.old(), effect, oldUndo), input(pair.moved(), moved, undo))) {
      changes.add(
          new MoveEffect(MoveEffect.Kind.UNDO, pair.prefix() + undo.id(), "gets other parameters"));
    }
    // An operator could expect that such a constant corrects the undo.
    for (List<String> path : pair.changed()) {
      if (reads(undo, path) && !reads(old, path) && moved.values().covers(path)) {
        String detail = "keeps the old value of '" + String.join(".", path) + "'";
        changes.add(new MoveEffect(MoveEffect.Kind.UNDO, undo.id(), detail));
      }
    }
    return moved;
  }

  private static byte[] input(InstanceDraft instance, Effect effect, PlanNode undo) {
    return undo.task().input().bind(UndoValues.scope(instance, effect));
  }

  /**
   * Copies the old value of each constant and input that the move changes. A value that the old
   * version did not have stays missing only if the task or its undo read it.
   */
  private static KeptValues changedValues(
      Pair pair, Effect effect, PlanNode task, @Nullable PlanNode undo) {
    KeptValues values = effect.values();
    for (List<String> path : pair.changed()) {
      boolean whole = pair.old().plan().body == null && reads(undo, path);
      KeptValues.Part part =
          UndoValues.copy(
              pair.old(), path, whole ? Integer.MAX_VALUE : UndoValues.SHARED_BYTES_MAX);
      if (UndoValues.isMissing(part) && !reads(task, path) && !reads(undo, path)) {
        continue;
      }

      // The input of a child belongs to its last run.
      boolean known =
          !effect.is(Effect.EARLIER_RUN)
              || ValueSource.of(pair.old(), effect.step(), path).kind() == ValueSource.Kind.FIXED;
      values =
          values.with(
              part.hasCopy() && known ? part : new KeptValues.Part(path, KeptValues.Form.LOST));
    }
    return values;
  }

  private static boolean reads(@Nullable PlanNode task, List<String> path) {
    KeptValues.Part whole = new KeptValues.Part(path, KeptValues.Form.LOST);
    return task != null
        && task.task().reads().stream()
            .anyMatch(
                it -> whole.contains(it) || new KeptValues.Part(it, whole.form()).contains(path));
  }

  /** Keeps the results, elements and inputs that the new undo task reads, or notes their loss. */
  private KeptValues runValues(
      Pair pair, Effect effect, @Nullable PlanNode oldUndo, PlanNode undo) {
    KeptValues values = effect.values();
    for (List<String> path : undo.task().reads()) {
      ValueSource source = ValueSource.of(pair.old(), effect.step(), path);
      if (!isLost(effect, path, source)) {
        values = UndoValues.keep(pair.old(), values, path, source);
      } else if (oldUndo == null || !oldUndo.task().reads().contains(path)) {
        values = values.with(new KeptValues.Part(path, KeptValues.Form.LOST));
      }
    }
    return values;
  }

  private boolean isLost(Effect effect, List<String> path, ValueSource source) {
    if (source.kind() == ValueSource.Kind.FIXED || source.kind() == ValueSource.Kind.REASON) {
      return false;
    }
    boolean needsSteps = source.isStep() || path.getFirst().equals(InstanceScope.INSTANCE);
    return effect.is(Effect.EARLIER_RUN)
        || (needsSteps ? withoutSteps : withoutInput).contains(source.owner())
        || (source.isEarlierRound() && inLaterRound.contains(source.owner()));
  }

  /** Moves an effect whose task a version has removed, or the entry of counted effects. */
  private Effect withoutTask(Pair pair, Effect effect, String place) {
    List<String> steps = CountedEffects.steps(effect.step());
    WorkflowPlan plan = MovedRecords.planOf(pair.moved(), steps);
    PlanNode task = plan == null || steps.size() == 1 ? null : plan.named(steps.getLast());
    if (task != null && task.undo() < 0) {
      return effect.withUndo(null);
    }
    if (effect.undo() != null) {
      remains(place, "the record has no details of it for that version");
    }
    return effect.with(KeptValues.LOST);
  }

  /** Creates one entry for all counted effects of a task that gets an undo. */
  Effect ofCounted(Pair pair, String path, String undo, int position) {
    remains(pair.prefix() + path, "the record has only counted these effects");
    return Effect.ofMany(path, undo, position);
  }

  /** Returns the record of a nested instance whose step or workflow the new version lacks. */
  EffectRecord withoutPlan(String prefix, EffectRecord record) {
    record.own().stream()
        .filter(effect -> effect.undo() != null && effect.stands())
        .forEach(effect -> remains(prefix + effect.step(), "that version does not have its task"));
    return record
        .mapOwn(effect -> effect.with(KeptValues.LOST))
        .mapEnded(run -> run.with(withoutPlan(prefix + run.place().name() + ".", run.record())));
  }

  private void remains(String place, String why) {
    changes.add(new MoveEffect(MoveEffect.Kind.REMAIN, place, why));
  }
}
