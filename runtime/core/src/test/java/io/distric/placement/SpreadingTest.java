package io.distric.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.TaskDemand;
import io.distric.command.Command;
import io.distric.command.Entry.SlotReservation;
import io.distric.dsl.ast.Locality;
import io.distric.protocol.TaskReferences;
import io.distric.protocol.WorkerHello.Slots;
import io.distric.task.api.PlacementStrategy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which workers get the tasks if an entry uses only a part of its reserved slots. */
final class SpreadingTest {

  private static final int CAPACITY = 4096;

  private final Map<String, Integer> received = new TreeMap<>();
  private final List<UUID> running = new ArrayList<>();
  private WorkerLoads loads = new WorkerLoads(StandardStrategies.LEAST_LOADED);

  @ParameterizedTest
  @MethodSource("strategies")
  void shouldSpreadABurstOverIdleWorkers(PlacementStrategy strategy) {
    // given
    loads = new WorkerLoads(strategy);
    offerWorkers(3);

    // when
    apply(reserve(600), "a", 300);

    // then
    assertEquals(Map.of("w1", 100, "w2", 100, "w3", 100), received);
  }

  @Test
  void shouldSpreadABurstOfAnySizeIfTheEstimateIsFarTooHigh() {
    for (int tasks = 3; tasks < 500; tasks++) {
      // given
      loads = new WorkerLoads(StandardStrategies.LEAST_LOADED);
      received.clear();
      offerWorkers(3);

      // when
      apply(reserve(4000), "a", tasks);

      // then
      assertEquals(3, received.size(), received::toString);
      int fewest = Collections.min(received.values());
      assertTrue(Collections.max(received.values()) <= 2 * (fewest + 1), received::toString);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 6})
  void shouldGiveSingleTasksToTheWorkersInTurn(int workers) {
    // given
    offerWorkers(workers);

    // when
    for (int i = 0; i < 5 * workers; i++) {
      apply(reserve(2), "a", 1);
      endAll();
    }

    // then
    assertEquals(Collections.nCopies(workers, 5), List.copyOf(received.values()));
  }

  @Test
  void shouldGiveSingleTasksWithALocalityToTheWorkersInTurn() {
    // given
    TaskDemand demand = new TaskDemand("a", new Locality(false, Map.of("zone", "eu")));
    offerWorkers(2);

    // when
    for (int i = 0; i < 10; i++) {
      apply(reserve(2), "a", 0);
      apply(loads.reserve(0, new LinkedHashMap<>(Map.of(demand, 1)), 100), demand.key(), 1);
      endAll();
    }

    // then
    assertEquals(Map.of("w1", 5, "w2", 5), received);
  }

  @ParameterizedTest
  @MethodSource("strategies")
  void shouldGiveTheTasksOfTwoEntriesInFlightToDifferentWorkers(PlacementStrategy strategy) {
    // given
    loads = new WorkerLoads(strategy);
    offerWorkers(2);
    List<SlotReservation> first = reserve(2);
    List<SlotReservation> second = reserve(2);

    // when
    apply(first, "a", 1);
    apply(second, "a", 1);

    // then
    assertEquals(Map.of("w1", 1, "w2", 1), received);
  }

  @Test
  void shouldGiveABusyWorkerNoTasksWhileOthersHaveFewer() {
    // given
    offerWorkers(3);
    for (int i = 0; i < 50; i++) {
      loads.started(new UUID(1, i), 1, "w1", "a", false, TaskReferences.NONE);
    }

    // when
    for (int i = 0; i < 20; i++) {
      apply(reserve(2), "a", 1);
    }
    apply(reserve(160), "a", 80);

    // then
    assertEquals(Map.of("w2", 50, "w3", 50), received);
  }

  @Test
  void shouldSpreadTasksThatDoNotCountAsLoad() {
    // given
    List<Slots> types = List.of(new Slots("core.sleep", 1_000_000, 0));
    loads.offer("w1", "w1", CAPACITY, Map.of(), types);
    loads.offer("w2", "w2", CAPACITY, Map.of(), types);

    // when
    for (int tasks : List.of(1, 1, 1, 7, 300)) {
      apply(reserve(2 * tasks), "core.sleep", tasks);
    }

    // then
    assertEquals(155, received.getOrDefault("w1", 0), 2, received::toString);
  }

  @Test
  void shouldSpreadTasksOverWorkersWhoseTypesOverlap() {
    // given
    offer("w1", CAPACITY, "a");
    offer("w2", CAPACITY, "b");
    offer("w3", CAPACITY, "a", "b");

    // when
    apply(reserve(600), "a", 200);

    // then
    assertEquals(Map.of("w1", 100, "w3", 100), received);
  }

  @Test
  void shouldReserveOnceOnAWorkerThatSharesItsTypesWithNoOther() {
    // given
    offerWorkers(1);

    // when
    List<SlotReservation> reservations = reserve(600);

    // then
    assertEquals(
        List.of("n1", "w1"), reservations.stream().map(SlotReservation::worker).sorted().toList());
  }

  @Test
  void shouldKeepALimitOfSlotsForAllWorkersTogether() {
    // given
    offerWorkers(2);
    offer("p1", CAPACITY, "c");
    offer("p2", CAPACITY, "c");

    // when
    List<SlotReservation> reservations = loads.reserve(1000, new LinkedHashMap<>(), 100);

    // then
    assertEquals(100, slots(reservations));
  }

  @ParameterizedTest
  @MethodSource("strategies")
  void shouldGiveAWorkerOneTaskAfterItsPauseAlthoughOthersAreIdle(PlacementStrategy strategy) {
    // given
    loads = new WorkerLoads(strategy);
    offerWorkers(3);
    for (int i = 0; i < 20; i++) {
      loads.started(new UUID(1, i), 1, "w2", "a", false, TaskReferences.NONE);
      loads.failed(new Command.FailTask(new UUID(1, i), 1, "c", "m", true), 0);
    }
    assertEquals(Set.of("w2"), loads.checkPauses(0).keySet());

    // when
    assertEquals(Map.of(), loads.checkPauses(TimeUnit.SECONDS.toNanos(31)));
    List<SlotReservation> first = reserve(20);
    List<SlotReservation> second = reserve(20);
    apply(first, "a", 10);
    apply(second, "a", 20);
    apply(reserve(20), "a", 20);

    // then
    assertEquals(1, received.getOrDefault("w2", 0), received::toString);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 100})
  @Tag("slow")
  void shouldLimitWhatRoundsAddToAnEntry(int groups) {
    // given
    for (int i = 0; i < 200; i++) {
      String prefix = i % groups + ".";
      offer(
          "w" + i,
          CAPACITY,
          IntStream.range(0, 100).mapToObj(it -> prefix + it).toArray(String[]::new));
    }

    // when
    List<SlotReservation> reservations = reserve(4096);

    // then
    assertEquals(200, reservations.size());
  }

  @Test
  void shouldReserveEachSlotOnceAndReleaseAll() {
    // given
    offer("w1", 100, "a", "b");
    offer("w2", 100, "b", "a");

    // when
    List<SlotReservation> first = reserve(150);
    List<SlotReservation> second = reserve(150);
    loads.release(first);
    loads.release(second);

    // then
    assertEquals(
        List.of(150, 50, 200),
        Stream.of(first, second, reserve(1000)).map(SpreadingTest::slots).toList());
  }

  private static int slots(List<SlotReservation> reservations) {
    return reservations.stream().mapToInt(SlotReservation::slots).sum();
  }

  private static Stream<PlacementStrategy> strategies() {
    return Stream.of(StandardStrategies.LEAST_LOADED, StandardStrategies.ROUND_ROBIN);
  }

  /** Offers equal workers, and the internal one that each coordinator has. */
  private void offerWorkers(int workers) {
    offer("n1", 1024, "message.send");
    for (int i = 1; i <= workers; i++) {
      offer("w" + i, CAPACITY, "a", "b");
    }
  }

  private void offer(String worker, int capacity, String... types) {
    List<Slots> slots = Stream.of(types).map(type -> new Slots(type, capacity, 0)).toList();
    loads.offer(worker, worker, capacity, Map.of(), slots);
  }

  private List<SlotReservation> reserve(int estimate) {
    return loads.reserve(estimate, new LinkedHashMap<>(), Integer.MAX_VALUE);
  }

  /** Starts tasks as the engine does: it fills the reservations in their order. */
  private void apply(List<SlotReservation> reservations, String key, int tasks) {
    loads.release(reservations);
    List<String> workers =
        reservations.stream()
            .filter(reservation -> reservation.types().contains(key))
            .flatMap(it -> Collections.nCopies(it.slots(), it.worker()).stream())
            .toList();
    for (String worker : workers.subList(0, tasks)) {
      running.add(new UUID(0, running.size()));
      loads.started(
          running.getLast(), 1, worker, TaskDemand.typeOf(key), false, TaskReferences.NONE);
      received.merge(worker, 1, Integer::sum);
    }
  }

  /** Ends the tasks. The entry with their results reserves slots too. */
  private void endAll() {
    running.forEach(task -> loads.completed(task, 1, 0));
    running.clear();
    apply(reserve(2), "a", 0);
  }
}
