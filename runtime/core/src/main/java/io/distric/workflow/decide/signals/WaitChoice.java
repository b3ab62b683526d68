package io.distric.workflow.decide.signals;

import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.guards.Senders;
import io.distric.workflow.decide.signals.SignalDelivery.Address;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.AnswerRule;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.WaitIds;
import io.distric.workflow.state.steps.Signal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the wait that a signal completes.
 *
 * @param sentAt engine time at which the signal was accepted
 */
record WaitChoice(
    EngineState state,
    Decision decision,
    InstanceState receiver,
    Signal signal,
    Address address,
    long sentAt) {

  private static final int STEP_CHARS_MAX = 130;

  WaitChoice(
      EngineState state,
      Decision decision,
      InstanceState receiver,
      Signal signal,
      Address address) {
    this(state, decision, receiver, signal, address, Long.MAX_VALUE);
  }

  /** Returns the step that has waited longest among those that take the signal, or null. */
  @Nullable OpenWait oldest() {
    List<OpenWait> fitting = fitting(receiver);
    return fitting.isEmpty() || isAmbiguous(fitting)
        ? null
        : Collections.min(fitting, Comparator.comparingLong(it -> it.task().startedAt()));
  }

  /**
   * Returns whether the signal fits an open wait. Then it is taken or refused, and not buffered.
   */
  boolean isAwaited() {
    return !fitting(receiver).isEmpty();
  }

  private List<OpenWait> fitting(InstanceState instance) {
    return awaiting(instance).filter(it -> it.fits(decision, signal)).toList();
  }

  private Stream<OpenWait> awaiting(InstanceState instance) {
    return OpenWait.in(decision, instance).stream().filter(it -> it.awaits(signal) && isTimely(it));
  }

  /** A wait can still be open after its until, because its timer is late or paused. */
  private boolean isTimely(OpenWait wait) {
    return !wait.isEarly(decision, sentAt) && !signal.hasArrivedAfter(wait.lastArrival(decision));
  }

  /** Returns whether the signal could mean an approval, and another wait too. */
  private boolean isAmbiguous(List<OpenWait> fitting) {
    if (fitting.stream().noneMatch(OpenWait::isExact)) {
      return address == Address.KEY
          && hasApproval()
          && fittingElsewhere().anyMatch(OpenWait::isExact);
    }
    OpenWait approval = fitting.getFirst();
    return fitting.size() > 1
        || mayMeanAnotherInstance(approval)
        || (approval.work().where() == null
            && WaitCount.beside(decision, receiver, approval, this::hasName) > 1);
  }

  /** An earlier run of a child workflow can have had the same business key or labels. */
  private boolean mayMeanAnotherInstance(OpenWait approval) {
    if (address == Address.ID) {
      return false;
    }
    if (approval.work().where() != null) {
      return fittingElsewhere().findAny().isPresent();
    }
    InstanceState outermost = Lineage.of(receiver, decision.instances::get).outermost();
    return isByReusedKey()
        || othersWithKey().findAny().isPresent()
        || WaitCount.runs(decision, outermost, receiver.header.plan.workflow) > 1;
  }

  /**
   * Returns why a client cannot answer a {@code signal(…)} with roles by this key, or null. Such a
   * wait also takes buffered answers, so it need not be open.
   */
  Outcome.@Nullable Rejection refusalByReusedKey() {
    if (!isByReusedKey() || !WaitCount.remains(decision, receiver, this::takesLateAnswers)) {
      return null;
    }
    Outcome.Rejection refusal =
        new SignalAdmission(receiver, state).refusal(signal, decision.context().language());
    return refusal == null ? ambiguous() : refusal;
  }

  private boolean takesLateAnswers(PlanNode.Wait wait) {
    return hasName(wait)
        && wait.rule().isApproval()
        && !wait.rule().exact()
        && wait.where() == null;
  }

  /** Without the upgrade mark, the graph form takes such an answer. */
  private boolean isByReusedKey() {
    return address == Address.KEY
        && receiver.header.plan.hasSafeDefaults()
        && !DeclaredKey.isOnce(receiver.header.plan);
  }

  private Stream<OpenWait> fittingElsewhere() {
    return othersWithKey().flatMap(it -> fitting(it).stream());
  }

  private Stream<InstanceState> othersWithKey() {
    String key = receiver.header.start.key();
    if (address != Address.KEY || key == null) {
      return Stream.empty();
    }
    return state.keys.first(receiver.header.plan.workflow, key, RuleSignals.CANDIDATES_MAX).stream()
        .filter(it -> !it.id().equals(receiver.header.id()))
        .map(it -> Objects.requireNonNull(state.instances.get(it.id())));
  }

  /** Returns why a signal that no wait takes must not be buffered, or null. */
  Outcome.@Nullable Rejection refusalAsAnswer(SignalAdmission admission) {
    if (!hasApproval()) {
      return null;
    }
    if (isAwaited()) {
      return ambiguous();
    }
    List<AnswerRule> buffering = admission.buffering(signal, decision.context().language());
    if (WaitCount.remains(decision, receiver, it -> hasName(it) && buffering.contains(it.rule()))) {
      return null;
    }
    List<OpenWait> open = awaiting(receiver).filter(OpenWait::isExact).toList();
    if (open.isEmpty()) {
      return conflict(
          "answers an approval that is not open: it has not begun, or has ended. The signal was not"
              + " stored");
    }
    return refusal(
        open.stream()
            .filter(it -> it.meetsWhere(decision, signal))
            .findFirst()
            .orElse(open.getFirst()));
  }

  private boolean hasApproval() {
    return WaitCount.of(decision, receiver, it -> it.rule().exact() && hasName(it)) > 0;
  }

  private boolean hasName(PlanNode.Wait wait) {
    return wait.signals().contains(signal.name());
  }

  private Outcome.Rejection ambiguous() {
    return conflict(
        "could answer more than one wait"
            + (isByReusedKey() ? ", also one of an earlier instance with this business key" : "")
            + "; set 'step' to the wait_id that the list of approvals"
            + " gives, or give the approval a 'where' that fits only its own answer");
  }

  /** Returns the wait that a signal names if it takes the signal. Otherwise rejects the command. */
  @Nullable OpenWait named(String step) {
    OpenWait wait =
        OpenWait.in(decision, receiver).stream()
            .filter(it -> it.isNamed(receiver.header.id(), step) && isTimely(it))
            .findFirst()
            .orElse(null);
    if (wait != null && wait.fits(decision, signal)) {
      if (wait.isExact() && wait.step().equals(step) && mayMeanAnotherInstance(wait)) {
        decision.answer(ambiguous());
        return null;
      }
      return wait;
    }
    String closed =
        Senders.signal(Lineage.of(receiver, decision.instances::get), signal.requester());
    if (closed != null) {
      decision.reject(
          Outcome.Reason.ROLE_MISSING, SignalAdmission.subject(receiver, signal) + closed);
    } else {
      decision.answer(wait == null ? notOpen(step) : refusal(wait));
    }
    return null;
  }

  private Outcome.Rejection notOpen(String step) {
    return conflict(
        "names '"
            + Failures.shortened(step, STEP_CHARS_MAX)
            + "', which is no open wait of instance "
            + receiver.header.id()
            + ". The signal was not stored; look at the open waits again. "
            + (WaitIds.isId(step)
                ? "The wait with this id has ended, or belongs to another instance"
                : "A wait in a loop or child needs its wait_id"));
  }

  private Outcome.Rejection refusal(OpenWait wait) {
    if (!wait.awaits(signal)) {
      return conflict("names '" + wait.step() + "', which waits for the " + wait.work().awaited());
    }
    Outcome.Rejection refusal = wait.refusal(decision, signal);
    return refusal != null
        ? refusal
        : conflict("does not meet 'where' of '" + wait.step() + "'. The signal was not stored");
  }

  private Outcome.Rejection conflict(String why) {
    return new Outcome.Rejection(
        Outcome.Reason.NOT_POSSIBLE, SignalAdmission.subject(receiver, signal) + why);
  }
}
