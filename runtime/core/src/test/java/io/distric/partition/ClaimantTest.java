package io.distric.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.partition.Claimant.Step;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.state.messages.KeyClaim;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ClaimantTest {

  private final Claimant claimant = new Claimant(List.of(1L, 2L), 5, () -> 7);

  @Test
  void shouldStartEachKeyExactlyOnceInAnyOrderOfEvents() {
    SplittableRandom random = Seed.random();
    for (int i = Cases.of(100, 3000); i > 0; i--) {
      ClaimSimulation simulation = new ClaimSimulation(random.split(), false);

      simulation.run();

      assertEquals(simulation.wanted(), simulation.started(), simulation::story);
    }
  }

  @Test
  void shouldStartNoKeyTwiceWhileLeadersChangeAndEntriesAreLateOrLost() {
    SplittableRandom random = Seed.random();
    for (int i = Cases.of(300, 10_000); i > 0; i--) {
      ClaimSimulation simulation = new ClaimSimulation(random.split(), true);

      simulation.run();

      List<String> started = simulation.started();
      assertEquals(started.stream().distinct().toList(), started, simulation::story);
    }
  }

  @Test
  void shouldRefuseOnlyTheContestedKeyWhenTheTimeIsOver() {
    KeyClaim own = store();

    Step step = claimant.next(Set.of(), List.of(new KeyClaim(1, 9, Set.of(2L))), true);

    assertEquals(new Step.Finish(own, Set.of(1)), step);
  }

  @Test
  void shouldNotWaitForTheClaimOfAUsedKey() {
    KeyClaim own = store();

    Step step = claimant.next(Set.of(1), List.of(new KeyClaim(1, 0, Set.of(2L))), false);

    assertEquals(new Step.Finish(own, Set.of()), step);
  }

  @Test
  void shouldYieldToALowerRankButNotToTheRoundsBehindIt() {
    var _ = store();
    List<KeyClaim> earlier = List.of(new KeyClaim(1, 4, Set.of(2L)));
    List<KeyClaim> later = List.of(new KeyClaim(2, 6, Set.of(2L)));

    assertEquals(new Step.Withdraw(), claimant.next(Set.of(), earlier, false));
    assertEquals(new Step.Wait(), claimant.next(Set.of(), earlier, false));
    assertInstanceOf(Step.Claim.class, claimant.next(Set.of(), later, false));
  }

  @Test
  void shouldClaimAllKeysIfTheirListDoesNotFitIntoAValue() {
    for (int size : List.of(8000, 8001)) {
      Set<Long> keys = LongStream.range(0, size).boxed().collect(Collectors.toSet());

      KeyClaim stored = ClaimSimulation.stored(new KeyClaim(1, 1, keys));

      assertTrue(keys.stream().allMatch(stored::covers));
      assertEquals(size > 8000, stored.covers(-1));
    }
  }

  private KeyClaim store() {
    KeyClaim claim = assertInstanceOf(Step.Claim.class, claimant.claim()).claim();
    claimant.onStored(claim);
    return claim;
  }
}
