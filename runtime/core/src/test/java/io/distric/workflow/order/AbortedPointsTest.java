package io.distric.workflow.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries the undos of a child that was cancelled at once, with a point of no return in it. */
final class AbortedPointsTest {

  private static final String WORKFLOWS =
      """
      workflow main { steps { workflow middle: middle {} } }
      workflow middle { workflow inner: inner {} with { optional: true }  wait w: 1h after inner }
      workflow inner { steps { task A: x.y undo { task U: x.y }  task M: x.y  task F: x.y } }
      """;

  @ParameterizedTest
  @ValueSource(ints = {11, 12})
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void shouldEndTheRetryAndKeepTheEffectsBeforeThePoint(int level) {
    // given
    MoveRig rig = MoveRig.failing(WORKFLOWS, "{}", level, "F");
    UUID middle =
        EngineRig.open(rig.world.rig.engine).stream()
            .filter(it -> it.workflow().equals("middle"))
            .findFirst()
            .orElseThrow()
            .id();
    rig.apply(new Command.CancelInstance(middle, "stop", true, rig.sender));

    // when
    rig.world.retry(null);

    // then
    assertEquals("failed compensation_failed", rig.world.status());
    assertTrue(rig.world.error().contains("before a point of no return"), rig.world.error());
    assertEquals(List.of("A", "M"), rig.world.effects);

    // when
    rig.apply(
        new Command.RetryInstance(rig.world.instance(), rig.sender, new Retry.UndoOnly(false)));

    // then
    assertEquals(List.of("A", "M", "U"), rig.world.effects);
  }
}
