package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.coordinate.time.EngineClock;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class EngineTimerTest {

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
