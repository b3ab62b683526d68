package io.distric.workflow.decide.signals;

import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.guards.Senders;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.Signal;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the wait that a signal completes.
 *
 * @param sentAt engine time at which the signal was accepted
 */
record WaitChoice(Decision decision, InstanceState receiver, Signal signal, long sentAt) {

  private static final int STEP_CHARS_MAX = 130;

  /** Returns the step that has waited longest among those that take the signal, or null. */
  @Nullable OpenWait oldest() {
    List<OpenWait> fitting = awaiting().stream().filter(it -> it.fits(decision, signal)).toList();
    return fitting.stream()
        .filter(it -> !it.isExact() || (fitting.size() == 1 && isOnlyMeaning(it)))
        .min(Comparator.comparingLong(it -> it.task().startedAt()))
        .orElse(null);
  }

  private List<OpenWait> awaiting() {
    return OpenWait.in(decision, receiver).stream()
        .filter(it -> it.awaits(signal) && !it.isEarly(decision, sentAt))
        .toList();
  }

  private boolean isOnlyMeaning(OpenWait approval) {
    return approval.work().where() != null
        || WaitCount.of(decision, receiver, it -> it.signals().contains(signal.name())) == 1;
  }

  /** Returns why a signal that no wait takes must not be buffered, or null. */
  Outcome.@Nullable Rejection refusalAsAnswer(SignalAdmission admission) {
    if (!hasWait(true)) {
      return null;
    }
    List<OpenWait> open = awaiting().stream().filter(OpenWait::isExact).toList();
    if (open.stream().anyMatch(it -> it.fits(decision, signal))) {
      return conflict(
          "could answer more than one wait; set 'step' to the wait_id that the list of approvals"
              + " gives, or give the approval a 'where' that fits only its own answer");
    }
    if (hasWait(false) && admission.fitsBufferingWait(signal, decision.context().language())) {
      return null;
    }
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

  private boolean hasWait(boolean exact) {
    return WaitCount.of(
            decision,
            receiver,
            it -> it.rule().exact() == exact && it.signals().contains(signal.name()))
        > 0;
  }

  /** Returns the wait that a signal names if it takes the signal. Otherwise rejects the command. */
  @Nullable OpenWait named(String step) {
    OpenWait wait =
        OpenWait.in(decision, receiver).stream()
            .filter(it -> it.isNamed(receiver.header.id(), step) && !it.isEarly(decision, sentAt))
            .findFirst()
            .orElse(null);
    if (wait != null && wait.fits(decision, signal)) {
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
            + ". The signal was not stored; look at the open waits again. A wait in a loop or child"
            + " needs its wait_id");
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
