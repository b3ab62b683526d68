package io.distric.workflow.decide.draft;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.protocol.AttemptId;
import io.distric.protocol.HostSession;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.UrlTemplate;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.KeyClaims;
import io.distric.workflow.state.instance.WaitIds;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.RetriedWaits;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import io.distric.workflow.state.steps.UnendedAttempt;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.Objects;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one step in an {@link InstanceDraft}. {@link TaskState.Stage} lists its stages.
 */
public final class StepDraft {

  private static final long NEVER = Long.MAX_VALUE;
  private static final long KILL_MILLIS = 2000;

  private final InstanceDraft instance;
  private final int ordinal;

  StepDraft(InstanceDraft instance, int ordinal) {
    this.instance = instance;
    this.ordinal = ordinal;
  }

  /** Puts a task into the ready queue, or lets it wait for the earliest start of its retry. */
  public void ready() {
    enqueue(TaskState.ready(instance.find(ordinal), instance.decision().takePosition()));
  }

  /** Does the same for a task with several connections. The choice sees the step as it was. */
  public void ready(IntSupplier connection) {
    TaskState ready = TaskState.ready(instance.find(ordinal), instance.decision().takePosition());
    enqueue(ready.withConnection(connection.getAsInt()));
  }

  private void enqueue(TaskState ready) {
    long earliest = instance.isIn(ordinal, Stage.RESET) ? state().mark() : 0;
    set(earliest > instance.now() ? ready.delayed(earliest) : ready);
  }

  /** Sets the values that decide the start of a task. Its wait begins now. */
  public void schedule(Scheduling values) {
    set(state().scheduled(values.readyAt(instance.now())));
  }

  /** Moves the end of the time in which a ready task has to start. */
  public void startBy(long time) {
    set(state().scheduled(Objects.requireNonNull(state().scheduling()).dueAt(time)));
  }

  /** Lets a running suspect keep no other tasks waiting. */
  public void endWatch() {
    set(state().scheduled(Objects.requireNonNull(state().scheduling()).dueAt(NEVER)));
  }

  /** Keeps a task out of the ready queue until a time. */
  public void delay(long until) {
    set(state().delayed(until));
  }

  /** Keeps a task out of the ready queue until it is made {@link #ready} again. */
  public void park() {
    set(state().parked());
  }

  public void startAttempt(WorkerRef worker, long timesOut) {
    set(state().running(worker, instance.now(), timesOut));
    publish(Status.RUNNING, null);
  }

  /** Tells the worker to stop the current attempt. */
  public void interrupt() {
    instance.decision().notices().cancellations.add(instance.header().taskId(ordinal));
    giveUp(mayOvertakeRequest() ? state().mark() : NEVER);
  }

  /**
   * A worker stops an HTTP task at once, but the receiver can go on with the request. So its undo
   * has to wait for the time limit of the attempt.
   */
  private boolean mayOvertakeRequest() {
    String type = node().task().type();
    return node().undo() >= 0
        && UrlTemplate.isHttp(type)
        && instance.context().isBuiltIn(type)
        && instance.now() < state().mark();
  }

  /** Does the same as {@link #giveUp} for an attempt whose worker is not lost. */
  public void awaitEnd() {
    giveUp(NEVER);
  }

  /**
   * Lets the current attempt count for all limits until its worker confirms its end. Its undo waits
   * too, but at most for the time limit of the attempt and one lease.
   *
   * @param stoppedAt when the attempt has ended if no worker can confirm it; else {@link
   *     Long#MAX_VALUE}
   */
  public void giveUp(long stoppedAt) {
    TaskState task = state();
    WorkerRef worker = task.worker();
    if (task.stage() != Stage.RUNNING || worker == null || !worker.confirmsEnds()) {
      return;
    }
    InstanceHeader header = instance.header();
    int undo = node().undo();
    long undoMillis = task.mark() - task.startedAt() + worker.leaseMillis();
    instance
        .decision()
        .notices()
        .givenUp
        .add(
            new UnendedAttempt(
                new AttemptId(header.taskId(ordinal), task.attempt()),
                header.workflowInstance(),
                header.plan.workflow,
                header.stepPrefix() + node().id(),
                node().task().type(),
                header.connection(ordinal, task),
                worker,
                instance.now(),
                KeyClaims.ofUnended(header, ordinal, task),
                undo < 0 ? 0 : KeyClaims.ofStep(KeyClaims.Kind.UNDO, header, undo),
                undo < 0 ? NEVER : instance.now() + undoMillis,
                HostSession.is(worker.session()) ? killedAt(task, worker) : stoppedAt));
  }

  /** The host ends a detached attempt at its time limit, also while its agent is away. */
  private long killedAt(TaskState task, WorkerRef worker) {
    return Math.max(instance.now(), task.mark()) + worker.leaseMillis() + KILL_MILLIS;
  }

  /** Stores whether the attempt that just ended without a result may have had an effect. */
  public void mayHaveTakenEffect(boolean may) {
    if (instance.has(EngineFeature.UNDO_OF_UNKNOWN_EFFECTS)) {
      set(state().mayHaveTakenEffect(may));
    }
  }

  /** Lets the failure that follows run the block {@code on refusal} of the task. */
  public void markRefused() {
    set(state().refused());
  }

  /** Says whether a task inside a failed loop or child was refused behind a doubt. */
  public void markContested(boolean is) {
    if (is != state().isContested()) {
      set(state().contested(is));
    }
  }

  /** Plans the next attempt after one that has failed. */
  public void retryAt(long time, Event.Failure cause) {
    // A task that has waited in vain has had no attempt that could be listed.
    if (!instance.isIn(ordinal, Stage.READY)) {
      keepAttempt(cause);
    }
    set(state().retrying(time, cause));
    publish(Status.PENDING, cause);
  }

  /** Puts a task back into the ready queue, because its worker was lost. */
  public void redeliver(Event.Failure cause) {
    keepAttempt(cause);
    set(state().redelivered(instance.decision().takePosition(), cause));
    publish(Status.PENDING, cause);
  }

  /** Lists the current attempt among the past ones. */
  public void keepAttempt(Event.Failure cause) {
    if (instance.has(EngineFeature.PAST_ATTEMPTS)) {
      instance.keep(instance.attempts().withPast(node().id(), state(), instance.now(), cause));
    }
  }

  // ---- waits

  /** Begins a wait that ends by itself at a time. */
  public void beginWait(long until) {
    set(RetriedWaits.begun(instance.find(ordinal), instance.now(), until));
    publish(Status.PENDING, null);
  }

  /** Gives an open wait a new id, and the values that it shows. */
  public void open(byte @Nullable [] shown) {
    set(state().opened(WaitIds.opening(instance.context().index()), shown));
  }

  /** Starts a step that the engine ends itself, in a follow-up. */
  public void await(FollowUp end) {
    beginWait(NEVER);
    instance.follow(end);
  }

  /** Gives a wait a later end, because a pause has lasted for some time. */
  public void extendWait(long until, long pausedMillis) {
    set(state().extendedTo(until, pausedMillis));
  }

  /** Stores who has sent the signal that is about to complete a wait. */
  public void takeSignal(String sender, String name) {
    set(state().signalled(sender, name));
  }

  /** Sets the timer of a step that is no task. */
  public void setTimer(long time) {
    set(state().dueAt(time));
  }

  // ---- steps with nested instances

  public void beginNested(NestedRuns runs) {
    set(TaskState.NEW.nested(runs, instance.now(), NEVER));
    publish(Status.RUNNING, null);
  }

  /** Stores the progress of the nested instances. */
  public void progress(NestedRuns runs) {
    set(state().with(runs));
  }

  /** Stores the progress, and the time at which the next elements or the next round start. */
  public void progress(NestedRuns runs, long nextStart) {
    set(state().nested(runs, instance.now(), nextStart));
  }

  // ---- ends

  public void complete(byte[] result) {
    set(state().completed(instance.nextOrder(), instance.now(), result));
    var _ = publish(state(), Status.COMPLETED, result, null);
  }

  /** Completes a switch. */
  public void choose(int branch, byte @Nullable [] result) {
    set(TaskState.chosen(instance.nextOrder(), branch, instance.now(), result));
  }

  /** Gives a completed switch the number that its branch has in another version. */
  public void renumberBranch(int branch) {
    set(TaskState.chosen(state().order(), branch, state().completedAt(), state().result()));
  }

  /** Skips a step. The cause is the failure of a step before it, or null. */
  public void skip(Event.@Nullable Failure cause) {
    TaskState earlier = instance.find(ordinal);
    TaskState skipped = TaskState.skipped(instance.nextOrder(), instance.now(), cause);
    boolean counts = instance.has(EngineFeature.ATTEMPTS_AFTER_SKIP);
    set(earlier != null && counts ? skipped.withAttempts(earlier.attempt()) : skipped);
  }

  public void cancel() {
    set(TaskState.cancelled(instance.find(ordinal), instance.nextOrder(), instance.now()));
  }

  public void fail(Event.Failure cause) {
    fail(cause, state());
  }

  /** Fails a step that was cancelled. It keeps its place among the ended steps. */
  public void failAfterAll(Event.Failure cause) {
    set(state().failed(state().order(), instance.now(), cause));
    var _ = publish(state(), Status.FAILED, null, cause);
  }

  /** Fails a step that cannot start. Its earlier attempts have ended, so the event names none. */
  public void failBeforeAttempt(Event.Failure cause) {
    boolean hadAttempts = state().attempt() > 0 && instance.has(EngineFeature.EFFECT_RECORD);
    fail(cause, hadAttempts ? TaskState.NEW : state());
  }

  /** Does the same for a task that has not become ready. */
  public void failBeforeReady(Event.Failure cause) {
    set(TaskState.ready(instance.find(ordinal), 0));
    failBeforeAttempt(cause);
  }

  private void fail(Event.Failure cause, TaskState shown) {
    set(state().failed(instance.nextOrder(), instance.now(), cause));
    Event.TaskChanged failed = publish(shown, Status.FAILED, null, cause);
    if (node().work() instanceof PlanNode.Wait
        && node().optional()
        && cause.code().equals(Causes.TIMEOUT)
        && instance.has(EngineFeature.TIMED_OUT_EVENTS)) {
      instance.decision().events.add(new Event.WaitTimedOut(failed));
    }
  }

  /** Fails a step that has started, after the other steps of this moment have started too. */
  public void failLater(Event.Failure cause) {
    instance.follow(new FollowUp.Fail(instance.id(), ordinal, cause));
  }

  /** Does the same for a step that is about to start. */
  public void failAtStart(Event.Failure cause) {
    TaskState before = instance.find(ordinal);
    TaskState paused = TaskState.paused(instance.now(), NEVER);
    // Workers ignore an attempt with a number that they have run before.
    boolean isTask = node().work() instanceof PlanNode.RunTask;
    set(before != null && isTask ? paused.withAttempts(before.attempt()) : paused);
    failLater(cause);
  }

  /** Lets a step that has ended run again. Its last error stays among the past attempts. */
  public void reset(long earliestStart) {
    instance.keep(instance.attempts().withLastError(node().id(), state()));
    instance.put(ordinal, state().retried(null, earliestStart));
    instance.forgetEnd();
  }

  /** Drops the state of a step that has not begun. */
  public void forget() {
    instance.put(ordinal, null);
  }

  // ---- all steps

  /** Fixes the value of {@code clock()} for the step, unless an earlier run has done so. */
  public void fixClock(long time) {
    if (node().readsClock() && instance.effects() != null) {
      instance.keep(instance.record().withClock(node().id(), time));
    }
  }

  /** Adds an event such as {@code task.started}. */
  public void publish(Status status, Event.@Nullable Failure cause) {
    var _ = publish(state(), status, null, cause);
  }

  private Event.TaskChanged publish(
      TaskState shown, Status status, byte @Nullable [] result, Event.@Nullable Failure cause) {
    InstanceHeader header = instance.header();
    WorkerRef worker = shown.worker();
    Event.TaskChanged event =
        new Event.TaskChanged(
            instance.now(),
            header.workflowInstance(),
            header.plan.workflow,
            header.messageId,
            header.taskId(ordinal),
            header.stepPrefix() + node().id(),
            status,
            shown.attempt(),
            worker == null ? null : worker.worker(),
            result,
            cause,
            header.fieldsWithRetention(),
            worker != null && node().work() instanceof PlanNode.Wait ? worker.session() : "");
    if (node().unnamed() == null) {
      instance.decision().events.add(event);
    }
    return event;
  }

  private PlanNode node() {
    return instance.node(ordinal);
  }

  private TaskState state() {
    return instance.task(ordinal);
  }

  private void set(TaskState next) {
    instance.put(ordinal, next);
  }
}
