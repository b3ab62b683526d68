package io.distric.workflow.decide.guards;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.command.SenderRoles;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.guards.Protections.Loss;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a sender may start, move, retry or cancel an instance. An operation that weakens
 * or skips an approval counts as an answer to it, so its sender needs the roles for that answer.
 *
 * <p>Each transport, rule and bulk operation ends in a command whose processor asks this class. The
 * server checks the roles of its routes before.
 */
public final class Guards {

  private final EntryContext context;

  public Guards(EntryContext context) {
    this.context = context;
  }

  /**
   * Decides about a start. Rules and planned times of schedules may start each workflow. A retry
   * repeats a start that was allowed, with the same input, but its version must keep the guards.
   */
  public Verdict start(InstanceHeader header, Command.AcceptMessage message, Command.Run run) {
    Verdict allowed = new Verdict(null, ApprovalHistory.NONE);
    String retriedBy = run.fields().text(Field.RETRIED_BY);
    if (!context.has(EngineFeature.GUARDS)) {
      return allowed;
    }
    if (retriedBy != null) {
      byte[] stored = run.fields().bytes(Field.PROTECTIONS);
      List<Protection> earlier = stored == null ? List.of() : Protection.of(stored);
      Protections current = protections(header);
      List<Loss> lost = new ArrayList<>(current.weakened(earlier));
      lost.addAll(Restarts.affected(context, header, run, current));
      Requester sender = new Requester(retriedBy, SenderRoles.of(message.fields()));
      String subject = "the instance cannot be retried: a new start";
      // The sender of a changed input is a starter only from now on.
      return avoid(
          header.with(header.deadline, run.fields()), ApprovalHistory.NONE, lost, sender, subject);
    }
    boolean direct = run.ruleId().isEmpty() || message.fields().text(Field.MANUAL_RUN) != null;
    List<String> roles = direct ? header.plan.source.allow().start().orElse(null) : null;
    String lack =
        roles == null
            ? null
            : Senders.lacks(
                roles, new Requester(message.client(), SenderRoles.of(message.fields())));
    if (lack != null) {
      String other =
          roles != null && roles.isEmpty() ? "; send a message for one of its rules" : "";
      return new Verdict(
          String.format(
              Locale.ROOT,
              "a direct start of workflow '%s' %s%s",
              header.plan.workflow,
              lack,
              other),
          ApprovalHistory.NONE);
    }
    if (Starter.isUnidentified(header.fields) && protections(header).hasSeparate()) {
      return new Verdict(
          String.format(
              Locale.ROOT,
              "workflow '%s' has a wait with 'separate', but client '%s' can have a second name;"
                  + " %s",
              header.plan.workflow,
              message.client(),
              Senders.CONFIGURE_CLAIM),
          ApprovalHistory.NONE);
    }
    return allowed;
  }

  /**
   * Returns whether a message may change the input of an instance that waits for its start. A
   * signal that the instance already holds could approve an input that its sender has not seen.
   */
  public boolean mayChangeInput(InstanceState pending) {
    return pending.signals.isEmpty() || protections(pending.header).ahead(pending).isEmpty();
  }

  /** Returns the fields of a new instance without those that only its start needs. */
  public static TaggedFields instanceFields(TaggedFields fields) {
    boolean unidentified =
        SenderRoles.of(fields).contains(SenderRoles.UNIDENTIFIED)
            && fields.text(Field.RETRIED_BY) == null;
    return fields
        .without(Field.ROLES)
        .without(Field.RETRIED_BY)
        .without(Field.PROTECTIONS)
        .with(Field.STARTER_UNIDENTIFIED, unidentified ? "" : null);
  }

  /** Adds the guards to the record of an instance whose retry is a new start. */
  public void noteEnd(InstanceDraft instance) {
    InstanceRecord ended = instance.finished();
    if (ended == null
        || instance.header().nesting != null
        || (ended.status() != Status.CANCELLED && ended.status() != Status.COMPENSATED)
        || !context.has(EngineFeature.GUARDS)) {
      return;
    }
    List<Protection> guards = protections(instance.header()).forNewStart(instance.toState());
    if (!guards.isEmpty()) {
      byte[] stored = Protection.toBytes(guards);
      instance.amendEnd(it -> it.with(it.fields().withBytes(Field.PROTECTIONS, stored)));
    }
  }

  /** Decides about a move. Guards that the instance has passed matter again for a later retry. */
  public Verdict move(InstanceState instance, InstanceHeader moved, Requester sender) {
    ApprovalHistory approvals = instance.attempts.approvals();
    if (!context.has(EngineFeature.GUARDS)) {
      return new Verdict(null, approvals);
    }
    Protections before = protections(instance.header);
    List<Protection> ahead = before.ahead(instance);
    Map<Boolean, List<Loss>> lost =
        before.weakenedBy(protections(moved)).stream()
            .collect(
                Collectors.partitioningBy(
                    it -> it.guard().step().isEmpty() || ahead.contains(it.guard())));
    approvals =
        withEarlierAnswers(instance, moved.plan, approvals)
            .withPassed(lost.getOrDefault(false, List.of()).stream().map(Loss::guard).toList());
    return avoid(
        instance.header, approvals, lost.getOrDefault(true, List.of()), sender, "that version");
  }

  /** Adds the answers to waits that get {@code separate} by a move. */
  private static ApprovalHistory withEarlierAnswers(
      InstanceState instance, WorkflowPlan plan, ApprovalHistory known) {
    ApprovalHistory all = known;
    for (PlanNode node : plan.nodes) {
      if (node.work() instanceof PlanNode.Wait wait && wait.rule().separate()) {
        PlanNode old = instance.header.plan.counterpart(node);
        TaskState task = old == null ? null : instance.tasks.get(old.ordinal());
        if (task != null && task.stage() == TaskState.Stage.COMPLETED && task.worker() != null) {
          all = all.with(task.worker().worker(), Protection.key(plan.workflow, node.id()));
        }
      }
    }
    return all;
  }

  /**
   * Decides about the retry of a dead letter.
   *
   * @param anew the steps that run again although they may have finished
   */
  public Verdict retry(InstanceState failed, BitSet anew, Requester sender) {
    ApprovalHistory approvals = failed.attempts.approvals();
    if (anew.isEmpty() || !context.has(EngineFeature.GUARDS)) {
      return new Verdict(null, approvals);
    }
    Protections current = protections(failed.header);
    List<Loss> lost =
        Stream.concat(
                losses(current.skippable(failed, anew), "new results decide whether the wait runs"),
                current.weakened(approvals.weakened()).stream()
                    .flatMap(it -> repeated(it, failed.header.plan, anew, current)))
            .toList();
    return avoid(failed.header, approvals, lost, sender, "a retry from this step");
  }

  /** Returns the loss if a retry repeats a wait that a move has weakened, or its gates. */
  private Stream<Loss> repeated(Loss moved, WorkflowPlan plan, BitSet anew, Protections current) {
    Protection guard = moved.guard();
    String after = " after a move (" + moved.change() + ")";
    if (mayRepeat(plan, guard, anew)) {
      return Stream.of(new Loss(guard, "it repeats the wait" + after));
    }
    return context.has(EngineFeature.APPROVED_VALUES)
            && AnswerReaders.repeatsChanged(guard, plan, anew, current)
        ? Stream.of(new Loss(guard, "it repeats a step that reads the answer" + after))
        : Stream.empty();
  }

  /** Returns whether a retry can repeat a guarded step, which may be in a loop or a child. */
  private static boolean mayRepeat(WorkflowPlan plan, Protection guard, BitSet anew) {
    PlanNode node = plan.workflow.equals(guard.workflow()) ? plan.named(guard.step()) : null;
    return node == null || anew.get(node.ordinal());
  }

  /** Decides about a cancellation. After an optional step, the outer instance would go on. */
  public Verdict cancel(Lineage lineage, Requester sender) {
    InstanceState outermost = lineage.outermost();
    List<Loss> lost =
        context.has(EngineFeature.GUARDS) ? inOptionalStep(lineage.instances()) : List.of();
    return avoid(
        outermost.header,
        outermost.attempts.approvals(),
        lost,
        sender,
        "its step is optional, so a cancellation");
  }

  /** Returns whether a new instance with the same key may cancel one. It answers no approval. */
  public boolean mayReplace(Lineage lineage) {
    return cancel(lineage, Requester.UNKNOWN).refusal() == null;
  }

  /** The innermost optional step fails, and the steps around it can get other results. */
  private List<Loss> inOptionalStep(List<InstanceState> instances) {
    List<Loss> lost = new ArrayList<>();
    boolean goesOn = false;
    for (int i = 0; i + 1 < instances.size(); i++) {
      InstanceState nested = instances.get(i);
      InstanceState outer = instances.get(i + 1);
      PlanNode step =
          outer.header.plan.node(Objects.requireNonNull(nested.header.nesting).ordinal());
      if (!goesOn && step.optional()) {
        goesOn = true;
        // The cancellation of one element ends the whole loop.
        List<Protection> inside =
            nested.header.plan.body == null
                ? protections(instances, i).ahead(nested)
                : protections(instances, i + 1).inStep(step.ordinal());
        losses(inside, "the workflow goes on after '" + step.id() + "'").forEach(lost::add);
      }
      if (goesOn) {
        String change = "the wait depends on the result of '" + step.id() + "'";
        losses(protections(instances, i + 1).dependingOn(outer, step), change).forEach(lost::add);
      }
    }
    return lost;
  }

  private static Stream<Loss> losses(List<Protection> guards, String change) {
    return guards.stream().map(guard -> new Loss(guard, change));
  }

  /** Lets a sender weaken or skip guards if this sender could answer all their waits. */
  public static Verdict avoid(
      InstanceHeader outermost,
      ApprovalHistory approvals,
      List<Loss> lost,
      Requester sender,
      String subject) {
    ApprovalHistory after = approvals;
    for (Loss loss : lost) {
      Protection guard = loss.guard();
      Stream<List<String>> needs =
          Stream.concat(guard.needs().stream(), outermost.plan.source.allow().signal().stream());
      String lack = Senders.firstLack(needs, sender);
      for (String place : guard.separate()) {
        if (place.equals(Protection.STARTER)) {
          lack =
              lack == null && !guard.hasSeparate() ? Senders.ownRequest(outermost, sender) : lack;
          continue;
        }
        if (lack == null
            && after.answers().size() > approvals.answers().size()
            && after.answeredOutside(place).anyMatch(sender.name()::equals)) {
          lack =
              "is allowed to nobody, because one sender cannot answer several waits with"
                  + " 'separate'; start a new instance";
        }
        lack = lack == null ? Senders.notSeparate(outermost, after, place, sender) : lack;
        after = after.with(sender.name(), place);
      }
      if (lack != null) {
        return new Verdict(
            String.format(
                Locale.ROOT, "%s weakens or can skip %s. This %s", subject, loss.text(), lack),
            approvals);
      }
    }
    if (lost.isEmpty()) {
      return new Verdict(null, after);
    }
    String all = lost.stream().map(Loss::text).distinct().collect(Collectors.joining("; "));
    return new Verdict(null, after, new Verdict.Weakening(sender.name(), all), null);
  }

  public Protections protections(InstanceHeader header) {
    return new Protections(new GuardedSteps(header, List.of(), context));
  }

  /** Returns the guards of one instance of a lineage. */
  private Protections protections(List<InstanceState> instances, int position) {
    List<List<String>> around =
        new Lineage(instances.subList(position, instances.size())).signalRoles();
    return new Protections(new GuardedSteps(instances.get(position).header, around, context));
  }
}
