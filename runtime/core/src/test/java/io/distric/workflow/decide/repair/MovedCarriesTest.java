package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.workflow.decide.MoveRig;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves of loops that carry values. */
final class MovedCarriesTest {

  private static final String LOAN =
      """
      workflow main {
        repeat rounds: until false with { max: 5000 } {
          carry balance: input.balance then rounds.balance - payment.result.amount
          wait payment: signal("paid")
          task post: bank.book { amount: payment.result.amount } after payment
        }
        state { left: rounds.balance }
      }
      """;
  private static final String RENAMED =
      LOAN.replace("carry balance", "carry owed").replace("rounds.balance", "rounds.owed");
  private static final String WITH_FALLBACK =
      """
      workflow main {
        repeat rounds: until false with { max: 5000 } {
          wait payment: signal("paid")
          task post: bank.book { amount: payment.result.amount } after payment
          task book: core.echo { balance: rounds.result.book.balance ?? input.balance } after post
        }
      }
      """;

  private static MoveRig paid(String workflows) {
    MoveRig loan = new MoveRig(workflows, "{'balance':1000}");
    loan.pay(400, 300);
    return loan;
  }

  @Test
  void shouldKeepAValueByItsNameWhenItsStepsAndItsFirstValueChange() {
    // given
    MoveRig loan = paid(LOAN);

    // when
    String effects = loan.move(LOAN.replace("post:", "settle:").replace("input.balance", "5"));

    // then
    loan.pay(1);
    assertEquals("", effects);
    assertEquals("{'left':299}", loan.state());
  }

  @Test
  void shouldRefuseANewNameWithoutItsValue() {
    // when
    String refusal = paid(LOAN).move(RENAMED);

    // then
    assertTrue(
        refusal.endsWith(
            "adds the carried value 'owed'; say what it becomes, with --carry"
                + " 'rounds.owed=rounds.balance'"),
        refusal);
  }

  @Test
  void shouldRenameAValue() {
    // given
    MoveRig loan = paid(LOAN);

    // when
    String effects = loan.moveCarrying(RENAMED, "rounds.owed", "rounds.balance");

    // then
    loan.pay(1);
    assertEquals(
        "carry rounds gets the value 'owed'; carry rounds drops the value 'balance'", effects);
    assertEquals("{'left':299}", loan.state());
  }

  @Test
  void shouldDropAValueOnlyOnRequest() {
    // given
    MoveRig loan = paid(LOAN);
    String refusal = loan.moveCarrying(RENAMED, "rounds.owed", "7");
    assertTrue(refusal.endsWith("or drop it with --carry 'rounds.balance=null'"), refusal);

    // when
    loan.moveCarrying(RENAMED, "rounds.owed", "7", "rounds.balance", "null");

    // then
    assertEquals("{'left':7}", loan.state());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "rounds.owed | rounds.balanse | cannot be computed in the old version: rounds.balanse is"
            + " missing",
        "rounds.owed | '300' | is a text, but its first value is a number",
        "rounds.owed | rounds.result.book.balance ?? input.balance | although the loop has finished"
            + " rounds",
        "rounds.owed | book.result.balance ?? input.balance | although the loop has finished"
            + " rounds",
        "rounds.owed | 1 + | the expression for 'rounds.owed' is invalid",
        "owed | 1 | that version does not carry 'owed'; it carries rounds.owed"
      })
  void shouldRefuseAValueThatItCannotUse(String name, String expression, String reason) {
    // given
    MoveRig loan = paid(LOAN);

    // when
    String refusal = loan.moveCarrying(RENAMED, name, expression);

    // then
    assertTrue(refusal.contains(reason), refusal);
    assertEquals("{'left':300}", loan.state());
  }

  @Test
  void shouldNotReplaceAValueThatStays() {
    // when
    String refusal = paid(LOAN).moveCarrying(LOAN, "rounds.balance", "0");

    // then
    assertTrue(refusal.contains("both versions carry 'rounds.balance'"), refusal);
  }

  @ParameterizedTest
  @CsvSource({"0, 999", "1, 599"})
  void shouldMoveAnAccountWithAFallbackToCarry(int payments, int left) {
    // given
    MoveRig loan = new MoveRig(WITH_FALLBACK, "{'balance':1000}");
    loan.world.reads.put("book 1000", "{'balance':600}");
    loan.pay(Collections.nCopies(payments, 400).toArray());

    // when
    loan.moveCarrying(LOAN, "rounds.balance", "rounds.result.book.balance ?? input.balance");

    // then
    loan.pay(1);
    assertEquals("{'left':" + left + "}", loan.state());
  }

  @Test
  void shouldAdaptALoopInAChildOfAFailedInstance() {
    // given
    String parent =
        "workflow main { workflow life: loan { balance: input.balance } task end: a.end { left:"
            + " life.result.left } }";
    UnaryOperator<String> family =
        it ->
            parent
                + it.replace("main", "loan")
                    .replace("state", "output")
                    .replace("false", "rounds.round == 3");
    MoveRig loan = MoveRig.failing(family.apply(LOAN), "{'balance':1000}", "post 300");
    loan.pay(400, 300);
    assertTrue(loan.move(family.apply(RENAMED)).contains("adds the carried value 'owed'"));

    // when
    loan.moveCarrying(family.apply(RENAMED), "rounds.owed", "rounds.balance");

    // then
    loan.world.repairAndRetry(null);
    loan.world.advance(1);
    loan.pay(1);
    assertEquals(List.of("post 400", "post 300", "post 1", "end 299"), loan.world.effects);
  }

  @Test
  void shouldNeedNoValueBeforeTheLoopHasBegun() {
    // given
    UnaryOperator<String> later =
        it ->
            it.replace("repeat", "wait go: signal(\"go\") repeat")
                .replace("false", "false after go");
    MoveRig loan = new MoveRig(later.apply(LOAN), "{'balance':1000}");

    // when
    String effects = loan.move(later.apply(RENAMED));

    // then
    loan.signal("go");
    assertEquals("", effects);
    assertEquals("{'left':1000}", loan.state());
  }

  @Test
  void shouldNeedAValueOfAnEndedLoopOnlyIfItIsRead() {
    // given
    UnaryOperator<String> once =
        it -> it.replace("false", "true").replace("state", "wait rest: signal(\"go\") state");
    MoveRig loan = paid(once.apply(LOAN));
    assertTrue(loan.move(once.apply(RENAMED)).contains("adds the carried value 'owed'"));

    // when
    String effects = loan.move(once.apply(RENAMED).replace("left: rounds.owed", "left: 0"));

    // then
    assertEquals("", effects);
  }

  @Test
  void shouldRefuseANewNameInALoopOfAnEndedBlock() {
    // given
    UnaryOperator<String> inBlock =
        it ->
            it.replace("repeat", "wait end: signal(\"closed\") while { repeat")
                .replace("state", "} wait rest: signal(\"go\") after end state");
    MoveRig loan = paid(inBlock.apply(LOAN));
    loan.signal("closed");

    // when
    String refusal = loan.move(inBlock.apply(RENAMED));

    // then
    assertTrue(
        refusal.contains("has ended inside 'end[while]' without the carried value 'owed'"),
        refusal);
  }

  @Test
  void shouldNotLetTheSenderOfAValueGiveASeparateApproval() {
    // given
    UnaryOperator<String> approved =
        it ->
            it.replace("false", "rounds.round == 3")
                .replace(
                    "state",
                    "wait ok: signal(\"approved\") after rounds with { separate: true } state");
    MoveRig loan = paid(approved.apply(LOAN));
    String effects =
        loan.moveCarrying(
            approved.apply(RENAMED), "rounds.owed", "999999", "rounds.balance", "null");
    loan.pay(9);
    assertEquals("{'left':999990}", loan.state(), effects);

    // when
    String answer = loan.signal("approved");

    // then
    assertTrue(answer.contains("separate") || answer.contains("another"), answer);
  }
}
