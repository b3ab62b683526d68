package io.distric.workflow.decide.signals;

import io.distric.cause.Cause;
import io.distric.cause.ReleasedTexts;
import io.distric.command.Requester;
import io.distric.dsl.match.Violation;
import io.distric.workflow.decide.draft.Definitions;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.decide.guards.Senders;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.AnswerRule;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an instance keeps a signal for a later step. It looks at all waits that the
 * instance can reach, also in loops and child workflows.
 */
public final class SignalAdmission {

  private final InstanceState receiver;
  private final EngineState state;
  private final List<Reachable> waits = new ArrayList<>();

  /** The plans of the child workflows. */
  private final Map<String, WorkflowPlan> children = new TreeMap<>();

  /** For each workflow: the child workflows that its steps run. */
  private final Map<String, Set<String>> calls = new TreeMap<>();

  /** A wait, and the plan that contains it. */
  private record Reachable(WorkflowPlan plan, int ordinal, PlanNode.Wait work) {

    AnswerRule rule() {
      return work.rule();
    }
  }

  SignalAdmission(InstanceState receiver, EngineState state) {
    this.receiver = receiver;
    this.state = state;
    addWaits(receiver.header.plan);
    Definitions definitions = state.definitions::get;
    definitions.allChildren(receiver.header.fields).forEach(it -> children.put(it.workflow, it));
    children.values().forEach(this::addWaits);
  }

  /** Returns why a signal has to wait for the audit log, or null if it does not. */
  public static @Nullable String auditBacklog(
      EngineState state, InstanceState receiver, Signal signal) {
    return PendingAuditEntry.isFull(state)
            && new SignalAdmission(receiver, state)
                .passed(signal).stream().anyMatch(AnswerRule::isApproval)
        ? PendingAuditEntry.ANSWERS_MAX
            + " answers are not in the audit log yet; send this one later"
        : null;
  }

  /**
   * Returns why the restart of an instance refuses a repeated signal, or null. Clients repeat their
   * requests by themselves, so the sender of an answer may not have seen the new instance.
   */
  public static Outcome.@Nullable Rejection refusalAfterRestart(
      EngineState state, InstanceState receiver, Signal signal) {
    return isAnswer(state, receiver, signal)
        ? new Outcome.Rejection(
            Outcome.Reason.NOT_POSSIBLE,
            String.format(
                Locale.ROOT,
                "%sthe signal '%s' was sent before a restart; check instance %s, and"
                    + " answer it with a new idempotency key or message id",
                ReleasedTexts.REPEATED_ANSWER,
                signal.name(),
                receiver.header.id()),
            Cause.REPEATED_ANSWER)
        : null;
  }

  /** Returns whether a signal has the name of an approval that an instance can reach. */
  public static boolean isAnswer(EngineState state, InstanceState receiver, Signal signal) {
    return new SignalAdmission(receiver, state)
        .named(signal).stream().anyMatch(it -> it.rule().isApproval());
  }

  /** Returns whether any wait has the name of a signal. */
  boolean awaits(Signal signal) {
    return !named(signal).isEmpty();
  }

  private Lineage lineage() {
    return Lineage.of(receiver, state.instances::get);
  }

  private void addWaits(WorkflowPlan plan) {
    for (PlanNode node : plan.nodes) {
      switch (node.work()) {
        case PlanNode.Wait wait -> waits.add(new Reachable(plan, node.ordinal(), wait));
        case PlanNode.WithBody step -> addWaits(step.body());
        case PlanNode.RunWorkflow child ->
            calls.computeIfAbsent(plan.workflow, _ -> new TreeSet<>()).add(child.workflow());
        case PlanNode.RunTask _,
            PlanNode.Choose _,
            PlanNode.Fail _,
            PlanNode.Finish _,
            PlanNode.Detach _ -> {}
      }
    }
  }

  /**
   * Returns why the workflow, or all waits with the name of a signal, refuse it; otherwise null.
   * Call it only for a signal that no step takes at once.
   */
  Outcome.@Nullable Rejection refusal(Signal signal, WorkflowLanguage language) {
    Requester sender = signal.requester();
    String subject = subject(receiver, signal);
    String closed = Senders.signal(lineage(), sender);
    if (closed != null) {
      return new Outcome.Rejection(Outcome.Reason.ROLE_MISSING, subject + closed);
    }
    List<Reachable> named = named(signal);
    List<Reachable> open = named.stream().filter(wait -> refusal(wait, sender) == null).toList();
    if (named.isEmpty()
        || open.stream()
            .anyMatch(
                it -> it.rule().violations(signal.name(), signal.payload(), language).isEmpty())) {
      return null;
    }
    if (!open.isEmpty()) {
      return badPayload(
          receiver,
          signal,
          open.getFirst().rule().violations(signal.name(), signal.payload(), language));
    }
    return new Outcome.Rejection(Outcome.Reason.ROLE_MISSING, subject + reason(named, sender));
  }

  /** Returns the rules of the waits with {@code signal(…)} that accept the sender and payload. */
  List<AnswerRule> buffering(Signal signal, WorkflowLanguage language) {
    return named(signal).stream()
        .filter(it -> !it.rule().exact() && refusal(it, signal.requester()) == null)
        .map(Reachable::rule)
        .filter(it -> it.violations(signal.name(), signal.payload(), language).isEmpty())
        .toList();
  }

  /** Returns the beginning of a refusal. */
  static String subject(InstanceState receiver, Signal signal) {
    return "the signal '"
        + signal.name()
        + "' to workflow '"
        + receiver.header.plan.workflow
        + "' ";
  }

  static Outcome.Rejection badPayload(
      InstanceState receiver, Signal signal, List<Violation> violations) {
    return new Outcome.Rejection(
        Outcome.Reason.BAD_PAYLOAD,
        subject(receiver, signal) + "does not have the declared payload: " + text(violations));
  }

  /** Prefers the reason of a wait whose roles the sender has, because it is less obvious. */
  private String reason(List<Reachable> refusing, Requester sender) {
    List<String> roles =
        refusing.stream().flatMap(it -> it.rule().roles().stream()).distinct().toList();
    return Objects.requireNonNull(
        refusing.stream()
            .filter(it -> it.rule().roles().isEmpty() || Senders.hasRole(it.rule().roles(), sender))
            .findFirst()
            .map(it -> refusal(it, sender))
            .orElseGet(() -> Senders.lacks(roles, sender)));
  }

  private @Nullable String refusal(Reachable wait, Requester sender) {
    String closed = closed(wait.plan.workflow, sender, new TreeSet<>());
    return closed != null
        ? closed
        : Senders.answer(lineage().outermost(), wait.rule(), place(wait), sender);
  }

  /** After a retry, a sender may answer the same wait again. */
  @SuppressWarnings("ReferenceEquality") // a plan has no value
  private String place(Reachable wait) {
    TaskState task = wait.plan == receiver.header.plan ? receiver.tasks.get(wait.ordinal) : null;
    return task != null && task.stage() == TaskState.Stage.PAUSED
        ? lineage().place(wait.ordinal)
        : "";
  }

  /** Returns why {@code allow.signal} closes each way from the receiver to a child, or null. */
  private @Nullable String closed(String workflow, Requester sender, Set<String> visited) {
    WorkflowPlan plan = children.get(workflow);
    if (plan == null || workflow.equals(receiver.header.plan.workflow)) {
      return null;
    }
    String reason = Senders.signal(plan, sender);
    if (reason != null) {
      return reason;
    }
    for (Map.Entry<String, Set<String>> parent : calls.entrySet()) {
      if (parent.getValue().contains(workflow) && visited.add(parent.getKey())) {
        reason = closed(parent.getKey(), sender, visited);
        if (reason == null) {
          return null;
        }
      }
    }
    return reason;
  }

  private static String text(List<Violation> violations) {
    return violations.stream()
        .map(it -> (it.pointer().isEmpty() ? "the payload" : it.pointer()) + " " + it.reason())
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns the kept signals that count towards the same limits as a new one: those whose senders
   * may answer the same guarded waits. So other senders cannot use up the room for an answer.
   */
  List<Signal> competitors(Signal signal) {
    if (waits.stream().noneMatch(SignalAdmission::isGuarded)) {
      return receiver.signals;
    }
    List<AnswerRule> passed = passed(signal);
    return receiver.signals.stream().filter(kept -> passed(kept).equals(passed)).toList();
  }

  /** Returns the rules of the guarded waits that the sender of a signal passes. */
  List<AnswerRule> passed(Signal signal) {
    return named(signal).stream()
        .filter(wait -> isGuarded(wait) && refusal(wait, signal.requester()) == null)
        .map(Reachable::rule)
        .toList();
  }

  private static boolean isGuarded(Reachable wait) {
    return wait.rule().isApproval() || wait.plan.source.allow().signal().isPresent();
  }

  private List<Reachable> named(Signal signal) {
    return waits.stream().filter(wait -> wait.work.signals().contains(signal.name())).toList();
  }
}
