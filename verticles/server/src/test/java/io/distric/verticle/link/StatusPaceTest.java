package io.distric.verticle.link;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class StatusPaceTest {

  private static final Set<String> HOLDERS = Set.of("n1", "n2");
  private static final Map<String, List<String>> LEADS = Map.of("catalog", List.of("n1", "n2"));
  private static final PeerStatus OWN = status("n1", Map.of(), 7, false, 0);
  private static final PeerStatus LEADER = status("n2", LEADS, 7, false, 0);
  private static final long IDLE = StatusPace.IDLE_AFTER_NANOS;

  private final StatusPace pace = new StatusPace();

  private static PeerStatus status(
      String node, Map<String, List<String>> leads, long entry, boolean draining, long millis) {
    return new PeerStatus(
        node,
        "cluster",
        "cluster",
        "host:1",
        List.of(),
        leads,
        draining,
        "host:2",
        7,
        millis,
        Map.of(),
        Map.of("catalog", entry));
  }

  private void becomeIdle() {
    pace.sent(OWN, List.of(LEADER), HOLDERS, 0);
    pace.sent(OWN, List.of(LEADER), HOLDERS, IDLE);
  }

  @Test
  void shouldSendLessOftenWhenNothingHasChangedForSomeTime() {
    pace.sent(OWN, List.of(LEADER), HOLDERS, 0);
    pace.sent(OWN, List.of(LEADER), HOLDERS, IDLE - 1);
    assertTrue(pace.isDue(IDLE));

    pace.sent(OWN, List.of(LEADER), HOLDERS, IDLE);

    assertFalse(pace.isDue(IDLE + StatusPace.IDLE_INTERVAL_NANOS - 1));
    assertTrue(pace.isDue(IDLE + StatusPace.IDLE_INTERVAL_NANOS));
  }

  @Test
  void shouldNotBeIdleAfterANewEntry() {
    becomeIdle();

    pace.sent(OWN, List.of(status("n2", LEADS, 8, false, 0)), HOLDERS, 2 * IDLE);

    assertFalse(pace.isIdle());
  }

  @Test
  void shouldNotBeIdleWhileTheNamespaceMoves() {
    becomeIdle();

    pace.sent(OWN, List.of(LEADER), Set.of("n2"), 2 * IDLE);
    pace.sent(OWN, List.of(LEADER), Set.of("n2"), 4 * IDLE);

    assertFalse(pace.isIdle());
  }

  static Stream<List<PeerStatus>> faults() {
    return Stream.of(
        List.of(),
        List.of(status("n2", Map.of(), 7, false, 0)),
        List.of(status("n2", Map.of("catalog", List.of("n2")), 7, false, 0)),
        List.of(status("n2", LEADS, 7, true, 0)),
        List.of(status("n2", LEADS, 7, false, 60_000)));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void shouldNotBeIdleWhileAFaultLasts(List<PeerStatus> peers) {
    becomeIdle();

    pace.sent(OWN, peers, HOLDERS, 2 * IDLE);
    pace.sent(OWN, peers, HOLDERS, 4 * IDLE);

    assertFalse(pace.isIdle());
  }
}
