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
import org.junit.jupiter.params.provider.ValueSource;

/** Runs tests of rule authors whose workflows send messages, or change live tables. */
final class RuleEffectsTest {

  private static final String SILENCE =
      """
      rule beat { when type == "beat"  run watch { host: host } with { key: host, on_running: "postpone", delay: 5m } }
      rule alarm {
        when type == "silent"
        run alert { host: host }
        emit "silence" { host: host }
        signal shift.trouble with { key: host }
        cancel shift with { key: host }
      }
      workflow watch { workflow inner: tell { host: input.host } }
      workflow tell { task send: message.send { message: { type: "silent", host: input.host } } }
      workflow alert { task page: pager.call { host: input.host } }
      workflow shift { key input.host  wait w: signal("trouble") with { timeout: 1d } } // intended: R490
      """;

  private static final String LOANS =
      """
      table loans key loan live
      table zones key low, high by range live
      rule known { priority 1  when type == "apply" and loans[loan] is present  reply { cents: loans[loan].cents }  stop }
      rule apply { when type == "apply"  run register { loan: loan } }
      rule close { when type == "close"  run forget { loan: loan } }
      workflow register { task put: table.put { table: "loans", key: input.loan, row: { cents: 5 }, ttl: 30d } }
      workflow forget { task drop: table.delete { table: "loans", key: input.loan } }
      workflow write { defaults { strict_values: false }  task put: table.put { table: input.table, key: input.key, ttl: input.ttl } }
      """;

  private static final String BEAT = "given { type: \"beat\", host: \"a\" }\n";
  private static final String APPLY = "given { type: \"apply\", loan: \"a\" }\n";

  private final Console console = new Console();
  @TempDir Path folder;

  private void expect(int exit, String catalog, String clauses, String text) throws IOException {
    Path file = folder.resolve("rules.distric");
    Files.writeString(file, catalog + "test \"it\" {\n" + clauses + "\n}\n");
    assertEquals(exit, console.run("test -f " + file), () -> console.out() + console.err());
    assertTrue((console.out() + console.err()).contains(text), console.out() + console.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run alert",
        "match alarm",
        "emit \"silence\"",
        "signal shift.trouble",
        "cancel shift"
      })
  void shouldSeeWhatASentMessageCauses(String action) throws IOException {
    expect(0, SILENCE, BEAT + "expect " + action, "0 failed");
    expect(1, SILENCE, BEAT + "expect no " + action, "rules that matched: beat, alarm");
    expect(0, SILENCE, BEAT + "mock message.send => {}  expect no " + action, "0 failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"no run alert", "no match alarm", "match alarm"})
  void shouldNameTheMockThatASenderNeeds(String expectation) throws IOException {
    String catalog =
        SILENCE
            .replace("task send:", "task ping: net.ping  task send:")
            .replace("host } } }", "host } } after ping }");
    expect(1, catalog, BEAT + "expect " + expectation, "add mock net.ping");
  }

  @Test
  void shouldShowAWrittenRowToLaterMessagesUntilItExpires() throws IOException {
    String twice = APPLY + "after 1d " + APPLY;
    expect(0, LOANS, twice + "expect workflow register started with { times: 1 }", "0 failed");
    expect(
        0, LOANS, twice + "expect reply { cents: 5 }  expect loans[loan].cents == 5", "0 failed");
    expect(1, LOANS, twice + "expect no match known", "expected rule 'known' not to match");
    expect(0, LOANS, twice + "mock table.put => {}  expect no match known", "0 failed");
    expect(0, LOANS, APPLY + "after 30d " + APPLY + "expect no match known", "0 failed");
    expect(0, LOANS, APPLY + "expect loans[loan] is missing", "0 failed");
  }

  @Test
  void shouldChangeTheRowsThatTheTestGives() throws IOException {
    String start =
        "rows loans [{ loan: \"a\" }, { loan: \"b\", cents: 7 }]  given { type: \"close\", loan:"
            + " \"a\" }\n";
    expect(0, LOANS, start + APPLY + "expect no match known", "0 failed");
    expect(
        0,
        LOANS,
        start + APPLY.replace("\"a\"", "\"b\"") + "expect reply { cents: 7 }",
        "0 failed");
  }

  @Test
  void shouldNeedTheMocksOfAWriterOnlyBeforeAnotherMessage() throws IOException {
    String catalog = LOANS.replace("register { task", "register { task ask: bank.ask  task");
    expect(0, catalog, APPLY + "expect no match known  expect no run forget", "0 failed");
    expect(1, catalog, APPLY + APPLY + "expect no match close", "add mock bank.ask");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          table: "laons", key: "a"          | did you mean loans?
          table: "loans"                    | the key needs a text or a number
          table: "loans", key: "a", ttl: 5  | ttl must be a duration
          table: "zones", key: [5, 20]      | table 'zones' is unchanged
          """)
  void shouldRefuseTheRowsThatANodeRefuses(String input, String why) throws IOException {
    String start = "rows zones [{ low: 1, high: 9 }]  given workflow write { " + input + " }\n";
    expect(
        0, LOANS, start + "expect workflow write failed with { error: \"bad_input\" }", "0 failed");
    expect(1, LOANS, start + "expect workflow write completed", why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no run tell         | no rule or schedule starts workflow 'tell'
          no signal idle.go   | no rule sends the signal 'idle.go'
          no cancel alert     | no rule cancels workflow 'alert'
          hots is missing     | is always missing: no message
          hots is not present | is always missing: no message
          """)
  void shouldRefuseAnExpectationThatAlwaysPasses(String expectation, String warning)
      throws IOException {
    String idle = "workflow idle { wait w: signal(\"go\") with { timeout: 1d } }\n";
    expect(1, SILENCE + idle, BEAT + "expect " + expectation, warning);
  }

  @Test
  void shouldNotWarnOfAFieldThatARuleSetsOrRemoves() throws IOException {
    String rules = "rule a { when n > 5  set big = true }  rule b { remove card.pan }\n";
    expect(
        0,
        rules,
        "given { n: 1, card: {} }  expect big is missing and card.pan is missing",
        "0 failed");
    assertFalse(console.err().contains("R457"), console.err());
  }

  @Test
  void shouldShowTheFaultsOfConditionsWithAFailure() throws IOException {
    String catalog = "workflow w { task pay: core.noop if input.amuont > 5 }\n";
    String start = "given workflow w { amount: 9 }\n";
    String fault = "in the condition of 'w.pay', input.amuont is missing";
    expect(1, catalog, start + "expect task w.pay", fault);
    String strict = catalog.replace("task", "defaults { strict_values: true }  task");
    expect(0, strict, start + "expect no task w.pay  expect workflow w failed", "0 failed");
  }
}
