package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.Mix;
import java.util.UUID;

/** Hashes the results of entries, so that replicas can detect that their states differ. */
@SuppressWarnings("EnumOrdinal") // constants are only appended, because formats contain ordinals
final class AppliedHash {

  private AppliedHash() {}

  /** Returns the hash of an entry and all earlier ones, whose hash is {@code before}. */
  static long of(long before, Applied applied) {
    long hash = Mix.mix(before, applied.index());
    for (Outcome outcome : applied.outcomes()) {
      hash = hash * 31 + of(outcome);
    }
    for (Event event : applied.events()) {
      hash = Mix.mix(hash, of(event));
    }
    for (int used : applied.slotsUsed()) {
      hash = hash * 31 + used;
    }
    hash = Mix.mix(hash, applied.cancellations().size());
    return Mix.mix(hash, applied.finished().size());
  }

  private static long of(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Accepted accepted -> accepted.duplicate() ? 2 : 1;
      case Outcome.Done _ -> 3;
      case Outcome.DefinitionMissing _ -> 4;
      case Outcome.Rejection(Outcome.Reason reason, String _, _) -> 5 + reason.ordinal();
    };
  }

  private static long of(Event event) {
    return switch (event) {
      case Event.MessageAccepted accepted -> accepted.time() * 31 + accepted.instances().size();
      case Event.RuleEmitted emitted -> emitted.time() * 31 + emitted.data().length;
      case Event.SignalChanged signal -> signal.time() * 31 + signal.status().ordinal();
      case Event.InstanceChanged changed ->
          bits(changed.instance()) * 31 + changed.status().ordinal();
      case Event.TaskChanged changed ->
          (bits(changed.task()) * 31 + changed.status().ordinal()) * 31 + changed.attempt();
      case Event.DeadLetterRemoved removed -> bits(removed.instance());
      case Event.WaitTimedOut wait -> bits(wait.step().task());
      case Event.ClusterChanged changed -> changed.time() * 31 + changed.data().length;
      case Event.Removed removed -> removed.time();
    };
  }

  private static long bits(UUID id) {
    return id.getMostSignificantBits() ^ id.getLeastSignificantBits();
  }
}
