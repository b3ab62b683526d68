package io.distric.workflow.decide.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.decide.MoveRig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A move must not repeat a request without an answer unless the operator knows it. */
final class MovedRequestsTest {

  private static final String FLOW =
      """
      workflow main {
        task charge: t.charge { n: %s undo { task refund: t.refund { n: %s }
        fail stop: "no" after charge
        %s
      }
      """;

  private static final String PLAIN = "5 }";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          5 } | 5 } with { idempotency_key: "a" } | NOT_POSSIBLE: .* would be repeated .*
          5 } | 9 } | NOT_POSSIBLE: .* another key makes a second effect
          5 } | 9 } with { idempotency_key: "a" } | repeat charge .* makes a second one
          5 } with { idempotency_key: "a" } | 9 } with { idempotency_key: "a" } | NOT_POSSIBLE: .*
          5 } with { idempotency_key: "a" } | 5 } | ''
          """)
  void shouldNotRepeatAChargeInSilence(String before, String after, String expected) {
    // given
    MoveRig rig = timedOut(FLOW.formatted(before, PLAIN, ""), "charge 5");

    // when
    String effects = rig.move(FLOW.formatted(after, PLAIN, ""));

    // then
    assertTrue(effects.matches(expected), effects);
  }

  @Test
  void shouldLetAnUndoWithoutAnAnswerChangeOnlyWithItsOldKey() {
    // given
    String compensate = "on failure { compensate }";
    MoveRig rig = timedOut(FLOW.formatted(PLAIN, PLAIN, compensate), "refund 5");
    String keyed = "6 } with { idempotency_key: \"%s\" }";

    // when
    String other = rig.move(FLOW.formatted(PLAIN, keyed.formatted("b"), compensate));
    String same = keyed.formatted(rig.world.keys.get("refund 5"));
    var _ = rig.moveAndRetry(FLOW.formatted(PLAIN, same, compensate));

    // then
    assertTrue(other.contains("undo it by hand and skip the step"), other);
    assertEquals(List.of("charge 5", "refund 5"), rig.world.effects);
    assertEquals("compensated no", rig.world.status());
  }

  @ParameterizedTest
  @CsvSource({"9, 1, true", "5, 2, true", "5, 1, false"})
  void shouldCheckTheTasksOfAChildThatIsOpenForAnUndoInsideIt(int n, int input, boolean refused) {
    // given
    String flow =
        """
        workflow main { workflow order: ordering { m: %d } }
        workflow ordering {
          task send: t.send { n: %d, m: input.m }
          workflow pay: payment
        }
        workflow payment {
          task charge: t.charge undo { task refund: t.refund }
          fail stop: "no" after charge
          on failure { compensate }
        }
        """;
    MoveRig rig = MoveRig.failing(flow.formatted(1, 5), "{}", "refund");
    rig.world.failing.put("send 5 1", "timeout");
    rig.world.start("{}");
    rig.world.rig.reservations = List.of();
    rig.world.retry(null);

    // when
    String effects = rig.move(flow.formatted(input, n));

    // then
    assertEquals(refused, effects.contains("another key makes a second effect"), effects);
    assertEquals(refused, effects.startsWith("NOT_POSSIBLE"), effects);
  }

  private static MoveRig timedOut(String flow, String request) {
    MoveRig rig = MoveRig.failing(flow, "{}");
    rig.world.effects.clear();
    rig.world.failing.put(request, "timeout");
    rig.world.start("{}");
    return rig;
  }
}
