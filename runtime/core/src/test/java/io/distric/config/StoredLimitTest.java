package io.distric.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class StoredLimitTest {

  private double part = 1;
  private long nanos;

  @Test
  void shouldKeepTheFoundSizeUntilTheDataFitsTheDefault() {
    StoredLimit limit = limit(false, "");

    assertEquals(List.of(1500L, 1500L, 1500L, 1000L), update(limit, 1500, 1400, 1600, 900));
  }

  @Test
  void shouldNotGrowWithNewDataButWithThatOfAnotherLeader() {
    StoredLimit limit = limit(false, "");
    assertEquals(List.of(1000L, 1000L), update(limit, 900, 1200));

    limit.findAgain();

    assertEquals(1200, limit.update(1200));
  }

  @Test
  void shouldApplyALimitThatTheOperatorHasSet() {
    assertEquals(1000, limit(true, "").update(1500));
  }

  @Test
  void shouldDeleteNothingWhenOtherNamespacesArrive() {
    for (boolean set : List.of(false, true)) {
      part = 1;
      StoredLimit limit = limit(set, "");
      assertEquals(1000, limit.update(800));

      part = 0.25;

      assertEquals(List.of(800L, 800L, 250L), update(limit, 800, 700, 200));
    }
  }

  @Test
  void shouldShrinkOnlyWhenTheOperatorLowersTheShare() {
    // given
    part = 0.125;
    StoredLimit limit = limit(false, "id");
    assertEquals(800, limit.update(800));
    part = 0.5;
    assertEquals(800, limit.update(800));

    // when: a follower notices it, and then becomes the leader
    part = 0.25;
    var _ = limit.update(800);
    limit.findAgain();

    // then
    assertEquals(List.of(250L, 250L), update(limit, 800, 250));
    limit.findAgain();
    assertEquals(600, limit.update(600));
  }

  @Test
  void shouldForgetALowerShareOnAFollowerButNotOnTheLeader() {
    // given: the data does not shrink, as with a leader that has a larger heap
    StoredLimit limit = limit(false, "id");
    assertEquals(1000, limit.update(800));
    part = 0.25;
    assertEquals(250, limit.update(800));

    // when
    nanos += Duration.ofMinutes(1).toNanos();

    // then
    assertEquals(250, limit.update(800));
    limit.findAgain();
    assertEquals(800, limit.update(800));
  }

  @Test
  void shouldKnowInEachNamespaceWhichLimitsAreSet() {
    NodeConfig node = ConfigLoader.with(Map.of("facts.windowBytesMax", HeapBudget.WINDOWS));

    FactsConfig facts = NamespaceSettings.withMemory(node, () -> part).facts();

    assertEquals(
        List.of(true, false), List.of(facts.windowBytesMax().set(), facts.idBytesMax().set()));
  }

  private StoredLimit limit(boolean set, String namespaceId) {
    Scope scope = new Scope("name", namespaceId, () -> part, MessageRate.NONE);
    return new StoredLimit(new MemorySize(2000, true, set, scope), 2, () -> nanos);
  }

  private static List<Long> update(StoredLimit limit, long... sizes) {
    return LongStream.of(sizes).map(limit::update).boxed().toList();
  }
}
