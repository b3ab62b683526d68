package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the warning of a futile retry needs no engine level, because it decides nothing. */
final class RetryProspectsTest {

  private static final String WORKFLOW =
      "workflow main { task A: x.y  fail refused: \"refused\" after A }";

  @ParameterizedTest
  @ValueSource(ints = {11, 12})
  void shouldWarnOfAFutileRetryAndStillRunIt(int level) {
    // given
    MoveRig rig = new MoveRig(WORKFLOW, "{}", level);
    byte[] before = EngineRig.snapshot(rig.world.rig.engine);

    // when
    String preview = rig.preview(Retry.from(null));

    // then
    assertTrue(preview.startsWith("futile refused the retry "), preview);
    assertArrayEquals(before, EngineRig.snapshot(rig.world.rig.engine));

    // when
    rig.world.retry(null);

    // then
    assertEquals("failed refused", rig.world.status());
    assertEquals(List.of("A"), rig.world.effects);
  }
}
