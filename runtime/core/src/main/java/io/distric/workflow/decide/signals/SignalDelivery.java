package io.distric.workflow.decide.signals;

import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.flow.SignalWork;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.decide.guards.Senders;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives signals to the steps that wait for them. A signal to an instance reaches the steps of all
 * its nested instances too. Each signal is used once: by the step that waits for it, or else by the
 * next step that begins to wait for it.
 */
public final class SignalDelivery {

  /**
   * A step that waits for a signal.
   *
   * @param ordinal ordinal of the step
   * @param since engine time at which it began to wait
   */
  private record Waiting(InstanceState instance, int ordinal, long since) {}

  private SignalDelivery() {}

  /**
   * Gives a signal of any origin to an instance. If the instance does not accept it, rejects the
   * command and changes nothing.
   */
  public static void deliver(
      EngineState state, Decision decision, InstanceState receiver, Signal signal) {
    Waiting waiting = find(decision, receiver, signal);
    if (waiting != null) {
      InstanceDraft instance = decision.draft(waiting.instance());
      decision.processes(waiting.ordinal());
      complete(state, instance, waiting.ordinal(), signal);
      return;
    }
    Outcome.Rejection refusal =
        new SignalAdmission(receiver, state).refusal(signal, decision.context().language());
    if (refusal != null) {
      decision.answer(refusal);
    } else if (hasRoom(state, receiver, signal)) {
      decision.draft(receiver).keep(signal);
    } else {
      decision.reject(Outcome.Reason.OVERLOADED, noRoom(receiver));
    }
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

  static String noRoom(InstanceState receiver) {
    return "instance '"
        + receiver.header.id()
        + "' already keeps "
        + receiver.signals.size()
        + Signal.NO_ROOM;
  }

  /** Gives a step the first signal that has arrived at its instance or at an outer one. */
  public static void takeKept(EngineState state, InstanceDraft instance, int ordinal) {
    Decision decision = instance.decision();
    decision.processes(ordinal);
    if (instance.ended(ordinal)) {
      return;
    }
    InstanceState waiting = Objects.requireNonNull(instance.before());
    for (InstanceState holder : Lineage.of(waiting, state.instances::get).instances()) {
      for (Signal signal : holder.signals) {
        if (takes(decision, waiting, ordinal, signal)) {
          decision.draftOnce(holder).use(signal);
          SignalSuccession.arrived(state, decision, holder, signal);
          complete(state, instance, ordinal, signal);
          return;
        }
      }
    }
  }

  /** Returns whether a step in an instance or in its nested ones would take a signal at once. */
  static boolean isAwaited(Decision decision, InstanceState instance, Signal signal) {
    return find(decision, instance, signal) != null;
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
    SignalWork.taken(instance, ordinal, signal);
    String name = instance.has(EngineFeature.SIGNAL_CHOICE) ? signal.name() : "";
    instance.step(ordinal).takeSignal(signal.sender(), name);
    Flow.completed(instance, ordinal, signal.payload());
  }

  /** Finds the step that has waited longest for a signal, in an instance and its nested ones. */
  private static @Nullable Waiting find(Decision decision, InstanceState instance, Signal signal) {
    List<Waiting> found = new ArrayList<>();
    addWaiting(decision, instance, signal, found);
    return found.stream().min(Comparator.comparingLong(Waiting::since)).orElse(null);
  }

  private static void addWaiting(
      Decision decision, InstanceState instance, Signal signal, List<Waiting> found) {
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks[node.ordinal()];
      if (task == null) {
        continue;
      }
      if (task.stage() == TaskState.Stage.PAUSED
          && takes(decision, instance, node.ordinal(), signal)) {
        found.add(new Waiting(instance, node.ordinal(), task.startedAt()));
      }
      if (task.stage() == TaskState.Stage.NESTED && task.runs() != null) {
        task.runs().open().stream()
            .flatMap(id -> Stream.ofNullable(decision.instances.get(id)))
            .forEach(nested -> addWaiting(decision, nested, signal, found));
      }
    }
  }

  /** Returns whether a waiting step takes a signal. */
  private static boolean takes(
      Decision decision, InstanceState instance, int ordinal, Signal signal) {
    return instance.header.plan.node(ordinal).work() instanceof PlanNode.Wait wait
        && wait.signals().contains(signal.name())
        && mayAnswer(Lineage.of(instance, decision.instances::get), ordinal, wait, signal)
        && wait.rule().violations(signal.payload(), decision.context().language()).isEmpty()
        && (wait.where() == null
            || meets(
                Decision.trial(decision.context(), decision.instances).view(instance),
                ordinal,
                signal,
                wait.where()));
  }

  private static boolean mayAnswer(
      Lineage lineage, int ordinal, PlanNode.Wait wait, Signal signal) {
    Requester sender = signal.requester();
    return Senders.signal(lineage, sender) == null
        && Senders.answer(lineage.outermost(), wait.rule(), lineage.place(ordinal), sender) == null;
  }

  /** Evaluates a condition in a copy of the instance, as if the signal had completed the step. */
  private static boolean meets(
      InstanceDraft copy, int ordinal, Signal signal, CompiledExpression where) {
    copy.step(ordinal).takeSignal(signal.sender(), signal.name());
    copy.step(ordinal).complete(signal.payload());
    return copy.scope().isTrue(where);
  }
}
