package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for authors, on workflows with {@code on refusal}. */
final class RefusalStoriesTest {

  private static final String CARDS =
      """
      workflow order {
        steps {
          task first: bank.charge { card: 1 } with { retry: 2 } on refusal {
            task second: bank.charge { card: 2, why: first.error.code }
            continue
          }
          task ship: shop.ship { payment: first.result.id ?? second.result.id }
        }
      }
      """;

  private static final String PAYROLL =
      """
      workflow payroll {
        input { month: string  people: list<{ id: string, iban: string, amount: decimal }> }
        key input.month with { once: 60d, other_input: "fail" }
        steps {
          foreach each: person in input.people with { keep_going: 20 } {
            task pay: bank.transfer { to: person.iban, amount: person.amount } on refusal {
              task tell: hr.tell { person: person.id, why: pay.error.code }
              continue
            }
          }
        }
      }
      test "a refusal and a doubt" {
        given workflow payroll { month: "may", people: [
          { id: "ann", iban: "A", amount: 1 }, { id: "bob", iban: "B", amount: 2 },
          { id: "cy", iban: "C", amount: 3 }] }
        mock payroll.pay => error "closed" with { call: 1 }
        mock payroll.pay => error "http_504" with { call: 2 }
        mock payroll.pay => {} with { call: 3 }
        mock hr.tell => {}
        expect task payroll.tell { person: "ann", why: "closed" }
        expect task payroll.tell with { times: 1 }
        expect task payroll.pay { to: "C", amount: 3 }
        expect workflow payroll failed
      }
      """;

  private final Console console = new Console();
  @TempDir Path folder;

  @Test
  void shouldTakeTheOwnCodeOfAMockForARefusal() throws IOException {
    // given
    String tests =
        """
        test "declined" {
          given workflow order {}
          mock order.first => error "card_declined"
          mock order.second => { id: 2 }
          mock shop.ship => {}
          expect task order.first with { times: 1 }
          expect task order.second { why: "card_declined" }
          expect task order.ship { payment: 2 }
          expect workflow order completed
        }
        test "outage" {
          given workflow order {}
          mock order.first => error "connect_failed"
          expect no task order.second
          expect workflow order failed
        }
        test "declined behind a lost worker" {
          given workflow order {}
          mock order.first => { id: 1 } with { call: 1, lost: true }
          mock order.first => error "card_declined" with { call: 2 }
          expect no task order.second
          expect workflow order failed
        }
        """;

    // when
    int code = console.run("test -f " + file(CARDS + tests));

    // then
    assertEquals(0, code, console.out() + console.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"yaml", "json"})
  void shouldRunAPayrollAndConvertItBack(String form) throws IOException {
    // given
    Path source = file(PAYROLL);

    // when
    String text = printed("convert --to " + form + " " + source);
    Path converted = Files.writeString(folder.resolve("converted." + form), text);
    Path back = folder.resolve("back.distric");
    Files.writeString(back, printed("convert --to dsl " + converted));

    // then
    assertEquals(text, printed("convert --to " + form + " " + back));
    for (Path path : List.of(source, converted, back)) {
      var _ = printed("check --strict -f " + path);
      var _ = printed("test -f " + path);
    }
  }

  @Test
  void shouldFindNothingInASecondCard() throws IOException {
    int code = console.run("check --pedantic -f " + file(CARDS));

    assertEquals(0, code, console.out() + console.err());
  }

  @Test
  void shouldExplainTheBlock() throws IOException {
    int code = console.run("explain --workflow order -f " + file(CARDS));

    assertEquals(0, code, console.err());
    assertEquals(
        """
        first always runs
        on refusal:
          second runs
            only if first is refused
          continue
        ship runs
          only if second completes or is skipped
          also if first is refused
        """,
        console.out());
  }

  @Test
  void shouldHintAtTheBlockOnlyIfAFailureDecidesABranch() throws IOException {
    // given
    String text =
        """
        workflow order {
          steps {
            task first: bank.charge with { optional: true }
            if first.status == "failed" and first.effect_stands { fail unsure: "unclear" }
            if first.status == "failed" { task second: bank.charge }
            task mail: shop.mail with { optional: true }
            if mail.status == "completed" { task note: shop.note { id: mail.result.id } }
            task ship: shop.ship
          }
        }
        """;

    // when
    int code = console.run("lint -f " + file(text));
    String printed = console.out() + console.err();

    // then
    assertEquals(0, code, printed);
    assertTrue(printed.contains("R882") && printed.contains("any failure of 'first'"), printed);
    assertFalse(printed.contains("'mail'"), printed);
    assertEquals(0, console.run("check --strict -f " + file(text)), console.err());
  }

  @Test
  void shouldAdviseAScheduleWhatItsWorkflowAllows() throws IOException {
    // given
    String text =
        """
        workflow bill {
          input { day: string }
          key input.day with { once: 30d }
          steps { task charge: bank.charge { day: input.day } }
        }
        schedule nightly "0 2 * * *" run bill { day: day } %s
        """;
    String advice = "with { missed: \"each\" }";

    // when
    console.run("check --pedantic -f " + file(text.formatted("")));
    String printed = console.out() + console.err();

    // then
    assertTrue(printed.contains("add the option `missed: \"each\"`"), printed);
    assertEquals(0, console.run("check --pedantic -f " + file(text.formatted(advice))));
  }

  private static String printed(String command) {
    Console fresh = new Console();
    assertEquals(0, fresh.run(command), () -> fresh.out() + fresh.err());
    return fresh.out();
  }

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("order.distric"), text);
  }
}
