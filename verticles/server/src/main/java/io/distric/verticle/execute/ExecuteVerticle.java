package io.distric.verticle.execute;

import io.distric.api.WorkerFeature;
import io.distric.command.Command;
import io.distric.command.Entry.AttemptProgress;
import io.distric.command.LogLines;
import io.distric.config.ExecuteConfig;
import io.distric.config.MemorySize;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.value.ValueBudget;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.AttemptId;
import io.distric.protocol.LiveLogBatch;
import io.distric.protocol.WorkerHello;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.task.run.TaskThread;
import io.distric.telemetry.Metrics;
import io.distric.tracing.Tracing;
import io.distric.verticle.execute.mail.VertxMail;
import io.distric.verticle.process.ResourceSampler;
import io.distric.verticle.process.SecretAnswer;
import io.distric.verticle.vertx.Delivery;
import io.distric.verticle.vertx.Drain;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks that coordinators assign to this node, reports their results and sends heartbeats.
 * {@link TaskThread} lists the threads on which tasks run.
 *
 * <p>A slot is the capacity to run one task. Each task type has its own slots, so that tasks which
 * wait for a slow server do not keep tasks of other types from starting.
 */
public final class ExecuteVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(ExecuteVerticle.class);

  private static final long TIME_LIMIT_CHECK_MILLIS = 100;

  /** Time in which an interrupted attempt can end and report its log by itself. */
  private static final long INTERRUPTED_MILLIS = 500;

  /** Memory of a task that only waits, for example for a timer: mainly its stack. */
  private static final int WAITING_BYTES = 4000;

  private static final int WAITING_SLOTS_MAX = 1 << 20;

  private final NodeConfig config;
  private final String worker;
  private final String session;
  private final TaskRegistry registry;
  private final TaskRunner runner;
  private final @Nullable AgentAttempts agent;
  private final MeterRegistry meters;

  /** Decides the minimum number of slots for tasks that only wait, and the memory for inputs. */
  private final MemorySize openBytesMax;

  private final Map<String, String> labels;
  private final InstantSource clock;
  private final RunningAttempts attempts = new RunningAttempts(this::reportLogLater);
  private final EndedAttempts ended;
  private final ResourceSampler resources = new ResourceSampler();

  /** The highest term of a leader, by partition. */
  private final Map<Integer, Long> terms = new HashMap<>();

  private final AttemptMeasures measures;
  private AttemptThreads threads;
  private ReportSender reports;
  private LiveLogSender liveLogs;
  private Predicate<String> closing = _ -> false;
  private boolean draining;
  private boolean watchesTimeLimits;

  /** Factor by which the configured number of slots is multiplied. */
  private int instances;

  /**
   * Creates a worker. It offers its slots to the coordinators when it is deployed.
   *
   * @param config configuration of the node
   * @param worker id of the node
   * @param session id of this start of the node
   * @param registry task types that the worker runs
   * @param meters registry for metrics
   * @param clock wall clock, for the deadlines of tasks
   * @param tracing for the spans of task attempts
   */
  @SuppressWarnings("NullAway.Init") // start() sets the senders
  public ExecuteVerticle(
      NodeConfig config,
      String worker,
      String session,
      TaskRegistry registry,
      MeterRegistry meters,
      InstantSource clock,
      Tracing tracing) {
    this.config = config;
    this.worker = worker;
    this.session = session;
    this.registry = registry;
    this.runner = new TaskRunner(registry, config.execute().resultBytesMax(), tracing);
    this.agent = registry.rootCommands().map(AgentAttempts::new).orElse(null);
    this.meters = meters;
    this.measures = new AttemptMeasures(meters);
    this.openBytesMax = config.coordinate().openBytesMax();
    this.labels = WorkerHello.withZone(config.execute().labelMap(), config.node().zone());
    this.clock = clock;
    this.instances = config.execute().instances();
    this.ended =
        new EndedAttempts(config.coordinate().leaseDuration().toNanos(), System.nanoTime());
  }

  /**
   * Returns tasks with a retryable failure to their coordinators while the resources that they use
   * are closing. Call it before the deployment.
   *
   * @param typeIsClosing tests the name of a task type
   */
  public void giveBackFailuresIf(Predicate<String> typeIsClosing) {
    closing = typeIsClosing;
  }

  /** Returns the number of running attempts that a stop would interrupt. Any thread. */
  int attached() {
    return attempts.attached();
  }

  /** Takes no more tasks, and waits up to {@code execute.grace} for the running ones. Blocks. */
  public void letTasksFinish() throws InterruptedException {
    Duration grace = config.execute().grace();
    if (grace.isZero()) {
      return;
    }
    LOG.info("The worker takes no more tasks, and lets the running ones finish (execute.grace)");
    CountDownLatch drained = new CountDownLatch(1);
    context.runOnContext(
        _ -> {
          drain();
          // A task that only waits loses nothing when it starts again.
          Drain.await(vertx, grace, () -> attached() <= attempts.size("core.sleep"))
              .onComplete(_ -> drained.countDown());
        });
    var _ = drained.await(grace.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public Future<?> start() {
    long timeout = 2 * config.coordinate().proposalTimeout().toMillis();
    reports =
        new ReportSender(vertx, worker, session, timeout, () -> ended.extend(System.nanoTime()));
    if (agent != null) {
      reports.whenStored(report -> agent.onStored(report, attempts));
    }
    threads = new AttemptThreads(context, runner, agent, this::onReturned);
    registry.sendMailWith(new VertxMail(context));
    liveLogs = new LiveLogSender(vertx, context, session, attempts, reports::isRecovering);
    Gauge.builder(Metrics.TASKS_RUNNING, attempts, RunningAttempts::size).register(meters);
    Gauge.builder(Metrics.TASKS_STUCK, attempts, RunningAttempts::stuck).register(meters);
    EventBus bus = vertx.eventBus();
    String address = Addresses.worker(session);
    bus.<AssignmentBatch>localConsumer(address, this::onOrders);
    bus.<Integer>localConsumer(Addresses.scale(address), message -> scale(message.body()));
    bus.<JsonArray>localConsumer(Addresses.secrets(address), this::checkSecrets);
    bus.<Integer>localConsumer(Addresses.ISOLATED, message -> onIsolated(message.body()));
    bus.localConsumer(Addresses.CLUSTER_CHANGED, _ -> onClusterChanged());
    bus.<Integer>localConsumer(Addresses.LEASE_ENDED, message -> onLeaseEnded(message.body()));
    bus.<Integer>localConsumer(Addresses.LEADER_REACHED, it -> liveLogs.reached(it.body()));
    bus.<LiveLogBatch>localConsumer(Addresses.SKIPPED_LOGS, it -> liveLogs.skipped(it.body()));
    bus.localConsumer(Addresses.DRAIN, message -> drain());
    vertx.setPeriodic(0, config.execute().heartbeat().toMillis(), timer -> sendHeartbeat());

    return Future.succeededFuture();
  }

  private void checkSecrets(Message<JsonArray> request) {
    List<String> names = request.body().stream().map(String::valueOf).toList();
    Map<String, String> warnings = registry.secrets().hosts().warnings(names);
    Future.fromCompletionStage(registry.secrets().problems(names), context)
        .onSuccess(problems -> request.reply(new SecretAnswer(problems, warnings).toJson()));
  }

  /** Takes no more tasks. Those that are running continue. */
  private void drain() {
    if (!draining) {
      draining = true;
      sendHeartbeat();
    }
  }

  /** Changes how many tasks run at once. Running tasks continue, unless no instance is left. */
  private void scale(int wanted) {
    instances = Math.min(wanted, ExecuteConfig.INSTANCES_MAX);
    sendHeartbeat();
    if (instances == 0) {
      attempts.removeAll().forEach(task -> giveBack(task, "the worker was scaled to 0 instances"));
    }
  }

  /**
   * Interrupts all running tasks and returns them to their coordinators. Completes when the
   * coordinators have confirmed this, or after {@code http.drainTimeout}.
   */
  @Override
  public Future<?> stop() {
    draining = true;
    // The heartbeat offers no slots, so that the tasks are not assigned to this worker again.
    sendHeartbeat();
    attempts.removeAll().forEach(task -> giveBack(task, "the worker stops"));
    return Drain.await(vertx, config.http().drainTimeout(), () -> reports.unacknowledged() == 0);
  }

  private void sendHeartbeat() {
    Map<String, Integer> stuck = attempts.stuckByType(System.nanoTime());
    WorkerHello hello =
        new WorkerHello(
            worker,
            session,
            Addresses.worker(session),
            registry.types().stream()
                .map(
                    type ->
                        new WorkerHello.Slots(
                            type,
                            slots(type),
                            attempts.size(type),
                            registry.isHideable(type),
                            features(type),
                            registry.isolatedMax(type),
                            registry.signature(type),
                            stuck.getOrDefault(type, 0)))
                .toList(),
            capacity(),
            instances,
            labels,
            resources.sample());
    vertx.eventBus().publish(Addresses.WORKERS, hello, Delivery.LOCAL);
  }

  private List<WorkerFeature> features(String type) {
    return Stream.concat(
            registry.features(type).stream(),
            Stream.of(WorkerFeature.CONFIRMED_ENDS, WorkerFeature.GUARDS))
        .toList();
  }

  private int capacity() {
    long capacity = (long) instances * config.execute().capacity();
    return draining ? 0 : (int) Math.min(capacity, Integer.MAX_VALUE);
  }

  private int slots(String type) {
    int capacity = Math.min(capacity(), registry.runningMax(type));
    return capacity > 0 && runner.thread(type) == TaskThread.WAITING
        ? Math.max(
            capacity, (int) Math.min(openBytesMax.bytes() / WAITING_BYTES, WAITING_SLOTS_MAX))
        : capacity;
  }

  private void onClusterChanged() {
    terms.clear();
    ended.clear();
  }

  private void onOrders(Message<AssignmentBatch> message) {
    message.reply(null, Delivery.LOCAL);
    AssignmentBatch batch = message.body();
    if (batch.term() < terms.getOrDefault(batch.partition(), 0L)) {
      return;
    }
    terms.put(batch.partition(), batch.term());
    batch.cancel().forEach(attempts::cancel);
    batch.awaited().forEach(attempt -> awaitEnd(batch.partition(), attempt));
    if (batch.complete()) {
      // The batch has all tasks of the partition that this worker has to run.
      attempts.cancelOthers(batch.partition(), batch.start());
      liveLogs.repeat(batch.partition());
    }
    batch.start().stream().filter(it -> !it.isMention()).forEach(this::start);
  }

  /** Confirms the end of an attempt at once, or when its thread has returned. */
  private void awaitEnd(int partition, AttemptId attempt) {
    ended.add(attempt.task(), attempt.attempt(), System.nanoTime());
    if (attempts.await(attempt)) {
      return;
    }
    Command end = new Command.ConfirmEnd(attempt.task(), attempt.attempt());
    if (agent == null) {
      reports.add(partition, end);
    } else {
      agent.stop(attempt, context, () -> reports.add(partition, end));
    }
  }

  /**
   * No leader of a partition could be reached for a lease, so that its tasks probably run on other
   * workers.
   */
  private void onIsolated(int partition) {
    // The next leader can have a lower term, for example if the cluster was created again.
    terms.remove(partition);
    attempts
        .removeAll(partition)
        .forEach(
            task ->
                giveBack(
                    task,
                    "the worker had no connection to the leader for coordinate.leaseDuration"));
  }

  /**
   * The leader of a partition was silent for {@code coordinate.leaseDuration}, so that it can give
   * exclusive tasks to other workers. They must never run twice at the same time.
   */
  private void onLeaseEnded(int partition) {
    attempts
        .removeExclusive(partition)
        .forEach(
            task ->
                giveBack(
                    task,
                    "the worker got no message from the leader for coordinate.leaseDuration, which"
                        + " ends tasks with the option 'exclusive'"));
  }

  /** Returns a task that was interrupted. */
  private void giveBack(Assignment assignment, String reason) {
    ended.add(assignment.task(), assignment.attempt(), System.nanoTime());
    reports.giveBack(assignment, reason, draining && registry.isCommand(assignment.type()));
  }

  /** Refuses a task whose code has not begun. It starts again elsewhere. */
  private void release(Assignment assignment, String reason) {
    ended.add(assignment.task(), assignment.attempt(), System.nanoTime());
    reports.release(assignment, reason, AttemptProgress.REFUSED);
  }

  private void start(Assignment assignment) {
    if (attempts.contains(assignment) || ended.contains(assignment.task(), assignment.attempt())) {
      return;
    }
    boolean begun = registry.hasBegun(assignment);
    if (!begun && registry.declines(assignment)) {
      sendHeartbeat();
      release(assignment, "the worker has no sandbox for '" + assignment.type() + "'");
      return;
    }
    if (!begun && !hasSlot(assignment)) {
      release(
          assignment,
          draining ? "the worker stops" : "no free slot for '" + assignment.type() + "'");
      return;
    }
    if (!begun && !attempts.hasRoomFor(assignment, this::inputBytesMax)) {
      release(
          assignment,
          "the inputs of the running tasks fill the memory of the worker, with unstored results");
      return;
    }
    measures.started(assignment);
    long timeLeft = TimeUnit.MILLISECONDS.toNanos(assignment.deadline() - clock.millis());
    RunningAttempts.Attempt attempt =
        new RunningAttempts.Attempt(assignment, System.nanoTime() + timeLeft);
    TaskThread thread = runner.thread(assignment);
    if (thread == TaskThread.EVENT_LOOP) {
      finish(attempt, runner.run(assignment));
      return;
    }
    attempt.setDetached(begun || registry.isDetached(assignment.type()));
    attempts.add(attempt);
    liveLogs.watch(attempt);
    watchTimeLimits();
    threads.start(attempt, thread);
  }

  /** The timer runs only while there are attempts, so that an idle worker costs little. */
  private void watchTimeLimits() {
    if (watchesTimeLimits || attempts.size() == 0) {
      return;
    }
    watchesTimeLimits = true;
    vertx.setTimer(
        TIME_LIMIT_CHECK_MILLIS,
        _ -> {
          watchesTimeLimits = false;
          watchTimeLimits();
          attempts.interruptOverdue(System.nanoTime());
        });
  }

  private long inputBytesMax() {
    return Math.max(ValueBudget.BYTES_MIN, openBytesMax.bytes() / 2) - reports.longResultBytes();
  }

  private boolean hasSlot(Assignment assignment) {
    String type = assignment.type();
    int processes = assignment.isolation() == null ? 0 : registry.isolatedMax(type);
    return attempts.size(type) < slots(type)
        && (processes == 0 || attempts.isolated(type) < processes);
  }

  private void onReturned(RunningAttempts.Attempt attempt, Command report) {
    if (attempts.remove(attempt)) {
      if (report instanceof Command.FailTask failed
          && failed.retryable()
          && closing.test(attempt.assignment().type())) {
        LOG.warn(
            "Task {} failed while its application stopped: {}: {}",
            failed.task(),
            failed.code(),
            failed.message());
        drain();
        giveBack(attempt.assignment(), "the worker stops");
      } else {
        finish(attempt, report);
      }
    }
    if (attempt.isAwaited()) {
      Assignment assignment = attempt.assignment();
      LogLines log = attempt.isReported() ? LogLines.NONE : attempt.log().lines();
      attempt.reported();
      reports.add(
          assignment.partition(),
          new Command.ConfirmEnd(assignment.task(), assignment.attempt(), log));
    }
  }

  private void finish(RunningAttempts.Attempt attempt, Command report) {
    Assignment assignment = attempt.assignment();
    ended.add(assignment.task(), assignment.attempt(), System.nanoTime());
    measures.ended(attempt, report instanceof Command.CompleteTask);
    attempt.reported();
    reports.add(assignment.partition(), report);
  }

  /**
   * Reports the log of an interrupted attempt that has no report of its own, because its thread
   * ignores the interrupt or the next attempt has replaced it.
   */
  private void reportLogLater(RunningAttempts.Attempt attempt) {
    if (runner.thread(attempt.assignment()) == TaskThread.WAITING) {
      return;
    }
    vertx.setTimer(
        INTERRUPTED_MILLIS,
        timer -> {
          LogLines log = attempt.log().lines();
          if (!attempt.isReported() && !log.isEmpty()) {
            Assignment assignment = attempt.assignment();
            reports.add(
                assignment.partition(),
                runner
                    .failure(
                        assignment,
                        TaskError.TIMEOUT.code(),
                        "the attempt was interrupted, but has not ended")
                    .withLog(log));
          }
        });
  }
}
