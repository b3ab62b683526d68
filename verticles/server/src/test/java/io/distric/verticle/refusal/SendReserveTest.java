package io.distric.verticle.refusal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.access.Client;
import io.distric.api.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SendReserveTest {

  private final SendReserve reserve = new SendReserve(12, () -> 80_000, Duration.ofNanos(10));
  private final List<Event> accepted = new ArrayList<>();

  @Test
  void shouldKeepPlacesForLaterMessagesOfAChain() {
    // when, then
    assertEquals(List.of(7, 3, 2), List.of(fill(1, 1, 0), fill(2, 1, 0), fill(3, 1, 0)));
  }

  @Test
  void shouldLimitTheMemory() {
    // when, then
    assertEquals(2, fill(1, 5000, 0));
  }

  @Test
  void shouldGiveAPlaceBackForEachEndFarAboveTheLimit() {
    // given
    reserve.applied(List.of(), 1000);
    reserve.applied(accepted, 1000 + fill(1, 1, 0));
    assertEquals(0, fill(1, 1, 100));

    // when
    reserve.applied(List.of(), 1005);

    // then
    assertEquals(2, fill(1, 1, 100));
  }

  @Test
  void shouldGiveBackThePlacesOfSkippedAndLostStarts() {
    // given
    assertEquals(7, fill(1, 1, 0));

    // when
    reserve.applied(accepted.subList(0, 3), 0);

    // then
    assertEquals(3, fill(1, 1, 5));
    assertEquals(4, fill(1, 1, 11));
  }

  /** Returns how many further messages get a place. */
  private int fill(int depth, int bytes, long nanos) {
    int before = accepted.size();
    while (reserve.take("m" + accepted.size(), new SendReserve.Starts(1, bytes, depth, nanos))) {
      accepted.add(
          new Event.MessageAccepted(
              0, "m" + accepted.size(), Client.WORKFLOWS, 1, List.of(), List.of(), null));
    }
    return accepted.size() - before;
  }
}
