package io.distric.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Times are in steps of 200 ms, as coordinators exchange their lists. */
final class WorkerContactsTest {

  private static final long STEP = TimeUnit.MILLISECONDS.toNanos(200);
  private static final Set<String> MEMBERS = Set.of("n1", "n2", "n3");
  private static final Set<String> NONE = Set.of();

  private WorkerContacts contacts = WorkerContacts.UNKNOWN;
  private long step;

  @Test
  void shouldKeepTheLastContactWhileLeadersChange() {
    // given
    run(10, "n1", Map.of("n1", Set.of("w"), "n2", NONE, "n3", NONE));

    // when
    for (String leader : List.of("", "n2", "", "n3")) {
      run(8, leader, Map.of("n1", NONE, "n2", NONE, "n3", NONE));
    }

    // then
    assertEquals(10, lastContact());
  }

  @Test
  void shouldIgnoreAStoppedMemberThatDoesNotLead() {
    // given
    run(10, "n1", Map.of("n1", Set.of("w"), "n2", NONE));

    // when
    run(2, "", Map.of("n1", NONE, "n2", NONE));
    run(10, "n2", Map.of("n1", NONE, "n2", NONE));

    // then
    assertEquals(10, lastContact());
  }

  @Test
  void shouldAssumeContactWithALeaderThatDoesNotReport() {
    // given
    run(10, "n1", Map.of("n2", NONE, "n3", NONE));

    // when
    run(3, "", Map.of("n2", NONE, "n3", NONE));
    run(5, "n2", Map.of("n2", NONE, "n3", NONE));

    // then
    assertEquals(14, lastContact());
  }

  @Test
  void shouldAssumeContactWhileOthersCanHaveElectedALeader() {
    // given
    run(10, "n1", Map.of("n1", NONE));

    // when
    run(10, "", Map.of("n1", NONE));

    // then
    assertEquals(20, lastContact());
  }

  @Test
  void shouldAssumeContactDuringAPauseOfThisProcess() {
    // given
    Map<String, Set<String>> lists = Map.of("n1", NONE, "n2", NONE, "n3", NONE);
    run(10, "n1", lists);

    // when
    step += 20;

    // then
    assertEquals(30, lastContact());
    run(5, "n1", lists);
    assertEquals(31, lastContact());
  }

  private void run(int steps, String leader, Map<String, Set<String>> lists) {
    for (int i = 0; i < steps; i++) {
      contacts = contacts.next(lists, MEMBERS, List.of(leader), 50 * STEP, ++step * STEP);
    }
  }

  private long lastContact() {
    return contacts.lastContact("w", step * STEP) / STEP;
  }
}
