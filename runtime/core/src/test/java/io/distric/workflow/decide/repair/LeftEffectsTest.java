package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeftEffectsTest {

  private static final String ORDER =
      """
      workflow main {
        steps {
          task note: bank.note with { optional: true }
          foreach each: n in [1] { task hold: bank.hold undo { task free: bank.free } }
          task pay: bank.pay undo { task back: bank.back }
          %s
          wait shipped: signal("shipped")
        }
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                   | false | compensate pay; compensate each[0].hold; remain note; end cancelled
          task ship: bank.ship | false | remain ship; remain pay; remain each[0].hold; remain note; end failed
          ''                   | true  | abandon pay; abandon each[0].hold; remain note; end cancelled
          """)
  void shouldPredictTheEndOfACancellation(String step, boolean now, String expected) {
    String workflow = ORDER.formatted(step);
    assertPredicts(new TestWorld(workflow), now, expected);
    assertPredicts(TestWorld.upgraded(workflow), now, expected);
  }

  private static void assertPredicts(TestWorld world, boolean now, String expected) {
    // given
    world.start("{}");
    Command cancel = new Command.CancelInstance(world.instance(), "no", now, GuardRig.OTTO);

    // when
    String predicted = preview(world, cancel);

    // then
    assertEquals(expected, predicted);
    world.run(cancel);
    assertTrue(predicted.endsWith("end " + world.end().status().word()), predicted);
  }

  @Test
  void shouldAbandonOnlyTheEffectsThatMayNotStayAtADiscard() {
    // given
    TestWorld world = failed(ORDER.formatted("task ship: bank.ship"), "ship", "timeout");

    // when, then
    assertEquals(
        "abandon ship; abandon pay; abandon each[0].hold; remain note",
        preview(world, new Command.DiscardDeadLetter(world.instance())));
  }

  @ParameterizedTest
  @CsvSource({"timeout, , true", "timeout, {}, false", "declined, , false"})
  void shouldAbandonADoubtThatIsSkipped(String error, @Nullable String result, boolean abandons) {
    // given
    TestWorld world = failed("workflow main { task ship: bank.ship }", "ship", error);

    // when
    String predicted = repair(world, new Retry.Repair("ship", result));

    // then
    assertEquals(abandons, predicted.contains("abandon ship"), predicted);
  }

  @Test
  void shouldAbandonAnEffectWhoseUndoIsSkipped() {
    // given
    TestWorld world = failed(ORDER.formatted("fail no: \"no\""), "back", "declined");

    // when
    String predicted = repair(world, new Retry.Repair("back", null));

    // then
    assertTrue(predicted.startsWith("abandon pay; "), predicted);
  }

  @Test
  void shouldAbandonADoubtThatTheEndOfAWaitHasCutOff() {
    // given
    TestWorld world =
        TestWorld.upgraded(
            """
            workflow main {
              steps {
                wait paid: signal("paid") while {
                  task fee: bank.fee
                }
                task close: bank.close
              }
            }
            """);
    world.unanswered = "fee";
    world.start("{}");
    world.run(
        new Command.SendSignal(
            world.instance(), "paid", TestWorld.json("{}"), "otto", null, null, List.of()));

    // when
    String predicted = repair(world, new Retry.Continue());

    // then
    assertTrue(predicted.matches("abandon \\S+\\.fee; .*"), predicted);
  }

  private static TestWorld failed(String workflows, String request, String error) {
    TestWorld world = TestWorld.upgraded(workflows);
    world.failing.put(request, error);
    world.start("{}");
    return world;
  }

  private static String repair(TestWorld world, Retry way) {
    return preview(world, new Command.RetryInstance(world.instance(), way));
  }

  private static String preview(TestWorld world, Command command) {
    byte[] before = EngineRig.snapshot(world.rig.engine);
    MovePreview preview = world.rig.engine.previewRepair(command, ++world.rig.now);
    assertEquals(Outcome.Done.DONE, preview.outcome());
    assertArrayEquals(before, EngineRig.snapshot(world.rig.engine));
    return preview.effects().stream()
        .filter(it -> it.kind() != MoveEffect.Kind.TROUBLE)
        .map(it -> it.kind().word() + " " + (it.step().isEmpty() ? it.detail() : it.step()))
        .collect(Collectors.joining("; "));
  }
}
