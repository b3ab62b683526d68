package io.distric.verticle.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SweepRestTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private long now = -100 * SECOND;
  private final SweepRest rest = new SweepRest(now);

  @Test
  void shouldRestOnlyAfterSeveralSweeps() {
    assertEquals(List.of(0, 0, 0, 60, 90, 90), restsAfterSweeps(6));

    now += TimeUnit.DAYS.toNanos(1);

    assertEquals(List.of(0, 0, 0, 60, 90), restsAfterSweeps(5));
  }

  @Test
  void shouldNotAddUpTheRestsOfRegularSweeps() {
    for (int i = 0; i < 100; i++) {
      sweep();
    }

    assertEquals(List.of(90), restsAfterSweeps(1));
  }

  private void sweep() {
    now += 10 * SECOND;
    rest.swept(now, 10 * SECOND);
  }

  private List<Integer> restsAfterSweeps(int sweeps) {
    List<Integer> rests = new ArrayList<>();
    for (int i = 0; i < sweeps; i++) {
      sweep();
      int seconds = 0;
      for (; !rest.isOver(now); seconds++) {
        now += SECOND;
      }
      rests.add(seconds);
    }
    return rests;
  }
}
