package io.distric.workflow.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.command.Requester;
import io.distric.protocol.Assignment;
import io.distric.protocol.HostSession;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests detached commands, and the options of the undos of commands. */
final class AgentCommandsTest {

  private static final String PATCH =
"""
rule r { when true run main }
workflow main {
  task patch: root with { timeout: 1m, concurrency: { key: 1, max: 1 } }
    undo { task revert: back }
  on failure { compensate }
}
""";

  private static final String ROLL =
"""
rule r { when true run main }
workflow main {
  defaults { start_timeout: 5s }
  foreach hosts: host in ["web1"] {
    task change: t with { locality: require(host: host) } undo { task revert: back with { %s } }
  }
  fail stop: "bad" after hosts
  on failure { compensate }
}
""";

  private static FleetRig withAgent(String text, String commands) {
    FleetRig fleet = new FleetRig(text);
    fleet.rig.reservations =
        List.of(fleet.rig.reservations.getFirst().with(new Entry.Offer(commands, "root")));
    return fleet;
  }

  @Test
  void shouldKeepADetachedAttemptAndItsKeyWhenItsAgentIsLost() {
    // given
    FleetRig fleet = withAgent(PATCH, "back root");
    fleet.send("{}");
    fleet.send("{}");
    Assignment first = fleet.last();

    // when
    fleet.apply(new Command.LoseWorkers(List.of("w/1"), FleetRig.LEASE));
    fleet.advance(59_000);

    // then
    assertEquals(List.of(first), fleet.assigned);
    assertEquals(List.of(first.task()), fleet.rig.engine.runningIds(Set.of(HostSession.of("w/2"))));
    assertEquals(List.of("patch"), fleet.complete(first, "{}"));
    assertEquals(Status.COMPLETED, fleet.finished.getFirst().status());
  }

  @ParameterizedTest
  @CsvSource({"false, revert patch", "true, patch"})
  void shouldHoldTheKeyAndTheUndoUntilTheHostMustHaveEndedTheCommand(boolean now, String next) {
    // given
    FleetRig fleet = withAgent(PATCH, "back root");
    UUID id = fleet.send("{}");
    fleet.send("{}");
    fleet.apply(new Command.CancelInstance(id, "stop", now, Requester.UNKNOWN));

    // when
    fleet.apply(new Command.LoseWorkers(List.of("w/1"), FleetRig.LEASE));
    fleet.advance(60_000);
    fleet.advance(FleetRig.LEASE);

    // then
    assertEquals(1, fleet.assigned.size());
    assertEquals(Set.of(next.split(" ", -1)), Set.copyOf(fleet.advance(2000)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          back t   | priority: 5                 | back require(host: "web1")
          back t   | locality: prefer(zone: "a") | back prefer(zone: "a")
          backup t | priority: 5                 | ''
          ''       | priority: 5                 | ''
          """)
  void shouldKeepAnUndoOnTheHostOnlyIfItsAgentOffersIt(
      String commands, String option, String demand) {
    // given
    FleetRig fleet = withAgent(ROLL.formatted(option), commands);
    fleet.send("{}");
    fleet.rig.reservations = List.of();

    // when
    fleet.complete(fleet.last(), "{}");

    // then
    assertEquals(1, fleet.rig.engine.gauges().readyTasks());
    assertEquals(demand, String.join(",", fleet.demands()));
  }

  @ParameterizedTest
  @CsvSource({"start_timeout: false, true", "priority: 5, false"})
  void shouldLetAnUndoSwitchOffItsStartTimeout(String option, boolean waits) {
    // given
    FleetRig fleet = new FleetRig(ROLL.formatted(option));
    fleet.send("{}");
    fleet.rig.reservations = List.of();
    fleet.complete(fleet.last(), "{}");

    // when
    fleet.advance(3_600_000);

    // then
    fleet.offer("w/1", 1);
    assertEquals(waits ? List.of("revert") : List.of(), fleet.advance(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "root | attempts: 2 | 1",
        "root | attempts: 2, on: [\"timeout\"] | 2",
        "back | attempts: 2 | 2"
      })
  void shouldRepeatADetachedAttemptAfterItsTimeLimitOnlyOnRequest(
      String type, String retry, int starts) {
    // given
    String task = "task a: %s with { timeout: 1m, retry: { %s } }".formatted(type, retry);
    FleetRig fleet =
        withAgent("rule r { when true run main } workflow main { " + task + " }", "back root");
    fleet.send("{}");

    // when
    fleet.advance(120_000);
    fleet.confirm(fleet.assigned.getFirst());
    fleet.advance(120_000);

    // then
    assertEquals(starts, fleet.assigned.size());
  }
}
