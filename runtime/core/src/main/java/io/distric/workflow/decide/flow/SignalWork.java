package io.distric.workflow.decide.flow;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.SignalFate;
import io.distric.workflow.state.SignalProgress;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.messages.DedupWindow;
import io.distric.workflow.state.messages.SignalReply;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.TakenSignals;
import io.distric.workflow.state.steps.TakenSignals.Step;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tracks whether the work that a signal causes has been done. A sender can wait for the {@code
 * state} of an instance after its signal; that state is ready when the next wait begins.
 *
 * <p>So a signal is in the {@link TakenSignals} from the end of its wait until a later wait begins.
 * A wait in a parallel branch does not count, because the state may still lack the effect of the
 * signal. In a round with a {@code reply}, only the end of the round counts.
 */
public final class SignalWork {

  private SignalWork() {}

  /** Notes that a wait has taken a signal. */
  public static void taken(InstanceDraft instance, int ordinal, Signal signal) {
    if (signal.id() == Signal.NO_ID || !isInsideState(instance)) {
      return;
    }
    List<InstanceState> chain = fromOutermost(instance.decision(), instance.toState());
    for (int depth = 0; depth < chain.size(); depth++) {
      if (chain.get(depth).header.plan.state != null) {
        List<Step> path = path(chain.subList(depth, chain.size()), ordinal);
        InstanceDraft holder = instance.decision().draftOnce(chain.get(depth));
        TakenSignals.Taken taken = new TakenSignals.Taken(signal.id(), path);
        holder.keep(holder.attempts().with(holder.attempts().taken().with(taken)));
      }
    }
  }

  /** Plans {@link #waitBegan}, which comes before the wait takes a held signal. */
  static void waitBegins(InstanceDraft instance, int ordinal) {
    if (instance.has(EngineFeature.SHOWN_STATE) && isInsideState(instance)) {
      instance.follow(new FollowUp.WaitBegan(instance.id(), ordinal));
    }
  }

  /** Ends the signals whose waits come before a wait that has begun. */
  public static void waitBegan(Decision decision, InstanceState instance, int ordinal) {
    List<InstanceState> chain = fromOutermost(decision, instance);
    for (int depth = 0; depth < chain.size(); depth++) {
      List<InstanceState> inside = chain.subList(depth, chain.size());
      InstanceState holder = inside.getFirst();
      TakenSignals before = holder.attempts.taken();
      if (before.isEmpty()) {
        continue;
      }
      List<Step> path = path(inside, ordinal);
      boolean advises = decision.has(EngineFeature.SIGNAL_ADVICE);
      // A kept signal of a rule can have ended the wait before this follow-up.
      TakenSignals.Taken own = advises && hasEnded(instance, ordinal) ? before.lastAt(path) : null;
      // A wait that begins again has lost its earlier signal.
      TakenSignals rest =
          before
              .interrupted(it -> advises && !it.equals(own) && it.path().equals(path))
              .used(
                  it ->
                      !it.equals(own)
                          && follows(inside, path, it.path())
                          && !SignalProgress.awaitsReply(holder, it, decision.instances));
      if (!rest.equals(before)) {
        decision.draft(holder).keep(holder.attempts.with(rest));
      }
    }
  }

  /** Ends the signals that a round has taken, and stores its reply for each of them. */
  public static void replied(
      Decision decision, InstanceState outer, FollowUp.Reply round, DedupWindow dedup) {
    List<InstanceState> chain = fromOutermost(decision, outer);
    for (int depth = 0; depth < chain.size(); depth++) {
      InstanceState holder = chain.get(depth);
      List<Step> way = way(chain.subList(depth, chain.size()));
      way.add(new Step(outer.header.plan.node(round.ordinal()).id(), round.number()));
      TakenSignals taken = holder.attempts.taken();
      List<TakenSignals.Taken> own = taken.all().stream().filter(it -> isInside(way, it)).toList();
      if (own.isEmpty()) {
        continue;
      }
      List<UUID> instances =
          Stream.of(holder.header.id(), outer.header.workflowInstance()).distinct().toList();
      int firstWithCopy = own.size() - round.reply().copiesMax();
      for (int i = 0; i < own.size(); i++) {
        SignalReply reply = i < firstWithCopy ? SignalReply.TOO_MANY_COPIES : round.reply();
        decision.change(dedup, reply.toRecord(instances, own.get(i).id(), decision.now()));
      }
      decision.draft(holder).keep(holder.attempts.with(taken.used(it -> isInside(way, it))));
    }
  }

  private static boolean isInside(List<Step> way, TakenSignals.Taken signal) {
    return signal.path().size() > way.size() && signal.path().subList(0, way.size()).equals(way);
  }

  private static boolean hasEnded(InstanceState instance, int ordinal) {
    TaskState task = instance.tasks.get(ordinal);
    return task != null && task.stage().ended();
  }

  /** Notes an optional step that has failed, for the signals whose waits it follows or contains. */
  static void failed(InstanceDraft instance, int ordinal) {
    if (!instance.has(EngineFeature.SIGNAL_ADVICE) || !isInsideState(instance)) {
      return;
    }
    List<InstanceState> chain = fromOutermost(instance.decision(), instance.toState());
    for (int depth = 0; depth < chain.size(); depth++) {
      List<InstanceState> inside = chain.subList(depth, chain.size());
      List<Step> path = path(inside, ordinal);
      Predicate<TakenSignals.Taken> before =
          it -> it.isOpen() && (contains(path, it.path()) || follows(inside, path, it.path()));
      if (inside.getFirst().attempts.taken().all().stream().anyMatch(before)) {
        InstanceDraft holder = instance.decision().draftOnce(inside.getFirst());
        holder.keep(
            holder
                .attempts()
                .with(holder.attempts().taken().withFailed(name(inside, path), before)));
      }
    }
  }

  private static boolean contains(List<Step> step, List<Step> wait) {
    int last = step.size() - 1;
    return wait.size() > last
        && wait.subList(0, last).equals(step.subList(0, last))
        && wait.get(last).id().equals(step.get(last).id());
  }

  /** Returns the id of a step, after those of the child steps around it: {@code payout.send}. */
  private static String name(List<InstanceState> chain, List<Step> path) {
    return IntStream.range(0, path.size())
        .filter(i -> i == path.size() - 1 || chain.get(i + 1).header.plan.body == null)
        .mapToObj(i -> path.get(i).id())
        .collect(Collectors.joining("."));
  }

  /**
   * Marks the signals that a retry loses, so that they do not count as used.
   *
   * @param reset the state from which the retry continues
   * @param anew the steps that run again although they may have finished
   */
  public static InstanceState retried(
      Decision decision, InstanceState failed, InstanceState reset, BitSet anew) {
    WorkflowPlan plan = reset.header.plan;
    if (!decision.has(EngineFeature.SIGNAL_ADVICE) || plan.state == null) {
      return reset;
    }
    TakenSignals taken =
        reset
            .attempts
            .taken()
            .interrupted(it -> !SignalFate.keepsWait(reset, it))
            .withoutFailed(
                name -> {
                  PlanNode step = plan.named(name.split("\\.", 2)[0]);
                  return step != null && anew.get(step.ordinal());
                });
    for (Signal signal : failed.signals) {
      if (signal.id() != Signal.NO_ID && !reset.signals.contains(signal)) {
        taken = taken.with(TakenSignals.Taken.dropped(signal.id()));
      }
    }
    return reset.with(reset.attempts.with(taken));
  }

  /**
   * Marks the signals whose work is lost because an instance is about to be stopped. Its workflow
   * can still complete or begin a later wait, and that must not make them count as used.
   *
   * @param finish the step that is or contains the {@code finish} that stops it; else -1
   * @param undoes whether the stop undoes its tasks
   */
  public static void stops(InstanceDraft instance, int finish, boolean undoes) {
    if (Causes.isStopping(instance) || !isInsideState(instance)) {
      return;
    }
    boolean losesAll = undoes || instance.error() != null;
    if (losesAll || !CutRounds.canStillCount(instance)) {
      interrupt(instance, step -> losesAll || losesWork(instance, step, finish));
    }
  }

  /** Marks all signals on which a stopped instance has worked. */
  public static void losesAll(InstanceDraft instance) {
    interrupt(instance, _ -> true);
  }

  /** Marks the signals that the given steps, or waits inside them, have taken. */
  private static void interrupt(InstanceDraft instance, Predicate<String> steps) {
    List<InstanceState> chain = fromOutermost(instance.decision(), instance.toState());
    for (int depth = 0; depth < chain.size(); depth++) {
      List<Step> way = way(chain.subList(depth, chain.size()));
      Predicate<TakenSignals.Taken> lost =
          it -> isInside(way, it) && steps.test(it.path().get(way.size()).id());
      if (chain.get(depth).attempts.taken().all().stream().anyMatch(lost)) {
        InstanceDraft holder = instance.decision().draftOnce(chain.get(depth));
        holder.keep(holder.attempts().with(holder.attempts().taken().interrupted(lost)));
      }
    }
  }

  /**
   * Returns whether a stop cuts off the work after a step. If the step is still open, its nested
   * instances decide. A {@code finish} after the step is an outcome of the signal, and no loss.
   */
  private static boolean losesWork(InstanceDraft instance, String id, int finish) {
    PlanNode step = instance.plan().named(id);
    if (step == null || !instance.ended(step.ordinal())) {
      return false;
    }
    BitSet followers = instance.plan().followers(step.ordinal());
    return (finish < 0 || !followers.get(finish))
        && followers.stream()
            .anyMatch(it -> instance.node(it).part() == PlanNode.Part.MAIN && !instance.ended(it));
  }

  private static boolean isInsideState(InstanceDraft instance) {
    boolean found = instance.plan().state != null;
    Nesting nesting = instance.header().nesting;
    while (!found && nesting != null) {
      InstanceState outer = instance.decision().instances.get(nesting.outer());
      found = outer != null && outer.header.plan.state != null;
      nesting = outer == null ? null : outer.header.nesting;
    }
    return found;
  }

  private static List<InstanceState> fromOutermost(Decision decision, InstanceState instance) {
    return Lineage.of(instance, decision.instances::get).instances().reversed();
  }

  /** Returns the steps from the first instance of a chain to a wait in its last one. */
  private static List<Step> path(List<InstanceState> chain, int wait) {
    List<Step> path = way(chain);
    path.add(new Step(chain.getLast().header.plan.node(wait).id(), 0));
    return List.copyOf(path);
  }

  /** Returns the steps from the first instance of a chain to its last one. */
  private static List<Step> way(List<InstanceState> chain) {
    List<Step> path = new ArrayList<>();
    for (int i = 1; i < chain.size(); i++) {
      Nesting nesting = Objects.requireNonNull(chain.get(i).header.nesting);
      PlanNode node = chain.get(i - 1).header.plan.node(nesting.ordinal());
      path.add(new Step(node.id(), nesting.number()));
    }
    return path;
  }

  /** Compares two paths at the first step in which they differ. */
  private static boolean follows(List<InstanceState> chain, List<Step> later, List<Step> earlier) {
    for (int i = 0; i < Math.min(later.size(), earlier.size()); i++) {
      if (later.get(i).equals(earlier.get(i))) {
        continue;
      }
      WorkflowPlan plan = chain.get(i).header.plan;
      PlanNode first = plan.named(earlier.get(i).id());
      PlanNode second = Objects.requireNonNull(plan.named(later.get(i).id()));
      if (first == null) {
        // A move has removed the step.
        return true;
      }
      return first.ordinal() == second.ordinal()
          ? !(first.work() instanceof PlanNode.Foreach loop && loop.parallel() > 1)
          : plan.followers(first.ordinal()).get(second.ordinal());
    }
    return true;
  }
}
