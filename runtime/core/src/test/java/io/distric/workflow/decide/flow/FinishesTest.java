package io.distric.workflow.decide.flow;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.workflow.EngineRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.outcome.Applied;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The step {@code finish}. */
final class FinishesTest {

  private static final String APPROVAL =
      "wait ok: signal(\"approved\") with { roles: [\"finance\"] }";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s",
        "switch s: 1 { case 1 { %s } }",
        "foreach s: n in [1, 2] with { parallel: 2 } { %s }",
        "repeat s: until false with { max: 3 } { wait w: signal(\"x\") while { %s } }"
      })
  void shouldCompleteWithItsOutputAndUndoNothing(String place) {
    String end =
        "task b: t.b undo { task ub: t.ub }  finish end: { n: pay.result.id } after b"
            + "  task late: t.late after end";
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              task pay: t.pay undo { task refund: t.refund }
              workflow side: saga
              switch go: pay.status after pay { case "completed" { %s } }
              on failure { compensate  task alert: t.alert }
              output { n: 0 }
            }
            workflow saga {
              task hold: t.hold undo { task free: t.free }
              wait long: 1d after hold
              on failure { compensate }
            }
            """
                .formatted(place.formatted(end)));

    world.start("{}");

    assertEquals("completed", world.status());
    assertEquals("{'n':1}", world.output());
    assertEquals(List.of("pay", "hold", "b"), world.effects.stream().distinct().toList());
    assertEquals(List.of(), EngineRig.open(world.rig.engine));
  }

  @Test
  void shouldAwaitOnlyTheRunningTasksWithAnUndo() {
    // given
    EngineRig rig =
        new TestWorld(
                """
                workflow main {
                  task a: t.a undo { task ua: t.ua }
                  task b: t.b
                  task c: t.c
                  finish end: { done: true } after c
                }
                """)
            .rig;
    Applied started = rig.start("main", "{}");

    // when
    Applied stopped = rig.complete(EngineRig.of(started, "c"), "{}");
    InstanceRecord waiting = rig.restored().find(EngineRig.instance(started)).orElseThrow();
    InstanceRecord ended = EngineRig.finished(rig.complete(EngineRig.of(started, "a"), "{}"));

    // then
    assertEquals(List.of(EngineRig.of(started, "b").task()), stopped.cancellations());
    assertEquals(Status.RUNNING, waiting.status());
    assertNull(waiting.error());
    assertEquals(Status.COMPLETED, EngineRig.task(ended, "a").status());
    assertEquals("{\"done\":true}", EngineRig.text(Objects.requireNonNull(ended.output())));
  }

  @Test
  void shouldEndOnlyTheChildWhoseParentCanStillUndoIt() {
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              workflow c: inner
              task next: t.next { n: c.result.n } after c
              on failure { compensate }
            }
            workflow inner {
              task pay: t.pay undo { task refund: t.refund }
              finish end: { n: 5 } after pay
              task late: t.late after end
            }
            """);
    world.failing.put("next 5", "no_luck");

    world.start("{}");

    assertEquals(List.of("pay", "next 5", "refund"), world.requests);
  }

  @Test
  void shouldGuardItsConditionAsThatOfAFail() {
    String flow =
        """
        workflow main {
          wait ok: signal("approved") with { roles: ["finance"] }
          finish refused: {} after ok if %s
          task pay: t.pay after refused
        }
        """;
    GuardRig rig = new GuardRig(flow.formatted("not ok.result.ok")).started();

    assertRefused(APPROVAL_AVOIDED, "'refused'", rig.move(flow.formatted("false"), OTTO));
    assertEquals(DONE, rig.move(flow.formatted("false"), MARIA));
  }

  @Test
  void shouldNotLetANewFinishTakeAChildPastItsApproval() {
    String flow =
        """
        workflow main { workflow c: inner  task pay: t.pay after c }
        workflow inner { wait ok: signal("approved") with { roles: ["finance"] }  %s }
        """;
    GuardRig rig = new GuardRig(flow.formatted("")).started();

    assertRefused(APPROVAL_AVOIDED, "'early'", rig.move(flow.formatted("finish early: {}"), OTTO));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow main { workflow c: inner  PAY } workflow inner { OK  NEW after ok  fail no:"
            + " \"no\" after ok if not ok.result.ok }",
        "workflow main { OK  workflow c: inner { ok: ok.result.ok } after ok  PAY } workflow inner"
            + " { NEW  fail no: \"no\" if not input.ok }"
      })
  void shouldNotLetANewFinishTakeAChildPastARefusal(String text) {
    String flow = text.replace("OK", APPROVAL).replace("PAY", "task pay: t.pay after c");
    String before = flow.replaceAll("NEW( after ok)?", "");
    String after = flow.replace("NEW", "finish x: {}");
    GuardRig rig = new GuardRig(before).started();
    assertRefused(APPROVAL_AVOIDED, "'x'", rig.moveToNext(after, OTTO));

    rig.signal(rig.world.instance(), MARIA, "{'ok':false}");

    assertEquals(Status.FAILED, rig.world.end().status());
    assertRefused(APPROVAL_AVOIDED, "'x'", rig.moveToNext(after, OTTO));
    assertEquals(DONE, rig.moveToNext(after, MARIA));
  }

  @Test
  void shouldAllowANewFinishBehindTheReadersUnlessTheyHaveRefused() {
    String flow =
        """
        workflow main { workflow c: inner  task pay: t.pay after c }
        workflow inner { %s  fail no: "no" after ok if not ok.result.ok  %s }
        """;
    String after = flow.formatted(APPROVAL, "finish x: {} after no");
    GuardRig open = new GuardRig(flow.formatted(APPROVAL, "")).started();
    GuardRig refused = new GuardRig(flow.formatted(APPROVAL, "")).started();
    refused.signal(refused.world.instance(), MARIA, "{'ok':false}");

    assertEquals(DONE, open.moveToNext(after, OTTO));
    assertRefused(APPROVAL_AVOIDED, "'c.x'", refused.moveToNext(after, OTTO));
  }

  @Test
  void shouldNotLetANewFinishSkipTheApprovalsOfOtherElements() {
    String flow =
        """
        workflow main { workflow c: inner  task pay: t.pay after c }
        workflow inner { foreach each: n in [1, 2] { %s  %s } }
        """;
    GuardRig rig = new GuardRig(flow.formatted(APPROVAL, "")).started();

    String after = flow.formatted(APPROVAL, "finish x: {} after ok");
    assertRefused(APPROVAL_AVOIDED, "'x'", rig.moveToNext(after, OTTO));
  }

  @Test
  void shouldGuardWhatAFinishBesideARefusalReads() {
    String flow =
        """
        workflow main { workflow c: inner  task pay: t.pay after c }
        workflow inner {
          %s
          task look: t.look { n: %d }
          finish x: {} after ok, look if look.result.known
          fail no: "no" after ok if not ok.result.ok
        }
        """;
    GuardRig rig = new GuardRig(flow.formatted(APPROVAL, 1)).started();

    assertRefused(APPROVAL_AVOIDED, "'look'", rig.moveToNext(flow.formatted(APPROVAL, 2), OTTO));
  }
}
