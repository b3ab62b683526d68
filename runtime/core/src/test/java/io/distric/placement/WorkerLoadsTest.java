package io.distric.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.TaskDemand;
import io.distric.command.Entry;
import io.distric.dsl.ast.Locality;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.WorkerHello.Slots;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WorkerLoadsTest {

  private static final UUID TASK = new UUID(1, 2);

  private Map<String, String> labels = Map.of();
  private final WorkerLoads loads = new WorkerLoads(StandardStrategies.ROUND_ROBIN);

  @Test
  void shouldGiveNoSlotsToATypeWhileTheHeartbeatsOmitIt() {
    // given
    offer("1", 2, "a", "b");

    // when
    offer("1", 2, "a");
    List<Entry.SlotReservation> without = reserve(5);
    loads.release(without);
    offer("1", 2, "a", "b");

    // then
    assertEquals(List.of("a"), without.getFirst().types());
    assertEquals(List.of("a", "b"), reserve(5).getFirst().types());
  }

  @Test
  void shouldReserveAndReleaseSlots() {
    // given
    offer("1", 2, "a");

    // when
    List<Entry.SlotReservation> first = reserve(5);
    List<Entry.SlotReservation> second = reserve(5);
    loads.release(first);
    loads.started(TASK, 1, "s1", "a", false, TaskReferences.NONE);
    int running = free();
    loads.completed(TASK, 2, 0);
    int stale = free();
    loads.completed(TASK, 1, 0);
    loads.completed(TASK, 1, 0);

    // then
    assertEquals(List.of(new Entry.SlotReservation("w1", "s1", List.of("a"), 2)), first);
    assertEquals(List.of(), second);
    assertEquals(1, running);
    assertEquals(1, stale);
    assertEquals(2, free());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldHideABuiltInTypeThatAWorkerHasItself(boolean ownFirst) {
    // given
    Runnable own = () -> offer("1", 2, "mail.send");
    List<Slots> types = List.of(new Slots("mail.send", 2, 0, true));
    Runnable builtIn = () -> loads.offer("w2", "s2", 2, Map.of(), types);
    (ownFirst ? own : builtIn).run();
    assertEquals(2, free());

    // when
    (ownFirst ? builtIn : own).run();
    List<Entry.SlotReservation> both = reserve(5);
    loads.clear();
    builtIn.run();

    // then
    assertEquals(List.of(new Entry.SlotReservation("w1", "s1", List.of("mail.send"), 2)), both);
    assertEquals(0, free(), "the tasks wait for the worker that has left");
  }

  @Test
  void shouldStartOtherTasksWhenOneTypeHasNoSlotLeft() {
    // given
    offer("1", 100, "http.post", "core.noop", "core.echo");
    for (int i = 0; i < 100; i++) {
      loads.started(new UUID(7, i), 1, "s1", "http.post", false, TaskReferences.NONE);
    }

    // when
    List<Entry.SlotReservation> full = reserve(10);
    loads.release(full);
    loads.completed(new UUID(7, 0), 1, 0);
    List<Entry.SlotReservation> scarce = reserve(10);

    // then
    List<String> others = List.of("core.noop", "core.echo");
    assertEquals(List.of(new Entry.SlotReservation("w1", "s1", others, 10)), full);
    assertEquals(
        List.of(
            new Entry.SlotReservation("w1", "s1", others, 10),
            new Entry.SlotReservation("w1", "s1", List.of("http.post"), 1)),
        scarce);
  }

  @Test
  void shouldNotReserveSlotsOfAFullTypeForOtherTypes() {
    // given: the first entry has reserved all slots of the first type
    loads.offer(
        "w1", "s1", 10, labels, List.of(new Slots("core.noop", 10, 0), new Slots("wait", 100, 0)));
    List<Entry.SlotReservation> first = reserve(10);
    List<Entry.SlotReservation> second = reserve(10);

    // when
    loads.release(first);
    List<Entry.SlotReservation> third = reserve(10);

    // then
    assertEquals(List.of(new Entry.SlotReservation("w1", "s1", List.of("wait"), 10)), second);
    assertEquals(
        List.of(new Entry.SlotReservation("w1", "s1", List.of("core.noop", "wait"), 10)), third);
  }

  @Test
  void shouldReserveSlotsForTypesThatOnlyASmallWorkerRuns() {
    // given
    WorkerLoads leastLoaded = new WorkerLoads(StandardStrategies.LEAST_LOADED);
    leastLoaded.offer("w1", "s1", 4096, Map.of(), List.of(new Slots("core.echo", 4096, 0)));
    leastLoaded.offer("w2", "s2", 10, Map.of(), List.of(new Slots("text.reverse", 10, 0)));

    // when
    List<Entry.SlotReservation> reservations = leastLoaded.reserve(1, new LinkedHashMap<>(), 1);

    // then
    assertEquals(
        List.of(
            new Entry.SlotReservation("w1", "s1", List.of("core.echo"), 1),
            new Entry.SlotReservation("w2", "s2", List.of("text.reverse"), 1)),
        reservations);
  }

  @Test
  void shouldNotReserveTheSlotOfAnAttemptThatContinuesAfterItsEnd() {
    // given
    offer("1", 1, "a");

    // when
    boolean less = loads.offer("w1", "s1", 1, Map.of(), List.of(new Slots("a", 1, 1)));
    boolean stuck = loads.hasRoom();
    boolean more = loads.offer("w1", "s1", 1, Map.of(), List.of(new Slots("a", 1, 0)));

    // then
    assertFalse(less);
    assertFalse(stuck);
    assertTrue(more);
    assertTrue(loads.hasRoom());
  }

  @Test
  void shouldMoveATaskToItsNewAttempt() {
    // given
    offer("1", 5, "a");
    offer("2", 5, "a");
    loads.started(TASK, 1, "s1", "a", false, TaskReferences.NONE);

    // when
    loads.started(TASK, 2, "s2", "a", false, TaskReferences.NONE);
    loads.completed(TASK, 1, 0);

    // then
    assertEquals(
        Map.of("w1", 5, "w2", 4),
        reserve(100).stream()
            .collect(
                Collectors.toMap(
                    Entry.SlotReservation::worker, Entry.SlotReservation::slots, Integer::sum)));
    assertEquals("s2", loads.cancelled(TASK));
    assertNull(loads.cancelled(TASK));
  }

  @Test
  void shouldForgetTheTasksOfASessionThatLeaves() {
    // given
    offer("1", 5, "a");
    loads.started(TASK, 1, "s1", "a", false, TaskReferences.NONE);
    loads.started(new UUID(3, 4), 1, "unknown", "a", false, TaskReferences.NONE);
    List<Entry.SlotReservation> reservations = reserve(2);

    // when
    loads.leave("s1");
    loads.release(reservations);

    // then
    assertFalse(loads.hasRoom());
    assertNull(loads.cancelled(TASK));
    loads.clear();
    assertEquals(List.of(), reserve(1));
  }

  @Test
  void shouldReserveSlotsOnlyOnWorkersWithTheRequiredLabels() {
    // given
    TaskDemand demand = new TaskDemand("a", new Locality(true, Map.of("gpu", "yes")));
    offer("1", 5, "a");
    labels = Map.of("gpu", "no");
    offer("2", 5, "a");

    // when
    List<Entry.SlotReservation> none =
        loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 7)), 100);
    boolean room = loads.hasRoom(List.of(demand));
    labels = Map.of("gpu", "yes", "zone", "eu");
    offer("3", 5, "a", "b");
    List<Entry.SlotReservation> some =
        loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 7)), 100);

    // then
    assertEquals(List.of(), none);
    assertFalse(room);
    assertEquals(List.of(new Entry.SlotReservation("w3", "s3", List.of(demand.key()), 5)), some);
    assertFalse(loads.hasRoom(List.of(demand)));
  }

  @Test
  void shouldUseOtherWorkersIfThePreferredOnesAreFull() {
    // given
    TaskDemand demand = new TaskDemand("a", new Locality(false, Map.of("zone", "eu")));
    offer("1", 5, "a");
    labels = Map.of("zone", "eu");
    offer("2", 1, "a");

    // when
    List<Entry.SlotReservation> first =
        loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 1)), 100);
    List<Entry.SlotReservation> second =
        loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 1)), 100);

    // then
    assertEquals("w2", first.getFirst().worker());
    assertEquals("w1", second.getFirst().worker());
  }

  @Test
  void shouldLetThePriorityDecideWhichTaskGetsTheLastSlot() {
    // given
    TaskDemand demand = new TaskDemand("a", new Locality(false, Map.of("zone", "eu")));
    offer("1", 1, "a", "b");

    // when
    List<Entry.SlotReservation> reservations =
        loads.reserve(1, new LinkedHashMap<>(Map.of(demand, 1)), 100);

    // then
    assertEquals(
        List.of(new Entry.SlotReservation("w1", "s1", List.of(demand.key(), "a", "b"), 1)),
        reservations);
  }

  @Test
  void shouldReserveSlotsOnAllWorkersForTasksWithAnAffinity() {
    // given
    TaskDemand demand = new TaskDemand("a", null, "", true);
    offer("1", 5, "a");
    offer("2", 1, "a");
    offer("3", 5, "b");

    // when
    List<Entry.SlotReservation> reservations =
        loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 2)), 100);

    // then
    List<String> types = List.of(demand.key());
    assertEquals(
        List.of(
            new Entry.SlotReservation("w1", "s1", types, 2),
            new Entry.SlotReservation("w2", "s2", types, 1)),
        reservations);
  }

  @Test
  void shouldRetryOnTheSameWorkerIfAllOthersAreBusyForASecond() {
    // given
    TaskDemand demand = new TaskDemand("a", null, "w1", false);
    offer("1", 5, "a");
    offer("2", 1, "a");
    loads.started(TASK, 1, "s2", "a", false, TaskReferences.NONE);
    loads.checkPauses(1_000_000_000L);

    // when
    boolean atOnce = loads.hasRoom(List.of(demand));
    loads.checkPauses(1_900_000_000L);
    boolean early = loads.hasRoom(List.of(demand));
    loads.checkPauses(2_000_000_000L);
    List<Entry.SlotReservation> reservations =
        loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 1)), 100);

    // then
    assertFalse(atOnce);
    assertFalse(early);
    assertEquals("w1", reservations.getFirst().worker());
  }

  @Test
  void shouldGiveIsolatedTasksOnlyTheProcessesOfWorkersThatIsolate() {
    // given
    TaskDemand demand = new TaskDemand("a", null, "", false, List.of(), true);
    offer("1", 5, "a");
    boolean withoutIsolation = loads.hasRoom(List.of(demand));
    loads.offer("w2", "s2", 5, labels, List.of(new Slots("a", 5, 0, false, List.of(), 2, null, 0)));
    loads.started(TASK, 1, "s2", "a", true, TaskReferences.NONE);
    loads.started(new UUID(3, 4), 1, "s2", "a", false, TaskReferences.NONE);

    // when
    List<Entry.SlotReservation> reservations =
        loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 5)), 100);
    boolean whileBusy = loads.hasRoom(List.of(demand));
    loads.completed(TASK, 1, 0);

    // then
    assertTrue(withoutIsolation, "the worker decides whether the task runs or fails");
    assertEquals(
        List.of(new Entry.SlotReservation("w2", "s2", List.of("a isolated"), 1)), reservations);
    assertFalse(whileBusy);
    assertTrue(loads.hasRoom(List.of(demand)));
  }

  @Test
  void shouldPassOverASilentWorkerThatATaskPrefers() {
    // given
    TaskDemand demand = new TaskDemand("a", new Locality(false, Map.of("gpu", "yes")));
    offer("1", 5, "a");
    labels = Map.of("gpu", "yes");
    offer("2", 5, "a");

    // when
    loads.setSilent(new SilentWorkers(Set.of("w2")));
    List<Entry.SlotReservation> reservations =
        loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 1)), 100);

    // then
    assertEquals(List.of("w1"), reservations.stream().map(Entry.SlotReservation::worker).toList());
    loads.setSilent(new SilentWorkers(Set.of("w1", "w2")));
    assertFalse(loads.hasRoom(List.of(demand)));
    assertFalse(loads.hasRoom());
  }

  private void offer(String number, int capacity, String... types) {
    List<Slots> slots = List.of(types).stream().map(t -> new Slots(t, capacity, 0)).toList();
    loads.offer("w" + number, "s" + number, capacity, labels, slots);
  }

  private List<Entry.SlotReservation> reserve(int slots) {
    return loads.reserve(slots, new LinkedHashMap<>(), slots);
  }

  private int free() {
    List<Entry.SlotReservation> all = reserve(1000);
    loads.release(all);
    return all.stream().mapToInt(Entry.SlotReservation::slots).sum();
  }
}
