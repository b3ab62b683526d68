package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.Retry;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.MoveRig;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the retries of loops, and their dry runs. */
final class RetriedLoopsTest {

  private static final String CHILDREN =
      """
      workflow acts { task t: bank.pay }
      workflow waits { wait w: 1ms }
      workflow reads { task t: http.get { url: "https://a.example" } }
      """;
  private static final String ACCOUNT =
      """
      workflow main {
        wait open: signal("opened")
        repeat r: until false after open with { max: 99 } {
          carry total: 0 then r.total + p.result.amount
          wait p: signal("paid")
          task post: bank.book { amount: p.result.amount } after p
        }
        state { total: r.total }
      }
      """;

  private static TestWorld retriedAfterMax(String round, int firstLevel, int level) {
    TestWorld world =
        new TestWorld(
            CHILDREN
                + "workflow main { repeat r: until false with { every: 1ms, max: 2 } { "
                + round
                + " } state { round: r.round } }",
            firstLevel);
    world.start("{}");
    IntStream.range(0, 6).forEach(_ -> world.advance(1));
    assertEquals("failed repeat_max", world.status());
    world.run(new Command.RaiseLevel(level));
    world.retry(null);
    IntStream.range(0, 6).forEach(_ -> world.advance(1));
    return world;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "task t: bank.pay | 4",
        "task t: core.noop undo { task u: core.noop } | 4",
        "carry n: 0 then r.n + 1 task t: core.noop | 4",
        "workflow c: acts | 4",
        "workflow c: waits | 4",
        "workflow c: reads with { detached: true } | 4",
        "foreach f: x in [1] { workflow c: waits } | 4",
        "task t: http.get { url: 'https://a.example' } | 2",
        "workflow c: reads | 2"
      })
  void shouldContinueAfterMaxUnlessTheLoopOnlyReads(String round, int rounds) {
    // when
    TestWorld world = retriedAfterMax(round, EngineFeature.LEVEL_MAX, EngineFeature.LEVEL_MAX);

    // then
    assertEquals("the condition of 'r' was not true after " + rounds + " rounds", world.error());
  }

  @ParameterizedTest
  @CsvSource({"8, 2", "9, 4"})
  void shouldContinueALoopWithEffectsByTheLevelOfTheRetry(int level, int rounds) {
    // when
    TestWorld world = retriedAfterMax("task t: bank.pay { n: r.round }", 8, level);

    // then
    assertEquals(rounds, world.effects.size());
  }

  private static MoveRig failedAccount() {
    MoveRig account = MoveRig.failing(ACCOUNT, "{}", "post 3");
    account.signal("opened");
    account.pay(1, 2, 3);
    return account;
  }

  @Test
  void shouldNameWhatARetryFromAStepForgets() {
    // given
    MoveRig account = failedAccount();

    // when
    String effects = account.preview(Retry.from("open"));

    // then
    assertEquals(
        "forget open each signal 'opened' that it has taken; forget r its 3 rounds; reset r the"
            + " value r.total; forget r each signal 'paid' that its steps have taken; "
            + "repeat r[0].post; repeat r[1].post; start open",
        effects);
    assertEquals("{'total':3}", account.state());
  }

  @Test
  void shouldForgetNothingInAPlainRetry() {
    assertEquals(
        List.of(),
        Stream.of(failedAccount().preview(Retry.from(null)).split("; "))
            .filter(it -> it.startsWith("forget"))
            .toList());
  }

  @Test
  void shouldNameTheValuesOfACompensatedChildInsideAnElement() {
    // given
    String child =
        ACCOUNT
            .replace("main", "account")
            .replace("after p", "after p undo { task back: bank.back }")
            .replace("state", "on failure { compensate } state");
    MoveRig rig =
        MoveRig.failing(
            "workflow main { task note: a.note foreach each: x in [1] { workflow life: account } }"
                + child,
            "{}",
            "post 3");
    rig.signal("opened");
    rig.pay(1, 3);

    // when
    String effects = rig.preview(Retry.from(null));

    // then
    assertTrue(effects.contains("reset each[0].life the value r.total"), effects);
  }
}
