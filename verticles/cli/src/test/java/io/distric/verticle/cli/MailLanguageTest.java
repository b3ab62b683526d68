package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks and tests files that use {@code smtp.send} and the functions for days, or their names. */
final class MailLanguageTest {

  private static final String MAIL =
      """
      workflow tell {
        input { to: string }
        steps {
          task mail: smtp.send {
            server: "smtps://mail.example.com", user: "shop", password: secret("mail"),
            from: "shop@example.com", to: input.to, subject: "Due",
            text: "${add_working_days(now(), 2, "UTC", [@2027-03-26])}"
          }
        }
      }
      """;

  private final Console console = new Console();

  @TempDir Path folder;

  private String run(int exit, String command, String source) throws IOException {
    Path file = Files.writeString(folder.resolve("a.distric"), source);
    assertEquals(exit, console.run(command + " -f " + file), () -> console.out() + console.err());
    return console.out() + console.err();
  }

  @Test
  void shouldNameABadHolidayInAConstant() throws IOException {
    String source = "const FREE = [\"%s\"]\n" + MAIL.replace("[@2027-03-26]", "FREE");

    run(0, "check --pedantic", source.formatted("2027-03-26"));
    String report = run(1, "check", source.formatted("26.03.2027"));

    assertTrue(report.contains("26.03.2027") && report.contains("is no date"), report);
  }

  @Test
  void shouldKeepTheFilesOfUsersWithTheSameNamesWorking() throws IOException {
    String source =
        """
        macro add_days(n) = n + 1
        const TWO = add_days(1)
        connection smtp { url "https://mail.example.com" }
        // intended: R816
        workflow own {
          task command: smtp.send { to: "Ann", days: TWO } with { ok: [3] }
          task plugin: smtp.send { connection: "other", server: 7 } after command with { isolation: "process" }
          task api: http.post { connection: "smtp", path: "/send" } after plugin
          output { next: plugin.result.message_id + plugin.result.queued }
        }
        test "own" {
          given workflow own {}
          mock smtp.send => { message_id: 1, queued: 2 }
          mock http.post => {}
          expect task own.command { days: 2 }
          expect workflow own completed with { output: { next: 3 } }
        }
        """;

    assertFalse(run(0, "test", source).contains("on a node"));
    run(0, "check --strict", source);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          secret("mail") | "open" | every viewer of the catalog can read the password
          smtps:// | https:// | server must be an address
          mail.example.com | ${raw(input.to)} | data chooses the server
          user: | tls: false, user: | a login needs TLS
          subject: | subjekt: | has no parameter 'subjekt'
          @2027-03-26 | "26.3." | is no date
          , 2, | , 2.5, | a whole number of days
          , 2, | , 2000, | at most 1000 days
          text: | html: input.to, text: | is the whole HTML
          UTC | Berlin | no time zone
          """)
  void shouldNameAMistake(String right, String wrong, String expected) throws IOException {
    String report = run(1, "check --pedantic", MAIL.replace(right, wrong));

    assertTrue(report.contains(expected), report);
  }

  @Test
  void shouldWarnOfAnAddressThatANodeWouldRefuse() throws IOException {
    String story =
        """
        test "two in one" {
          given workflow tell { to: "a@example.com, b@example.com" }
          mock smtp.send => {}
          expect workflow tell completed
        }
        """;

    String report = run(0, "test", MAIL + story);

    assertTrue(report.contains("task 'mail' would fail with bad_input"), report);
  }
}
