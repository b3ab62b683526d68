package io.distric.verticle.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.protocol.Addresses;
import io.distric.protocol.LiveLogBatch;
import io.distric.task.api.TaskLog.Level;
import io.distric.verticle.execute.RunningAttempts.Attempt;
import io.distric.verticle.vertx.LocalCodec;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LiveLogSenderTest {

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final RunningAttempts running = new RunningAttempts();
  private final LiveLogSender sender =
      new LiveLogSender(vertx, context, "w/1", running, () -> false);
  private final BlockingQueue<LiveLogBatch> sent = new LinkedBlockingQueue<>();

  @BeforeEach
  void listen() {
    LocalCodec.register(vertx.eventBus());
    vertx.eventBus().<LiveLogBatch>localConsumer(Addresses.LIVE_LOGS, it -> sent.add(it.body()));
  }

  @AfterEach
  void stop() {
    vertx.close().await();
  }

  @Test
  void shouldSendSkippedLinesAgain() throws Exception {
    // given
    start(2);
    LiveLogBatch first = next();

    // when
    context.runOnContext(event -> sender.skipped(first));

    // then
    assertEquals(first, next());
  }

  @ParameterizedTest
  @CsvSource({"2, 10", "3, 3"})
  void shouldSendFewLinesAtOnceAfterFrequentBreaks(int streams, int attempts) throws Exception {
    // given
    for (int i = 0; i < streams; i++) {
      context.runOnContext(event -> sender.reached(0));
    }

    // when
    start(10);

    // then
    assertEquals(attempts, next().logs().size());
  }

  /** Starts attempts that log 4 000 bytes each. */
  private void start(int attempts) {
    context.runOnContext(
        event -> {
          for (int task = 0; task < attempts; task++) {
            Attempt attempt = new Attempt(RunningAttemptsTest.assignment(task, 1), 0);
            running.add(attempt);
            sender.watch(attempt);
            attempt.log().write(Level.INFO, "x".repeat(4000));
          }
        });
  }

  private LiveLogBatch next() throws InterruptedException {
    return Objects.requireNonNull(sent.poll(20, TimeUnit.SECONDS), "nothing has arrived");
  }
}
