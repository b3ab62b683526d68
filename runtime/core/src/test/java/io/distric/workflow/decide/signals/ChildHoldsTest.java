package io.distric.workflow.decide.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Reach;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ChildHoldsTest {

  private static final long DAY = 24 * 3_600_000L;
  private static final String CHILD = "workflow b: budget { id: \"k\" }";
  private static final String BUDGET =
      """
      workflow budget {
        key input.id
        repeat life: until false with { max: 99 } {
          carry left: 100 then life.left - got.result.n
          wait got: signal("spend")
          task book: bank.book { n: got.result.n, left: life.left } after got
        }
      }
      """;

  private SignalRig rig = rig(CHILD, EngineFeature.LEVEL_MAX);

  @ParameterizedTest
  @ValueSource(
      strings = {
        CHILD,
        "foreach each: id in [\"k\", \"other\"] { workflow b: budget { id: id } }",
        "steps { " + CHILD + " }",
        CHILD + " on failure { wait rest: 1h }"
      })
  void shouldKeepSignalsForDaysUntilTheChildContinues(String steps) {
    // given
    rig = rig(steps, EngineFeature.LEVEL_MAX);
    failAtTen();

    // when
    SignalReceipt receipt = send(spend(2));
    rig.world.advance(2 * DAY);
    send(spend(3));
    rig.world.advance(2 * DAY);
    rig.world.retry(null);
    send(spend(4));

    // then
    assertEquals(SignalStatus.KEPT, receipt.status());
    assertEquals(rig.world.instance(), receipt.instance());
    assertEquals(List.of("book 1 10", "book 2 9", "book 3 7", "book 4 4"), rig.world.requests);
  }

  @Test
  void shouldHoldTheKeyOfAChildThatAnotherFailureHasStopped() {
    // given
    rig = rig(CHILD + " wait rest: 1h  task mail: bank.mail after rest", EngineFeature.LEVEL_MAX);
    rig.world.failing.put("mail", "declined");
    rig.world.start("{}");
    send(spend(90));
    rig.world.advance(DAY);

    // when
    SignalReceipt receipt = send(spend(2));
    rig.world.repairAndRetry(null);

    // then
    assertEquals(SignalStatus.KEPT, receipt.status());
    assertTrue(rig.world.requests.contains("book 2 10"), rig.world.requests::toString);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, ChildHolds.CHECK_MILLIS, 2 * DAY})
  void shouldDropTheSignalsAndFreeTheKeyAfterADiscard(long pause) {
    // given
    failAtTen();
    send(spend(2));

    // when
    rig.world.run(new Command.DiscardDeadLetter(rig.world.instance()));
    rig.world.advance(pause);
    int kept = rig.kept();
    send(spend(3));

    // then
    assertEquals(pause == 0 ? 1 : 0, kept);
    assertEquals(List.of("book 3 100"), rig.world.requests);
    assertEquals(0, rig.kept());
  }

  @Test
  void shouldKeepSignalsForTheChildOfARestart() {
    // given
    rig = rig("wait rest: 1h " + CHILD + " after rest", EngineFeature.LEVEL_MAX);
    failAtTen();
    send(spend(2));
    Command.Run run = SignalRig.run("parent").with(TaggedFields.Field.RETRIED_BY, "otto");
    run =
        run.with(
            TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(Map.of("budget", 1L)).toText());

    // when
    rig.world.run(
        EngineRig.message(
            Starter.RETRIES, Starter.RETRY_PREFIX + rig.world.instance(), List.of(run), List.of()));
    rig.world.run(new Command.DiscardDeadLetter(rig.world.instance()));
    send(spend(3));
    rig.world.advance(DAY / 12);
    runRounds();

    // then
    assertEquals(List.of("book 2 100", "book 3 98"), rig.world.requests);
  }

  @ParameterizedTest
  @CsvSource({"10, ''", "11, with { optional: true } wait rest: 9d"})
  void shouldStartAnInstanceIfTheKeyIsNotHeld(int level, String more) {
    // given
    rig = rig(CHILD + " " + more, level);
    failAtTen();

    // when
    send(spend(2));

    // then
    assertEquals(List.of("book 2 100"), rig.world.requests);
  }

  private static SignalRig rig(String steps, int level) {
    return new SignalRig(new TestWorld("workflow main { " + steps + " }\n" + BUDGET, level));
  }

  private void failAtTen() {
    rig.world.start("{}");
    rig.world.advance(DAY);
    send(spend(90));
    rig.world.failing.put("book 1 10", "declined");
    send(spend(1));
    rig.world.failing.clear();
    rig.world.requests.clear();
  }

  private Command spend(int amount) {
    Command.Run run =
        new Command.Run(
            "rule", "budget", 1, TestWorld.json("{'id':'k'}"), Options.NONE, TaggedFields.NONE);
    return rig.message(
        List.of(),
        new RuleSignal(
                "rule",
                "budget",
                "spend",
                "k",
                TestWorld.json("{'n':" + amount + "}"),
                0,
                Reach.ONE)
            .starting(run));
  }

  private SignalReceipt send(Command message) {
    rig.world.rig.engine = rig.world.rig.restored();
    SignalReceipt receipt = SignalRig.receipt(rig.world.run(message)).signals().getFirst();
    runRounds();
    return receipt;
  }

  /** Each round begins in a log entry of its own. */
  private void runRounds() {
    for (int i = 0; i < 4; i++) {
      rig.world.advance(1);
    }
  }
}
