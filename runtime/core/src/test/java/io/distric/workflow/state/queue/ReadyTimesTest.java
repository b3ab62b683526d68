package io.distric.workflow.state.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.TaskDemand;
import io.distric.protocol.Partner;
import io.distric.workflow.state.snapshot.SnapshotSection;
import io.distric.workflow.state.tables.InstanceTable;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ReadyTimesTest {

  private static final ReadyQueue.Place PLACE =
      new ReadyQueue.Place(
          new TaskLane.Id(0, new TaskDemand("t", null), ""), "", List.of(), new Partner("t", ""));

  private final TaskLimits none = new TaskLimits(SnapshotSection.TASK_LIMITS);
  private final ReadyQueue ready =
      new ReadyQueue(new InstanceTable(null), none, none, new PartnerUses(Map::of));
  private final ReadyTimes times = new ReadyTimes(() -> ready);

  @Test
  void shouldKeepFewButCloseTimesForALongBacklog() {
    // given
    Random random = new Random(1);
    long[] exact = new long[30_000];
    long now = 0;

    // when
    for (int position = 0; position < exact.length; position++) {
      now += random.nextInt(1000) == 0 ? 600_000 : random.nextInt(1500);
      exact[position] = now;
      ready.positions.add(PLACE, position);
      times.apply(new ReadyTimes.Reached(position + 1, now));
    }

    // then
    long[] noted =
        LongStream.range(0, exact.length).map(it -> times.of(it).orElseThrow()).toArray();
    for (int i = 0; i < exact.length; i++) {
      long early = exact[i] - noted[i];
      assertTrue(early >= 0 && early <= Math.max(1000, (now - exact[i]) / 32), "position " + i);
    }
    assertTrue(LongStream.of(noted).distinct().count() < 500);
  }

  @Test
  void shouldForgetTheTimesOfTasksThatHaveLeft() {
    // given
    times.apply(new ReadyTimes.Reached(10, 5000));
    ready.positions.add(PLACE, 10);

    // when
    times.apply(new ReadyTimes.Reached(11, 9000));

    // then
    assertEquals(OptionalLong.of(9000), times.of(0));
    assertEquals(OptionalLong.empty(), times.of(11));
  }

  @Test
  void shouldFindTheLowestPositionWhileTasksComeAndGoInAnyOrder() {
    // given
    Random random = new Random(2);
    TreeSet<Long> waiting = new TreeSet<>();

    for (int i = 0; i < 20_000; i++) {
      // when
      long position =
          !waiting.isEmpty() && random.nextBoolean() ? waiting.first() : random.nextLong(300);
      if (waiting.remove(position)) {
        ready.positions.remove(PLACE, position);
      } else {
        waiting.add(position);
        ready.positions.add(PLACE, position);
      }

      // then
      assertEquals(waiting.isEmpty() ? Long.MAX_VALUE : waiting.first(), ready.positions.first());
    }
  }
}
