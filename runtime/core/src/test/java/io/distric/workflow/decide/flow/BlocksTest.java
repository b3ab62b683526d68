package io.distric.workflow.decide.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.protocol.Assignment;
import io.distric.workflow.EngineRig;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.outcome.Applied;
import io.distric.workflow.outcome.Outcome;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the steps that run while a wait is open. */
final class BlocksTest {

  private static final long DAY = 86_400_000;

  /** The start of the test clock. */
  private static final String DUE = "{'due':'2023-11-14T22:13:20Z'}";

  private static final String DUNNING =
      """
      const GRACE = 3d
      workflow main {
        input { due: timestamp }
        wait end: signal("paid", "closed") with { until: input.due + 40d, optional: true, undo_on: ["paid"] } while {
          foreach reminders: day in [1d, 3d, 7d] {
            wait pause: input.due + day
            task mail: mail.remind { day: day } after pause with { optional: true }
          }
          wait grace: input.due + 7d + GRACE after reminders
          task suspend: accounts.suspend after grace undo { task resume: accounts.resume }
        }
        output { outcome: end.signal ?? "written_off", suspend: suspend.status }
      }
      """;

  @ParameterizedTest
  @CsvSource({
    "0, paid, '', cancelled",
    "3, paid, mail 1d;mail 3d, cancelled",
    "9, closed, mail 1d;mail 3d;mail 7d, cancelled",
    "10, closed, mail 1d;mail 3d;mail 7d;suspend, completed",
    "39, paid, mail 1d;mail 3d;mail 7d;suspend;resume, completed",
    "40, written_off, mail 1d;mail 3d;mail 7d;suspend, completed"
  })
  void shouldRunADunningUntilItsEnd(int days, String outcome, String effects, String suspend) {
    // given
    TestWorld world = new TestWorld(DUNNING);
    world.start(DUE);

    // when
    for (int day = 0; day < days; day++) {
      world.advance(DAY);
    }
    if (days < 40) {
      signal(world, outcome);
    }

    // then
    assertEquals("{'outcome':'" + outcome + "','suspend':'" + suspend + "'}", world.output());
    assertEquals(effects, String.join(";", world.effects));
    assertEquals(0, world.rig.engine.gauges().openInstances());
  }

  @Test
  void shouldGetALongerGraceAndNewStepsByAMove() {
    // given
    TestWorld world = new TestWorld(DUNNING);
    world.start(DUE);
    IntStream.range(0, 8).forEach(_ -> world.advance(DAY));

    // when
    Outcome moved =
        world.move(
            DUNNING
                .replace("GRACE = 3d", "GRACE = 6d")
                .replace("foreach", "task charge: bank.charge  foreach")
                .replace("7d] {", "7d] after charge {")
                .replace("task suspend", "task warn: mail.warn after grace  task suspend")
                .replace("suspend after grace", "suspend after warn"));
    world.advance(4 * DAY);
    int early = world.effects.size();
    world.advance(DAY);
    signal(world, "paid");

    // then
    assertEquals(Outcome.Done.DONE, moved);
    assertEquals(3, early);
    assertEquals(List.of("warn", "suspend", "resume"), world.effects.subList(3, 6));
    assertFalse(world.requests.contains("charge"));
    assertEquals("completed", world.status());
  }

  @Test
  void shouldUndoATaskThatGotItsUndoByAMove() {
    // given
    TestWorld world = new TestWorld(block("", "task a: x.a"));
    world.start("{}");

    // when
    world.move(block("with { undo_on: [\"paid\"] }", "task a: x.a undo { task ua: x.u }"));
    signal(world, "paid");

    // then
    assertEquals(List.of("a", "ua", "next"), world.effects);
  }

  @Test
  void shouldNotLetAMoveShortenTheWaitAroundAnApproval() {
    // given
    String guarded =
        block(
            "with { until: now() + 9d, optional: true }",
            "wait ok: signal(\"approved\") with { roles: [\"finance\"] }");
    GuardRig rig = new GuardRig(guarded).started();

    // when
    String outcome = rig.move(guarded.replace("9d", "0s"), GuardRig.OTTO);

    // then
    GuardRig.assertRefused(Outcome.Reason.APPROVAL_AVOIDED, "time-out", outcome);
  }

  @Test
  void shouldStartNoStepIfASignalWasKept() {
    // given
    SignalRig rig = new SignalRig(block("", "task a: x.a  fail never: \"started\""));
    rig.send(SignalRig.signal("paid", "k", "{}", DAY));

    // when
    rig.start("k");

    // then
    assertEquals(0, rig.world.rig.engine.gauges().openInstances());
    assertEquals(List.of("next"), rig.world.requests);
  }

  @Test
  void shouldStartNoStepIfTheTimeHasPassed() {
    // given
    TestWorld world =
        new TestWorld(block("with { until: @2020-01-01, optional: true }", "task a: x.a"));

    // when
    world.start("{}");

    // then
    assertEquals(List.of("next"), world.requests);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldUndoARunningTaskAfterItsEndAndInterruptOthers(boolean completes) {
    // given
    TestWorld world =
        new TestWorld(
            block(
                "with { undo_on: [\"paid\"] }",
                "task a: x.a with { retry: 3 } undo { task ua: x.u }  task b: x.b"));
    Applied started = world.rig.start("main", "{}");
    Assignment first = EngineRig.of(started, "a");

    // when
    Applied stopped =
        world.rig.apply(
            new Command.SendSignal(EngineRig.instance(started), "paid", TestWorld.json("{}"), "x"));
    world.run(
        completes
            ? EngineRig.completion(first, "{}")
            : new Command.FailTask(first.task(), 1, "timeout", "no answer", true));

    // then
    assertEquals(List.of(EngineRig.of(started, "b").task()), stopped.cancellations());
    assertEquals(List.of(), stopped.assignments());
    assertEquals(List.of("ua", "next"), world.requests);
  }

  @Test
  void shouldUndoLoopsAndChildrenLastFirstWithThePayload() {
    // given
    TestWorld world =
        new TestWorld(
            block(
                    "with { undo_on: [\"paid\"] }",
                    """
                    foreach each: n in [1, 2] { task a: x.a { n: n } undo { task ua: x.u { n: n, s: end.signal } } }
                    workflow kid: kid after each
                    """)
                + "workflow kid { task k: x.k undo { task uk: x.u }  wait long: 9d after k }");
    world.start("{}");

    // when
    signal(world, "paid");

    // then
    assertEquals(List.of("a 1", "a 2", "k", "uk", "ua 2 paid", "ua 1 paid", "next"), world.effects);
  }

  @ParameterizedTest
  @CsvSource({"'', k;next", "on failure { compensate }, k;uk;next"})
  void shouldUndoAStoppedChildOnlyIfItCompensates(String clause, String effects) {
    // given
    TestWorld world =
        new TestWorld(
            block("", "workflow kid: kid")
                + "workflow kid { task k: x.k undo { task uk: x.u }  wait long: 9d after k "
                + clause
                + " }");
    world.start("{}");

    // when
    signal(world, "closed");

    // then
    assertEquals(effects, String.join(";", world.effects));
  }

  @Test
  void shouldFailWithAStepAndStillUndoAfterARetry() {
    // given
    TestWorld world =
        new TestWorld(
            block(
                "with { undo_on: [\"paid\"], timeout: 1d, optional: true }",
                "foreach each: n in [1, 2] { task a: x.a { n: n } undo { task ua: x.u { n: n } } }"
                    + " task b: x.b after each"));
    world.failing.put("b", "broken");
    world.start("{}");
    String status = world.status();

    // when
    world.repairAndRetry(null);
    signal(world, "paid");

    // then
    assertEquals("failed broken", status);

    assertEquals(List.of("a 1", "a 2", "b", "ua 2", "ua 1", "next"), world.effects);
  }

  @Test
  void shouldGoOnAfterAFailedUndoWasRetried() {
    // given
    TestWorld world =
        new TestWorld(block("with { undo_on: [\"paid\"] }", "task a: x.a undo { task ua: x.u }"));
    world.failing.put("ua", "broken");
    world.start("{}");
    signal(world, "paid");
    String status = world.status();
    String error = world.error();

    // when
    world.repairAndRetry(null);

    // then
    assertEquals("failed compensation_failed", status);
    assertTrue(error.contains("ua failed"), error);
    assertEquals("completed", world.status());
    assertEquals(List.of("a", "ua", "next"), world.effects);
  }

  @ParameterizedTest
  @ValueSource(strings = {"paid", "closed"})
  void shouldUndoOnceIfTheWorkflowFailsLater(String signal) {
    // given
    TestWorld world =
        new TestWorld(
            block(
                    "with { undo_on: [\"paid\"] }",
                    "foreach each: n in [1, 2] { task a: x.a { n: n } undo { task ua: x.u { n: n }"
                        + " } wait long: 1d after a }")
                .replace("task next", "on failure { compensate }  task next"));
    world.failing.put("next", "broken");
    world.start("{}");
    world.advance(DAY);

    // when
    signal(world, signal);

    // then
    assertEquals("compensated broken", world.status());
    assertEquals(List.of("a 1", "a 2", "ua 2", "ua 1"), world.effects);
    assertEquals(2, world.requests.stream().filter(it -> it.startsWith("ua")).count());
  }

  @ParameterizedTest
  @CsvSource({"'', a", "on failure { compensate }, a;ua"})
  void shouldUndoACancelledWorkflowOnlyIfItCompensates(String clause, String effects) {
    // given
    TestWorld world =
        new TestWorld(
            block("with { undo_on: [\"paid\"] }", "task a: x.a undo { task ua: x.u }")
                .replace("task next", clause + " task next"));
    world.start("{}");

    // when
    world.run(new Command.CancelInstance(world.instance(), "test"));

    // then
    assertEquals("cancelled cancelled", world.status());
    assertEquals(effects, String.join(";", world.effects));
  }

  @Test
  void shouldUndoAnInnerBlockWithTheOuterOne() {
    // given
    TestWorld world =
        new TestWorld(
            block(
                "with { undo_on: [\"paid\"] }",
                "wait inner: signal(\"stop\") while { task a: x.a undo { task ua: x.u }"
                    + " wait long: 9d after a }  task b: x.b after inner undo { task ub: x.u }"));
    world.start("{}");
    signal(world, "stop");

    // when
    signal(world, "paid");

    // then
    assertEquals(List.of("a", "b", "ub", "ua", "next"), world.effects);
  }

  @Test
  void shouldEndWithItsStepsAndGiveTheirResultsToALoop() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              foreach each: n in [1, 2] {
                wait end: signal("abort") with { ends_with_steps: true } while { task a: x.a { n: n } }
                task b: x.b { of: a.result.id, by: end.signal ?? "steps" } after end
              }
              output { last: each.result[1].a.id }
            }
            """);

    // when
    world.start("{}");

    // then
    assertEquals(List.of("a 1", "b 1 steps", "a 2", "b 3 steps"), world.effects);
    assertEquals("{'last':3}", world.output());
  }

  @Test
  void shouldRunABlockAfterAFailure() {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              fail always: "bad"
              on failure {
                wait seen: signal("seen") with { undo_on: ["seen"] } while { task page: x.p undo { task quiet: x.q } }
              }
            }
            """);
    world.start("{}");

    // when
    signal(world, "seen");

    // then
    assertEquals("failed bad", world.status());
    assertEquals(List.of("page", "quiet"), world.effects);
  }

  @Test
  void shouldSkipTheStepsOfASkippedWait() {
    // given
    TestWorld world = new TestWorld(block("if false", "task a: x.a"));

    // when
    world.start("{}");

    // then
    assertEquals(List.of("next"), world.effects);
  }

  @Test
  void shouldKeepTheRolesOfAnApprovalInside() {
    // given
    GuardRig rig =
        new GuardRig(
                block(
                    "with { ends_with_steps: true }",
                    "wait ok: signal(\"approved\") with { roles: [\"finance\"] }"))
            .started();

    // when
    String refused = rig.approve(GuardRig.OTTO);
    boolean wentOn = rig.world.effects.contains("next");
    String accepted = rig.approve(GuardRig.MARIA);

    // then
    assertTrue(refused.startsWith("ROLE_MISSING"), refused);
    assertFalse(wentOn);
    assertEquals(GuardRig.DONE, accepted);
    assertEquals(List.of("next"), rig.world.effects);
  }

  @Test
  void shouldFailAnOptionalWaitWhoseTimeIsMissing() {
    // given
    TestWorld world =
        new TestWorld(block("with { until: input.due, optional: true }", "task a: x.a"));

    // when
    world.start("{}");

    // then
    assertEquals("failed wait_no_time", world.status());
    assertEquals(
        "the option 'until' of 'end' needs a timestamp, but its value is missing", world.error());
    assertEquals(List.of(), world.requests);
  }

  private static String block(String options, String steps) {
    return "workflow main { wait end: signal(\"paid\", \"closed\") "
        + options
        + " while { "
        + steps
        + " }  task next: x.next after end }\n";
  }

  private static void signal(TestWorld world, String name) {
    world.run(new Command.SendSignal(world.instance(), name, TestWorld.json("{}"), "ann"));
  }
}
