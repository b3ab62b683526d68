package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.link.PeerStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class InheritedLogsTest {

  private static final String LOG = "tasks-0";
  private static final List<PeerStatus> LEADING = former(Map.of(LOG, List.of("n0", "n1", "n2")));
  private static final List<PeerStatus> FOLLOWING = former(Map.of());
  private static final List<PeerStatus> GONE = List.of();

  private final InheritedLogs logs = new InheritedLogs("n2");

  @Test
  void shouldPassOnTheLogOfAFailedLeaderOnce() {
    // given: the last report of the failed leader is still there
    logs.observe(LOG, "n0", LEADING);
    logs.observe(LOG, "", LEADING);
    logs.observe(LOG, "n2", LEADING);
    assertFalse(logs.mayPassOn(LOG, LEADING));

    // when, then
    logs.observe(LOG, "n2", GONE);
    assertTrue(logs.mayPassOn(LOG, GONE));

    // when: the log comes back
    logs.passOn(LOG);
    logs.observe(LOG, "n1", GONE);
    logs.observe(LOG, "n2", GONE);

    // then
    assertFalse(logs.mayPassOn(LOG, GONE));
  }

  @Test
  void shouldKeepAGivenLogAlsoIfItsFormerLeaderStopsLater() {
    // given
    logs.observe(LOG, "n0", LEADING);
    logs.observe(LOG, "n2", FOLLOWING);

    // when
    logs.observe(LOG, "n2", GONE);

    // then
    assertFalse(logs.mayPassOn(LOG, GONE));
  }

  @Test
  void shouldPassOnALogOfWhichItHasSeenNoOtherLeader() {
    // when
    logs.observe(LOG, "n2", FOLLOWING);

    // then
    assertTrue(logs.mayPassOn(LOG, FOLLOWING));
  }

  private static List<PeerStatus> former(Map<String, List<String>> leads) {
    return List.of(
        new PeerStatus(
            "n0", "c", "c", "n0:1", List.of(), leads, false, "", 1, 0, Map.of(), Map.of()));
  }
}
