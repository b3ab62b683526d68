package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stories treat the options of a key as a node does. */
final class SecondStartStoriesTest {

  @TempDir private Path dir;

  @Test
  void shouldRunOnceForEachKindOfStart() throws IOException {
    assertPasses(
        """
        message Due match type == "due" { id: string }
        rule due { on Due  run fee { id: id, n: 1 } }
        workflow late { steps { workflow f: fee { id: "a", n: 1 } with { detached: true } } }
        // intended: R254
        workflow fee {
          input { id?: string  n: int }
          key input.id with { once: 30d }
          steps { task charge: bank.charge { n: input.n } }
        }
        test "one fee in 30 days" {
          given { type: "due", id: "a" }
          after 1d given { type: "due", id: "a" }
          after 1d given workflow fee { id: "a", n: 2 }
          after 1d given workflow late
          given workflow fee { n: 1 } with { refused: true }
          after 28d given { type: "due", id: "a" }
          mock bank.charge => {}
          expect task fee.charge with { at: [0s, 31d] }
        }
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          on_running: "replace" | '' | , refused: true | no task refund.pay
          on_running: "replace" | '' | , step: "review" | task refund.pay { n: 9000 }
          on_running: "replace" | , where: review.result.n == input.n | '' | task refund.pay { n: 9000 }
          once: 30d | '' | '' | task refund.pay { n: 20 }
          """)
  void shouldTakeAnAnswerByKeyOnlyIfItMeansOneInstance(
      String choice, String where, String option, String expected) throws IOException {
    String text =
        """
        workflow refund {
          input { id: string  n: int }
          key input.id with { %s }
          steps {
            wait review: approval("ok") with { roles: ["finance"], timeout: 1d, payload: { n: "int" } %s }
            task pay: core.echo { n: input.n }
          }
        }
        test "a changed refund" {
          given workflow refund { id: "a", n: 20 }
          after 1h given workflow refund { id: "a", n: 9000 }
          after 1s given signal refund.ok { n: 9000 } with { key: "a", roles: ["finance"] %s }
          expect %s
        }
        """
            .formatted(choice, where, option, expected);

    assertPasses(text);
    assertPasses(text.replace("approval(", "signal("));
  }

  @Test
  void shouldNotBufferAnAnswerThatCanMeanAnEarlierInstance() throws IOException {
    assertPasses(
        """
        workflow refund {
          key input.id with { on_running: "replace" }
          steps {
            wait rest: 1m
            wait review: signal("ok") with { roles: ["finance"], timeout: 1d }
            task pay: core.echo { n: input.n }
          }
        }
        test "the answer for the first refund" {
          given workflow refund { id: "a", n: 20 }
          after 1h given workflow refund { id: "a", n: 9000 }
          after 1s given signal refund.ok {} with { key: "a", roles: ["finance"], refused: true }
          expect no task refund.pay
        }
        """);
  }

  @ParameterizedTest
  @CsvSource({"SHIPPED INVALID", "INVALID SHIPPED"})
  void shouldKeepASignalForTheCorrectionOfAnInvalidInput(String order) throws IOException {
    assertPasses(
        """
        message Shipped match type == "shipped" { id: string }
        rule shipped { on Shipped  signal order.shipped with { key: id, keep: 1h } }
        workflow order {
          input { id: string  n: int }
          key input.id with { once: 30d }
          steps {
            wait shipping: signal("shipped") with { timeout: 1d }
            task bill: core.echo { n: input.n }
          }
          on failure { wait calm: 1m }
        }
        test "a corrected order" {
          %s
          after 5m given workflow order { id: "a", n: 1 }
          expect task order.bill { n: 1 }
        }
        """
            .formatted(order)
            .replace("SHIPPED", "given { type: \"shipped\", id: \"a\" }\n")
            .replace("INVALID", "given workflow order { id: \"a\", n: \"x\" }\n"));
  }

  private void assertPasses(String text) throws IOException {
    Console console = new Console();
    Path file = Files.writeString(dir.resolve("rules.distric"), text);

    assertEquals(0, console.run("test -f " + file), () -> console.out() + console.err());
    assertTrue(console.out().contains("1 test, 0 failed"), console.out());
  }
}
