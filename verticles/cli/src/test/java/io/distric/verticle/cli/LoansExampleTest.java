package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LoansExampleTest {

  private static final String EXAMPLE = "../../examples/loans";

  /** The loan of the example in its shortest form, with tasks of workers. */
  private static final String SHORT_LOAN =
      """
      workflow origination {
        input { loan: string, amount: decimal }
        key input.loan // intended: R490
        task score: bureau.score { loan: input.loan }
        finish declined: { outcome: "declined" } after score if (score.result.value ?? 0) < 600
        wait documents: signal("uploaded") after declined with { until: clock() + 14d }
        task pay: bank.transfer { loan: input.loan, amount: input.amount } after documents
        workflow life: servicing { loan: input.loan, balance: input.amount, opened: clock() } after pay with { detached: true }
        output { outcome: "paid" }
      }

      workflow servicing {
        input { loan: string, balance: decimal, opened: timestamp }
        key input.loan // intended: R490
        repeat rounds: until book.result.balance <= 0 with { max: 5000 } {
          wait payment: signal("paid") with { payload: { amount: "decimal" } }
          task book: core.echo { balance: (rounds.result.book.balance ?? input.balance) - payment.result.amount } after payment
        }
        state { balance: book.result.balance ?? input.balance, first_due: add_months(input.opened, 1, "Europe/Berlin") }
      }

      test "declined" {
        given workflow origination { loan: "L1", amount: 100 }
        mock bureau.score => {}
        expect workflow origination completed with { output: { outcome: "declined" } }
      }

      test "repaid" {
        at @2026-01-21T12:00:00Z
        given workflow origination { loan: "L1", amount: 100 }
        after 10d given signal origination.uploaded
        after 30d given signal servicing.paid { amount: 60 }
        after 30d given signal servicing.paid { amount: 40 }
        mock bureau.score => { value: 700 }
        mock bank.transfer => {}
        expect workflow servicing open with { at: 50d, state: { balance: 40, first_due: "2026-02-28T12:00:00Z" } }
        expect workflow servicing completed with { at: 70d }
      }
      """;

  @TempDir private Path folder;

  @Test
  void shouldPassItsTests() {
    assertTrue(run("test -f " + EXAMPLE).contains("11 tests, 0 failed"));
  }

  @Test
  void shouldHaveNoWarningsAndBeFormatted() {
    run("check --pedantic -f " + EXAMPLE);
    run("lint -f " + EXAMPLE);
    run("fmt --check " + EXAMPLE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"dsl", "yaml", "json"})
  void shouldRunTheShortLoanInEachForm(String form) throws IOException {
    // given
    Path source = Files.writeString(folder.resolve("source.distric"), SHORT_LOAN);
    Path converted = folder.resolve("loan." + form.replace("dsl", "distric"));
    Files.writeString(converted, run("convert --to " + form + " " + source));

    // when
    run("check --pedantic -f " + converted);
    String printed = run("test -f " + converted);

    // then
    assertTrue(printed.contains("2 tests, 0 failed"), printed);
  }

  @Test
  void shouldFailATestThatExpectsAnotherState() throws IOException {
    // given
    String wrong = SHORT_LOAN.replace("state: { balance: 40,", "state: { balance: 40 + 1,");
    Path source = Files.writeString(folder.resolve("wrong.distric"), wrong);
    Console console = new Console();

    // when
    int exit = console.run("test -f " + source);

    // then
    String printed = console.out() + console.err();
    assertNotEquals(0, exit, printed);
    assertTrue(printed.contains("state.balance: expected 41"), printed);
  }

  /** Returns the output of a command that succeeds. */
  private static String run(String command) {
    Console console = new Console();
    assertEquals(0, console.run(command), () -> console.out() + console.err());
    return console.out();
  }
}
