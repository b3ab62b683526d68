package io.distric.workflow.decide.ending;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.PassedPoints;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.ending.EndScope;
import io.distric.workflow.state.ending.EndVerdict;
import io.distric.workflow.state.ending.RecordedRun;
import io.distric.workflow.state.ending.Verdicts;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the instance that catches an end, and asks for its verdict. */
public final class Scopes {

  private Scopes() {}

  /**
   * Returns whether an instance decides about an end, instead of passing it on to the outer one.
   */
  static boolean catches(InstanceDraft instance, End end) {
    if (end instanceof End.Stopped || end.isStop()) {
      return !(end instanceof End.Stopped);
    }
    PlanNode step = step(instance);
    return step == null
        || (step.optional() && !(end instanceof End.Escalated))
        || step.part() != PlanNode.Part.MAIN
        || (step.work() instanceof PlanNode.Foreach loop && loop.keepGoing() > 0);
  }

  /** Decides about a record of an instance. */
  static EndVerdict verdict(InstanceDraft instance, EffectRecord record, End end) {
    List<RecordedRun> around =
        instance.lineage().instances().stream()
            .skip(1)
            .map(
                it ->
                    new RecordedRun(
                        it.header.plan, Objects.requireNonNull(it.effects), instance.scope()))
            .toList();
    PlanNode step = step(instance);
    RecordedRun run = new RecordedRun(instance.plan(), record, instance.scope());
    return Verdicts.decide(new EndScope(run, around, step != null && step.optional()), end);
  }

  /** Returns the verdict of the scope that would catch the cancellation of an open instance. */
  public static EndVerdict ofCancel(InstanceDraft open) {
    EndReason reason = new EndReason(EndReason.Kind.CLIENT, "");
    End end =
        Endings.outlastsCancellation(open)
            ? Objects.requireNonNull(Causes.end(open))
            : new End.Cancelled(reason);
    InstanceDraft scope = open;
    while (!catches(scope, end)) {
      scope = open.decision().view(Objects.requireNonNull(outer(scope)));
      end = new End.Failed(reason);
    }
    return verdict(scope, stopped(scope), end);
  }

  /** Returns the record that an instance would have if all inside it stopped now. */
  private static EffectRecord stopped(InstanceDraft instance) {
    PassedPoints.noteCommits(instance);
    EffectRecord record = instance.record();
    for (InstanceState nested : instance.toState().openNested(instance.decision().instances::get)) {
      EffectRecord inner = stopped(instance.decision().view(nested));
      EndCause cut =
          new EndCause(
              new Event.Failure(Causes.CANCELLED, ""), "", new End.Stopped(End.By.FAILURE));
      record =
          record.with(new EndedRun(inner.withCause(cut), record.position() + 1, 0, null, null));
    }
    return record;
  }

  /** Returns the step that runs a nested instance, or null. */
  private static @Nullable PlanNode step(InstanceDraft instance) {
    Nesting nesting = instance.header().nesting;
    InstanceState outer = outer(instance);
    return nesting == null || outer == null ? null : outer.header.plan.node(nesting.ordinal());
  }

  private static @Nullable InstanceState outer(InstanceDraft instance) {
    Nesting nesting = instance.header().nesting;
    return nesting == null ? null : instance.decision().instances.get(nesting.outer());
  }
}
