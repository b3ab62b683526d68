package io.distric.verticle.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.distric.command.Command;
import io.distric.command.Entry.AttemptProgress;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.TaskReferences;
import io.distric.task.run.TaskRegistry;
import io.distric.tracing.Tracing;
import io.distric.verticle.execute.ExecuteVerticle;
import io.distric.verticle.vertx.LocalCodec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which orders of which leader a worker obeys. */
final class WorkerOrdersTest {

  private static final String SESSION = "w1/1";
  private static final String LONG = "10m";
  private static final String SHORT = "1ms";

  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<Command> reports = new LinkedBlockingQueue<>();

  @BeforeEach
  void start() {
    LocalCodec.register(vertx.eventBus());
    NodeConfig config = ConfigLoader.with(Map.of());
    TaskRegistry tasks = TaskRegistry.load(config.execute());
    for (int partition = 0; partition < 2; partition++) {
      vertx
          .eventBus()
          .<ReportBatch>localConsumer(
              Addresses.coordinate(partition),
              message -> {
                reports.addAll(message.body().reports());
                message.reply(null);
              });
    }
    vertx
        .deployVerticle(
            new ExecuteVerticle(
                config,
                "w1",
                SESSION,
                tasks,
                new SimpleMeterRegistry(),
                InstantSource.system(),
                Tracing.OFF))
        .await();
  }

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  void shouldIgnoreOrdersOfAnEarlierLeaderOfTheSamePartition() throws Exception {
    // given
    send(0, 5, false, assignment(0, 1, 1, LONG));

    // when
    send(0, 4, true);
    send(0, 4, false, assignment(0, 2, 1, SHORT));
    send(1, 4, false, assignment(1, 3, 1, SHORT));

    // then
    assertEquals(3, completed());
    send(0, 5, false, assignment(0, 4, 1, SHORT));
    assertEquals(4, completed());
  }

  @Test
  void shouldInterruptTasksThatAreNotInACompleteList() throws Exception {
    // given
    send(0, 1, false, assignment(0, 1, 1, LONG), assignment(0, 2, 1, LONG));
    send(1, 1, false, assignment(1, 3, 1, LONG));

    // when
    send(0, 2, true, assignment(0, 2, 1, LONG), assignment(0, 4, 1, SHORT));

    // then
    Command first = report();
    Command second = report();
    Command interrupted = first instanceof Command.FailTask ? first : second;
    Command other = first instanceof Command.FailTask ? second : first;
    assertEquals(id(1), assertInstanceOf(Command.FailTask.class, interrupted).task());
    assertEquals(id(4), assertInstanceOf(Command.CompleteTask.class, other).task());
  }

  @Test
  void shouldNotRunAnAttemptAgainThatHasEnded() throws Exception {
    // given
    send(0, 1, false, assignment(0, 1, 1, SHORT));
    assertEquals(1, completed());

    // when
    send(0, 2, true, assignment(0, 1, 1, SHORT), assignment(0, 2, 1, SHORT));

    // then
    assertEquals(2, completed());
    send(0, 2, false, assignment(0, 1, 2, SHORT));
    assertEquals(1, completed());
  }

  @Test
  void shouldReturnTheTasksOfAPartitionWithoutLeader() throws Exception {
    // given
    send(0, 7, false, assignment(0, 1, 1, LONG));
    send(1, 7, false, assignment(1, 2, 1, LONG));

    // when
    vertx.eventBus().publish(Addresses.ISOLATED, 0);

    // then
    assertEquals(new Command.ReleaseTask(id(1), 1, AttemptProgress.BEGUN), report());
    // The data of the cluster may have been replaced in the meantime, so that terms begin again.
    send(0, 1, false, assignment(0, 1, 1, SHORT), assignment(0, 3, 1, SHORT));
    assertEquals(3, completed());
  }

  @Test
  void shouldReturnExclusiveTasksWhenTheLeaseEnds() throws Exception {
    // given
    send(0, 1, false, assignment(0, 1, 1, LONG), exclusive(assignment(0, 2, 1, LONG)));

    // when
    vertx.eventBus().publish(Addresses.LEASE_ENDED, 0);
    vertx.eventBus().publish(Addresses.ISOLATED, 0);

    // then
    assertEquals(new Command.ReleaseTask(id(2), 1, AttemptProgress.BEGUN), report());
    assertEquals(new Command.ReleaseTask(id(1), 1, AttemptProgress.BEGUN), report());
  }

  @Test
  void shouldFailAnInterruptedTaskThatMustNotStartAgain() throws Exception {
    // given
    send(0, 1, false, atMostOnce(assignment(0, 1, 1, LONG)));

    // when
    vertx.eventBus().publish(Addresses.ISOLATED, 0);

    // then
    assertEquals(
        new Command.FailTask(
            id(1),
            1,
            "worker_lost",
            "attempt 1 was interrupted: the worker had no connection to the leader for"
                + " coordinate.leaseDuration; the task does not start again, because it has the"
                + " option at_most_once",
            false),
        report());
  }

  private static Assignment exclusive(Assignment task) {
    return with(task, true);
  }

  private static Assignment atMostOnce(Assignment task) {
    return with(task, false);
  }

  /** Sets one of the options {@code exclusive} and {@code at_most_once}. */
  private static Assignment with(Assignment task, boolean exclusive) {
    return new Assignment(
        task.partition(),
        task.task(),
        task.instance(),
        task.step(),
        task.type(),
        task.attempt(),
        task.worker(),
        task.session(),
        task.deadline(),
        task.idempotencyKey(),
        task.input(),
        exclusive,
        !exclusive,
        null,
        TaskReferences.NONE,
        null,
        false);
  }

  private void send(int partition, long term, boolean complete, Assignment... start) {
    vertx
        .eventBus()
        .send(
            Addresses.worker(SESSION),
            new AssignmentBatch(partition, term, complete, List.of(start), List.of()));
  }

  private Command report() throws InterruptedException {
    Command report = reports.poll(20, TimeUnit.SECONDS);
    assertNotNull(report, "the worker sent no report");
    return report;
  }

  /** The number of the task that completed next. */
  private long completed() throws InterruptedException {
    return assertInstanceOf(Command.CompleteTask.class, report()).task().getLeastSignificantBits();
  }

  private static UUID id(long task) {
    return new UUID(1, task);
  }

  private static Assignment assignment(int partition, long task, int attempt, String duration) {
    return new Assignment(
        partition,
        id(task),
        new UUID(1, 0),
        "step",
        "core.sleep",
        attempt,
        "w1",
        SESSION,
        Long.MAX_VALUE,
        "key",
        ("{\"duration\":\"" + duration + "\"}").getBytes(StandardCharsets.UTF_8),
        false,
        false,
        null,
        TaskReferences.NONE,
        null,
        false);
  }
}
