package io.distric.verticle.execute;

import io.distric.command.Command;
import io.distric.config.NodeConfig;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.WorkerHello;
import io.distric.task.HideableTask;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.tracing.Tracing;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Runs the tasks that change the cluster itself, such as {@code message.send}, so that workers need
 * no rights for them. Only the partitions that this node leads know its slots. Each attempt has a
 * virtual thread. Confined to its event loop.
 */
public final class CoordinatorTaskVerticle extends VerticleBase {

  /** Number of attempts of each type that can run at once. They mainly wait for the log. */
  private static final int SLOTS = 1024;

  private final NodeConfig config;
  private final InstantSource clock;
  private final String worker;
  private final String session;
  private final TaskRegistry registry;
  private final TaskRunner runner;
  private final IntSupplier furtherSends;
  private final RunningAttempts attempts = new RunningAttempts();
  private ReportSender reports;

  /**
   * Creates the service.
   *
   * @param node id of this node
   * @param tasks the task types. A repeated attempt must have no further effect
   * @param furtherSends the slots that {@code message.send} has in addition
   */
  @SuppressWarnings("NullAway.Init") // start() sets the reports
  public CoordinatorTaskVerticle(
      NodeConfig config,
      String node,
      List<HideableTask> tasks,
      IntSupplier furtherSends,
      InstantSource clock,
      Tracing tracing) {
    this.config = config;
    this.clock = clock;
    this.furtherSends = furtherSends;
    this.worker = WorkerHello.coordinator(node);
    this.session = WorkerHello.session(worker, UUID.randomUUID().toString());
    this.registry = TaskRegistry.of(tasks);
    this.runner = new TaskRunner(registry, config.execute().resultBytesMax(), tracing);
  }

  @Override
  public Future<?> start() {
    long timeout = 2 * config.coordinate().proposalTimeout().toMillis();
    reports = new ReportSender(vertx, worker, session, timeout, () -> {});
    vertx.eventBus().<AssignmentBatch>localConsumer(Addresses.worker(session), this::onOrders);
    vertx.setPeriodic(
        0,
        config.execute().heartbeat().toMillis(),
        timer -> {
          sendHeartbeat();
          attempts.interruptOverdue(System.nanoTime());
        });
    return Future.succeededFuture();
  }

  /** Interrupts the running attempts. The next leader starts them again. */
  @Override
  public Future<?> stop() {
    var _ = attempts.removeAll();
    return Future.succeededFuture();
  }

  private void sendHeartbeat() {
    List<WorkerHello.Slots> slots =
        registry.types().stream()
            .map(type -> new WorkerHello.Slots(type, slots(type), attempts.size(type), true))
            .toList();
    int capacity = slots.stream().mapToInt(WorkerHello.Slots::capacity).max().orElse(SLOTS);
    WorkerHello hello =
        new WorkerHello(
            worker, session, Addresses.worker(session), slots, capacity, null, Map.of(), null);
    vertx.eventBus().publish(Addresses.COORDINATOR_TASKS, hello, Delivery.LOCAL);
  }

  private int slots(String type) {
    return SLOTS + (type.equals(TaskDescriptions.MESSAGE_SEND) ? furtherSends.getAsInt() : 0);
  }

  private void onOrders(Message<AssignmentBatch> message) {
    message.reply(null, Delivery.LOCAL);
    AssignmentBatch batch = message.body();
    batch.cancel().forEach(attempts::cancel);
    if (batch.complete()) {
      attempts.cancelOthers(batch.partition(), batch.start());
    }
    batch.start().stream()
        .filter(task -> !task.isMention() && !attempts.contains(task))
        .forEach(this::start);
  }

  private void start(Assignment assignment) {
    long left = TimeUnit.MILLISECONDS.toNanos(assignment.deadline() - clock.millis());
    RunningAttempts.Attempt attempt =
        new RunningAttempts.Attempt(assignment, System.nanoTime() + left);
    attempts.add(attempt);
    Thread thread = Thread.ofVirtual().name(assignment.type()).unstarted(() -> run(attempt));
    attempt.runsOn(thread);
    thread.start();
  }

  private void run(RunningAttempts.Attempt attempt) {
    Command report = runner.run(attempt.assignment());
    context.runOnContext(
        event -> {
          if (attempts.remove(attempt)) {
            reports.add(attempt.assignment().partition(), report);
          }
        });
  }
}
