package io.distric.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.client.json.JsonMap;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Assignments;
import io.distric.grpc.v1.AwaitedEnd;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.TaskType;
import io.distric.worker.spi.Host;
import io.distric.worker.testing.TestContext;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests tasks that return a stage. The thread of the test is the loop. */
final class AsyncAttemptsTest {

  private record Started(Context context, Thread thread) {}

  private final CompletableFuture<Object> outcome = new CompletableFuture<>();
  private final BlockingQueue<Started> started = new LinkedBlockingQueue<>();
  private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
  private final List<Report> reports = new ArrayList<>();
  private final Credentials none = new Credentials("", "", null, null, null);
  private final Settings settings =
      new Settings(List.of(), "w", none, 1000, Map.of(), "", Duration.ZERO, false, null, Host.NONE);
  private final Semaphore gate = new Semaphore(Integer.MAX_VALUE / 2);
  private final Slots slots =
      new Slots(settings, Map.of("blocking", offer(true), "async", offer(false)));
  private final Attempts attempts =
      new Attempts(settings, slots, loop::add, (_, report) -> reports.add(report));

  @AfterEach
  void close() {
    attempts.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocking", "async"})
  void shouldReportTheValueOfAStage(String type) throws InterruptedException {
    // given
    start(type, 0);

    // when
    outcome.complete(Map.of("a", 1));

    // then
    assertEquals("{\"a\":1}", nextReport().getCompleted().toStringUtf8());
  }

  @ParameterizedTest
  @ValueSource(strings = {"blocking", "async"})
  void shouldKeepTheCodeOfAFailedStage(String type) throws InterruptedException {
    // given
    start(type, 0);

    // when
    outcome.completeExceptionally(new TaskException("sold_out", "none left"));

    // then
    assertEquals("sold_out", nextReport().getFailed().getCode());
  }

  @Test
  void shouldNameEachCauseOnce() throws InterruptedException {
    // given
    start("async", 0);

    // when
    outcome.completeExceptionally(new Exception("no price", new Exception(new Error("port 81"))));

    // then
    assertEquals(
        "async threw java.lang.Exception: no price; caused by java.lang.Exception: java.lang.Error:"
            + " port 81",
        nextReport().getFailed().getMessage());
  }

  @Test
  void shouldOfferNoSlotsForATypeWhileItsThreadsAreBlocked() throws InterruptedException {
    // given
    gate.drainPermits();
    for (int number = 0; number < 4; number++) {
      start("async", number);
    }

    // when
    assign("async", 4, 0);
    attempts.check(0);

    // then
    assertEquals(Map.of("async", 0, "blocking", 1000), offered());
    gate.release(5);
    loop.take().run();
    attempts.check(0);
    assertEquals(Map.of("async", 1000, "blocking", 1000), offered());
  }

  private Map<String, Integer> offered() {
    return slots.hello(false, _ -> 0).getTaskTypesList().stream()
        .collect(Collectors.toMap(TaskType::getName, TaskType::getSlots));
  }

  @Test
  void shouldSayHowToReturnABean() throws InterruptedException {
    // given
    start("async", 0);

    // when
    outcome.complete(Map.of("locale", Locale.ROOT));

    // then
    String message = nextReport().getFailed().getMessage();
    assertTrue(message.matches(".*'/locale' is a java.util.Locale.*Convert a bean.*"), message);
  }

  @Test
  void shouldShareThreadsBetweenWaitingAttempts() throws InterruptedException {
    // when
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      threads.add(start("async", i).thread());
    }

    // then
    assertEquals(1000, attempts.running().size());
    assertEquals(4, Set.copyOf(threads).size());
  }

  @Test
  void shouldConfirmACancellationOnlyWhenTheStageCompletes() throws InterruptedException {
    // given
    Context context = start("async", 0).context();
    Semaphore told = new Semaphore(0);
    context.onCancel(told::release);

    // when
    attempts.apply(
        Assignments.newBuilder()
            .addAwaited(AwaitedEnd.newBuilder().setTask(id(0)).setAttempt(1))
            .build(),
        1000);

    // then
    context.onCancel(told::release);
    told.acquire(2);
    assertEquals(List.of(), reports);
    outcome.complete("late");
    assertTrue(nextReport().hasEnded());
  }

  @Test
  void shouldRunEachCancellationActionOfATestContextOnce() {
    // given
    TestContext context = new TestContext();
    context.onCancel(() -> context.log().info("early"));

    // when
    context.cancel().cancel().onCancel(() -> context.log().info("late"));

    // then
    assertEquals(List.of("early", "late"), context.lines());
  }

  private Offer<?> offer(boolean blocks) {
    TaskFunction<JsonMap> function =
        (_, context) -> {
          started.add(new Started(context, Thread.currentThread()));
          gate.acquire();
          return outcome.minimalCompletionStage();
        };
    return new Offer<>(new InputType<>(JsonMap.class), TaskOptions.NONE, function, blocks);
  }

  private Started start(String type, int number) throws InterruptedException {
    assign(type, number, 600_000);
    return started.take();
  }

  private void assign(String type, int number, int millisLeft) {
    Assignment.Builder assignment =
        Assignment.newBuilder()
            .setTask(id(number))
            .setAttempt(1)
            .setType(type)
            .setMillisLeft(millisLeft)
            .setInput(ByteString.copyFromUtf8("{}"));
    attempts.apply(Assignments.newBuilder().addStart(assignment).build(), 1000);
  }

  private static ByteString id(int number) {
    return ByteString.copyFrom(ByteBuffer.allocate(16).putInt(number).array());
  }

  private Report nextReport() throws InterruptedException {
    loop.take().run();
    return reports.getLast();
  }
}
