package io.distric.workflow.decide.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.command.Retry;
import io.distric.workflow.decide.MoveRig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves and repairs of loops that read the round before. */
final class MissingValuesTest {

  private static final String ACCOUNT =
      """
      workflow main {
        repeat r: until false with { max: 5000 } {
          wait p: signal("paid")
          task book: bank.book { old: r.result.book.id ?? 0 } after p
          wait done: signal("done") after book if p.result.amount > 100
        }
      }
      """;

  private static String missing(String value) {
    return "missing r the next round reads "
        + value
        + ", which is missing; a ?? after it gives its fallback, as in the first round";
  }

  @ParameterizedTest
  @CsvSource({"book.id, book.owed, r.result.book.owed", "book, settle, r.result.settle.id"})
  void shouldNameTheValueThatARenameLoses(String before, String after, String value) {
    // given
    MoveRig account = new MoveRig(ACCOUNT, "{}");
    account.pay(1);

    // when
    String effects = account.move(ACCOUNT.replace(before, after));

    // then
    assertEquals(missing(value), effects);
  }

  @Test
  void shouldNameAValueThatTheFirstRoundHasAlreadyLeftOut() {
    // given
    MoveRig account = new MoveRig(ACCOUNT, "{}");
    account.pay(200);

    // when
    String effects = account.move(ACCOUNT.replace("book.id", "book.owed"));

    // then
    assertEquals(missing("r.result.book.owed"), effects);
  }

  @Test
  void shouldNameNothingBeforeTheValueIsComputed() {
    assertEquals("", new MoveRig(ACCOUNT, "{}").move(ACCOUNT.replace("book.id", "book.owed")));
  }

  @Test
  void shouldNameNoValueThatWasMissingBeforeTheMove() {
    // given
    String workflow = ACCOUNT.replace("book.id", "book.note");
    MoveRig account = new MoveRig(workflow, "{}");
    account.pay(1);

    // when
    String effects = account.move(workflow.replace("5000", "6000"));

    // then
    assertEquals("", effects);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"1 | | true", "200 | | true", "1 | {\"other\":7} | true", "1 | {\"id\":7} | false"})
  void shouldNameTheValueThatARepairLoses(int amount, String result, boolean isLost) {
    // given
    MoveRig account = MoveRig.failing(ACCOUNT, "{}", "book 1");
    account.pay(1, amount);

    // when
    String effects = account.preview(new Retry.Repair("book", result));

    // then
    assertEquals(isLost, effects.startsWith(missing("r.result.book.id")), effects);
  }
}
