package io.distric.workflow.decide.guards;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.distric.command.Command;
import io.distric.command.Pause;
import io.distric.command.Retry;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.MoveRig;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no repair or move overrides a refusal that passes through other steps. */
final class AnswerReadersTest {

  private static final String ASK = "wait ok: signal(\"approved\") with { roles: [\"finance\"] }";

  private static final String CHILDREN =
      """
      workflow judge { fail stop: "refused" if input.ok == false  task note: t.note after stop }
      workflow relay { task inner: t.echo { ok: input.ok }  output { ok: inner.result.ok } }
      workflow pass { task other: t.other  output { ok: input.ok } }
      workflow ask { %s  task said: t.echo { ok: ok.result.ok }  output { yes: said.result.ok } }
      """
          .formatted(ASK);

  private static final String ECHO = "task verdict: t.echo { ok: ok.result.ok }";
  private static final String FAIL = "fail no: \"refused\" if verdict.result.ok == false";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ASK ECHO FAIL                                                    |               | no
          ASK ECHO FAIL                                                    | verdict false | verdict
          ASK task no: core.fail if ok.result.ok == false                  | no            | no
          ASK ECHO task no: core.fail if verdict.result.ok == false        | no            | no
          ASK task no: t.check { ok: ok.result.ok }                        | no false      | no
          ASK task a: t.a if ok.result.ok  fail no: "x" if a.status == "skipped" |         | no
          ASK ECHO foreach no: i in [1] { fail x: "x" if verdict.result.ok == false } |    | x
          ASK ECHO foreach no: i in [1] { fail x: "x" if verdict.result.ok == false } |    | no
          ASK ECHO wait no: 1h while { fail x: "x" if verdict.result.ok == false } |       | x
          ASK ECHO switch no: verdict.result.ok { case false { fail x: "x" } } |           | x
          ASK foreach no: i in [ok.result.ok] { fail x: "x" if i == false } |              | x
          ASK workflow no: judge { ok: ok.result.ok }                      |               | stop
          ASK workflow no: judge { ok: ok.result.ok }                      |               | no
          ASK workflow verdict: relay { ok: ok.result.ok } FAIL            |               | no
          ASK workflow verdict: relay { ok: ok.result.ok } FAIL            | inner false   | inner
          ASK workflow verdict: pass { ok: ok.result.ok } FAIL             | other         | verdict
          workflow c: ask  task verdict: t.echo { ok: c.result.yes } FAIL  |               | no
          workflow c: ask  task verdict: t.echo { ok: c.result.yes } FAIL  | said false    | said
          """)
  @Tag("slow")
  void shouldLeaveTheRepairOfARefusalToThoseWhoCouldAnswer(
      String steps, String failing, String repaired) {
    // given
    MoveRig rig = refused(workflows(steps), failing);

    // when
    String skipped = rig.skip(repaired);

    // then
    assertRefused(APPROVAL_AVOIDED, "the approval 'ok'", skipped);
    if (failing != null) {
      assertRefused(APPROVAL_AVOIDED, "the approval 'ok'", rig.complete(repaired, "{'ok':true}"));
    }
    assertFalse(rig.world.requests.contains("pay"));
    rig.sender = MARIA;
    assertEquals(DONE, rig.skip(repaired));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ASK task no: t.tell after ok                                            | no
          ASK task no: t.tell { by: ok.sender }                                   | no maria
          ASK task no: t.tell if ok.result.ok == false                            | no
          ASK task no: t.echo { ok: ok.result.ok } with { optional: true }  task x: t.x after no | x
          ASK workflow no: judge { ok: true, other: ok.result.ok }                | note
          """)
  void shouldLetEachOperatorSkipAStepThatCannotStandForTheRefusal(String steps, String failing) {
    MoveRig rig = refused(workflows(steps), failing);

    assertEquals(DONE, rig.skip(failing.split(" ", -1)[0]));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ASK ECHO FAIL                                | verdict.result.ok == false | false
          ASK ECHO FAIL                                | pay after no        | pay after verdict
          ASK ECHO FAIL                                | task pay:           | task new: t.pay after ok  task pay:
          ASK task no: core.fail if ok.result.ok == false | pay after no     | pay after ok
          ASK task no: core.fail if ok.result.ok == false | if ok.result.ok == false | if ok.result.ok == false with { optional: true }
          ASK workflow no: judge { ok: ok.result.ok }  | input.ok == false   | false
          ASK workflow no: judge { ok: ok.result.ok }  | judge { ok: ok.result.ok } | judge { ok: true } after ok
          ASK workflow no: judge { ok: ok.result.ok }  | t.note after stop   | t.note
          ASK workflow no: judge { ok: ok.result.ok }  | judge { ok: ok.result.ok } | judge { ok: ok.result.ok } with { optional: true }
          ASK workflow verdict: relay { ok: ok.result.ok } FAIL | ok: inner.result.ok | ok: true
          workflow c: ask  fail no: "x" if c.result.yes == false | yes: said.result.ok | yes: true
          workflow c: ask  fail no: "x" if c.result.yes == false | said: t.echo { ok: ok.result.ok } | said: t.echo { ok: true } after ok
          """)
  void shouldLeaveAMoveAroundARefusalToThoseWhoCouldAnswer(String steps, String old, String now) {
    // given
    String text = workflows(steps);
    MoveRig rig = refused(text, steps.contains("core.fail") ? "no" : null);
    assertNotEquals(text, text.replace(old, now));

    // when
    String moved = rig.moveAndRetry(text.replace(old, now));

    // then
    assertRefused(APPROVAL_AVOIDED, "the approval 'ok'", moved);
  }

  @Test
  void shouldNotAddATaskBesideARefusalThatARetryRepeats() {
    // given
    String text = workflows("ASK task no: core.fail if ok.result.ok == false");
    MoveRig rig = refused(text, "no");
    rig.world.run(
        new Command.PauseWork(new Pause.Target(Pause.Kind.TASK_TYPE, "core.fail"), "", "otto"));
    assertEquals(
        DONE,
        rig.apply(new Command.RetryInstance(rig.world.instance(), OTTO, new Retry.Continue())));

    // when
    String moved = rig.move(text.replace("task pay:", "task new: t.pay after ok  task pay:"));

    // then
    assertRefused(APPROVAL_AVOIDED, "the new task 'new' can ignore its answer", moved);
  }

  @Test
  void shouldNotRepeatAConditionThatAMoveHasRemovedAfterTheRefusal() {
    // given
    String text = "workflow main { %s  task pay: t.pay after ok %s  task last: t.last after pay }";
    MoveRig rig = refused(text.formatted(ASK, "if ok.result.ok"), "last");
    assertEquals("", rig.move(text.formatted(ASK, "")));

    // when
    String retried =
        rig.apply(new Command.RetryInstance(rig.world.instance(), OTTO, new Retry.From("pay")));

    // then
    assertRefused(APPROVAL_AVOIDED, "a step that reads the answer", retried);
  }

  @Test
  void shouldNotCancelAnOptionalChildThatPassesARefusalOn() {
    // given
    String steps = "ASK workflow verdict: slow { ok: ok.result.ok } with { optional: true } FAIL";
    String slow = "workflow slow { wait w: signal(\"approved\")  output { ok: input.ok } }";
    GuardRig rig = new GuardRig(workflows(steps) + slow).started();
    assertEquals(DONE, rig.signal(rig.world.instance(), MARIA, "{'ok':false}"));

    // when
    String cancelled = rig.cancel(rig.waiting().id(), OTTO);

    // then
    assertRefused(APPROVAL_AVOIDED, "the approval 'ok'", cancelled);
  }

  @Test
  void shouldFollowOnlyDirectReadsBeforeLevel8() {
    // given
    MoveRig rig = new MoveRig(workflows("ASK task no: core.fail if ok.result.ok"), "{}", 7);
    rig.world.failing.put("no", "refused");
    rig.sender = MARIA;
    assertEquals(DONE, rig.signal("approved"));
    rig.sender = OTTO;

    // when, then
    assertEquals(DONE, rig.skip("no"));
  }

  /** Has parts, because all cases together come close to the time limit of one test. */
  @RepeatedTest(10)
  @Tag("slow")
  void shouldNeverPayAfterARefusalThatPassesThroughRandomSteps(RepetitionInfo part) {
    SplittableRandom random = new SplittableRandom(Seed.get() + part.getCurrentRepetition());
    for (int i = 0; i < Cases.of(3, 100); i++) {
      // given
      List<String> steps = new ArrayList<>(List.of("no", "inner"));
      StringBuilder text = new StringBuilder("ASK ");
      String value = "ok.result.ok";
      for (int link = random.nextInt(4); link >= 0; link--) {
        String id = "s" + link;
        steps.addAll(List.of(id, id + "l"));
        text.append(relay(random, id, value)).append('\n');
        value = id + ".result.ok";
      }
      text.append("fail no: \"refused\" if ").append(value).append(" != true");
      String failing = steps.get(random.nextInt(steps.size())) + " false";
      MoveRig rig = refused(workflows(text.toString()), failing);

      // when
      for (int operation = 0; operation < 8; operation++) {
        String step = steps.get(random.nextInt(steps.size()));
        var _ = rig.complete(step, "{'ok':true}");
        var _ = rig.skip(step);
        rig.world.advance(MoveRig.DAY);
      }

      // then
      assertFalse(rig.world.requests.contains("pay"), text + " with " + failing);
    }
  }

  private static String relay(SplittableRandom random, String id, String value) {
    String task = "task %s: t.echo { ok: %s }".formatted(id, value);
    return switch (random.nextInt(4)) {
      case 0 -> task;
      case 1 -> "workflow %s: relay { ok: %s }".formatted(id, value);
      case 2 -> "wait %sl: 1h while { %s }".formatted(id, task);
      default -> "repeat %sl: until true with { every: 1s, max: 2 } { %s }".formatted(id, task);
    };
  }

  private static String workflows(String steps) {
    String all = steps.replace("ASK", ASK).replace("ECHO", ECHO).replace("FAIL", FAIL);
    return "workflow main { %s  task pay: t.pay after no }\n%s".formatted(all, CHILDREN);
  }

  /** Starts an instance, and answers its approval with a refusal. */
  private static MoveRig refused(String workflows, @Nullable String failing) {
    MoveRig rig = MoveRig.failing(workflows, "{}", failing == null ? "" : failing);
    for (String step : List.of("verdict", "inner", "said", "s0", "s1", "s2", "s3")) {
      rig.world.reads.put(step + " false", "{'ok':false}");
    }
    byte[] no = TestWorld.json("{'ok':false}");
    assertEquals(
        DONE,
        rig.apply(
            new Command.SendSignal(
                rig.world.instance(), "approved", no, MARIA.name(), null, null, MARIA.roles())));
    return rig;
  }
}
