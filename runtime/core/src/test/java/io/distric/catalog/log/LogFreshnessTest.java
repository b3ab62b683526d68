package io.distric.catalog.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.catalog.FakeGroup;
import io.distric.replica.ReplicaGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogFreshnessTest {

  private static final long STEP = LogFreshness.AGE_NANOS_MAX / 2 + 1;

  private final FakeGroup group = new FakeGroup(new CatalogMachine());
  private long nanos = Long.MAX_VALUE - STEP;
  private final LogFreshness freshness = new LogFreshness(group, () -> nanos);

  @Test
  void shouldAskTheLeaderOnceAfterAStart() {
    // given
    assertFalse(freshness.hasBeenFresh());
    boolean starting = freshness.isFresh();
    boolean asks = freshness.mustAsk();

    // when
    freshness.confirm(freshness.now());

    // then
    assertFalse(starting);
    assertTrue(asks);
    assertTrue(freshness.isFresh());
    assertFalse(freshness.mustAsk());
  }

  @Test
  void shouldStayFreshWhileTheLeaderIsConnected() {
    // given
    freshness.confirm(freshness.now());

    // when
    for (int i = 0; i < 5; i++) {
      freshness.mustAsk();
      nanos += STEP;
    }

    // then
    assertTrue(freshness.isFresh());
    assertFalse(freshness.mustAsk());
  }

  @Test
  void shouldAskTheLeaderAgainAfterALostConnection() {
    // given
    freshness.mustAsk();
    freshness.confirm(freshness.now());
    group.report(status("", 5, 5));

    // when
    nanos += STEP;
    freshness.mustAsk();
    boolean duringAnElection = freshness.isFresh();
    nanos += STEP;
    freshness.mustAsk();
    boolean lost = freshness.isFresh();
    group.report(status("a", 5, 5));
    boolean asks = freshness.mustAsk();

    // then
    assertTrue(duringAnElection);
    assertFalse(lost);
    assertTrue(freshness.hasBeenFresh());
    assertTrue(asks);
    assertFalse(freshness.isFresh());
  }

  @Test
  void shouldBeOutOfDateWhileManyEntriesAreMissing() {
    // given
    freshness.mustAsk();
    freshness.confirm(freshness.now());
    group.report(status("a", 900, 5));

    // when
    nanos += STEP;
    freshness.mustAsk();
    nanos += STEP;

    // then
    assertFalse(freshness.isFresh());
    assertTrue(freshness.mustAsk());
  }

  @Test
  void shouldBeIncompleteAsSoonAsItLacksALeaderOrEntries() {
    freshness.confirm(freshness.now());
    for (ReplicaGroup.Status lagging : List.of(status("", 5, 5), status("a", 6, 5))) {
      // when
      group.report(lagging);
      freshness.mustAsk();
      boolean during = freshness.isComplete();
      group.report(status("a", 6, 6));

      // then
      assertFalse(during);
      assertTrue(freshness.isComplete());
    }
  }

  @Test
  void shouldStayFreshOnASingleNode() {
    // given
    freshness.confirm(freshness.now());

    // when
    nanos += 100 * STEP;

    // then
    assertTrue(freshness.isFresh());
  }

  private static ReplicaGroup.Status status(String leader, long commit, long applied) {
    return new ReplicaGroup.Status(
        true, false, false, leader, 1, commit, applied, List.of("a", "b"), "", false);
  }
}
