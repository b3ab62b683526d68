package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.command.TaskLimit;
import io.distric.workflow.EngineRig;
import io.distric.workflow.PartitionEngine;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests since when the oldest ready tasks have waited. */
final class OldestTasksTest {

  private static final String RULE = "rule r { when true run main { host: host } }\n";
  private static final String PLAIN = RULE + "workflow main { task a: t }";

  @Test
  void shouldFollowTheOldestTaskAlsoAfterARestart() {
    // given
    FleetRig fleet = withoutSlots(PLAIN, 9);
    UUID first = fleet.send("{}");
    fleet.advance(20_000);
    fleet.send("{}");
    fleet.advance(30_000);

    // when
    List<String> both = waits(fleet);
    fleet.apply(new Command.CancelInstance(first, "test"));
    List<String> second = waits(fleet);
    fleet.offer("w/1", 1);
    fleet.advance(1);

    // then
    assertEquals(List.of("t 50"), both);
    assertEquals(List.of("t 30"), second);
    assertEquals(List.of(), waits(fleet));
  }

  @Test
  void shouldFindATaskThatOlderInstancesOvertake() {
    // given
    FleetRig fleet = new FleetRig(RULE + "workflow main { task a: t  task b: t after a }");
    fleet.send("{}");
    fleet.offer("w/1", 0);
    fleet.advance(10_000);
    fleet.send("{}");
    fleet.advance(40_000);

    // when
    fleet.complete(fleet.last(), "{}");
    fleet.advance(5000);

    // then
    assertEquals(List.of("t 45"), waits(fleet));
  }

  @Test
  void shouldNotCountTheDelayOfARetry() {
    // given
    FleetRig fleet =
        new FleetRig(
            RULE
                + "workflow main { task a: t with { retry: { attempts: 2, backoff: fixed(10m) } }"
                + " }");
    fleet.send("{}");
    fleet.offer("w/1", 0);
    fleet.rig.fail(fleet.last(), "down", true);

    // when
    fleet.advance(60_000);
    List<String> delayed = waits(fleet);
    fleet.advance(900_000);
    fleet.advance(7000);

    // then
    assertEquals(List.of(), delayed);
    assertEquals(List.of("t 7"), waits(fleet));
  }

  @Test
  void shouldNotCountAPause() {
    // given
    FleetRig fleet = withoutSlots(PLAIN, 9);
    Pause.Target type = new Pause.Target(Pause.Kind.TASK_TYPE, "t");
    fleet.send("{}");

    // when
    fleet.apply(new Command.PauseWork(type, "", "ann"));
    fleet.advance(60_000);
    List<String> paused = waits(fleet);
    fleet.apply(new Command.ResumeWork(type));
    fleet.advance(3000);

    // then
    assertEquals(List.of(), paused);
    assertEquals(List.of("t 3"), waits(fleet));
  }

  @Test
  void shouldMarkTasksWithAKeyOrALimit() {
    // given
    FleetRig fleet =
        new FleetRig(
            RULE
                + "workflow main { task a: keyed with { concurrency: { key: input.host, max: 1 } }"
                + " task b: slow  task c: free }");
    fleet.offer("w/1", 100, "keyed", "slow");
    fleet.apply(new Command.LimitTasks("slow", new TaskLimit(0, 1, 1), 1));

    // when
    fleet.send("{'host':'a'}");
    fleet.advance(4000);
    fleet.send("{'host':'a'}");
    fleet.advance(5000);

    // then
    assertEquals(List.of("free 9", "keyed 5 limited", "slow 5 limited"), waits(fleet));
  }

  @Test
  void shouldCountFromTheSnapshotBelowLevel9AndAgreeAfterTheUpgrade() {
    // given
    FleetRig fleet = withoutSlots(PLAIN, 8);
    fleet.send("{}");
    fleet.advance(20_000);
    PartitionEngine restarted = fleet.rig.restored();
    fleet.advance(5000);
    fleet.rig.applyRest(restarted, fleet.rig.log.size() - 1);
    List<String> running = waits(fleet.rig.engine, fleet.rig);

    // when
    fleet.apply(new Command.RaiseLevel(9));
    fleet.advance(2000);

    // then
    assertEquals(List.of("t 25"), running);
    assertEquals(List.of("t 7"), waits(restarted, fleet.rig));
    assertEquals(List.of("t 2"), waits(fleet));
  }

  /** Returns the waits, which a replica that starts from a snapshot must have too. */
  private static List<String> waits(FleetRig fleet) {
    List<String> waits = waits(fleet.rig.engine, fleet.rig);
    assertEquals(waits, waits(fleet.rig.restored(), fleet.rig));

    return waits;
  }

  private static List<String> waits(PartitionEngine engine, EngineRig rig) {
    return engine.lists().oldestTasks().stream()
        .map(
            it ->
                it.type()
                    + " "
                    + (rig.now - it.since()) / 1000
                    + (it.isLimited() ? " limited" : ""))
        .sorted()
        .toList();
  }

  private static FleetRig withoutSlots(String text, int level) {
    FleetRig fleet = new FleetRig(text, level);
    fleet.offer("w/1", 0);
    return fleet;
  }
}
