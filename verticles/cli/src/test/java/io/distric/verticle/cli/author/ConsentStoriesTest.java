package io.distric.verticle.cli.author;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a yes of another person lets a workflow go on. */
final class ConsentStoriesTest {

  private static final String PAYOUT =
      """
      workflow payout {
        steps {
          wait review: approval("answered") with { roles: ["finance"], timeout: 1d %s }
          workflow money: transfer
        }
      }
      workflow transfer { %s steps { task pay: core.noop } }
      """;

  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                              | ''                       | bob | true
          ''                              | { ok: false }            | bob | false
          , payload: { "note?": "string" } | { note: "x" }            | bob | true
          , payload: { "note?": "string" } | { note: "x", ok: false } | bob | false
          , payload: { a: "{ n: int }" }  | { a: { n: 1, ok: false } } | bob | false
          ''                              | ''                       | Ann | false
          , separate: false               | ''                       | ann | true
          """)
  void shouldTakeOnlyTheDeclaredAnswerOfAnotherPerson(
      String option, String payload, String sender, boolean pays) throws IOException {
    String text =
        PAYOUT.formatted(option, "")
            + """
            test "answer" {
              given workflow payout with { sender: "ann" }
              given signal payout.answered %s with { sender: "%s", roles: ["finance"], refused: %s }
              expect %s
            }
            """
                .formatted(
                    payload, sender, !pays, pays ? "task transfer.pay" : "no workflow transfer");

    assertPasses(text);
    assertPasses(text.replace("approval(", "signal("));
  }

  @Test
  void shouldLetOnePersonAnswerEachElementButOnlyWhileItIsOpen() throws IOException {
    assertPasses(
        """
        workflow claims {
          steps {
            foreach each: amount in [20, 5000] {
              wait review: signal("approved") with { roles: ["finance"], timeout: 1d }
              task pay: bank.transfer { amount: amount }
            }
          }
        }
        test "a double click" {
          given workflow claims with { sender: "ann" }
          given signal claims.approved with { step: "review", sender: "bob", roles: ["finance"] }
          after 1s given signal claims.approved with { sender: "bob", roles: ["finance"], refused: true }
          after 1h given signal claims.approved with { step: "review", sender: "bob", roles: ["finance"] }
          mock bank.transfer => {} with { takes: 10s }
          expect task claims.pay with { at: [0s, 3601s] }
        }
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                          | with { sender: "kiosk", refused: true } | no
          ''                          | with { refused: true }                  | no
          ''                          | ''                                      | ''
          allow { start: ["client"] } | with { sender: "kiosk", roles: ["client"] } | ''
          """)
  void shouldCloseTheChildBehindAnApproval(String allow, String options, String not)
      throws IOException {
    assertPasses(
        PAYOUT.formatted("", allow)
            + "test \"direct\" { given workflow transfer %s expect %s task transfer.pay }"
                .formatted(options, not));
  }

  private void assertPasses(String text) throws IOException {
    Console console = new Console();
    Path file = Files.writeString(dir.resolve("rules.distric"), text);

    assertEquals(0, console.run("test -f " + file), () -> console.out() + console.err());
    assertTrue(console.out().contains("1 test, 0 failed"), console.out());
  }
}
