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

/** Tests the retries and the possible effects of a workflow with {@code steps}, in stories. */
final class SafeDefaultsTest {
  private final Console console = new Console();
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http.post | timeout: 1m | error "http_500" | compensated
          http.post | timeout: 1m | error "http_502" | compensated
          http.post | timeout: 1m | { status: 504 } | compensated
          http.post | timeout: 1m | { status: 402 } | failed
          http.post | timeout: 1m | { status: 303 } | compensated
          http.post | timeout: 1m | { status: 301 } | failed
          http.post | timeout: 1m | error "http_503" | failed
          bank.pay | timeout: 1m | error "plugin_error" | compensated
          host.pay | timeout: 1m | error "exit_1" | compensated
          http.post | strict_effects: false | error "http_504" | failed
          http.post | retry: 1 | error "http_504" mock order.charge => error "http_409" | compensated
          http.post | timeout: 1m | error "http_504" mock order.charge => {} | compensated
          http.post | timeout: 1m | { status: 429 } mock order.charge => {} | completed
          http.post | timeout: 1m | error "connect_timeout" mock order.charge => {} | completed
          http.post | timeout: 1m | error "connect_failed" mock order.charge => {} | completed
          http.post | retry: 0 | error "http_503" mock order.charge => {} | failed
          http.post | at_most_once: true | error "http_503" mock order.charge => {} | failed
          """)
  void shouldEndAsOnANode(String type, String options, String mocks, String status)
      throws IOException {
    expectPass(
        """
        workflow order {
          steps {
            task charge: %s { url: "https://bank.example" } with { %s } undo {
              task refund: bank.refund
            }
          }
        }
        test "the charge fails" {
          given workflow order {}
          mock order.charge => %s
          mock bank.refund => error "http_503"
          mock bank.refund => {}
          expect workflow order %s
        }
        """
            .formatted(type, options, mocks, status));
  }

  @Test
  void shouldRepeatAReadingTaskAfterEachTemporaryError() throws IOException {
    expectPass(
        """
        workflow look { steps { task read: http.get { url: "https://a.example" } } }
        test "it is repeated" {
          given workflow look {}
          mock http.get => error "timeout"
          mock http.get => error "http_500"
          mock http.get => { status: 200 }
          expect workflow look completed
        }
        """);
  }

  @ParameterizedTest
  @CsvSource({"explain --workflow stay, 0", "test, 1"})
  void shouldNameThePointOfNoReturnAndItsCure(String command, int exitCode) throws IOException {
    // given
    Path file =
        Files.writeString(
            dir.resolve("a.distric"),
            """
            workflow stay {
              steps {
                task charge: bank.charge undo { task refund: bank.refund }
                task confirm: mail.send
                task room: hotel.book
              }
            }
            test "it refunds" {
              given workflow stay {}
              mock bank.charge => {}
              mock mail.send => {}
              mock hotel.book => error "full"
              expect task stay.refund
            }
            """);

    // when
    int found = console.run(command + " -f " + file);

    // then
    String text = exitCode == 0 ? console.out() + console.err() : console.out();
    assertEquals(exitCode, found, text);
    assertTrue(
        text.matches("(?s).*confirm.*point of no return.*an undo.*may stay.*commit.*"), text);
    assertTrue(exitCode == 0 || text.contains("is a point of no return of workflow"), text);
  }

  private void expectPass(String story) throws IOException {
    Path file = Files.writeString(dir.resolve("a.distric"), story);
    assertEquals(0, console.run("test -f " + file), () -> console.out() + console.err());
  }
}
