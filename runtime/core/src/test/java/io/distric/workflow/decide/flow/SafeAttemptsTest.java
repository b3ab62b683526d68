package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Entry.AttemptProgress;
import io.distric.command.Requester;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the times of automatic retries, and of the undo of a possible effect. */
final class SafeAttemptsTest {
  private static final String CHARGE =
      "task charge: bank.charge with { timeout: 1m } undo { task refund: bank.refund }";

  @ParameterizedTest
  @CsvSource({
    "steps { CHARGE }",
    "steps { foreach e: i in [1] { CHARGE } }",
    "defaults { strict_effects: true } CHARGE on failure { compensate }"
  })
  void shouldUndoAPossibleEffectAfterItsTimeLimit(String body) {
    // given
    TestWorld world = start(body, "http_504");
    world.advance(59_999);
    assertEquals(List.of("charge"), world.requests);

    // when
    world.advance(1);

    // then
    assertEquals(List.of("charge", "refund"), world.requests);
    assertEquals("compensated http_504", world.status());
  }

  @ParameterizedTest
  @CsvSource({"http_503", "http_504"})
  void shouldLeaveAChildTheDefaultsOfItsForm(String code) {
    // when
    TestWorld world = start("steps { workflow c: c {} } } workflow c { CHARGE", code);

    // then
    assertEquals(List.of("charge"), world.requests);
    assertEquals("failed " + code, world.status());
  }

  @Test
  void shouldUndoABadResultAtOnce() {
    // when
    TestWorld world =
        new TestWorld(
            "workflow main { steps { " + CHARGE.replace("timeout: 1m", "fail_if: true") + " } }");
    world.start("{}");

    // then
    assertEquals(List.of("charge", "refund"), world.requests);
    assertEquals("compensated bad_result", world.status());
  }

  @Test
  void shouldRepeatATaskForAboutFiveMinutes() {
    // given
    TestWorld world = start("steps { CHARGE }", "http_503");

    // when
    for (int retries = 0; retries < 10; retries++) {
      world.advance(world.rig.engine.gauges().nextTimer() - world.rig.now);
    }

    // then
    long millis = world.end().completedAt() - world.end().createdAt();
    assertEquals("failed http_503", world.status());
    assertTrue(millis >= 240_000 && millis <= 303_000, millis + " ms");
  }

  @ParameterizedTest
  @CsvSource({
    "input { id: string } steps { CHARGE }",
    "steps { task t: bank.charge { id: input.id } }"
  })
  void shouldSendNoMissingValue(String body) {
    // when
    TestWorld world = start(body, "unused");

    // then
    assertEquals(List.of(), world.requests);
    assertTrue(world.status().startsWith("failed"), world.status());
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void shouldAwaitTheTimeLimitOfAnInterruptedAttempt(boolean isLost) {
    // given
    EngineRig rig = new TestWorld("workflow main { steps { " + CHARGE + " } }").rig;
    Applied started = rig.start("main", "{}");
    Assignment charge = EngineRig.only(started);
    rig.apply(
        new Command.CancelInstance(EngineRig.instance(started), "", false, Requester.UNKNOWN));

    // when
    Applied ended =
        rig.apply(
            isLost
                ? new Command.LoseWorkers(List.of("s1"), 0)
                : new Command.ReleaseTask(
                    charge.task(), charge.attempt(), AttemptProgress.UNKNOWN));

    // then
    assertEquals(List.of(), EngineRig.steps(ended));
    assertEquals(List.of(), EngineRig.steps(rig.advance(59_999)));
    assertEquals(List.of("refund"), EngineRig.steps(rig.advance(1)));
  }

  private static TestWorld start(String body, String code) {
    TestWorld world = new TestWorld("workflow main { " + body.replace("CHARGE", CHARGE) + " }");
    world.failing.put("charge", code);
    world.start("{}");
    return world;
  }
}
