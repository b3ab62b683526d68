package io.distric.workflow.decide.signals;

import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Waits;
import io.distric.workflow.decide.guards.Senders;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.WaitIds;
import io.distric.workflow.state.steps.RetriedWaits;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.TaskState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A step that waits for a signal. */
record OpenWait(InstanceState instance, int ordinal, PlanNode.Wait work, TaskState task) {

  /** Returns the open waits of an instance and of its nested ones, in the order of the steps. */
  static List<OpenWait> in(Decision decision, InstanceState instance) {
    List<OpenWait> found = new ArrayList<>();
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (task == null) {
        continue;
      }
      if (task.stage() == TaskState.Stage.PAUSED
          && node.work() instanceof PlanNode.Wait wait
          && !wait.signals().isEmpty()) {
        found.add(new OpenWait(instance, node.ordinal(), wait, task));
      }
      if (task.stage() == TaskState.Stage.NESTED && task.runs() != null) {
        task.runs().open().stream()
            .flatMap(id -> Stream.ofNullable(decision.instances.get(id)))
            .forEach(nested -> found.addAll(in(decision, nested)));
      }
    }
    return found;
  }

  String step() {
    return instance.header.plan.node(ordinal).id();
  }

  /** Returns whether the field {@code step} of a signal to an instance names this wait. */
  boolean isNamed(UUID receiver, String step) {
    return (instance.header.id().equals(receiver) && step().equals(step))
        || WaitIds.of(instance, ordinal).equals(step);
  }

  boolean isExact() {
    return work.rule().exact();
  }

  /**
   * Returns whether an answer is early. Nobody can have seen an approval that the current log entry
   * has opened. This also covers kept signals, which an instance gets when it opens.
   */
  boolean isEarly(Decision decision, long sentAt) {
    return isExact()
        && (task.startedAt() > sentAt
            || task.opening() == WaitIds.opening(decision.context().index()));
  }

  /** Returns the time after which a signal that has arrived by now is too late. */
  Instant lastArrival(Decision decision) {
    // An end in the future is not after until, whose evaluation can parse the whole input.
    return work.until() == null || task.mark() > decision.now() || RetriedWaits.isMarked(task)
        ? Instant.MAX
        : Waits.lastArrival(decision.view(instance), work);
  }

  boolean awaits(Signal signal) {
    return work.signals().contains(signal.name());
  }

  /** Returns whether the name, the sender and the payload of a signal fit. */
  boolean fits(Decision decision, Signal signal) {
    return awaits(signal) && refusal(decision, signal) == null && meetsWhere(decision, signal);
  }

  /** Returns why the wait refuses the sender or the form of the payload, or null. */
  Outcome.@Nullable Rejection refusal(Decision decision, Signal signal) {
    Lineage lineage = Lineage.of(instance, decision.instances::get);
    String lack = Senders.answer(lineage, ordinal, work.rule(), signal.requester());
    if (lack != null) {
      return new Outcome.Rejection(
          Outcome.Reason.ROLE_MISSING, SignalAdmission.subject(instance, signal) + lack);
    }
    var violations =
        work.rule().violations(signal.name(), signal.payload(), decision.context().language());
    return violations.isEmpty() ? null : SignalAdmission.badPayload(instance, signal, violations);
  }

  /** Evaluates the condition in a copy of the instance, as if the signal had completed the step. */
  boolean meetsWhere(Decision decision, Signal signal) {
    if (work.where() == null) {
      return true;
    }
    InstanceDraft copy = Decision.trial(decision.context(), decision.instances).view(instance);
    copy.step(ordinal).takeSignal(signal.sender(), signal.name());
    copy.step(ordinal).complete(signal.payload());
    return copy.scope().isTrue(work.where());
  }
}
