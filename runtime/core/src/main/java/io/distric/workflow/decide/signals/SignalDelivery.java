package io.distric.workflow.decide.signals;

import io.distric.cause.Cause;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.PassedPoints;
import io.distric.workflow.decide.effects.WithheldSignals;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.flow.SignalWork;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.AnswerRule;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.WaitIds;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.Signal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Gives signals to the steps that wait for them. A signal to an instance reaches the steps of all
 * its nested instances too. Each signal is used once: by the step that waits for it, or else by the
 * next step that begins to wait for it. An {@code approval(…)} takes no such early signal.
 */
public final class SignalDelivery {

  /** How the sender has named the receiver. */
  public enum Address {
    ID,
    KEY,
    LABELS
  }

  private SignalDelivery() {}

  /**
   * Gives a signal of any origin to an instance. If the instance does not accept it, rejects the
   * command and changes nothing.
   */
  public static void deliver(
      EngineState state,
      Decision decision,
      InstanceState receiver,
      Signal signal,
      Address address) {
    deliver(state, decision, receiver, signal, address, Long.MAX_VALUE);
  }

  /** Does the same for a signal that was accepted at an earlier engine time. */
  static void deliver(
      EngineState state,
      Decision decision,
      InstanceState receiver,
      Signal signal,
      Address address,
      long sentAt) {
    WaitChoice choice = new WaitChoice(state, decision, receiver, signal, address, sentAt);
    OpenWait waiting = choice.oldest();
    if (waiting != null) {
      give(state, decision, waiting, signal);
      return;
    }
    SignalAdmission admission = new SignalAdmission(receiver, state);
    Outcome.Rejection refusal = admission.refusal(signal, decision.context().language());
    if (refusal == null) {
      refusal = choice.refusalAsAnswer(admission);
    }
    if (refusal != null) {
      decision.answer(refusal);
    } else if (hasRoom(state, receiver, signal)) {
      decision.draft(receiver).keep(signal);
    } else {
      decision.answer(noRoom(receiver));
    }
  }

  /**
   * Delivers a signal that a client has sent directly, or else rejects the command.
   *
   * @param step the wait that the signal names, or null
   */
  public static void deliverDirect(
      EngineState state,
      Decision decision,
      InstanceState receiver,
      Signal signal,
      Address address,
      @Nullable String step) {
    WaitChoice choice = new WaitChoice(state, decision, receiver, signal, address);
    // For the signals of rules, the checker does this.
    Outcome.Rejection refusal =
        step != null && WaitIds.isId(step) ? null : choice.refusalByReusedKey();
    if (refusal != null) {
      decision.answer(refusal);
    } else if (step == null) {
      deliver(state, decision, receiver, signal, address);
    } else {
      Optional.ofNullable(choice.named(step)).ifPresent(it -> give(state, decision, it, signal));
    }
  }

  private static void give(EngineState state, Decision decision, OpenWait waiting, Signal signal) {
    InstanceDraft instance = decision.draft(waiting.instance());
    decision.processes(waiting.ordinal());
    complete(state, instance, waiting.ordinal(), signal);
  }

  /** Notes the outermost instance of a nested receiver, so that a repetition finds its restart. */
  public static void link(
      EngineState state, Decision decision, InstanceState receiver, Signal signal) {
    if (receiver.header.nesting != null && decision.has(EngineFeature.SIGNAL_ADVICE)) {
      decision.change(
          state.dedup,
          RestartLinks.toOutermost(
              receiver.header.id(), signal.id(), outermost(state, receiver), decision.now()));
    }
  }

  /** Returns the id of the outermost instance that is or contains an open one. */
  public static UUID outermost(EngineState state, InstanceState instance) {
    return Lineage.of(instance, state.instances::get).outermost().header.id();
  }

  /** Returns whether an instance can keep a signal for a later step. */
  static boolean hasRoom(EngineState state, InstanceState receiver, Signal signal) {
    List<Signal> kept =
        receiver.signals.isEmpty()
            ? List.of()
            : new SignalAdmission(receiver, state).competitors(signal);
    long bytes = signal.bytes() + kept.stream().mapToLong(Signal::bytes).sum();
    return kept.size() < Signal.KEPT_MAX && bytes <= Signal.KEPT_BYTES_MAX;
  }

  static Outcome.Rejection noRoom(InstanceState receiver) {
    return new Outcome.Rejection(
        Outcome.Reason.OVERLOADED,
        "instance '"
            + receiver.header.id()
            + "' already keeps "
            + receiver.signals.size()
            + " signals that no step has used; send this one later",
        Cause.NO_ROOM_FOR_SIGNAL);
  }

  /** Gives a step the first signal that has arrived at its instance or at an outer one. */
  public static void takeKept(EngineState state, InstanceDraft instance, int ordinal) {
    Decision decision = instance.decision();
    decision.processes(ordinal);
    if (instance.ended(ordinal)
        || !(instance.node(ordinal).work() instanceof PlanNode.Wait wait)
        || wait.rule().exact()) {
      return;
    }
    InstanceState waiting = Objects.requireNonNull(instance.before());
    OpenWait open = new OpenWait(waiting, ordinal, wait, instance.task(ordinal));
    Instant last = open.lastArrival(decision);
    for (InstanceState holder : Lineage.of(waiting, state.instances::get).instances()) {
      for (Signal signal : holder.signals) {
        if (!signal.hasArrivedAfter(last) && open.fits(decision, signal)) {
          decision.draftOnce(holder).use(signal);
          SignalSuccession.arrived(state, decision, holder, signal);
          complete(state, instance, ordinal, signal);
          return;
        }
      }
    }
  }

  /** Returns whether a signal fits an open wait in an instance or in its nested ones. */
  static boolean isAwaited(
      EngineState state, Decision decision, InstanceState instance, Signal signal) {
    return new WaitChoice(state, decision, instance, signal, Address.ID).isAwaited();
  }

  /** Completes a waiting step with a signal. */
  private static void complete(
      EngineState state, InstanceDraft instance, int ordinal, Signal signal) {
    if (instance.node(ordinal).work() instanceof PlanNode.Wait wait && wait.rule().isApproval()) {
      PendingAuditEntry.add(state.values, instance, ordinal, signal);
      if (wait.rule().separate()) {
        Lineage lineage = instance.lineage();
        InstanceState outermost = lineage.outermost();
        instance
            .decision()
            .draftOnce(outermost)
            .keep(outermost.attempts.approvals().with(signal.sender(), lineage.place(ordinal)));
      }
    }
    if (signal.requester().isUnidentified()
        && instance.header().nesting == null
        && instance.has(EngineFeature.GUARDS)) {
      String wait = Protection.key(instance.plan().workflow, instance.node(ordinal).id());
      instance.keep(instance.attempts().approvals().withUnidentified(wait));
    }
    if (instance.has(EngineFeature.NAMED_WAITS)
        && instance.node(ordinal).work() instanceof PlanNode.Wait wait) {
      noteInRounds(instance, ordinal, wait.rule(), signal);
    }
    if (instance.node(ordinal).work() instanceof PlanNode.Wait wait && !wait.rule().isApproval()) {
      PassedPoints.note(instance, instance.node(ordinal), Point.Kind.SIGNAL);
    }
    SignalWork.taken(instance, ordinal, signal);
    WithheldSignals.taken(instance, ordinal, signal);
    String name = instance.has(EngineFeature.SIGNAL_CHOICE) ? signal.name() : "";
    instance.step(ordinal).takeSignal(signal.sender(), name);
    Flow.completed(instance, ordinal, signal.payload());
  }

  /** Notes a sender for {@code separate: "round"} in each instance around its wait. */
  private static void noteInRounds(
      InstanceDraft instance, int ordinal, AnswerRule rule, Signal signal) {
    Decision decision = instance.decision();
    Lineage lineage = instance.lineage();
    if (WaitCount.of(decision, lineage.outermost(), it -> it.rule().separateInRound()) == 0) {
      return;
    }
    List<PlanNode> steps = lineage.steps(ordinal);
    InstanceDraft around = instance;
    for (int i = 0; i < steps.size(); i++) {
      around = decision.draftOnce(lineage.instances().get(i));
      around.keep(
          around
              .attempts()
              .approvals()
              .withTaken(signal.requester(), steps.get(i).id(), rule.isApproval()));
    }
    if (rule.separateInRound()) {
      String place = ApprovalHistory.eachRound(instance.plan().workflow, steps.getFirst().id());
      around.keep(around.attempts().approvals().withRoundAnswer(signal.sender(), place));
    }
  }
}
