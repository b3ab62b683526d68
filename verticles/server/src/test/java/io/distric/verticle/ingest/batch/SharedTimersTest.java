package io.distric.verticle.ingest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SharedTimersTest {
  @Test
  void shouldRunOnlyTheDueActionsThatAreNotCancelled() throws Exception {
    // given
    Vertx vertx = Vertx.vertx();
    SharedTimers timers = new SharedTimers(vertx);
    List<String> ran = new ArrayList<>();
    CompletableFuture<List<String>> done = new CompletableFuture<>();

    // when
    vertx.runOnContext(
        _ -> {
          timers.start(10, () -> ran.add("cancelled alone")).run();
          Runnable cancel = timers.start(10, () -> ran.add("cancelled twice"));
          timers.start(10, () -> ran.add("due"));
          cancel.run();
          cancel.run();
          timers.start(3_600_000, () -> ran.add("not due"));
          timers.start(50, () -> done.complete(List.copyOf(ran)));
        });

    // then
    try {
      assertEquals(List.of("due"), done.get(60, TimeUnit.SECONDS));
    } finally {
      vertx.close().await();
    }
  }
}
