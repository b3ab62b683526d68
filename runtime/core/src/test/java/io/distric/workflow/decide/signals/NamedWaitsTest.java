package io.distric.workflow.decide.signals;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.ROOT;
import static io.distric.workflow.decide.GuardRig.STARTER;
import static io.distric.workflow.decide.GuardRig.TOM;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.outcome.Outcome.Reason.APPROVAL_AVOIDED;
import static io.distric.workflow.outcome.Outcome.Reason.BAD_PAYLOAD;
import static io.distric.workflow.outcome.Outcome.Reason.KEY_REUSED;
import static io.distric.workflow.outcome.Outcome.Reason.NOT_POSSIBLE;
import static io.distric.workflow.outcome.Outcome.Reason.ROLE_MISSING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.api.InstanceRecord;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.command.TaggedFields;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer completes only the wait for which it was given. */
final class NamedWaitsTest {

  private static final String CLAIMS =
      """
      workflow main {
        repeat claims: until claims.round == 9 with { max: 9 } {
          wait claim: signal("claimed")
          wait review: approval("approved") after claim with {
            roles: ["finance"], separate: "round", show: { amount: claim.result.amount },
            payload: { ok: "boolean" }
          }
          task pay: bank.pay { amount: claim.result.amount } after review
        }
      }
      """;

  private static final String ONE =
      """
      workflow main {
        wait review: approval("approved") with { roles: ["finance"], show: { amount: input.amount } }
        fail no: "refused" after review if not review.result.ok
      }
      """;

  private static final String OK = "{'ok':true}";

  @Test
  void shouldCompleteOnlyTheNamedWaitAndBufferNothing() {
    // given
    GuardRig rig =
        new GuardRig(
                """
                workflow main {
                  wait refund: signal("approved")
                  wait voucher: signal("approved")
                  wait later: signal("approved") after refund
                  output { by: [refund.sender, voucher.sender, later.sender] }
                }
                """)
            .started();

    // when
    assertEquals(DONE, answer(rig, MARIA, "voucher"));

    // then
    assertRefused(NOT_POSSIBLE, "no open wait", answer(rig, MARIA, "voucher"));
    assertRefused(NOT_POSSIBLE, "no open wait", answer(rig, MARIA, "later"));
    assertRefused(NOT_POSSIBLE, "which waits for", send(rig, MARIA, "other", OK, "refund", null));
    rig.approve(TOM);
    rig.approve(OTTO);
    assertEquals("{'by':['tom','maria','otto']}", rig.world.output().replace('"', '\''));
  }

  @Test
  void shouldRefuseEarlyLateAndAmbiguousAnswersInALoop() {
    // given
    GuardRig rig = new GuardRig(CLAIMS).started();
    assertRefused(NOT_POSSIBLE, "not open", rig.approve(MARIA));
    claim(rig, OTTO, 20);
    String first = id(rig);

    // when
    assertEquals(DONE, send(rig, MARIA, "approved", OK, first, "k"));
    claim(rig, OTTO, 5000);

    // then
    assertEquals(DONE, send(rig, MARIA, "approved", OK, first, "k"));
    assertRefused(KEY_REUSED, "'k'", send(rig, MARIA, "approved", OK, id(rig), "k"));
    assertRefused(NOT_POSSIBLE, "no open wait", answer(rig, TOM, first));
    assertRefused(NOT_POSSIBLE, "this id has ended", answer(rig, TOM, first));
    assertRefused(NOT_POSSIBLE, "needs its wait_id", answer(rig, TOM, "review"));
    assertRefused(NOT_POSSIBLE, "more than one wait", rig.approve(TOM));
    assertRefused(ROLE_MISSING, "finance", answer(rig, OTTO, id(rig)));
    assertRefused(BAD_PAYLOAD, "/ok", send(rig, TOM, "approved", "{}", id(rig), null));
    assertEquals(1, rig.world.requests.size());
    assertEquals(
        List.of("{\"ok\":true} shown: {\"amount\":20}"),
        PendingAuditEntry.oldest(rig.world.rig.engine.values(), 9).stream()
            .map(it -> it.text().details())
            .toList());
    assertEquals(DONE, rig.signal(rig.waiting().id(), MARIA, OK));
  }

  @Test
  void shouldLetWhereBindAnAnswerToOneElement() {
    // given
    GuardRig rig =
        new GuardRig(
                """
                workflow main {
                  foreach each: n in [1, 2, 2] with { parallel: 3 } {
                    wait review: approval("approved") with { roles: ["finance"], where: review.result.n == n }
                  }
                }
                """)
            .started();
    UUID instance = rig.world.instance();

    // when
    assertEquals(DONE, rig.signal(instance, MARIA, "{'n':1}"));

    // then
    assertRefused(NOT_POSSIBLE, "does not meet", rig.signal(instance, TOM, "{'n':1}"));
    assertRefused(NOT_POSSIBLE, "more than one", rig.signal(instance, TOM, "{'n':2}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wait claim: signal(\"claimed\")  wait r: approval(\"approved\") after claim with {"
            + " separate: \"round\" }",
        "wait claim: signal(\"claimed\")  foreach e: n in [1] after claim { workflow c: ask }",
        "foreach e: n in [1] { wait claim: signal(\"claimed\") }  workflow c: ask after e",
        "repeat inner: until false with { max: 9 } { wait claim: signal(\"claimed\")  workflow c:"
            + " ask after claim }"
      })
  void shouldSeparateTheSendersOfEachRound(String round) {
    // given
    GuardRig rig =
        new GuardRig(
                """
                workflow main { repeat all: until false with { max: 9, every: 1ms } { %s } }
                workflow ask { wait review: approval("approved") with { separate: "round" } }
                """
                    .formatted(round))
            .started();

    for (Requester asking : List.of(MARIA, TOM, TOM, MARIA)) {
      // when
      claim(rig, asking, 1);

      // then
      InstanceRecord restored = rig.world.rig.restored().find(rig.waiting().id()).orElseThrow();
      assertEquals("[\"client\",\"" + asking.name() + "\"]", field(restored, "separate_from"));
      assertRefused(ROLE_MISSING, "in this round", answer(rig, asking, id(rig)));
      assertRefused(ROLE_MISSING, "has started", answer(rig, STARTER, id(rig)));
      assertEquals(DONE, answer(rig, asking.equals(TOM) ? MARIA : TOM, id(rig)));
      rig.world.advance(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "\"round\""})
  void shouldNeedASecondPersonInTheSameRound(String separate) {
    // given
    GuardRig rig =
        new GuardRig(
                CLAIMS.replace(
                    "task pay",
                    "wait second: approval(\"approved\") after review with { separate: "
                        + separate
                        + " } task pay"))
            .started();
    claim(rig, OTTO, 1);

    // when
    assertEquals(DONE, answer(rig, MARIA, id(rig)));

    // then
    assertRefused(ROLE_MISSING, "has already", answer(rig, MARIA, id(rig)));
    assertEquals(DONE, answer(rig, TOM, id(rig)));
  }

  @Test
  void shouldGiveARetriedWaitAnotherId() {
    // given
    GuardRig rig = new GuardRig(ONE).started();
    String first = id(rig);
    assertEquals(DONE, rig.signal(rig.world.instance(), MARIA, "{'ok':false}"));

    // when
    assertEquals(DONE, rig.retry("review", ROOT));

    // then
    assertRefused(NOT_POSSIBLE, "no open wait", answer(rig, TOM, first));
    assertEquals(DONE, answer(rig, TOM, id(rig)));
  }

  @Test
  void shouldChangeTheIdInAMoveOnlyWithTheShownValues() {
    // given
    GuardRig rig = new GuardRig(ONE).started();
    String first = id(rig);
    String other = ONE.replace("input.amount", "20");
    assertRefused(APPROVAL_AVOIDED, "shows", rig.moveToNext(other, OTTO));
    assertRefused(APPROVAL_AVOIDED, "to signal", rig.moveToNext(plain(), OTTO));
    assertEquals(
        DONE, rig.moveToNext(ONE.replace("wait review", "wait pause: 1h wait review"), ROOT));
    assertEquals(first, id(rig));

    // when
    assertEquals(
        DONE, rig.moveToNext(other.replace("wait review", "wait pause: 1h wait review"), ROOT));

    // then
    assertNotEquals(first, id(rig));
    InstanceRecord restored = rig.world.rig.restored().find(rig.world.instance()).orElseThrow();
    assertEquals("{\"amount\":20}", field(restored, "show"));
    assertEquals(field(rig.waiting(), "wait_id"), field(restored, "wait_id"));
    restored.tasks().forEach(task -> assertNull(task.result()));
  }

  @Test
  void shouldLetEachOperatorMoveToTheSafeForm() {
    // given
    GuardRig rig = new GuardRig(plain()).started();

    // when
    assertEquals(DONE, rig.move(ONE, OTTO));

    // then
    assertEquals("{\"amount\":6000}", field(rig.waiting(), "show"));
  }

  @Test
  void shouldNotLetTheSenderOfAClaimWeakenItsApproval() {
    // given
    GuardRig rig = new GuardRig(CLAIMS).started();
    claim(rig, OTTO, 1);
    answer(rig, TOM, id(rig));
    claim(rig, MARIA, 2);
    String weaker = CLAIMS.replace("separate: \"round\",", "");

    // when, then
    assertRefused(APPROVAL_AVOIDED, "has already sent", rig.moveToNext(weaker, MARIA));
    assertEquals(DONE, rig.moveToNext(weaker, TOM));
  }

  @Test
  void shouldTakeNoSignalOfARuleThatWasSentBeforeTheWaitOpened() {
    // given
    SignalRig rig = new SignalRig(ONE);
    var answer = SignalRig.signal("approved", "a", OK, 60_000);
    rig.send(answer);

    // when
    var started = rig.world.run(rig.message(List.of(SignalRig.run("a")), answer));

    // then
    assertEquals(List.of("refused"), SignalRig.statuses(started));
    assertEquals(0, rig.kept());
    assertEquals(List.of("delivered"), SignalRig.statuses(rig.send(answer)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldFailAnOptionalApprovalThatCannotShowItsValues(boolean large) {
    // given
    TestWorld world =
        new TestWorld(
            """
            workflow main {
              defaults { strict_values: "all" }
              wait r: approval("approved") with {
                roles: ["finance"], optional: true, timeout: 1h, show: { a: input.a }
              }
            }
            """);

    // when
    world.start(large ? "{'a':'" + "x".repeat(16 << 10) + "'}" : "{}");

    // then
    assertEquals(large ? "failed show_too_large" : "failed value_invalid", world.status());
  }

  @Test
  void shouldNameAnOlderWaitAfterTheUpgrade() {
    // given
    GuardRig rig = new GuardRig(plain(), 9).started();

    // when
    rig.world.run(new Command.RaiseLevel(10));

    // then
    assertEquals(DONE, answer(rig, MARIA, id(rig)));
  }

  private static String plain() {
    return ONE.replace("approval(", "signal(").replace(", show: { amount: input.amount }", "");
  }

  static void claim(GuardRig rig, Requester sender, int amount) {
    rig.world.advance(1);
    assertEquals(DONE, send(rig, sender, "claimed", "{'amount':" + amount + "}", null, null));
  }

  static String answer(GuardRig rig, Requester sender, String step) {
    return send(rig, sender, "approved", OK, step, null);
  }

  private static String send(
      GuardRig rig,
      Requester sender,
      String name,
      String payload,
      @Nullable String step,
      @Nullable String key) {
    var signal =
        new Command.SendSignal(
            rig.world.instance(),
            name,
            TestWorld.json(payload),
            sender.name(),
            key,
            null,
            sender.roles());
    return GuardRig.text(rig.world.run(signal.at(step)).outcomes().getFirst());
  }

  static String id(GuardRig rig) {
    return field(rig.waiting(), "wait_id").replace("\"", "");
  }

  private static String field(InstanceRecord instance, String name) {
    String json = instance.fields().textOrEmpty(TaggedFields.Field.AWAITED_SIGNALS);
    Value.Items waits = (Value.Items) Json.trusted(json.getBytes(StandardCharsets.UTF_8));
    return Json.text(
        ((Value.Fields) waits.elements().getFirst()).fields().getOrDefault(name, Value.Null.NULL));
  }
}
