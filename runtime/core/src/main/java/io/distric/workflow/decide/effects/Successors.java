package io.distric.workflow.decide.effects;

import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.CountedEffects;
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
    for (Map.Entry<String, Integer> undone : record.undoneSince().entrySet()) {
      PlanNode node = instance.plan().named(undone.getKey());
      if (node == null) {
        continue;
      }
      instance.plan().followers(node.ordinal()).stream()
          .filter(ordinal -> ordinal != node.ordinal())
          .forEach(it -> after.merge(instance.node(it).id(), undone.getValue(), Math::min));
      if (node.work() instanceof PlanNode.Repeat) {
        record = laterRounds(record, node.id(), undone.getValue(), undoneRound(instance, node));
      }
    }
    instance.keep(
        supersede(record, (step, order) -> order > after.getOrDefault(step, Integer.MAX_VALUE))
            .withoutUndoneSince());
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
    return counted(record, (step, order) -> step.equals(loop) && order > since)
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
    return counted(record, chosen)
        .mapOwn(effect -> chosen.test(effect.step(), effect.order()) ? effect.superseded() : effect)
        .mapEnded(run -> chosen.test(run.place().step(), run.order()) ? all(run) : run);
  }

  private static EffectRecord counted(EffectRecord record, BiPredicate<String, Integer> chosen) {
    SortedMap<String, CountedEffects> all = new TreeMap<>(record.counted());
    all.replaceAll(
        (path, effects) ->
            chosen.test(CountedEffects.steps(path).getFirst(), effects.order())
                ? effects.supersededAgain()
                : effects);
    return record.withCounted(all);
  }

  private static EndedRun all(EndedRun run) {
    return run.with(supersede(run.record(), (_, _) -> true));
  }
}
