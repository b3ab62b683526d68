package io.distric.replica.ping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PingsTest {
  private static final Duration LIMIT = Duration.ofSeconds(2);
  private final Pings pings = new Pings(0);
  private final CompletableFuture<Boolean> answer = new CompletableFuture<>();

  @Test
  void shouldBeLateAfterTheLimit() {
    pings.send(0, LIMIT, Duration.ZERO, () -> answer);

    assertFalse(pings.isLate(seconds(2)));
    assertTrue(pings.isLate(seconds(3)));
  }

  @Test
  void shouldNotCountTheTimeBehindOtherDataOrInAPause() {
    pings.send(0, LIMIT, Patience.behind(640 << 10), () -> answer);
    pings.extend(seconds(5));

    assertEquals(Duration.ZERO, pings.silence(seconds(10)));
    assertFalse(pings.isLate(seconds(17)));
    assertTrue(pings.isLate(seconds(18)));
  }

  @Test
  void shouldStaySilentButKeepAConnectionThatFailsByItself() {
    pings.send(0, LIMIT, Duration.ZERO, () -> answer);
    answer.complete(false);
    pings.collect(seconds(1));

    assertFalse(pings.works());
    assertFalse(pings.isLate(seconds(9)));
    assertEquals(Duration.ofSeconds(9), pings.silence(seconds(9)));
  }

  @Test
  void shouldWaitLongerAfterEachReplacement() {
    Patience patience = new Patience(LIMIT);

    assertEquals(
        List.of(2L, 4L, 8L, 16L, 16L),
        Stream.of(0, 1, 2, 3, 99).map(it -> patience.after(it).toSeconds()).toList());
    assertEquals(Duration.ofSeconds(64), Patience.behind(1L << 30));
  }

  private static long seconds(int count) {
    return Duration.ofSeconds(count).toNanos();
  }
}
