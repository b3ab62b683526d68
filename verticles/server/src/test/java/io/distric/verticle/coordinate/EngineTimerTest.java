package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.coordinate.time.EngineClock;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EngineTimerTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 3_600_000})
  void shouldFireAtTheTimeThatWasScheduledLast(long firstMillis) throws Exception {
    // given
    Vertx vertx = Vertx.vertx();
    EngineClock clock = new EngineClock(Instant::now, System::nanoTime, () -> 0, () -> false);
    CompletableFuture<Long> firedAt = new CompletableFuture<>();
    EngineTimer timer = new EngineTimer(vertx, clock, () -> firedAt.complete(clock.now()));
    AtomicLong due = new AtomicLong();

    // when
    vertx.runOnContext(
        start -> {
          clock.restart(System.currentTimeMillis(), true);
          timer.schedule(clock.now() + firstMillis);
          timer.schedule(Long.MAX_VALUE);
          due.set(clock.now() + 200);
          timer.schedule(due.get());
        });

    // then
    try {
      assertTrue(firedAt.get(60, TimeUnit.SECONDS) >= due.get(), "the timer has fired too early");
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void shouldFireSoonAfterTheMachineWasSuspended() throws InterruptedException {
    // given
    Vertx vertx = Vertx.vertx();
    AtomicLong suspended = new AtomicLong();
    CountDownLatch fired = new CountDownLatch(1);
    EngineClock clock =
        new EngineClock(
            () -> Instant.now().plusMillis(suspended.get()),
            System::nanoTime,
            suspended::get,
            () -> false);
    EngineTimer timer = new EngineTimer(vertx, clock, fired::countDown);
    vertx.runOnContext(
        start -> {
          clock.restart(System.currentTimeMillis(), true);
          timer.schedule(clock.now() + Duration.ofHours(1).toMillis());
          vertx.setPeriodic(50, again -> clock.checkWallClock(false));

          // when
          suspended.set(Duration.ofHours(2).toMillis());
        });

    // then
    try {
      assertTrue(fired.await(60, TimeUnit.SECONDS), "the timer has not fired");
    } finally {
      vertx.close().await();
    }
  }
}
