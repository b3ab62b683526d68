package io.distric.verticle.vertx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.eventbus.EventBus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class VertxWithBusTest {

  @Test
  void shouldEndOnlyItsOwnTimersWhenItCloses() throws Exception {
    // given
    EventLoops loops = EventLoops.start(1);
    try {
      EventLoops scoped = loops.scoped();
      long own = scoped.vertx().setPeriodic(1000, _ -> {});
      long shared = loops.vertx().setPeriodic(1000, _ -> {});

      // when
      scoped.close();

      // then
      assertFalse(loops.vertx().cancelTimer(own));
      assertTrue(loops.vertx().cancelTimer(shared));
    } finally {
      loops.close();
    }
  }

  @Test
  void shouldKeepTheMessagesOfAProducerOnItsOwnBus() throws Exception {
    // given
    EventLoops loops = EventLoops.start(1);
    try {
      EventBus own = loops.scoped().vertx().eventBus();
      CompletableFuture<String> receiver = new CompletableFuture<>();
      loops.vertx().eventBus().localConsumer("work", _ -> receiver.complete("shared"));
      own.localConsumer("work", _ -> receiver.complete("own"));

      // when
      own.sender("work").write("message").await();

      // then
      assertEquals("own", receiver.get(60, TimeUnit.SECONDS));
    } finally {
      loops.close();
    }
  }
}
