package io.distric.workflow.decide.ending;

import static io.distric.workflow.decide.ending.ShortWorkflows.assertEffects;
import static io.distric.workflow.decide.ending.ShortWorkflows.ending;
import static io.distric.workflow.decide.ending.ShortWorkflows.signal;
import static io.distric.workflow.decide.ending.ShortWorkflows.world;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import io.distric.command.Command;
import io.distric.command.Retry;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Applied;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class VerdictRulesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ship] [label/void]",
        "workflow post: post {}",
        "foreach each: n in [1] { [ship] [label/void] }",
        "foreach each: n in [1] { workflow post: post {} }"
      })
  void shouldUndoAndRepeatOnlyTheStepsBehindAPointInACompletedPart(String part) {
    // given
    TestWorld world =
        world(
            "[charge/refund] " + part + " [mail]",
            "workflow post { steps { [ship] [label/void] } }",
            "mail");
    world.start("{}");

    // when
    world.repairAndRetry(null);

    // then
    assertEquals(
        List.of("charge", "ship", "label", "mail", "void", "label", "mail"), world.requests);
    assertEffects("charge ship label void label mail", world);
    assertEquals("completed", ending(world));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[mail]          | charge label void | failed step:mail, prevented_undo charge",
        "fail no: \"no\" | charge label void refund | compensated fail:no",
        "escalate no: \"no\" | charge label | failed escalate:no, escalated no",
        "finish no: {}   | charge label | completed finish:no"
      })
  void shouldKeepTheStepsBeforeASignalOnlyAfterAnAccident(
      String last, String effects, String ending) {
    // given
    TestWorld world =
        world("[charge/refund] wait go: signal(\"go\") [label/void] " + last, "", "mail");
    world.start("{}");

    // when
    signal(world, "go");

    // then
    assertEffects(effects, world);
    assertEquals(ending, ending(world));
  }

  @Test
  void shouldUndoADoubtBehindARefusal() {
    // given
    TestWorld world =
        world(
            "task charge: shop.call {} with { retry: { attempts: 2, on: [\"timeout\"] } } undo {"
                + " task refund: shop.call {} }",
            "",
            "charge");
    world.failingInTurn.put("charge", new ArrayDeque<>(List.of("timeout")));
    world.start("{}");

    // when
    world.advance(60_000);
    world.advance(3_600_000);

    // then
    assertEquals(List.of("charge", "charge", "refund"), world.requests);
    assertEquals("compensated step:charge", ending(world));
  }

  @Test
  void shouldUndoAnOptionalTaskInDoubtBeforeTheNextStep() {
    // given
    TestWorld world =
        world(
            "task seat: shop.call {} with { optional: true } undo { task back: shop.call {} }"
                + " [fly]",
            "");
    world.failing.put("seat", "timeout");
    world.start("{}");

    // when
    world.advance(3_600_000);

    // then
    assertEffects("seat back fly", world);
    assertEquals("completed", ending(world));
  }

  @Test
  void shouldGoOnWhenTheFailedUndoOfAnOptionalTaskIsRepeated() {
    // given
    TestWorld world =
        world(
            "[book/cancel] task seat: shop.call {} with { optional: true } undo { task back:"
                + " shop.call {} } [fly]",
            "",
            "back");
    world.failing.put("seat", "timeout");
    world.start("{}");
    world.advance(3_600_000);
    assertEquals("failed step:back, failed_undo seat", ending(world));

    // when
    world.repairAndRetry(null);

    // then
    assertEffects("book seat back fly", world);
    assertEquals("completed", ending(world));
  }

  private static TestWorld halfDone() {
    TestWorld world =
        world(
            "[book/cancel] workflow car: car {} with { optional: true } [fly]",
            "workflow car { steps { [rent] [insure] } }",
            "insure");
    world.start("{}");
    assertEquals("failed step:car.insure, effect_remains car.rent", ending(world));
    return world;
  }

  @Test
  void shouldContinueAHalfDoneOptionalChild() {
    // given
    TestWorld world = halfDone();

    // when
    world.repairAndRetry(null);

    // then
    assertEquals(List.of("book", "rent", "insure", "insure", "fly"), world.requests);
    assertEquals("completed", ending(world));
  }

  @Test
  void shouldGoOnWithoutAHalfDoneOptionalChildThatAnOperatorSkips() {
    // given
    TestWorld world = halfDone();

    // when
    world.run(new Command.RetryInstance(world.instance(), new Retry.Repair("car", null)));

    // then
    assertEffects("book rent fly", world);
    assertEquals("completed", ending(world));
  }

  @ParameterizedTest
  @ValueSource(strings = {"workflow trip: trip {}", "[first/last] workflow trip: trip {}"})
  void shouldRepeatOnlyTheFailedStepsOfOnFailure(String steps) {
    // given
    TestWorld world =
        world(
            steps,
            "workflow trip { steps { [book/cancel] [fly] } on failure { [log] [page] } }",
            "fly",
            "page");
    world.start("{}");
    assertEquals("failed step:trip.fly, failed_handler trip", ending(world));

    // when
    world.repairAndRetry(null);

    // then
    assertEquals(
        List.of("book", "fly", "cancel", "log", "page", "page"),
        world.requests.stream().filter(it -> !steps.contains(it)).toList());
    assertEquals("compensated step:trip.fly", ending(world));
  }

  @Test
  void shouldPublishOneEndForAChildThatItsParentUndoes() {
    // given
    TestWorld world =
        world("workflow trip: trip {}", "workflow trip { steps { [book/cancel] wait go: 1h } }");
    world.start("{}");
    world.unanswered = "cancel";

    // when
    Applied applied = world.run(new Command.CancelInstance(world.instance(), "no"));

    // then
    assertEquals(
        List.of("main compensating", "trip compensating"),
        applied.events().stream()
            .filter(Event.InstanceChanged.class::isInstance)
            .map(Event.InstanceChanged.class::cast)
            .map(it -> it.workflow() + " " + it.status().word())
            .toList());
  }

  @Test
  void shouldStopTheOtherBranchesWhileAFailedChildWaitsForItsTask() {
    // given
    TestWorld world =
        world(
            "parallel { workflow pay: pay {} steps { wait pack: 2s [ship] } }",
            "workflow pay { steps { parallel { [charge/refund] [check] } } }",
            "check");
    world.unanswered = "charge";
    world.start("{}");
    world.advance(3000);

    // when
    world.unanswered = "";
    world.advance(1);

    // then
    assertEffects("charge refund", world);
    assertEquals("compensated step:pay.check", ending(world));
  }

  @Test
  void shouldLeaveATaskThatAWaitCutsOffToAnOperator() {
    // given
    TestWorld world = world("wait stop: signal(\"stop\") while { [wire] } [close]", "");
    world.unanswered = "wire";
    world.start("{}");
    signal(world, "stop");
    assertEquals("failed step:stop, doubt stop[while].wire", ending(world));

    // when
    world.retry(null);

    // then
    assertEquals(List.of("close"), world.requests);
    assertNull(EndReason.of(world.end().fields()));
    assertEquals("completed", world.status());
  }
}
