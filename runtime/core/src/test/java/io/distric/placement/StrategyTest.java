package io.distric.placement;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Entry;
import io.distric.qa.random.Seed;
import io.distric.task.api.PlacementStrategy;
import io.distric.task.api.PlacementStrategy.Worker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the standard placement strategies, and how invalid results of others are replaced. */
final class StrategyTest {

  private static final PlacementStrategy EVENLY = StandardStrategies.ROUND_ROBIN;
  private static final PlacementStrategy LEAST = StandardStrategies.LEAST_LOADED;

  @Test
  void shouldDistributeTasksEvenlyWithRoundRobin() {
    // given
    List<Worker> workers = List.of(load(10, 0), load(10, 5), load(10, 0));

    // when, then
    assertArrayEquals(new int[] {2, 2, 2}, EVENLY.distribute(workers, 6, 0));
    assertArrayEquals(new int[] {1, 0, 0}, EVENLY.distribute(workers, 1, 0));
    assertArrayEquals(new int[] {0, 1, 0}, EVENLY.distribute(workers, 1, 1));
    assertArrayEquals(new int[] {1, 1, 2}, EVENLY.distribute(workers, 4, 2));
    assertArrayEquals(new int[] {10, 5, 10}, EVENLY.distribute(workers, 1000, 7));
  }

  @Test
  void shouldLoadAllWorkersEquallyWithLeastLoaded() {
    // given
    List<Worker> workers = List.of(load(100, 50), load(100, 0), load(10, 0));

    // when, then
    assertArrayEquals(new int[] {0, 9, 1}, LEAST.distribute(workers, 10, 2));
    assertArrayEquals(new int[] {10, 60, 6}, LEAST.distribute(workers, 76, 0));
    assertArrayEquals(new int[] {50, 100, 10}, LEAST.distribute(workers, 1000, 0));
  }

  @Test
  void shouldGiveTheRestOnlyToTheLeastLoadedWorkers() {
    // given
    List<Worker> workers = List.of(load(100, 50), load(100, 0), load(100, 0));

    // when, then
    assertArrayEquals(new int[] {0, 1, 0}, LEAST.distribute(workers, 1, 0));
    assertArrayEquals(new int[] {0, 1, 2}, LEAST.distribute(workers, 3, 2));
  }

  @Test
  void shouldKeepTheOrderOfTheWorkersForTheStrategyOfAPlugin() {
    // given
    List<WorkerLoad> workers =
        List.of(
            new WorkerLoad(load(4, 0), "s1", List.of("a"), 1),
            new WorkerLoad(load(4, 0), "s2", List.of("a"), 0));

    // when
    List<Entry.SlotReservation> reservations =
        new Placement(new Fixed(new int[] {1, 1})).reservations(workers, 2, 0);

    // then
    assertEquals("s1", reservations.getFirst().session());
  }

  @Test
  void shouldReserveSlotsOnlyOnWorkersThatGetTasks() {
    // given
    List<WorkerLoad> workers =
        List.of(
            new WorkerLoad(new Worker("w1", Map.of(), 4, 4), "s1", List.of("a"), 0),
            new WorkerLoad(new Worker("w2", Map.of(), 4, 1), "s2", List.of("b"), 0));

    // when
    List<Entry.SlotReservation> reservations = new Placement(EVENLY).reservations(workers, 5, 0);

    // then
    assertEquals(List.of(new Entry.SlotReservation("w2", "s2", List.of("b"), 3)), reservations);
    assertEquals(List.of(), new Placement(LEAST).reservations(List.of(), 5, 0));
    assertEquals(List.of(), new Placement(LEAST).reservations(workers, 0, 0));
  }

  @Test
  void shouldUseLeastLoadedIfTheResultOfAStrategyIsInvalid() {
    // given
    List<WorkerLoad> workers =
        List.of(new WorkerLoad(new Worker("w1", Map.of(), 4, 1), "s1", List.of("a"), 0));
    List<int[]> invalid =
        List.of(
            new int[0],
            new int[] {-1},
            new int[] {0},
            new int[] {4},
            new int[] {3},
            new int[] {1, 1});

    // when, then
    for (int[] slots : invalid) {
      Placement placement = new Placement(new Fixed(slots));
      assertEquals(2, placement.reservations(workers, 2, 0).getFirst().slots());
    }
    assertEquals(
        1, new Placement(new Fixed(new int[] {1})).reservations(workers, 2, 0).getFirst().slots());
  }

  /** Always returns the same numbers. */
  private record Fixed(int[] slots) implements PlacementStrategy {
    @Override
    public String name() {
      return "fixed";
    }

    @Override
    public int[] distribute(List<Worker> workers, int tasks, long turn) {
      return slots;
    }
  }

  @Test
  void shouldUseAllFreeSlotsButNoMore() {
    // given
    Random random = new Random(Seed.get());

    // when, then
    for (int round = 0; round < 5000; round++) {
      List<Worker> workers = new ArrayList<>();
      for (int i = random.nextInt(8); i > 0; i--) {
        int capacity = random.nextInt(100);
        workers.add(load(capacity, random.nextInt(capacity + 3)));
      }
      int free = workers.stream().mapToInt(Worker::free).sum();
      int wanted = random.nextInt(300);
      for (PlacementStrategy strategy : List.of(EVENLY, LEAST)) {
        int[] slots = strategy.distribute(workers, wanted, random.nextLong());
        assertEquals(Math.min(free, wanted), Arrays.stream(slots).sum());
        for (int i = 0; i < slots.length; i++) {
          assertTrue(slots[i] >= 0 && slots[i] <= workers.get(i).free());
        }
      }
    }
  }

  private static Worker load(int capacity, int inUse) {
    return new Worker("w", Map.of(), capacity, inUse);
  }
}
