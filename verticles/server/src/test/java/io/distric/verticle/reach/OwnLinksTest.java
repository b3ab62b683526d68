package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.ClusterStatus.Link;
import io.distric.verticle.link.Contacts;
import java.time.Duration;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

final class OwnLinksTest {
  private static final Link LINK = new Link("n1", "n2", Link.Protocol.GRPC, "b:9090");
  private final OwnLinks links = new OwnLinks();
  private boolean starts;

  @Test
  void shouldReportALinkAsSilentAtOnceAndAsBrokenAfterFourSeconds() {
    assertEquals(Contacts.NONE, run(0, 1100, now -> now, now -> now));
    assertEquals(Contacts.of(List.of(LINK), List.of()), run(1200, 3900, now -> now, now -> now));
    assertEquals(List.of(LINK), run(4000, 4000, now -> now, now -> now).broken());
    assertEquals(Contacts.NONE, run(4100, 4100, _ -> 0, now -> now));
  }

  @Test
  void shouldNotBlameTheLinkIfItsTargetHasGoneSilent() {
    run(0, 3000, _ -> 0, now -> now);

    assertEquals(List.of(), run(3100, 9000, now -> now - 3000, _ -> 3000).broken());
  }

  @Test
  void shouldLeaveTimeToConnectToACoordinatorThatWasPaused() {
    assertEquals(List.of(), run(0, 1900, _ -> 60_000, now -> now).broken());
    run(2000, 8000, _ -> 60_000, _ -> 1900);
    assertEquals(List.of(), run(8100, 10_000, _ -> 60_000, now -> now).broken());
    assertEquals(List.of(LINK), run(10_100, 10_100, _ -> 60_000, now -> now).broken());
  }

  @Test
  void shouldLeaveMoreTimeAfterAStart() {
    starts = true;

    assertEquals(List.of(), run(0, 9900, _ -> 60_000, now -> now).broken());
    assertEquals(List.of(LINK), run(10_000, 10_000, _ -> 60_000, now -> now).broken());
  }

  @Test
  void shouldKeepALinkBrokenWhileTheStatusOfItsTargetIsLate() {
    run(0, 4000, now -> now, now -> now);
    run(4100, 6000, now -> now, _ -> 4000);

    assertEquals(List.of(LINK), run(6100, 6100, now -> now, now -> now).broken());
  }

  /** Updates the links every 100 ms, and returns the last report. All times are in milliseconds. */
  private Contacts run(
      long from, long to, LongUnaryOperator silence, LongUnaryOperator statusTime) {
    Contacts last = Contacts.NONE;
    for (long now = from; now <= to; now += 100) {
      var observed =
          new OwnLinks.Observed(
              LINK,
              Duration.ofMillis(silence.applyAsLong(now)),
              new OwnLinks.Life(statusTime.applyAsLong(now), starts));
      last = links.update(List.of(observed), Duration.ofMillis(now).toNanos());
    }
    return last;
  }
}
