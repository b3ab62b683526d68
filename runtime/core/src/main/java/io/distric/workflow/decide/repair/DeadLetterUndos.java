package io.distric.workflow.decide.repair;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.command.TaggedFields;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.OtherInputs;
import java.util.BitSet;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the effects of a dead letter for an operator, also before a point of no return, and if its
 * workflow does not compensate. The instance ends as cancelled, or as a dead letter if an undo
 * fails.
 */
final class DeadLetterUndos {

  private DeadLetterUndos() {}

  static void decide(
      Decision decision, UUID id, @Nullable InstanceState failed, boolean restarts, Requester by) {
    if (failed == null) {
      refuse(decision, id, "it is not in the list of dead letters");
    } else if (OtherInputs.isMarked(failed.header.fields)) {
      // As a cancelled instance, it could be retried after its key has expired.
      refuse(
          decision,
          id,
          "it has run no step; discard it, or restart it with another key and without 'undo'");
    } else if (failed.effects == null) {
      refuse(
          decision,
          id,
          "it began before an upgrade, and its effects are not certain; undo them by hand, and"
              + (restarts ? " restart it without 'undo'" : " discard it"));
    } else {
      undo(decision, failed, failed.effects, restarts, by);
    }
  }

  private static void undo(
      Decision decision,
      InstanceState failed,
      EffectRecord record,
      boolean restarts,
      Requester by) {
    KeyHistory history =
        decision.rules(failed).historyForRetry(decision.view(failed), new BitSet());
    EndCause cause = cancellation(record, restarts);
    EffectRecord all = record.mapAll(EffectRecord::withoutLimit).withCause(cause);
    if (record.decidesOnce()) {
      End end = new End.Undone(new EndReason(EndReason.Kind.CLIENT, by.name()));
      all =
          all.mapAll(DeadLetterUndos::undecided).withCause(new EndCause(cause.failure(), "", end));
    }
    InstanceState cancelled =
        failed
            .with(failed.header.retriedAt(decision.now(), history))
            .with(all.with(Undoing.UNFINISHED));
    InstanceDraft undoing =
        decision.draft(
            record.decidesOnce()
                ? decision.rules(failed).resetUndos(decision.context(), cancelled)
                : Resets.undos(cancelled));
    if (restarts
        && decision.has(EngineFeature.STARTING_SIGNALS)
        && failed.header.start.key() != null) {
      undoing.mark(TaggedFields.Field.UNDO);
    }
    Flow.retry(undoing);
  }

  /**
   * The operator's decision replaces those inside the instance. It repeats no {@code on_failure}.
   */
  private static EffectRecord undecided(EffectRecord record) {
    EndCause cause = record.cause();
    return FailedUndos.ownRepeated(
        (cause == null ? record : record.withCause(cause.with(EndCause.Decided.NO)))
            .with(record.undoing().isUnfinished() ? Undoing.FINISHED : record.undoing()));
  }

  private static EndCause cancellation(EffectRecord record, boolean restarts) {
    EndCause earlier = Objects.requireNonNull(record.cause(), "a dead letter has a cause");
    if (earlier.step().isEmpty() && earlier.failure().code().equals(Causes.CANCELLED)) {
      return earlier;
    }
    String why =
        Failures.withEarlier(
            "an operator undid it" + (restarts ? " for a restart" : ""), earlier.failure());
    return new EndCause(new Event.Failure(Causes.CANCELLED, why), "", null);
  }

  private static void refuse(Decision decision, UUID id, String why) {
    decision.reject(Outcome.Reason.NOT_POSSIBLE, "instance " + id + " cannot be undone: " + why);
  }
}
