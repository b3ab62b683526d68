package io.distric.verticle.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.link.Startup;
import org.junit.jupiter.api.Test;

final class CandidateTest {

  @Test
  void shouldPreferTheLongestLogEvenIfItsMemberLoads() {
    assertBetter(
        new Candidate("n2", 8, Startup.LOADING, 0), new Candidate("n1", 7, Startup.DONE, 0));
  }

  @Test
  void shouldPreferTheMemberThatHasComeFurtherSinceItsStart() {
    assertBetter(
        new Candidate("n2", 7, Startup.DONE, 0), new Candidate("n1", 7, Startup.WARMING_UP, 0));
    assertBetter(
        new Candidate("n2", 7, Startup.WARMING_UP, 0), new Candidate("n1", 7, Startup.LOADING, 0));
  }

  @Test
  void shouldPreferTheLowestIdOfEqualMembers() {
    assertBetter(new Candidate("n1", 7, Startup.DONE, 0), new Candidate("n2", 7, Startup.DONE, 0));
  }

  @Test
  void shouldPreferTheBetterZoneOnlyAmongEqualLogs() {
    assertBetter(new Candidate("n2", 7, Startup.DONE, 0), new Candidate("n1", 7, Startup.DONE, 1));
    assertBetter(new Candidate("n2", 8, Startup.DONE, 1), new Candidate("n1", 7, Startup.DONE, 0));
  }

  private static void assertBetter(Candidate better, Candidate worse) {
    assertTrue(better.precedes(worse));
    assertFalse(worse.precedes(better));
  }
}
