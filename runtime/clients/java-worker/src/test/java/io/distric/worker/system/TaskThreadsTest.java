package io.distric.worker.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class TaskThreadsTest {
  @Test
  void shouldBeginEachJobWhileTheOthersBlock() throws Exception {
    // given
    TaskThreads threads = new TaskThreads(work -> Thread.ofPlatform().daemon().start(work));
    Phaser all = new Phaser(50);

    // when
    for (int i = 0; i < 50; i++) {
      threads.execute(all::arriveAndAwaitAdvance, all::forceTermination);
    }

    // then
    assertEquals(1, all.awaitAdvanceInterruptibly(0, 1, TimeUnit.MINUTES));
  }

  @Test
  void shouldNotPassAnInterruptToTheNextJob() {
    // given
    Deque<Runnable> woken = new ArrayDeque<>();
    TaskThreads threads = new TaskThreads(woken::add);
    AtomicBoolean interrupted = new AtomicBoolean(true);
    threads.execute(() -> Thread.currentThread().interrupt(), () -> {});
    threads.execute(() -> interrupted.set(Thread.interrupted()), () -> {});

    // when
    woken.remove().run();

    // then
    assertFalse(interrupted.get());
  }

  @Test
  void shouldRefuseJobsWithoutAThread() {
    // given
    TaskThreads threads =
        new TaskThreads(
            _ -> {
              throw new OutOfMemoryError("no thread");
            });
    AtomicInteger refused = new AtomicInteger();

    // when
    threads.execute(() -> {}, refused::incrementAndGet);
    threads.execute(() -> {}, refused::incrementAndGet);

    // then
    assertEquals(2, refused.get());
  }
}
