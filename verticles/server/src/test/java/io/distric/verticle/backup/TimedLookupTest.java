package io.distric.verticle.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class TimedLookupTest {

  private final AtomicInteger requests = new AtomicInteger();

  @Test
  void shouldNotAskAgainWhileTheStoreHangs() throws Exception {
    // given
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch answers = new CountDownLatch(1);
    TimedLookup lookup =
        new TimedLookup(
            () -> {
              requests.incrementAndGet();
              asked.countDown();
              answers.await();
              return List.of();
            },
            Duration.ofMillis(20));

    // when
    assertThrows(IOException.class, lookup::get);
    asked.await();
    assertThrows(IOException.class, lookup::get);

    // then
    assertEquals(1, requests.get());
    answers.countDown();
  }

  @Test
  void shouldAskAgainAfterAnAnswer() throws Exception {
    // given
    TimedLookup lookup =
        new TimedLookup(() -> List.of("n" + requests.incrementAndGet()), Duration.ofMinutes(1));

    // when
    lookup.get();

    // then
    assertEquals(List.of("n2"), lookup.get());
  }
}
