package io.distric.workflow.decide.flow;

import static io.distric.workflow.decide.GuardRig.OTTO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.Retry;
import io.distric.dsl.ast.Options;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.outcome.MoveEffect;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A detached start with {@code on_running} opens only one instance for a business key. */
final class KeyOwnerTest {

  private static final String ACCOUNT =
      """
      workflow account { key input.loan  task open: t.open  wait paid: signal("paid") after open }
      """;

  @Test
  void shouldGiveASecondStarterTheIdOfTheOpenInstance() {
    // given
    TestWorld world = loans("skip");
    world.start("{'loan':'L1'}");
    String first = world.output();

    // when
    world.start("{'loan':'L1'}");

    // then
    assertEquals(first, world.output());
    assertEquals(1, opened(world));
  }

  @Test
  void shouldStartForAnotherKeyAndAfterTheEnd() {
    // given
    TestWorld world = loans("fail");
    world.start("{'loan':'L1'}");
    world.run(new Command.CancelInstance(account(world), "test"));

    // when
    world.start("{'loan':'L1'}");
    world.start("{'loan':'L2'}");

    // then
    assertEquals(3, opened(world));
  }

  @Test
  void shouldFailBesideAnInstanceOfARuleAndPredictThisForItsRetry() {
    // given
    TestWorld world = loans("fail");
    world.run(EngineRig.message("rule", "account", "{\"loan\":\"L1\"}", Options.NONE));

    // when
    world.start("{'loan':'L1'}");

    // then
    assertEquals("failed already_running", world.status());
    assertTrue(world.error().contains(account(world).toString()), world::error);
    Command.RetryInstance retry = new Command.RetryInstance(world.instance(), Retry.from(null));
    List<MoveEffect> effects = world.rig.engine.previewRepair(retry, world.rig.now + 1).effects();
    assertEquals(new MoveEffect(MoveEffect.Kind.END, "", "failed"), effects.getLast());
  }

  @Test
  void shouldCountADeadLetterUntilItIsDiscarded() {
    // given
    TestWorld world = loans("skip");
    world.failing.put("open", "no_luck");
    world.start("{'loan':'L1'}");
    String first = world.output();

    // when
    world.start("{'loan':'L1'}");
    String second = world.output();
    world.run(new Command.DiscardDeadLetter(UUID.fromString(first.split("'", -1)[3])));
    world.start("{'loan':'L1'}");

    // then
    assertEquals(first, second);
    assertNotEquals(first, world.output());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          on_running: "skip" | wait w: 1d | 1
          on_running: "skip" | repeat r: until r.n > 9 with { max: 9 } { carry n: 0 then r.n + 1 wait w: 1d } | 0
          once: 1d | wait w: 1d | 0
          """)
  void shouldLetTheKeyDecideWhetherADeadLetterCounts(String option, String step, int opened) {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main { workflow life: account {} with { detached: true } }
            workflow account { key "L1" with { %s }  task open: t.open  %s }
            """
                .formatted(option, step));
    world.failing.put("open", "no_luck");
    world.start("{}");
    world.failing.clear();

    // when
    world.start("{}");
    world.start("{}");

    // then
    assertEquals("completed", world.status());
    assertEquals(opened, opened(world));
  }

  @ParameterizedTest
  @ValueSource(strings = {"skip", "fail"})
  void shouldFindItsOwnStartInARetryAndARestart(String onRunning) {
    // given
    GuardRig rig = new GuardRig(ACCOUNT + main("\"L1\"", onRunning));
    rig.world.failing.put("mail", "no_luck");
    rig.started();

    // when
    rig.world.retry("life");
    String retried = rig.world.status();
    rig.world.failing.clear();
    InstanceRecord failed = rig.world.rig.engine.forNewStart(rig.world.instance()).orElseThrow();
    UUID restarted = GuardRig.instance(rig.runAgain(failed, OTTO));

    // then
    assertEquals("failed no_luck", retried);
    assertEquals(Status.COMPLETED, rig.world.record(restarted).status());
    assertEquals(1, opened(rig.world));
  }

  @Test
  void shouldKeepTheIdAfterASkipEvenIfThatInstanceHasEnded() {
    // given
    TestWorld world = loans("skip");
    world.start("{'loan':'L1'}");
    String first = world.output();
    world.failing.put("mail", "no_luck");
    world.start("{'loan':'L1'}");
    world.run(new Command.CancelInstance(account(world), "test"));

    // when
    world.repairAndRetry("life");

    // then
    assertEquals(first, world.output());
    assertEquals(1, opened(world));
  }

  @Test
  void shouldStartOnceForElementsWithTheSameKey() {
    // given
    TestWorld world =
        new TestWorld(
            ACCOUNT
                + """
                workflow main {
                  foreach each: loan in ["L1", "L2", "L1", "L1"] with { parallel: 4 } {
                    workflow life: account { loan: loan } with { detached: true, on_running: "skip" }
                  }
                  task mail: t.mail after each
                }
                """);
    world.failing.put("mail", "no_luck");

    // when
    world.start("{}");
    world.repairAndRetry("each");

    // then
    assertEquals("completed", world.status());
    assertEquals(2, opened(world));
  }

  @Test
  void shouldFailWithoutAKey() {
    // given
    TestWorld world = loans("skip");

    // when
    world.start("{}");

    // then
    assertEquals("failed key_missing", world.status());
    assertEquals(0, opened(world));
  }

  @Test
  void shouldFailIfAnotherPartitionCanHaveTheKey() {
    // given
    TestWorld world = loans("skip");
    world.run(KeyLimit.perPartition());

    // when
    world.start("{'loan':'L1'}");

    // then
    assertEquals("failed wrong_partition", world.status());
    assertEquals(0, opened(world));
  }

  private static TestWorld loans(String onRunning) {
    return new TestWorld(ACCOUNT + main("input.loan", onRunning));
  }

  private static String main(String key, String onRunning) {
    return """
    workflow main {
      workflow life: account { loan: %s } with { detached: true, on_running: "%s" }
      task mail: t.mail after life
      output { id: life.result }
    }
    """
        .formatted(key, onRunning);
  }

  private static int opened(TestWorld world) {
    return Collections.frequency(world.effects, "open");
  }

  private static UUID account(TestWorld world) {
    return Objects.requireNonNull(world.rig.engine.withKey("account", "L1"));
  }
}
