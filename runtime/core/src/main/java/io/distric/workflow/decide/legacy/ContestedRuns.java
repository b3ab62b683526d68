package io.distric.workflow.decide.legacy;

import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.NestedRuns;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the contested effects that keep an instance without typed ends from its undos. */
final class ContestedRuns {

  private ContestedRuns() {}

  /** Returns whether an open run, at any depth, is going to fail with a contested effect. */
  static boolean hasContestedOpenRun(InstanceDraft instance) {
    Decision decision = instance.decision();
    return Arrays.stream(instance.plan().nodes)
        .map(node -> NestedRuns.of(instance.find(node.ordinal())))
        .filter(Objects::nonNull)
        .flatMap(runs -> runs.open().stream())
        .map(decision.instances::get)
        .filter(Objects::nonNull)
        .map(decision::view)
        .anyMatch(run -> failsContested(run) || hasContestedOpenRun(run));
  }

  private static boolean failsContested(InstanceDraft run) {
    return run.phase() == Phase.SETTLING
        && !Causes.isStopping(run)
        && run.effects() != null
        && Refusals.contestedIn(run.record()) != null;
  }

  /**
   * Does the same for an instance around a running one. An effect about which a retry asks again
   * counts only if that instance is going to undo the rest itself, see {@link
   * #withoutSettledLimits}. Otherwise nothing would run the undos after the answer.
   */
  static @Nullable String contestedAround(InstanceDraft outer) {
    boolean undoesLater =
        outer.phase() == Phase.SETTLING && Causes.compensates(outer) && !Causes.isStopping(outer);
    return Refusals.contestedIn(outer.record(), it -> undoesLater || it.keepsDoubt());
  }

  /** Returns a record whose ended runs keep no effects for a doubt that has been settled. */
  static EffectRecord withoutSettledLimits(EffectRecord record) {
    return Refusals.contestedIn(record) != null ? record : withoutLimitsForDoubt(record);
  }

  static EffectRecord withoutLimitsForDoubt(EffectRecord record) {
    return record.mapAll(it -> isKeptByDoubt(it) ? it.withoutLimit() : it);
  }

  private static boolean isKeptByDoubt(EffectRecord run) {
    UndoLimit limit = run.limit();
    return limit != null && limit.isForDoubt();
  }
}
