package io.distric.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class QueueThreadsTest {

  @Test
  void shouldRunTheTasksInOrderWhenTheSystemAllowsAThreadAgain() throws Exception {
    // given
    AtomicInteger refusals = new AtomicInteger(3);
    ThreadFactory threads =
        task -> {
          if (refusals.getAndDecrement() > 0) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          return Thread.ofPlatform().daemon().unstarted(task);
        };
    List<String> ran = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> last = new CompletableFuture<>();

    try (ThreadPoolExecutor executor =
        QueueThreads.create(threads, 0, new LinkedBlockingQueue<>())) {
      // when
      executor.execute(() -> ran.add("first"));
      executor.execute(() -> last.complete(ran.add("second")));

      // then
      last.get(30, TimeUnit.SECONDS);
      assertEquals(List.of("first", "second"), ran);
    }
  }
}
