package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.command.Retry;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.Cooldowns;
import io.distric.workflow.state.DeepStack;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.Expiry;
import io.distric.workflow.state.InstanceIds;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.MoveEffect;
import io.distric.workflow.state.Outcome;
import io.distric.workflow.state.ReadyQueue;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.WorkerRef;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Processes one log entry: executes its commands, then assigns ready tasks to the worker slots that
 * it reserves. Used once, on the apply thread.
 */
public final class EntryProcessor {

  private final EngineState state;
  private final Entry entry;
  private final int partition;
  private final WorkflowLanguage language;
  private final EntryBudget budget;
  private final Growth growth;
  private final DecisionApplier applier;

  /** See {@link Decision#consequences}. */
  final List<MoveEffect> consequences = new ArrayList<>(0);

  private final AcceptMessageProcessor accept;
  private final FollowUps followUps;
  private final PauseProcessor pauses;
  private final ArrayDeque<FollowUp> pending = new ArrayDeque<>(0);

  private EntryContext context;
  private boolean processesFollowUps;

  /** Number of follow-ups that were processed. */
  private int followed;

  public EntryProcessor(
      int partition, WorkflowLanguage language, EngineState state, long index, Entry entry) {
    this.partition = partition;
    this.language = language;
    this.state = state;
    this.entry = entry;
    this.budget = new EntryBudget(state);
    this.growth = Growth.of(state, budget, pending);
    this.applier = new DecisionApplier(state, budget);
    this.accept =
        new AcceptMessageProcessor(state, new BroadcastProcessor(state, budget, this::decide));
    this.followUps = new FollowUps(state);
    this.pauses = new PauseProcessor(state, budget, this::decide);
    state.index = index;
    state.now = Math.max(state.now, entry.stamp());
    if (!state.dedup.salted()) {
      state.dedup.salt(entry.seed());
    }
    this.context = EntryContext.of(partition, language, state, entry.seed());
  }

  public Applied run() {
    entry.definitions().forEach(definition -> state.definitions.add(definition, state.index));
    List<Command> commands = entry.commands();
    for (int i = 0; i < commands.size(); i++) {
      Command next = commands.get(i);
      Outcome refusal = growth.admits(next) ? budget.refusal(next) : Growth.BUSY;
      applier.outcome(refusal == null ? process(next, i) : refusal);
      growth.nextCause();
    }
    pauses.spread(() -> followed);
    int[] slotsUsed = assignReadyTasks();
    state.ready.forgetClients(state.now);
    state.dedup.trim(state.now, state.limits.dedupWindowMillis(), state.limits.dedupBytesMax());
    state.definitions.trim(state.limits.definitionsIdleMax());
    Applied applied = applier.result(state.index, slotsUsed);
    state.entries++;
    state.hash = AppliedHash.of(state.hash, applied);
    return applied;
  }

  private Outcome process(Command command, int position) {
    if (command instanceof Command.EndAttempt ended
        && !ended.log().isEmpty()
        && state.has(EngineFeature.TASK_LOGS)) {
      var _ = decide(d -> LogProcessor.decide(d, state, ended));
    }
    return switch (command) {
      case Command.AcceptMessage message ->
          accept.process(message, position, applier.events(), this::decide);
      case Command.CompleteTask report ->
          report(
              report.task(), withinLimit(report.result()), d -> ReportProcessor.decide(d, report));
      case Command.FailTask report ->
          report(report.task(), null, d -> ReportProcessor.decide(d, report));
      case Command.ReleaseTask report ->
          report(report.task(), null, d -> ReportProcessor.decide(d, report));
      case Command.CancelInstance cancel -> decide(d -> new Cancellations(state).decide(d, cancel));
      case Command.SendSignal signal -> decide(d -> new SignalProcessor(state).decide(d, signal));
      case Command.RetryInstance retry -> retry(retry);
      case Command.MoveInstance move -> move(move);
      case Command.DiscardDeadLetter(UUID id) ->
          decide(d -> DeadLetterProcessor.discard(d, state, id));
      case Command.LimitDeadLetters(long max) ->
          decide(d -> DeadLetterProcessor.limit(d, state, max));
      case Command.Erase erase -> new ErasureProcessor(state, this::decide).erase(erase);
      case Command.ForgetLogs forget -> decide(d -> LogProcessor.forget(d, state, forget));
      case Command.ForgetErased forget -> new ErasureProcessor(state, this::decide).forget(forget);
      case Command.LimitTasks limit -> decide(d -> SettingsProcessor.limitTasks(d, state, limit));
      case Command.LimitConnection it -> decide(d -> SettingsProcessor.limit(d, state, it));
      case Command.PauseWork pause -> decide(d -> pauses.pause(d, pause));
      case Command.ResumeWork resume -> decide(d -> pauses.resume(d, resume));
      case Command.SetValue set -> decide(d -> SettingsProcessor.setValue(d, state, set));
      case Command.LoseWorkers lose -> loseWorkers(lose.sessions(), lose.leaseMillis());
      case Command.Advance() -> advance();
      case Command.AdvanceSource advance -> decide(d -> SourceProcessor.advance(d, state, advance));
      case Command.Configure(var limits) ->
          decide(d -> SettingsProcessor.configure(d, state, limits));
      case Command.RaiseLevel(int level) -> decide(d -> LevelProcessor.raise(d, state, level));
    };
  }

  /** Applies the decision of a processor. If it throws an exception, rejects the command. */
  private Outcome decide(Consumer<Decision> processor) {
    Decision decision = decision(processor);
    if (decision.fault != null) {
      return Faults.rejection(decision.context, decision.fault);
    }
    consequences.addAll(decision.consequences);
    apply(decision);
    return decision.outcome;
  }

  /** Applies a decision, and then the changes of other instances that follow from it. */
  private void apply(Decision decision) {
    if (state.keptSignals.size() > 0) {
      takeKeptSignals(decision);
    }
    pauses.addReviews(decision);
    applier.apply(decision);
    growth.count(decision);

    if (decision.followUps.isEmpty()) {
      return;
    }
    pending.addAll(decision.followUps);
    // The caller already runs the loop below, which processes them.
    if (processesFollowUps) {
      return;
    }
    processesFollowUps = true;
    while (!pending.isEmpty()) {
      FollowUp next = pending.remove();
      InstanceState target = followUps.target(next);
      if (target != null && next instanceof FollowUp.Start start && mustWait(target, start)) {
        pending.removeIf(start::isOfSameStep);
        decideOrFail(target, d -> NestedSteps.postpone(d.draft(target), start));
      } else if (target != null) {
        // After too many follow-ups, the next elements of loops and the next instances with a
        // business key start with a later log entry.
        boolean later = followed++ >= FollowUps.ENTRY_MAX;
        decideOrFail(target, d -> followUps.decide(d, target, next, later));
      }
    }
    processesFollowUps = false;
  }

  /** A block never waits: its wait has begun, and it is a single instance. */
  private boolean mustWait(InstanceState outer, FollowUp.Start start) {
    return !growth.starts(outer, start.nested())
        && !(outer.header.plan.node(start.ordinal()).work() instanceof PlanNode.Block);
  }

  /** Gives the kept signals to instances that open: new ones, and failed ones after a retry. */
  private void takeKeptSignals(Decision decision) {
    for (InstanceDraft draft : decision.drafts) {
      if (state.instances.get(draft.header.high, draft.header.low) == null
          && state.keptSignals.first(draft.header, state.findsAnySpelling()) != null
          && !DeadLetterUndos.leavesSignals(draft)) {
        decision.followUps.add(new FollowUp.TakeKept(draft.id()));
      }
    }
  }

  /**
   * Processes the report of a worker. If an internal error occurs, the instance fails: workers send
   * a rejected report only once, so that the instance would otherwise wait forever.
   */
  private Outcome report(UUID task, byte @Nullable [] result, Consumer<Decision> processor) {
    Decision decision = decision(processor);
    Throwable fault = decision.fault;
    if (fault == null) {
      apply(decision);
      return decision.outcome;
    }
    InstanceState instance = state.instances.get(InstanceIds.instanceOf(task));
    if (instance == null || !decision.context.has(EngineFeature.FAILURE_AFTER_INTERNAL_ERROR)) {
      return Faults.rejection(decision.context, fault);
    }
    failAt(instance, InstanceIds.ordinalOf(task), result, decision, fault);
    return Outcome.Done.DONE;
  }

  /** Returns null for results above the size limit: a task with such a result fails. */
  private byte @Nullable [] withinLimit(byte[] result) {
    return result.length > state.limits.resultBytesMax() ? null : result;
  }

  private Guards guards(Decision decision) {
    return new Guards(decision.context, state.definitions::get);
  }

  private Outcome retry(Command.RetryInstance retry) {
    prepareRepair(retry.instance());
    return retry.way() instanceof Retry.UndoOnly
        ? decide(d -> DeadLetterUndos.decide(d, state, retry.instance()))
        : decide(d -> new Retries(state).decide(d, retry));
  }

  private void prepareRepair(UUID instance) {
    if (state.has(EngineFeature.EFFECT_RECORD)) {
      var _ = decide(d -> LegacyRecords.derive(d, state, instance));
      var _ = decide(d -> LegacyUndoKeys.beforeRepair(d, state, instance));
    }
  }

  private Outcome move(Command.MoveInstance move) {
    prepareRepair(move.instance());
    if (state.has(EngineFeature.SAFE_MOVES)) {
      return new SafeMoves(state).process(move, this::decide, this::decideOrFail);
    }
    Outcome outcome = decide(d -> new Moves(state).decide(d, move));
    InstanceState moved = state.instances.get(move.instance());
    if (outcome == Outcome.Done.DONE && moved != null) {
      decideOrFail(moved, d -> continueMoved(d.draft(moved)));
    }
    return outcome;
  }

  private static void continueMoved(InstanceDraft instance) {
    Waits.offerAgain(instance);

    Flow.startRunnable(instance);
  }

  private Outcome loseWorkers(List<String> sessions, long leaseMillis) {
    for (InstanceState instance : state.sessions.instancesAt(sessions, state.instances)) {
      // The loss of a task can end other instances, such as the other elements of a loop.
      InstanceState next = state.instances.get(instance.high, instance.low);
      // An internal error fails only the current task. Repeat this for the other lost tasks.
      while (next != null && runsAt(next, sessions)) {
        InstanceState current = next;
        decideOrFail(current, decision -> lose(decision.draft(current), sessions, leaseMillis));
        next = state.instances.get(current.high, current.low);
      }
    }
    return Outcome.Done.DONE;
  }

  private static void lose(InstanceDraft draft, List<String> sessions, long leaseMillis) {
    for (int i = 0; i < draft.tasks.length && draft.finished == null; i++) {
      if (runsAt(draft.tasks[i], sessions)) {
        Attempts.lost(draft, i, leaseMillis);
      }
    }
  }

  private Outcome advance() {
    new BroadcastProcessor(state, budget, this::decide).resume();
    if (state.keptSignals.nextExpiry() <= state.now) {
      var _ = decide(d -> RuleSignals.expireDue(d, state));
    }
    Expiry expiry = new Expiry(state);
    if (expiry.next() <= state.now) {
      var _ = decide(d -> DeadLetterProcessor.expire(d, state, expiry));
    }
    if (state.cooldowns.nextExpiry() <= state.now) {
      Cooldowns.Swept swept = new Cooldowns.Swept(state.now, state.limits.timersPerAdvance());
      var _ = decide(d -> d.change(state.cooldowns, swept));
    }
    // An instance that pauses has a timer that is due at once, see Starts.startWaiting. Without a
    // limit for follow-ups, this loop would start a long queue of instances in one entry.
    int end = followed + FollowUps.ENTRY_MAX;
    for (int fired = 0; fired < state.limits.timersPerAdvance() && followed < end; fired++) {
      boolean fires = budget.allows(EntryBudget.Work.TIMERS) && growth.firesTimers();
      InstanceState instance = fires ? state.firstDue() : null;
      if (instance == null) {
        break;
      }
      growth.nextCause();
      if (!pauses.changesBeforeTimer(instance)) {
        decideOrFail(instance, decision -> Attempts.timersFire(decision.draft(instance)));
      }
    }
    return Outcome.Done.DONE;
  }

  private int[] assignReadyTasks() {
    ReservedSlots slots = new ReservedSlots(entry.reservations());
    int parked = 0;
    while (slots.left() > 0 && state.ready.size() > 0 && parked < PauseProcessor.REVIEWS_MAX) {
      ReadyQueue.Waiting next =
          growth.assignsTasks() ? state.ready.poll(slots::accepts, state.now) : null;
      if (next == null) {
        break;
      }
      InstanceState instance = state.instances.get(next.high(), next.low());
      if (instance == null) {
        throw new IllegalStateException(
            "internal error: a task in the ready queue has no workflow instance");
      }
      if (pauses.parks(instance, next.ordinal(), this::newDecision)) {
        parked++;
        if (!budget.allows(EntryBudget.Work.PARKING)) {
          break;
        }
      } else {
        start(instance, next.ordinal(), slots);
      }
    }
    return slots.used();
  }

  private void start(InstanceState instance, int ordinal, ReservedSlots slots) {
    TaskState task = Objects.requireNonNull(instance.tasks[ordinal]);
    TaskDemand demand = state.demand(instance.header, ordinal, task);
    String affinity = demand.affinity() ? affinity(instance, ordinal) : "";
    WorkerRef worker = slots.take(demand.key(), affinity, state.sessions);
    state.taskLimits.started(demand.type(), state.now);
    state.connectionLimits.started(instance.header.connection(ordinal, task), state.now);
    decideOrFail(instance, d -> StartTaskProcessor.decide(d, instance, ordinal, worker));
  }

  /** Returns the affinity of a task, or an empty text if it has no value or cannot be computed. */
  private String affinity(InstanceState instance, int ordinal) {
    AtomicReference<String> affinity = new AtomicReference<>("");
    var _ = decision(d -> affinity.set(StartTaskProcessor.affinity(d.draft(instance), ordinal)));
    return affinity.get();
  }

  /**
   * Processes a change of an instance. If an internal error occurs, the current task fails, so that
   * compensation can undo the completed tasks. If that causes an error too, the instance ends.
   */
  private void decideOrFail(InstanceState instance, Consumer<Decision> processor) {
    Decision decision = decision(processor);
    Throwable fault = decision.fault;
    if (fault == null) {
      apply(decision);
    } else if (decision.context.has(EngineFeature.FAILURE_AFTER_INTERNAL_ERROR)) {
      failAt(instance, decision.currentTask, null, decision, fault);
    } else {
      abort(instance, Faults.INTERNAL, decision, fault);
    }
  }

  /**
   * Fails an instance because of an internal error.
   *
   * @param ordinal the task that was processed; -1 for the deadline of the instance
   * @param result result of the task if it has completed, else null
   * @param broken the incomplete decision
   */
  private void failAt(
      InstanceState instance,
      int ordinal,
      byte @Nullable [] result,
      Decision broken,
      Throwable fault) {
    String place =
        ordinal < 0 ? "its deadline" : "step '" + instance.header.plan.node(ordinal).id() + "'";
    Event.Failure cause = Faults.failure(place, result != null, fault, broken.currentFailure);
    Decision decision =
        decision(
            d -> Flow.failAfterInternalError(rescued(d, instance, broken), ordinal, result, cause));
    if (decision.fault == null) {
      // The worker must stop the attempt, although the decision to stop it was discarded.
      if (ordinal >= 0 && broken.cancellations.contains(instance.header.taskId(ordinal))) {
        decision.cancellations.addFirst(instance.header.taskId(ordinal));
      }
      Faults.log(instance, cause, fault, true);
      apply(decision);
      return;
    }
    abort(instance, cause, broken, fault);
  }

  /** Returns a draft that has the effects which an incomplete decision would have recorded. */
  private static InstanceDraft rescued(Decision decision, InstanceState instance, Decision broken) {
    InstanceDraft draft = decision.draft(instance);
    if (broken.followUp instanceof FollowUp.HandOver report) {
      HandOvers.add(draft, report.run(), report.end().nested());
    } else if (broken.followUp instanceof FollowUp.Reopen reopen) {
      Undos.abandon(draft, reopen.place(), Faults.INTERNAL.message());
    }
    return draft;
  }

  private void abort(
      InstanceState instance, Event.Failure cause, Decision broken, Throwable fault) {
    Faults.log(instance, cause, fault, false);
    apply(
        DeepStack.get(
            () -> {
              Decision decision = newDecision();
              Flow.abort(rescued(decision, instance, broken), Status.FAILED, cause);
              return decision;
            }));
  }

  /** Processes a command. After an exception, returns the incomplete decision with the fault. */
  private Decision decision(Consumer<Decision> processor) {
    AtomicReference<@Nullable Decision> last = new AtomicReference<>();
    try {
      return DeepStack.get(
          () -> {
            Decision decision = newDecision();
            last.setPlain(decision);
            processor.accept(decision);
            for (InstanceDraft draft : decision.drafts) {
              if (draft.finished != null) {
                guards(decision).noteEnd(draft);
              }
            }
            return decision;
          });
    } catch (RuntimeException | StackOverflowError fault) {
      // Only this replica has a failing disk, so the failure must not become a result.
      state.waiting.requireUsable();
      Decision incomplete = Objects.requireNonNull(last.get());
      incomplete.fault = fault;
      return incomplete;
    }
  }

  private Decision newDecision() {
    if (!context.shows(state)) {
      context = EntryContext.of(partition, language, state, entry.seed());
    }
    Decision decision = new Decision(context, state.instances, state.nextPosition);
    decision.growth = growth;
    return decision;
  }

  private static boolean runsAt(InstanceState instance, List<String> sessions) {
    return Arrays.stream(instance.tasks).anyMatch(task -> runsAt(task, sessions));
  }

  private static boolean runsAt(@Nullable TaskState task, List<String> sessions) {
    if (task == null || task.stage() != TaskState.Stage.RUNNING) {
      return false;
    }
    WorkerRef worker = task.worker();
    return worker != null && sessions.contains(worker.session());
  }
}
