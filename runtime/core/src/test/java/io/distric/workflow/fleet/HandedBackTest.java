package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Entry.AttemptProgress;
import io.distric.protocol.Assignment;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the attempts that a worker hands back. */
final class HandedBackTest {

  private static final String CHANGE =
"""
rule r { when true run main }
workflow main {
  task change: t with { timeout: 1h, start_timeout: 5s } undo { task revert: back }
  on failure { compensate }
}
""";

  @ParameterizedTest
  @CsvSource({
    "BEGUN, 10, true",
    "COMMAND_STOPPED, 10, true",
    "UNKNOWN, 10, true",
    "REFUSED, 10, false",
    "BEGUN, 9, false"
  })
  void shouldUndoOnlyAnAttemptThatHasBegun(AttemptProgress progress, int level, boolean undoes) {
    for (boolean cancels : List.of(false, true)) {
      // given
      FleetRig fleet = new FleetRig(CHANGE, level);
      UUID id = fleet.send("{}");
      Assignment task = fleet.last();
      fleet.offer("w/1", 1, "back");
      fleet.apply(new Command.ReleaseTask(task.task(), 1, progress));

      // when
      if (cancels) {
        fleet.apply(new Command.CancelInstance(id, "not wanted"));
      } else {
        fleet.advance(5000);
      }

      // then
      assertEquals(undoes ? List.of("revert") : List.of(), fleet.confirm(task));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "COMMAND_STOPPED, a a a, 600000, true",
    "COMMAND_STOPPED, a b a b a, 1, true",
    "COMMAND_STOPPED, a a late a, 1, true",
    "COMMAND_STOPPED, a a, 1, false",
    "COMMAND_STOPPED, a b c d, 1, false",
    "COMMAND_STOPPED, a a a a, 600001, false",
    "BEGUN, a a a a, 1, false"
  })
  void shouldFailACommandThatKeepsStoppingItsWorker(
      AttemptProgress progress, String workers, long millis, boolean fails) {
    // given
    FleetRig fleet =
        new FleetRig(
            "rule r { when true run main } workflow main { task a: reboot with { timeout: 1h } }");
    fleet.rig.reservations = List.of();
    fleet.send("{}");

    // when
    for (String worker : workers.split(" ", -1)) {
      fleet.rig.reservations =
          List.of(
              new Entry.SlotReservation(
                  worker, worker + "/" + fleet.assigned.size(), List.of(), 1));
      assertEquals(List.of("a"), fleet.advance(1));
      fleet.rig.reservations = List.of();
      fleet.advance(worker.equals("late") ? 600_001 : millis);
      fleet.apply(new Command.ReleaseTask(fleet.last().task(), fleet.last().attempt(), progress));
    }

    // then
    assertEquals(fails, !fleet.finished.isEmpty());
    if (fails) {
      assertTrue(fleet.error().contains("worker 'a' has stopped 3 times in a row"), fleet.error());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "BEGUN, 10, revert",
    "COMMAND_STOPPED, 10, revert",
    "UNKNOWN, 10, change",
    "REFUSED, 10, change",
    "BEGUN, 9, change"
  })
  void shouldNotStartABegunTaskAgainIfItRunsAtMostOnce(
      AttemptProgress progress, int level, String next) {
    // given
    FleetRig fleet = new FleetRig(CHANGE.replace("start_timeout: 5s", "at_most_once: true"), level);
    fleet.send("{}");
    Assignment task = fleet.last();

    // when
    fleet.apply(new Command.ReleaseTask(task.task(), 1, progress));
    fleet.confirm(task);

    // then
    assertEquals(List.of("change", next), fleet.assigned.stream().map(Assignment::step).toList());
  }
}
