package io.distric.workflow.state.queue;

import static io.distric.workflow.FlowSketch.flow;
import static io.distric.workflow.TaskSketch.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.TaskLimit;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineGauges;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Operators limit how often the tasks of a type start, and how many run at once. */
final class TaskLimitsTest {

  private final EngineRig rig = new EngineRig(flow("f", task("a")), flow("g", task("b").type("u")));

  @Test
  void shouldStartNoMoreTasksInAnyPeriodThanTheLimitAllows() {
    // given
    limit("core.noop", new TaskLimit(10, 1000, 0));
    List<Long> starts = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      starts.addAll(times(rig.start("f", "{}")));
      rig.now += 7;
    }

    // when: an entry is written only when the engine asks for it
    while (starts.size() < 100) {
      assertTrue(rig.engine.gauges().nextTimer() > rig.now - 1000);
      rig.now = Math.max(rig.now, rig.engine.gauges().nextTimer());
      starts.addAll(times(rig.apply(new Command.Advance())));
    }

    // then
    for (int i = 10; i < starts.size(); i++) {
      assertTrue(starts.get(i) - starts.get(i - 10) >= 1000, starts::toString);
    }
    assertTrue(starts.getLast() - starts.getFirst() < 9_200, starts::toString);
  }

  @Test
  void shouldStartTheNextTaskWhenARunningOneEnds() {
    // given
    limit("core.noop", new TaskLimit(0, 1, 1));
    Assignment first = EngineRig.only(rig.start("f", "{}"));
    Applied second = rig.start("f", "{}");

    // when
    Applied otherType = rig.start("g", "{}");
    EngineGauges held = rig.engine.gauges();
    Applied ended = rig.complete(first, "{}");

    // then
    assertEquals(List.of(), second.assignments());
    assertEquals(List.of("b"), EngineRig.steps(otherType));
    assertEquals(0, held.readyTasks());
    assertEquals(Long.MAX_VALUE, held.heldUntil());
    assertEquals(EngineRig.instance(second), EngineRig.only(ended).instance());
  }

  @Test
  void shouldExplainWhyATaskWaits() {
    // given
    limit("core.noop", new TaskLimit(1, 60_000, 0));
    rig.start("f", "{}");

    // when
    Applied held = rig.start("f", "{}");

    // then
    assertEquals(
        "its turn: the limit of 1/1m for tasks of the type 'core.noop' is reached; the next one"
            + " starts at 2023-11-14T22:14:21Z",
        EngineRig.task(rig.engine.view().find(EngineRig.instance(held)).orElseThrow(), "a")
            .waitingFor());
  }

  @Test
  void shouldKeepLimitsAndRecentStartsInSnapshots() {
    // given
    limit("core.noop", new TaskLimit(2, 1000, 0));
    rig.start("f", "{}");
    rig.start("f", "{}");
    PartitionEngine other = rig.restored();
    int from = rig.log.size();

    // when
    rig.start("f", "{}");
    rig.advance(500);
    rig.advance(600);
    limit("core.noop", TaskLimit.NONE);

    // then
    rig.applyRest(other, from);
    rig.applyRest(rig.newEngine(), 0);
    assertEquals(0, rig.engine.gauges().taskLimits().size());
  }

  @Test
  void shouldShareALimitBetweenPartitions() {
    // given
    TaskLimit limit = new TaskLimit(10, 1000, 4);

    // when
    List<TaskLimit> shares = List.of(limit.share(0, 4), limit.share(1, 4), limit.share(3, 4));

    // then
    assertEquals(List.of(3, 3, 2), shares.stream().map(TaskLimit::starts).toList());
    assertEquals(List.of(1, 1, 1), shares.stream().map(TaskLimit::running).toList());
  }

  private void limit(String type, TaskLimit limit) {
    List<Entry.SlotReservation> reservations = rig.reservations;
    rig.reservations = List.of();
    assertEquals(
        List.of(Outcome.Done.DONE), rig.apply(new Command.LimitTasks(type, limit, 1)).outcomes());
    rig.reservations = reservations;
  }

  private List<Long> times(Applied applied) {
    return applied.assignments().stream().map(started -> rig.now).toList();
  }
}
