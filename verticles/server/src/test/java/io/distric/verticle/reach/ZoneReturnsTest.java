package io.distric.verticle.reach;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ZoneReturnsTest {

  private static final List<String> LOGS = List.of("catalog", "tasks-0", "facts");

  private final ZoneReturns returns = new ZoneReturns(Duration.ofNanos(30));

  @Test
  void shouldWaitAgainForAMemberThatWasAway() {
    // given
    returns.observe(LOGS, List.of("n1", "n2"), 0);
    returns.observe(LOGS, List.of("n2"), 10);

    // when
    returns.observe(LOGS, List.of("n1", "n2"), 20);

    // then
    assertFalse(returns.isDue("facts", "n1", 31));
    assertTrue(returns.isDue("facts", "n2", 31));
    assertTrue(returns.isDue("facts", "n1", 51));
    assertFalse(returns.isDue("facts", "n3", 51));
  }

  @Test
  void shouldWaitAgainOnlyForALogThatCameBackOrFailedToMove() {
    // given
    returns.observe(LOGS, List.of("n1"), 0);
    returns.observe(List.of("tasks-0", "facts"), List.of("n1"), 31);
    returns.transferBegins("facts");

    // when
    returns.observe(LOGS, List.of("n1"), 32);

    // then
    assertFalse(returns.isDue("catalog", "n1", 33));
    assertFalse(returns.isDue("facts", "n1", 33));
    assertTrue(returns.isDue("tasks-0", "n1", 33));
  }
}
