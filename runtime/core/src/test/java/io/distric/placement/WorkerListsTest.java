package io.distric.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class WorkerListsTest {

  @Test
  void shouldCountAWorkerAsMissingFromTheTimeWhenOnlyOthersHaveIt() {
    // given
    Map<String, Set<String>> lists = Map.of("n1", Set.of("a", "b"), "n2", Set.of("a"));

    // when
    WorkerLists workers = WorkerLists.EMPTY.next(lists, 10).next(lists, 20);

    // then
    assertEquals(List.of("b"), workers.missing("n2", 10));
    assertEquals(List.of(), workers.missing("n2", 9));
    assertEquals(List.of(), workers.missing("n1", 20));
    assertEquals(List.of("b"), workers.leftBehind("n1", "n2"));
    assertTrue(workers.hasMore("n1", "n2", 10));
    assertFalse(workers.hasMore("n1", "n2", 9));
  }

  @Test
  void shouldPreferNoneOfTwoCoordinatorsThatEachMissAWorker() {
    // when
    WorkerLists workers = WorkerLists.EMPTY.next(Map.of("n1", Set.of("a"), "n2", Set.of("b")), 0);

    // then
    assertFalse(workers.hasMore("n1", "n2", 0));
    assertFalse(workers.hasMore("n2", "n1", 0));
  }

  @Test
  void shouldLetACoordinatorLeadThatDoesNotReportItsWorkers() {
    // when
    WorkerLists workers = WorkerLists.EMPTY.next(Map.of("n1", Set.of("a")), 0);

    // then
    assertEquals(List.of(), workers.leftBehind("n1", "older"));
    assertFalse(workers.hasMore("older", "n1", 0));
  }
}
