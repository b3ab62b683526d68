package io.distric.workflow.decide.effects;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.CountedKey;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.Undoing;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Supersedes effects, so that their tasks get new keys if they run again. An effect is superseded
 * if its task went on from an effect that was undone later: the confirmation of a reservation that
 * was released does not confirm the next one.
 */
public final class Successors {

  private Successors() {}

  /** Supersedes the successors of the effects that were undone since the last call. */
  public static void supersede(InstanceDraft instance) {
    EffectRecord record = instance.effects();
    if (record == null || record.undoneSince().isEmpty()) {
      return;
    }
    // For each step: the position after which its effects went on from an undone one.
    Map<String, Integer> after = new TreeMap<>();
    for (Map.Entry<String, Integer> undone : record.undoneSince().toMap().entrySet()) {
      String path = undone.getKey();
      CountedEffects many =
          instance.has(EngineFeature.COUNTED_KEYS) ? record.counted().get(path) : null;
      PlanNode node =
          instance.plan().named(many == null ? path : CountedEffects.steps(path).getFirst());
      if (node == null) {
        continue;
      }
      // Counted effects that were undone by hand have stood since the first of them.
      List<CountedKey> keys =
          many == null
              ? List.of()
              : many.keys().list().stream().filter(it -> !it.superseded()).toList();
      int since = keys.stream().mapToInt(CountedKey::order).reduce(undone.getValue(), Math::min);
      instance.plan().followers(node.ordinal()).stream()
          .filter(ordinal -> ordinal != node.ordinal())
          .forEach(it -> after.merge(instance.node(it).id(), since, Math::min));
      if (node.work() instanceof PlanNode.Repeat) {
        int round =
            many == null
                ? undoneRound(instance, node)
                : keys.stream().mapToInt(CountedKey::number).min().orElse(Integer.MAX_VALUE);
        record = laterRounds(record, node.id(), since, round);
      }
      if (many != null) {
        record =
            record.mapCounted(
                (other, some) ->
                    isAtOrBehind(instance, other, path)
                        ? some.supersededAgain().supersede(_ -> true)
                        : some);
      }
    }
    instance.keep(
        supersede(record, (step, order) -> order > after.getOrDefault(step, Integer.MAX_VALUE))
            .withoutUndoneSince());
  }

  /**
   * Returns whether a counted task is another one, or follows it inside the same element or round.
   */
  private static boolean isAtOrBehind(InstanceDraft instance, String path, String undonePath) {
    List<String> own = CountedEffects.steps(path);
    List<String> undone = CountedEffects.steps(undonePath);
    for (int depth = 1;
        depth < Math.min(own.size(), undone.size())
            && own.get(depth - 1).equals(undone.get(depth - 1));
        depth++) {
      WorkflowPlan plan = MovedRecords.planOf(instance, undone.subList(0, depth + 1));
      PlanNode first = plan == null ? null : plan.named(undone.get(depth));
      PlanNode node = plan == null ? null : plan.named(own.get(depth));
      if (plan != null
          && first != null
          && node != null
          && (node.ordinal() == first.ordinal()
              ? node.work() instanceof PlanNode.Repeat
              : plan.followers(first.ordinal()).get(node.ordinal()))) {
        return true;
      }
    }
    return path.equals(undonePath);
  }

  /** Returns the first round that a compensation has undone, or else the one that ended last. */
  private static int undoneRound(InstanceDraft instance, PlanNode loop) {
    boolean compensates = instance.record().undoing() != Undoing.NONE;
    List<EndedRun> rounds =
        instance.record().ended().list().stream()
            .filter(run -> run.place().step().equals(loop.id()))
            .filter(run -> !compensates || run.record().undoing() != Undoing.NONE)
            .toList();
    IntStream numbers = rounds.stream().mapToInt(run -> run.place().number());
    return (compensates ? numbers.min() : numbers.reduce((_, later) -> later))
        .orElse(Integer.MAX_VALUE);
  }

  private static EffectRecord laterRounds(EffectRecord record, String loop, int since, int round) {
    return counted(record, (step, order) -> step.equals(loop) && order > since, round)
        .mapEnded(
            run ->
                run.place().step().equals(loop)
                        && run.place().number() > round
                        && run.order() > since
                    ? all(run)
                    : run);
  }

  /** Supersedes what the steps of {@code on_failure} have done for earlier failures. */
  public static EffectRecord ofNewFailure(EffectRecord record) {
    SortedMap<String, CountedEffects> counted = new TreeMap<>(record.counted());
    counted.replaceAll((_, effects) -> effects.onFailure() ? effects.supersededAgain() : effects);
    return record
        .withCounted(counted)
        .mapOwn(effect -> effect.is(Effect.ON_FAILURE) ? effect.superseded() : effect)
        .mapEnded(run -> run.place().onFailure() ? withoutClocks(all(run)) : run);
  }

  private static EndedRun withoutClocks(EndedRun run) {
    return run.with(run.record().mapAll(each -> each.withoutClocks(_ -> true)));
  }

  /**
   * Supersedes some entries of a record.
   *
   * @param chosen gets the step and the position of each entry
   */
  private static EffectRecord supersede(EffectRecord record, BiPredicate<String, Integer> chosen) {
    return counted(record, chosen, -1)
        .mapOwn(effect -> chosen.test(effect.step(), effect.order()) ? effect.superseded() : effect)
        .mapEnded(run -> chosen.test(run.place().step(), run.order()) ? all(run) : run);
  }

  /** Supersedes the chosen counted effects of the runs after a number. */
  private static EffectRecord counted(
      EffectRecord record, BiPredicate<String, Integer> chosen, int number) {
    return record.mapCounted(
        (path, effects) -> {
          String step = CountedEffects.steps(path).getFirst();
          return chosen.test(step, effects.order())
              ? effects
                  .supersededAgain()
                  .supersede(key -> key.number() > number && chosen.test(step, key.order()))
              : effects;
        });
  }

  private static EndedRun all(EndedRun run) {
    return run.with(supersede(run.record(), (_, _) -> true));
  }
}
