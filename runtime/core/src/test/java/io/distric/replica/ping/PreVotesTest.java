package io.distric.replica.ping;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class PreVotesTest {

  @Test
  void shouldFindNoMajorityInHalfOfTheMembersOrFewer() {
    assertFalse(PreVotes.hasMajority(List.of(), 2).getNow(true));
    assertFalse(PreVotes.hasMajority(List.of(completedFuture(false)), 3).getNow(true));
    assertFalse(
        PreVotes.hasMajority(List.of(completedFuture(true), completedFuture(false)), 4)
            .getNow(true));
  }

  @Test
  void shouldNotWaitForMoreThanAMajority() {
    // given
    CompletableFuture<Boolean> second = new CompletableFuture<>();
    CompletableFuture<Boolean> majority =
        PreVotes.hasMajority(List.of(completedFuture(true), second, new CompletableFuture<>()), 5);
    assertFalse(majority.isDone());

    // when
    second.complete(true);

    // then
    assertTrue(majority.getNow(false));
  }
}
