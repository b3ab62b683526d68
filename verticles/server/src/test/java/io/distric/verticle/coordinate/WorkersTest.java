package io.distric.verticle.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry.SlotReservation;
import io.distric.placement.SilentWorkers;
import io.distric.placement.StandardStrategies;
import io.distric.protocol.Assignment;
import io.distric.protocol.HostSession;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.WorkerHello;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class WorkersTest {

  private static final UUID TASK = new UUID(1, 1);
  private final Workers workers = new Workers(100, StandardStrategies.LEAST_LOADED);

  @Test
  void shouldContinueDetachedAttemptsOnlyInTheSameInstallation() {
    // given
    String host = HostSession.of("a/" + WorkerHello.agentRun(HostSession.run("1", "old"), "a"));
    String restarted = WorkerHello.agentRun(HostSession.run("2", "old"), "a");
    hello("a", restarted, 1, 0);
    assertEquals("addr-a/" + restarted, workers.address(host));

    // when
    hello("a", WorkerHello.agentRun(HostSession.run("3", "new"), "a"), 1, 0);

    // then
    assertNull(workers.address(host));
    assertTrue(HostSession.is(host));
    assertTrue(WorkerHello.isAgent(host));
    assertFalse(HostSession.is("a/" + restarted));
  }

  @Test
  void shouldReserveOnlyFreeSlots() {
    // given
    hello("a", "1", 5, 0);

    // when
    List<SlotReservation> first = reserve(3);
    List<SlotReservation> second = reserve(3);

    // then
    assertEquals(3, first.getFirst().slots());
    assertEquals(2, second.getFirst().slots());
    assertEquals(List.of(), reserve(1));
    workers.release(first);
    assertEquals(3, free());
  }

  @Test
  void shouldReserveSlotsInProportionToCapacity() {
    // given
    hello("a", "1", 2, 0);
    hello("b", "1", 10, 0);

    // then
    assertEquals(Map.of("a", 1, "b", 7), slotsByWorker(8));
  }

  @Test
  void shouldIgnoreRepeatedReportsOfAnAttempt() {
    // given
    hello("a", "1", 1, 0);
    assertEquals("addr-a/1", workers.started(assignment("a", "1", 1)));
    assertEquals(0, free());

    // when
    Command report = new Command.CompleteTask(TASK, 1, new byte[0]);
    workers.ended(report, 0);
    workers.ended(report, 0);

    // then
    assertEquals(1, free());
  }

  @Test
  void shouldNotFreeTheSlotOfANewerAttempt() {
    // given
    hello("a", "1", 1, 0);
    workers.started(assignment("a", "1", 2));

    // when
    workers.ended(new Command.FailTask(TASK, 1, "c", "m", true), 0);

    // then
    assertEquals(0, free());
    workers.ended(new Command.CompleteTask(TASK, 2, new byte[0]), 0);
    assertEquals(1, free());
  }

  @Test
  void shouldGiveNoMoreTasksToAWorkerThatHasNoSlotUntilItsNextHeartbeat() {
    // given
    hello("a", "1", 3, 0);
    workers.started(assignment("a", "1", 1));

    // when
    workers.ended(new Command.ReleaseTask(TASK, 1), 0);

    // then
    assertEquals(0, free());
    hello("a", "1", 3, 10);
    assertEquals(3, free());
  }

  @Test
  void shouldFreeTheSlotOfACancelledTask() {
    // given
    hello("a", "1", 1, 0);
    workers.started(assignment("a", "1", 1));

    // then
    assertEquals("addr-a/1", workers.cancelled(TASK));
    assertNull(workers.cancelled(TASK));
    assertEquals(1, free());
  }

  @Test
  void shouldEndTheSessionOfAWorkerThatStartedAgain() {
    // given
    workers.beginLeadership(List.of("a/0"), 0);
    hello("b", "1", 1, 0);

    // then
    assertEquals(List.of("a/0"), hello("a", "1", 1, 50));
    assertEquals(List.of("a/0"), workers.unknownSessions(List.of("a/0", "a/1")));
  }

  @Test
  void shouldAwaitHeartbeatsOfSessionsWithTasksForALimitedTime() {
    // given
    workers.beginLeadership(List.of("a/1", "b/1"), 10);

    // when
    hello("a", "2", 1, 11);

    // then
    assertTrue(workers.awaitsHeartbeats(14, 5));
    assertFalse(workers.awaitsHeartbeats(15, 5));
    hello("b", "2", 1, 12);
    assertFalse(workers.awaitsHeartbeats(14, 5));
  }

  @Test
  void shouldGiveASilentSessionALeaseWhenLeadershipBegins() {
    // given
    hello("a", "1", 1, 0);

    // when
    List<String> over = workers.beginLeadership(List.of("a/1"), 200);

    // then
    assertEquals(List.of(), over);
    assertEquals(0, free());
    assertEquals(List.of(), workers.removeExpired(290));
    assertEquals(List.of("a/1"), workers.removeExpired(310));
  }

  @Test
  void shouldEndASessionWithoutHeartbeatsAfterItsLease() {
    // given
    workers.beginLeadership(List.of("x/0"), 0);
    hello("a", "1", 1, 0);
    hello("a", "1", 1, 60);

    // then
    assertEquals(List.of(), workers.removeExpired(90));
    assertEquals(List.of("x/0"), workers.removeExpired(110));
    assertEquals(List.of("a/1"), workers.removeExpired(170));
    assertEquals(0, free());
    assertNull(workers.started(assignment("a", "1", 1)));
  }

  @Test
  void shouldExtendLeasesAfterAPauseOfThisProcess() {
    // given
    hello("a", "1", 1, 0);

    // when
    workers.extendLeases(1000);

    // then
    assertEquals(List.of(), workers.removeExpired(1090));
    assertEquals(List.of("a/1"), workers.removeExpired(1110));
  }

  @Test
  void shouldEndTheSessionOfADisconnectedWorker() {
    // given
    hello("a", "1", 1, 0);
    hello("b", "1", 1, 0);

    // when
    workers.disconnected("a/1", 10);

    // then
    assertEquals(List.of("a/1"), workers.removeExpired(11));
    assertEquals(1, free());
  }

  @Test
  void shouldEndTheSessionOfAFailedWorkerUnlessItSendsHeartbeats() {
    // given
    hello("a", "1", 1, 0);
    hello("b", "1", 1, 0);

    // when
    workers.failed("a", 20);
    workers.failed("b", 20);
    hello("b", "1", 1, 15);

    // then
    assertEquals(List.of(), workers.removeExpired(20));
    assertEquals(List.of("a/1"), workers.removeExpired(21));
    assertEquals(List.of("b/1"), workers.removeExpired(116));
  }

  @Test
  void shouldNotCountAPauseOfTheNodeAsSilenceOfAFailedWorker() {
    // given
    hello("a", "1", 1, 0);
    workers.extendLeases(50);

    // when
    workers.failed("a", 20);

    // then
    assertEquals(List.of(), workers.removeExpired(70));
    assertEquals(List.of("a/1"), workers.removeExpired(71));
  }

  @Test
  void shouldGiveWorkersALeaseToConnectToANewLeaderUnlessTheyHaveFailed() {
    // given
    hello("a", "1", 1, 0);
    hello("b", "1", 1, 0);
    workers.disconnected("b/1", 10);

    // when
    workers.beginLeadership(List.of("a/1", "b/1", "c/1", "d/1"), 90);
    workers.failed("d", 20);

    // then
    assertEquals(List.of("b/1", "d/1"), workers.removeExpired(91));
    assertEquals(List.of(), workers.removeExpired(190));
    assertEquals(List.of("a/1", "c/1"), workers.removeExpired(191));
  }

  @Test
  void shouldKeepOnlySessionsWithHeartbeatsInANewTerm() {
    // given
    hello("a", "2", 3, 0);
    workers.started(assignment("a", "2", 1));
    reserve(1);

    // when
    List<String> over = workers.beginLeadership(List.of("a/1", "a/2", "b/1"), 50);

    // then
    assertEquals(List.of("a/1"), over);
    assertEquals(3, free());
    assertEquals(List.of("a/2", "b/1"), workers.removeExpired(200));
  }

  @Test
  void shouldNotOfferTheSlotOfACancelledAttemptThatStillRuns() {
    // given
    hello("a", "1", 2, 0);
    workers.started(assignment("a", "1", 1));
    workers.cancelled(TASK);
    assertEquals(2, free());

    // when
    WorkerHello stuck = new WorkerHello("a", "a/1", "addr-a/1", slots(2, 1), 2, 1, Map.of(), null);
    workers.heartbeat(stuck, 10);

    // then
    assertEquals(1, free());
    hello("a", "1", 2, 20);
    assertEquals(2, free());
  }

  @Test
  void shouldReturnUnknownSessions() {
    // given
    hello("a", "1", 2, 0);
    hello("a", "2", 2, 0);

    // then
    assertEquals(List.of("a/1", "b/1"), workers.unknownSessions(List.of("a/1", "a/2", "b/1")));
  }

  @Test
  void shouldGiveASilentWorkerNoNewTasksAndKeepItsLease() {
    // given
    hello("a", "1", 3, 0);
    workers.started(assignment("a", "1", 1));
    workers.gainedFreeSlots();

    // when
    workers.setSilent(new SilentWorkers(Set.of("a")));

    // then
    assertEquals(0, free());
    assertEquals(List.of(), workers.removeExpired(100));
    workers.setSilent(SilentWorkers.NONE);
    assertTrue(workers.gainedFreeSlots());
    assertEquals(2, free());
  }

  @Test
  void shouldGiveASilentWorkerNoTasksAsANewLeader() {
    // given
    hello("a", "1", 3, 0);
    hello("b", "1", 1, 0);
    workers.setSilent(new SilentWorkers(Set.of("a")));

    // when
    List<String> ended = workers.beginLeadership(List.of("a/1"), 50);

    // then
    assertEquals(List.of(), ended);
    assertEquals(Map.of("b", 1), slotsByWorker(4));
  }

  @Test
  void shouldGiveAWorkerThatGossipHasDeclaredFailedNoTasksUntilItsNextHeartbeat() {
    // given
    hello("a", "1", 3, 0);
    assertTrue(workers.gainedFreeSlots());

    // when
    workers.failed("a", 50);
    workers.setSilent(SilentWorkers.NONE);

    // then
    assertEquals(0, free());
    hello("a", "1", 3, 10);
    assertTrue(workers.gainedFreeSlots());
    assertEquals(3, free());
  }

  private Map<String, Integer> slotsByWorker(int slots) {
    return reserve(slots).stream()
        .collect(Collectors.toMap(SlotReservation::worker, SlotReservation::slots, Integer::sum));
  }

  private List<SlotReservation> reserve(int slots) {
    return workers.reserve(slots, new LinkedHashMap<>(), slots);
  }

  private List<String> hello(String worker, String boot, int capacity, long nanos) {
    String session = WorkerHello.session(worker, boot);
    return workers.heartbeat(
        new WorkerHello(
            worker, session, "addr-" + session, slots(capacity, 0), capacity, 1, Map.of(), null),
        nanos);
  }

  private static List<WorkerHello.Slots> slots(int capacity, int running) {
    return List.of(new WorkerHello.Slots("t", capacity, running));
  }

  /** Slots that could be reserved. */
  private int free() {
    List<SlotReservation> all = reserve(1000);
    workers.release(all);
    return all.stream().mapToInt(SlotReservation::slots).sum();
  }

  private static Assignment assignment(String worker, String boot, int attempt) {
    return new Assignment(
        0,
        TASK,
        new UUID(1, 0),
        "s",
        "t",
        attempt,
        worker,
        WorkerHello.session(worker, boot),
        0,
        "k",
        new byte[0],
        false,
        false,
        null,
        TaskReferences.NONE,
        null,
        false);
  }
}
