package io.distric.workflow.decide.ending;

import static io.distric.workflow.decide.ending.ShortWorkflows.assertEffects;
import static io.distric.workflow.decide.ending.ShortWorkflows.ending;
import static io.distric.workflow.decide.ending.ShortWorkflows.world;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.Retry;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cancellations, moves, restarts and replacements that meet an end. */
final class EndsAndOperatorsTest {

  private static final String SEAT =
      "task seat: shop.call {} with { optional: true } undo { task back: shop.call {} } [fly]";

  @Test
  void shouldKeepTheKeyOfAStandingEffectThatAnUndoneTaskShares() {
    // given
    TestWorld world =
        world(
            """
            task charge: bank.charge {} with { idempotency_key: "o1" } commit
            task label: post.label {} with { idempotency_key: "o1" } undo { task drop: post.drop {} } [mail]
            """,
            "",
            "mail");
    world.start("{}");

    // when
    world.restart("{}");

    // then
    assertEquals("o1", world.keys.get("charge"));
    assertEquals("o1:again1", world.keys.get("label"));
  }

  @Test
  void shouldRefuseAMoveThatChangesADoubtOfAChildThatAwaitsTheVerdict() {
    // given
    String steps = "parallel { workflow c: kid {} [slow/fast] }";
    String kid = "workflow kid { steps { [book/cancel] task pay: shop.call { n: %d } } }";
    TestWorld world = world(steps, kid.formatted(1));
    world.failing.put("pay 1", "timeout");
    world.unanswered = "slow";
    world.start("{}");

    // when
    Outcome moved =
        world
            .rig
            .apply(
                new Command.MoveInstance(
                    world.instance(),
                    2,
                    world.nextVersion(ShortWorkflows.text(steps, kid.formatted(2)))))
            .outcomes()
            .getFirst();

    // then
    assertInstanceOf(Outcome.Rejection.class, moved);
  }

  @Test
  void shouldNotReplaceAnEscalatedInstanceWhoseEffectsStand() {
    // given
    TestWorld world =
        world(
            "[charge/refund] escalate help: \"x\" } key \"a\" with { on_running: \"replace\" }"
                + " output { a: 1",
            "");
    world.start("{}");

    // when
    world.start("{}");

    // then
    assertEffects("charge", world);
    assertEquals("failed already_running", world.status());
  }

  @ParameterizedTest
  @ValueSource(strings = {"[rent]", "[rent/back]"})
  void shouldStopAtAnOptionalChildThatEndsAtOnceWithAnEffect(String rent) {
    // given
    TestWorld world =
        world(
            "workflow c: kid {} with { optional: true } [fly]",
            "workflow kid { steps { " + rent + " wait go: 1h } }");
    world.start("{}");
    UUID child =
        EngineRig.open(world.rig.engine).stream()
            .filter(it -> it.workflow().equals("kid"))
            .findFirst()
            .orElseThrow()
            .id();

    // when
    world.run(new Command.CancelInstance(child, "no", true, Requester.UNKNOWN));

    // then
    assertEffects("rent", world);
    assertEquals("failed", world.end().status().word());
  }

  @ParameterizedTest
  @ValueSource(strings = {SEAT, "workflow c: kid {}"})
  void shouldOnlyRepeatTheUndoOfAnOptionalTaskThatFailsAfterACancellation(String steps) {
    // given
    TestWorld world =
        world("[book/cancel] " + steps, "workflow kid { steps { " + SEAT + " } }", "back");
    world.failing.put("seat", "timeout");
    world.start("{}");
    world.run(new Command.CancelInstance(world.instance(), "no"));
    world.advance(3_600_000);
    assertEquals("failed compensation_failed", world.status());

    // when
    world.repairAndRetry(null);

    // then
    assertEffects("book seat cancel back", world);
    assertEquals("cancelled client", ending(world));
  }

  @Test
  void shouldNotTakeTheReasonOfAnEndFromAnEarlierRun() {
    // given
    TestWorld world =
        world(
            "[first/last] foreach each: n in [1, 2] { [book/cancel] if n == 2 { escalate help:"
                + " \"x\" } }",
            "");
    world.start("{}");
    world.failing.put("book", "refused");

    // when
    world.retry("first");

    // then
    assertEquals("compensated step:book", ending(world));
  }

  @Test
  void shouldUndoADeadLetterWhoseChildHasAFailingOnFailure() {
    // given
    TestWorld world =
        world(
            "workflow c: kid {}",
            "workflow kid { steps { [book/cancel] [fly] } on failure { [page] } }",
            "fly",
            "page");
    world.start("{}");

    // when
    world.run(new Command.RetryInstance(world.instance(), new Retry.UndoOnly(false)));

    // then
    assertEquals(List.of("book", "fly", "cancel", "page"), world.requests);
    assertEquals("cancelled client", ending(world));
  }

  @Test
  void shouldNotLetACancellationHideTheTroublesOfAnAccident() {
    // given
    TestWorld world = world("[ship] [label/drop] [mail]", "", "mail");
    world.unanswered = "drop";
    world.start("{}");

    // when
    world.run(new Command.CancelInstance(world.instance(), "no"));
    world.unanswered = "";
    world.advance(1);

    // then
    assertEquals("failed step:mail, effect_remains ship", ending(world));
  }
}
