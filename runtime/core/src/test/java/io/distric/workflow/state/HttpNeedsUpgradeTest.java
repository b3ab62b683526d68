package io.distric.workflow.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Command;
import io.distric.command.Entry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests ready tasks that get the needs of HTTP tasks by an upgrade. */
final class HttpNeedsUpgradeTest {
  private static final String WORKFLOW =
      """
      workflow main {
        task job: http.post { url: "https://a.example" } with { OPTION }
        task other: http.post { url: "https://a.example" }
        output { at: job.result.location }
      }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"timeout: 1m", "concurrency: { key: 1, max: 2 }"})
  void shouldMoveAReadyTaskToItsNewLane(String option) {
    // given
    EngineRig rig = new TestWorld(WORKFLOW.replace("OPTION", option), 10).rig;
    rig.reservations = slots("http.post");
    assertEquals(List.of("job", "other"), EngineRig.steps(rig.start("main", "{}")));
    rig.reservations = List.of();
    rig.start("main", "{}");

    // when
    rig.reservations = slots("http.post");
    List<String> atOldWorker = EngineRig.steps(rig.apply(new Command.RaiseLevel(11)));
    rig.reservations = slots("http.post with location");
    List<String> atNewWorker = EngineRig.steps(rig.advance(1));

    // then
    assertEquals(List.of("other"), atOldWorker);
    assertEquals(List.of("job"), atNewWorker);
    assertArrayEquals(EngineRig.snapshot(rig.engine), EngineRig.snapshot(rig.restored()));
  }

  private static List<Entry.SlotReservation> slots(String demand) {
    return List.of(new Entry.SlotReservation("w1", "s1", List.of(demand), 10));
  }
}
