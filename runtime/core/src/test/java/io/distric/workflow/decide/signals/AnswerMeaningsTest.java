package io.distric.workflow.decide.signals;

import static io.distric.workflow.decide.GuardRig.DONE;
import static io.distric.workflow.decide.GuardRig.MARIA;
import static io.distric.workflow.decide.GuardRig.OTTO;
import static io.distric.workflow.decide.GuardRig.ROOT;
import static io.distric.workflow.decide.GuardRig.TOM;
import static io.distric.workflow.decide.GuardRig.assertRefused;
import static io.distric.workflow.outcome.Outcome.Reason.NOT_POSSIBLE;
import static io.distric.workflow.outcome.Outcome.Reason.ROLE_MISSING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.InstanceFilter;
import io.distric.command.Command;
import io.distric.command.Requester;
import io.distric.workflow.SignalRig;
import io.distric.workflow.TestWorld;
import io.distric.workflow.decide.GuardRig;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.state.steps.ApprovalHistory;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests answers that could mean other waits, and the senders that a round remembers. */
final class AnswerMeaningsTest {

  private static final String REVIEW =
      "wait review: approval(\"approved\") with { roles: [\"finance\"] }";
  private static final String CLAIM = "wait claim: signal(\"claimed\")";

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldNeedTheWaitIdForTheKeyOfAChildThatRunsAgain(boolean again) {
    // given
    String child = "workflow c: ask { team: \"a\" }";
    GuardRig rig = started(again ? loop(child) : child, "key input.team " + REVIEW);

    // when
    String unnamed = byKey(rig, null);

    // then
    if (again) {
      assertRefused(NOT_POSSIBLE, "more than one", unnamed);
      assertRefused(NOT_POSSIBLE, "more than one", byKey(rig, "review"));
      assertEquals(DONE, byKey(rig, NamedWaitsTest.id(rig)));
    } else {
      assertEquals(DONE, unnamed);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"]", "], where: review.result.ok"})
  void shouldRefuseAnAnswerOfARuleToSeveralInstancesWithOneKey(String options) {
    // given
    SignalRig rig = new SignalRig(workflows(REVIEW.replace("]", options), CLAIM));
    rig.start("a");
    rig.start("a");

    // when
    var sent = rig.send(SignalRig.signal("approved", "a", "{'ok':true}", 0));

    // then
    assertEquals(List.of("refused"), SignalRig.statuses(sent));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldNeitherGuessNorBufferBesideAPlainWait(boolean inChild) {
    // given
    String steps = REVIEW + " wait plain: signal(\"approved\") wait rest: 1h";
    GuardRig rig = started(inChild ? "workflow c: ask" : steps, steps);
    assertRefused(NOT_POSSIBLE, "more than one", rig.approve(MARIA));

    // when
    assertEquals(DONE, rig.approve(OTTO));

    // then
    assertRefused(ROLE_MISSING, "finance", rig.approve(OTTO));
    assertEquals(DONE, answer(rig, MARIA));
    assertRefused(NOT_POSSIBLE, "not open", rig.approve(TOM));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "workflow c: ask",
        "foreach c: n in [1] { CLAIM }",
        "wait c: 1h with { ends_with_steps: true } while { CLAIM }"
      })
  void shouldAddSeparationOnlyWhileAllSendersAreKnown(String inner) {
    // given
    String steps =
        loop(inner.replace("CLAIM", CLAIM) + " " + REVIEW.replace("with", "after c with"));
    GuardRig rig = started(steps, CLAIM);
    String next = workflows(separate(steps), CLAIM);
    NamedWaitsTest.claim(rig, MARIA, 1);
    assertRefused(NOT_POSSIBLE, "are not recorded", rig.moveToNext(next, ROOT));
    answer(rig, TOM);
    rig.world.advance(1);

    // when
    assertEquals(DONE, rig.moveToNext(next, ROOT));

    // then
    NamedWaitsTest.claim(rig, MARIA, 2);
    assertRefused(ROLE_MISSING, "in this round", answer(rig, MARIA));
  }

  @Test
  void shouldRememberTheSenderOfAChildThroughARetry() {
    // given
    String review = separate(REVIEW).replace("with", "after book with");
    GuardRig rig =
        started(loop("workflow c: ask task book: t.book { n: 1 } after c " + review), CLAIM);
    rig.world.failing.put("book 1", "down");
    NamedWaitsTest.claim(rig, MARIA, 1);

    // when
    rig.world.repairAndRetry(null);

    // then
    assertRefused(ROLE_MISSING, "in this round", answer(rig, MARIA));
  }

  @Test
  void shouldGiveADetachedWorkflowOnlyTheAnswers() {
    ApprovalHistory answered = ApprovalHistory.NONE.with("tom", "review");

    assertEquals(answered, answered.withTaken(MARIA, "claims", false).forDetached());
  }

  @Test
  void shouldForgetOnlyTheOldestSendersOfABusyStep() {
    // given
    ApprovalHistory taken = ApprovalHistory.NONE.withTaken(MARIA, "claim", false);
    ApprovalHistory answered = ApprovalHistory.NONE;

    // when
    for (int i = 0; i < 1100; i++) {
      Requester sender = i % 900 == 0 ? TOM : new Requester("s" + i, List.of());
      taken = taken.withTaken(sender, "notes", false);
      answered = answered.withRoundAnswer(sender.name(), "review");
    }

    // then
    List<String> names = taken.requests().map(ApprovalHistory.Answer::sender).toList();
    assertTrue(names.containsAll(List.of("maria", "tom")));
    assertEquals(List.of(1000, 1000), List.of(names.size(), answered.answers().size()));
  }

  @Test
  void shouldAuditTheAmountBehindALongText() {
    // given
    String show = "], show: { claim: { note: input.note, id: 7 }, amount: 9000 }";
    GuardRig rig = new GuardRig(workflows(REVIEW.replace("]", show), CLAIM));
    rig.world.start("{'note':'" + "x".repeat(5000) + "'}");

    // when
    rig.approve(MARIA);

    // then
    String text = PendingAuditEntry.oldest(rig.world.rig.engine.values(), 1).getFirst().what();
    assertTrue(text.endsWith("x…,\"id\":7},\"amount\":9000}"), text);
  }

  @Test
  void shouldListAnApprovalThatHasOnlySeparate() {
    GuardRig rig = started("wait r: approval(\"approved\") with { separate: true }", CLAIM);

    assertTrue(GuardRig.waitingFor(InstanceFilter.APPROVAL).matches(rig.waiting()));
  }

  private static String separate(String steps) {
    return steps.replace("roles:", "separate: \"round\", roles:");
  }

  private static String loop(String steps) {
    return "repeat all: until false with { max: 9, every: 1ms } { " + steps + " }";
  }

  private static String workflows(String main, String ask) {
    return "workflow main { " + main + " } workflow ask { " + ask + " }";
  }

  private static GuardRig started(String main, String ask) {
    return new GuardRig(workflows(main, ask)).started();
  }

  private static String answer(GuardRig rig, Requester sender) {
    return NamedWaitsTest.answer(rig, sender, NamedWaitsTest.id(rig));
  }

  private static String byKey(GuardRig rig, @Nullable String step) {
    var signal =
        new Command.SendSignal(
            rig.waiting().id(), "approved", TestWorld.json("{}"), "tom", null, "a", TOM.roles());
    return GuardRig.text(rig.world.run(signal.at(step)).outcomes().getFirst());
  }
}
