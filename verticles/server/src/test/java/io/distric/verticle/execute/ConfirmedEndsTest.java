package io.distric.verticle.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry.AttemptProgress;
import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.Assignment;
import io.distric.protocol.AssignmentBatch;
import io.distric.protocol.AttemptId;
import io.distric.protocol.ReportBatch;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.WorkerHello;
import io.distric.task.HideableTask;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.run.TaskRegistry;
import io.distric.tracing.Tracing;
import io.distric.verticle.vertx.Delivery;
import io.distric.verticle.vertx.LocalCodec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the worker answers the questions of a leader for the end of attempts. */
final class ConfirmedEndsTest {

  private static final UUID TASK = new UUID(1, 1);
  private static final UUID UNKNOWN = new UUID(2, 1);

  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<Command> reports = new LinkedBlockingQueue<>();
  private final BlockingQueue<WorkerHello> heartbeats = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final List<CountDownLatch> mayEnd = List.of(new CountDownLatch(1), new CountDownLatch(1));
  private final BlockingQueue<Message<?>> unanswered = new LinkedBlockingQueue<>();
  private volatile boolean stores = true;

  /** Ignores interrupts until the test lets its attempt end. */
  private final class Stubborn implements HideableTask {
    @Override
    public String name() {
      return "test.stubborn";
    }

    @Override
    public TaskOutcome execute(TaskContext context) {
      events.add("started " + context.attempt());
      while (true) {
        try {
          mayEnd.get(context.attempt() - 1).await();
          return TaskOutcome.completed();
        } catch (InterruptedException e) {
          events.add("interrupted " + context.attempt());
        }
      }
    }
  }

  @BeforeEach
  void start() {
    LocalCodec.register(vertx.eventBus());
    vertx.eventBus().<WorkerHello>localConsumer(Addresses.WORKERS, it -> heartbeats.add(it.body()));
    vertx
        .eventBus()
        .<ReportBatch>localConsumer(
            Addresses.coordinate(0),
            batch -> {
              if (stores) {
                batch.reply(null);
              } else {
                unanswered.add(batch);
              }
              reports.addAll(batch.body().reports());
            });
    TaskRegistry tasks = TaskRegistry.of(List.of(new Stubborn()));
    vertx
        .deployVerticle(
            new ExecuteVerticle(
                NodeConfig.defaults(),
                "w",
                "w/1",
                tasks,
                new SimpleMeterRegistry(),
                InstantSource.system(),
                Tracing.OFF))
        .await();
  }

  @AfterEach
  void stop() {
    mayEnd.forEach(CountDownLatch::countDown);
    vertx.close().await();
  }

  @Test
  void shouldConfirmTheEndOnlyWhenTheCodeHasReturned() throws Exception {
    // given
    assertTrue(next(heartbeats).confirmsEnds());
    assign(1);
    assertEquals("started 1", next(events));

    // when
    ask(TASK, 1);

    // then
    assertEquals("interrupted 1", next(events));
    assertNoReport();
    mayEnd.getFirst().countDown();
    assertInstanceOf(Command.CompleteTask.class, next(reports));
    assertEquals(new Command.ConfirmEnd(TASK, 1), next(reports));
  }

  @Test
  void shouldAwaitAReplacedAttemptWithoutInterruptingTheNextOne() throws Exception {
    // given
    assign(1);
    assertEquals("started 1", next(events));
    assign(2);
    String first = next(events);
    assertEquals(Set.of("interrupted 1", "started 2"), Set.of(first, next(events)));

    // when
    ask(TASK, 1);

    // then
    assertNoReport();
    mayEnd.getFirst().countDown();
    assertEquals(new Command.ConfirmEnd(TASK, 1), next(reports));
    assertNull(events.peek());
  }

  @Test
  void shouldAwaitAnAttemptThatItHasGivenBack() throws Exception {
    // given
    assign(1);
    assertEquals("started 1", next(events));
    vertx.eventBus().publish(Addresses.ISOLATED, 0, Delivery.LOCAL);
    assertEquals(new Command.ReleaseTask(TASK, 1, AttemptProgress.BEGUN), next(reports));

    // when
    ask(TASK, 1);

    // then
    assertNoReport();
    mayEnd.getFirst().countDown();
    assertEquals(new Command.ConfirmEnd(TASK, 1), next(reports));
  }

  @Test
  void shouldNotStartAnAttemptWhoseEndItHasConfirmed() throws Exception {
    // given
    ask(TASK, 1);
    assertEquals(new Command.ConfirmEnd(TASK, 1), next(reports));

    // when
    assign(1);

    // then
    ask(TASK, 1);
    assertEquals(new Command.ConfirmEnd(TASK, 1), next(reports));
    assertNull(events.peek());
  }

  @Test
  void shouldNotConfirmAnEndAgainBeforeTheFirstAnswerIsStored() throws Exception {
    // given
    stores = false;
    ask(TASK, 1);
    assertEquals(new Command.ConfirmEnd(TASK, 1), next(reports));

    // when
    ask(TASK, 1);

    // then
    assertNoReport();
    unanswered.forEach(batch -> batch.reply(null));
  }

  /** The worker answers in order, so the answer for an unknown task must be the next report. */
  private void assertNoReport() throws InterruptedException {
    ask(UNKNOWN, 1);
    assertEquals(new Command.ConfirmEnd(UNKNOWN, 1), next(reports));
  }

  private void assign(int attempt) {
    long deadline = InstantSource.system().millis() + 60_000;
    Assignment assignment =
        new Assignment(
            0,
            TASK,
            TASK,
            "s",
            "test.stubborn",
            attempt,
            "w",
            "w/1",
            deadline,
            "",
            new byte[0],
            false,
            false,
            null,
            TaskReferences.NONE,
            null,
            false);
    send(new AssignmentBatch(0, 1, false, List.of(assignment), List.of()));
  }

  private void ask(UUID task, int attempt) {
    send(
        new AssignmentBatch(
            0, 1, false, List.of(), List.of(), List.of(new AttemptId(task, attempt))));
  }

  private void send(AssignmentBatch batch) {
    vertx.eventBus().send(Addresses.worker("w/1"), batch, Delivery.LOCAL);
  }

  private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    return Objects.requireNonNull(queue.poll(20, TimeUnit.SECONDS), "nothing has arrived");
  }
}
