package io.distric.workflow.decide.signals;

import io.distric.api.ends.EndReason;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.guards.Guards;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.decide.guards.Senders;
import io.distric.workflow.decide.guards.Verdict;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.messages.Broadcast;
import io.distric.workflow.state.messages.RoutedSignal;

/** Cancels an instance for a client or a rule, if the guards allow it. */
public final class Cancellations {

  private final EngineState state;

  public Cancellations(EngineState state) {
    this.state = state;
  }

  public void decide(Decision decision, Command.CancelInstance cancel) {
    decide(decision, cancel, new EndReason(EndReason.Kind.CLIENT, cancel.requester().name()));
  }

  private void decide(Decision decision, Command.CancelInstance cancel, EndReason by) {
    InstanceState instance = state.instances.get(cancel.instance());
    if (instance == null || instance.phase == Phase.HELD) {
      decision.reject(
          Outcome.Reason.NOT_FOUND,
          "cannot cancel instance '" + cancel.instance() + "': no open instance has this id");
      return;
    }
    Lineage lineage = Lineage.of(instance, state.instances::get);
    Verdict verdict = new Guards(decision.context()).cancel(lineage, cancel.requester());
    if (verdict.refusal() != null) {
      String why = "instance " + cancel.instance() + " cannot be cancelled: " + verdict.refusal();
      decision.reject(Outcome.Reason.APPROVAL_AVOIDED, why);
      return;
    }
    PendingAuditEntry.add(state.values, decision, instance.header, verdict);
    InstanceDraft cancelled = decision.draft(instance);
    if (!verdict.approvals().equals(lineage.outermost().attempts.approvals())) {
      decision.draftOnce(lineage.outermost()).keep(verdict.approvals());
    }
    if (cancel.now()) {
      Endings.cancelAtOnce(cancelled, cancel.reason(), new End.Cancelled(by));
    } else {
      Endings.cancel(cancelled, cancel.reason(), by);
    }
  }

  /** Returns whether a broadcast is going to cancel an instance that waits for its start. */
  public boolean isAhead(Broadcast broadcast, InstanceState pending) {
    return broadcast.reach().cancels()
        && broadcast.isOnItsWayTo(pending)
        && Senders.signal(pending.header.plan, broadcast.routed().signal().requester()) == null;
  }

  /** The sender of a message needs no role of an operator, so {@code allow.signal} applies too. */
  void byRule(Decision decision, InstanceState instance, RoutedSignal routed) {
    Requester sender = routed.signal().requester();
    String lack = Senders.signal(Lineage.of(instance, state.instances::get), sender);
    if (lack != null) {
      decision.reject(
          Outcome.Reason.ROLE_MISSING,
          "a cancellation of workflow '" + routed.workflow() + "' by a rule " + lack);
      return;
    }
    String reason =
        "rule '" + routed.ruleId() + "' cancelled it for message '" + routed.messageId() + "'";
    decide(
        decision,
        new Command.CancelInstance(instance.header.id(), reason, false, sender),
        new EndReason(EndReason.Kind.RULE, routed.ruleId()));
  }
}
