package io.distric.workflow.order;

import static io.distric.workflow.order.DoubtedRefusalTest.TWICE;
import static io.distric.workflow.order.RefusalBlockTest.GOING;
import static io.distric.workflow.order.RefusalBlockTest.LOOP;
import static io.distric.workflow.order.RefusalBlockTest.answering;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.decide.MoveRig;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests a stop while a doubt is still ending a run, in the notation of {@link RefusalBlockTest}.
 */
final class DoubtAtStopTest {

  private static final String FINISH =
      "parallel { steps { %s } steps { wait v: 2s finish f: {} } }";
  private static final String WAIT =
      "wait s: signal('go') with { timeout: 2s, optional: true } while { %s } C";

  private static final String OPTIONAL = "foreach all: m in [1] with { optional: true } { %s }";
  private static final String ROUND = "repeat r: until true with { max: 2, every: 1s } { %s }";

  /** After the refusal, the run waits for {@code D}. */
  private static final String ENDING =
      "wait w: 1s parallel { D undo { W } " + TWICE + " on refusal { B continue } }";

  static List<String> workflows() {
    List<String> workflows = new ArrayList<>();
    for (String stop : List.of(FINISH, WAIT)) {
      for (String around : List.of(LOOP, GOING, ROUND, OPTIONAL, OPTIONAL.formatted(LOOP))) {
        String steps = around.formatted(ENDING);
        workflows.add(stop.formatted(steps));
        for (String call :
            List.of("workflow c: c {}", "workflow c: c {} with { optional: true }")) {
          String withChild =
              stop.formatted(call) + " } } workflow c { steps { A undo { U } " + steps;
          workflows.add(withChild);
          workflows.add(withChild + " } on failure { compensate");
        }
      }
    }
    return workflows;
  }

  @ParameterizedTest
  @MethodSource("workflows")
  void shouldLetNoStopHideTheDoubtOfARunThatIsStillEnding(String steps) {
    // given
    MoveRig rig = answering(steps, "timeout", "declined");
    rig.world.unanswered = "D";
    rig.world.advance(1000);

    // when
    rig.world.advance(1000);
    rig.world.unanswered = "";
    rig.world.advance(1000);

    // then
    assertEquals("failed declined", rig.world.status(), steps);
    assertTrue(rig.world.error().contains("'on refusal' has not run"), rig.world.error());
    assertEquals("PP", String.join("", rig.world.requests).replaceAll("[AD]", ""));

    // when the receiver has not booked
    rig.world.failing.put("P", "declined");
    rig.world.retry(null);
    rig.world.advance(MoveRig.HOUR);

    // then
    assertEquals("completed", rig.world.status());
  }

  static List<String> nestings() {
    return List.of("%s", LOOP, ROUND, OPTIONAL, OPTIONAL.formatted(LOOP));
  }

  @ParameterizedTest
  @MethodSource("nestings")
  void shouldUndoAStoppedChildIfALateAnswerSettlesItsDoubt(String around) {
    for (String answer : List.of("ok", "declined")) {
      // when
      MoveRig rig = stoppedWhileAskingAgain(around, answer);

      // then
      assertEquals("completed", rig.world.status(), answer);
      assertEquals("APPXPUC", String.join("", rig.world.requests), answer);
    }
  }

  @ParameterizedTest
  @MethodSource("nestings")
  void shouldFailAStoppedChildIfALateAnswerLeavesItsDoubt(String around) {
    // when
    MoveRig rig = stoppedWhileAskingAgain(around, "http_503");

    // then
    assertEquals("failed broken", rig.world.status());
    assertEquals("APPXP", String.join("", rig.world.requests));
  }

  /** A retry asks {@code P} again. Before the answer, {@code X} fails and the wait ends. */
  private static MoveRig stoppedWhileAskingAgain(String around, String answer) {
    String steps = "parallel { " + TWICE + " on refusal { B continue } steps { wait w: 1s X } }";
    String child = "A undo { U } " + around.formatted(steps) + " } on failure { compensate";
    String main = "wait s: signal('go') while { workflow c: c {} } C";
    MoveRig rig = answering(main + " } } workflow c { steps { " + child, "timeout", "declined");
    rig.world.failing.put("X", "broken");
    if (!answer.equals("ok")) {
      rig.world.failing.put("P", answer);
    }
    rig.world.unanswered = "P";
    rig.world.retry(null);
    rig.world.advance(1000);
    var _ = rig.signal("go");
    rig.world.unanswered = "";
    rig.world.advance(1000);
    return rig;
  }
}
