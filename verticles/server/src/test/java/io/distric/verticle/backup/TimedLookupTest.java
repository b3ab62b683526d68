package io.distric.verticle.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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

  @Test
  @Timeout(30)
  void shouldKeepAnAnswerThatWasLate() throws Exception {
    // given
    Semaphore answers = new Semaphore(0);
    TimedLookup lookup =
        new TimedLookup(
            () -> {
              int number = requests.incrementAndGet();
              answers.acquire();
              return List.of("n" + number);
            },
            Duration.ofMillis(20));
    assertThrows(IOException.class, lookup::getOrLast);

    // when
    answers.release();
    while (requests.get() < 2) {
      try {
        lookup.get();
      } catch (IOException _) {
        // Each request is late.
      }
    }

    // then
    assertEquals(List.of("n1"), lookup.getOrLast());
    assertThrows(IOException.class, lookup::get);
    answers.release();
  }
}
