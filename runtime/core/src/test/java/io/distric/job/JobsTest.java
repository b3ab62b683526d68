package io.distric.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.distric.telemetry.LogNamespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

final class JobsTest {

  private static final Duration DEADLINE = Duration.ofMinutes(1);
  private static final Duration LONG = Duration.ofHours(1);
  private static final NextRound WHEN_WOKEN = new NextRound(Duration.ZERO, LONG);

  private final Jobs jobs = new Jobs();

  @AfterEach
  void close() {
    LogNamespace.set(null);
    jobs.close();
  }

  @ParameterizedTest
  @EnumSource
  void shouldRepeatAJobWithItsNameAndNamespace(RunsOn threads) throws Exception {
    // given
    BlockingQueue<String> rounds = new LinkedBlockingQueue<>();
    LogNamespace.set("pay");
    try (Jobs pay = new Jobs()) {

      // when
      pay.every("count", threads, Duration.ofMillis(1), () -> rounds.add(describeThread()));

      // then
      String expected = "count pay " + (threads == RunsOn.VIRTUAL_THREAD);
      assertEquals(List.of(expected, expected), List.of(take(rounds), take(rounds)));
    }
    jobs.every("other", threads, Duration.ofMillis(1), () -> rounds.add(describeThread()));
    String round = take(rounds);
    while (round.startsWith("count")) {
      round = take(rounds);
    }
    assertTrue(round.startsWith("other null"), round);
  }

  @Test
  void shouldSeeEachChangeAlsoIfItComesDuringARound() throws Exception {
    // given
    AtomicInteger log = new AtomicInteger();
    BlockingQueue<Integer> seen = new LinkedBlockingQueue<>();
    jobs.start(
        "follow",
        () -> {
          seen.add(log.get());
          return WHEN_WOKEN;
        });

    for (int entry = 1; entry <= 1000; entry++) {
      // when
      log.set(entry);
      jobs.changed();

      // then
      int last = take(seen);
      while (last != entry) {
        last = take(seen);
      }
    }
  }

  @Test
  void shouldKeepTheShortestPauseWhileTheLogChanges() throws Exception {
    // given
    Duration min = Duration.ofMillis(50);
    BlockingQueue<Long> times = new LinkedBlockingQueue<>();

    // when
    jobs.start(
        "follow",
        () -> {
          jobs.changed();
          times.add(System.nanoTime());
          return new NextRound(min, LONG);
        });

    // then
    long first = take(times);
    jobs.changed();
    assertTrue(take(times) - first >= min.toNanos());
  }

  @Test
  void shouldBackOffAndLogOnlyTheFirstOfManyErrors() {
    // given
    List<Long> times = new CopyOnWriteArrayList<>();
    Errors errors = new Errors();
    Logger logger = (Logger) LoggerFactory.getLogger(Job.class);
    errors.start();
    logger.addAppender(errors);
    LogNamespace.set("pay");
    try (Jobs pay = new Jobs()) {

      // when
      Job job =
          pay.start(
              "faulty",
              () -> {
                times.add(System.nanoTime());
                pay.changed();
                return switch (times.size()) {
                  case 1 -> throw new StackOverflowError();
                  case 2, 3 -> throw new IllegalStateException("a bug");
                  default -> NextRound.NEVER;
                };
              });

      // then
      assertTrue(job.awaitEnd(DEADLINE));
      assertEquals(4, times.size());
      assertTrue(times.get(3) - times.get(2) >= TimeUnit.MILLISECONDS.toNanos(400));
      assertEquals(List.of("pay: The job 'faulty' failed, and is repeated"), errors.lines);
    } finally {
      logger.detachAppender(errors);
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldInterruptRoundsAndWaitForThemInReverseOrder(RunsOn threads) throws Exception {
    // given
    List<String> closed = new CopyOnWriteArrayList<>();
    CountDownLatch running = new CountDownLatch(2);
    for (String name : List.of("first", "second")) {
      jobs.onClose(name, () -> closed.add("after " + name));
      jobs.start(
          name,
          threads,
          () -> {
            try {
              running.countDown();
              new CountDownLatch(1).await();
              return NextRound.AT_ONCE;
            } finally {
              closed.add(name);
            }
          });
    }
    assertTrue(running.await(DEADLINE.toSeconds(), TimeUnit.SECONDS));

    // when
    jobs.close();

    // then
    assertEquals(List.of("second", "after second", "first", "after first"), closed);
  }

  @Test
  void shouldReportARoundThatOutlastsTheTimeOut() {
    // given
    CompletableFuture<Boolean> running = new CompletableFuture<>();
    CompletableFuture<NextRound> result = new CompletableFuture<>();
    Job job =
        jobs.start(
            "deaf",
            () -> {
              running.complete(true);
              return result.join();
            });
    running.join();

    // when
    boolean ended = job.stop(Duration.ofMillis(1));

    // then
    assertFalse(ended);
    result.complete(NextRound.AT_ONCE);
    assertTrue(job.awaitEnd(DEADLINE));
  }

  @Test
  void shouldLeaveClosingToTheResources() throws Exception {
    // given
    List<AutoCloseable> resources = new ArrayList<>();
    Job job = new Jobs((_, closer) -> resources.add(closer)).start("idle", () -> WHEN_WOKEN);

    // when
    resources.getFirst().close();

    // then
    assertTrue(job.awaitEnd(DEADLINE));
  }

  private static String describeThread() {
    Thread thread = Thread.currentThread();
    return thread.getName() + " " + LogNamespace.current() + " " + thread.isVirtual();
  }

  private static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    assertNotNull(next, "the job did not run");
    return next;
  }

  private static final class Errors extends AppenderBase<ILoggingEvent> {

    final List<String> lines = new CopyOnWriteArrayList<>();

    @Override
    protected void append(ILoggingEvent event) {
      if (event.getLevel().equals(Level.ERROR)) {
        lines.add(event.getMDCPropertyMap().get(LogNamespace.KEY) + ": " + event.getMessage());
      }
    }
  }
}
