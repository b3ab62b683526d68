package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests stories that count, expect nothing, name their senders, or pass no rule. */
@Tag("slow")
final class StoryExpectationsTest {

  private static final String RULES =
      """
      window seen { key ping  over 1h }
      rule failed { when failed is present  run dunning { invoice: failed } with { on_running: "skip" } }
      rule paid { when paid is present  signal dunning.paid { n: 1 } with { key: paid }  emit "paid" { id: paid } }
      rule gone { when gone is present  cancel dunning with { key: gone } }
      rule asked { when asked is present  run credit { cents: asked } }
      rule fine { when fine is present  signal credit.approved with { key: fine } }
      rule relayed { when from_workflow() and relayed is present  run report { day: relayed } }
      rule again { when again is present  run loop }
      rule ping { when ping is present and seen.count == 2  run report { day: "second" } }
      rule outer { when outer is present  run outer }
      rule digest { when item is present  run digest { n: item } with { key: "all", batch: { quiet: 5m } } }
      schedule nightly "30 2 * * *" zone "Asia/Tokyo" run report { day: day } with { missed: "once" }

      workflow dunning {
        input { invoice: string }
        key input.invoice // intended: R490
        wait end: signal("paid") with { timeout: 10d, optional: true } while {
          foreach reminders: day in [1, 3, 7] with { parallel: 3 } {
            wait pause: day * 1d
            task mail: mail.remind { invoice: input.invoice, day: day } after pause
              with { retry: { attempts: 2, backoff: fixed(1m) } }
          }
        }
        output { paid: end.status == "completed" }
      }
      workflow credit {
        input { cents: int }
        key input.cents with { once: 1d }
        allow { start: ["support"] }
        wait ok: signal("approved") with { roles: ["finance"], separate: true }
        fail high: "too_high" after ok if input.cents > 100
        output { asked: instance.started_by, by: ok.sender }
      }
      workflow report { input { day: string }  task write: core.echo { day: input.day } }
      workflow relay {
        wait later: 1m
        task send: message.send { message: input } after later
        output { rules: send.result.rules }
      }
      workflow loop { task send: message.send { message: { again: 1 } } }
      workflow outer { workflow inner: report { day: "inner" } }
      workflow digest { task mail: core.echo { items: input.items } }
      workflow lone { wait never: signal("nobody") }
      workflow slow { wait late: signal("nobody") with { timeout: 1d } }
      """;

  private static final List<String> PASSING =
      """
      FAILED MAIL expect task dunning.mail { invoice: "a" } with { at: [1d, 3d, 7d] }
      FAILED mock mail.remind => error "http_503" MAIL expect task dunning.mail with { times: 3 }
      FAILED MAIL expect task dunning.mail { day: 3 } with { times: 1, at: 3d }
      FAILED MAIL expect task dunning.pause with { times: 3, at: @2026-01-15T12:00:00Z }
      FAILED after 2d given { paid: "a" } MAIL expect no task dunning.mail with { after: 2d }
      FAILED expect no task dunning.mail with { before: 1d }
      FAILED FAILED given { failed: "b" } MAIL expect workflow dunning started with { times: 2 }
      FAILED after 2d given { paid: "a" } MAIL expect workflow dunning completed with { at: 2d }
      FAILED expect workflow dunning open with { not_run: ["mail"], times: 1 }
      FAILED MAIL expect workflow dunning open with { at: 9d, ran: ["mail"] } expect no workflow dunning open with { at: 10d }
      FAILED after 1h given { gone: "a" } expect workflow dunning cancelled expect no workflow dunning completed
      given { paid: "a" } expect no workflow dunning expect no run dunning expect no cancel dunning
      given { paid: "a" } expect no emit "paid" { id: "b" } expect no signal dunning.paid with { key: "b" }
      given { paid: "a" } expect no task dunning.mail expect no workflow dunning
      given workflow credit { cents: 5 } with { refused: true } expect no task credit.high
      given workflow slow mock nobody => error "timeout" expect workflow slow failed with { at: 1d }
      given workflow lone expect workflow lone open with { at: 400d }
      ASK given signal credit.approved with { sender: "bob", roles: ["finance"] } expect workflow credit completed with { output: { asked: "ann", by: "bob" } }
      ASK given signal credit.approved with { key: 5, sender: "ann", roles: ["finance"], refused: true } expect workflow credit open
      given { asked: 5 } with { sender: "ann" } given { fine: 5 } with { sender: "ann", roles: ["finance"], refused: true }
      given workflow credit { cents: 5 } with { refused: true } expect no workflow credit
      given { asked: 500 } mock approved => {} expect task credit.high
      repeat 2 given schedule nightly expect task report.write { day: "2026-01-17" } with { at: @2026-01-16T17:30:00Z } expect run report { day: "2026-01-16" } expect no match
      given workflow relay { relayed: "x" } expect task report.write { day: "x" } with { at: [1m] } expect match relayed expect workflow relay completed with { output: { rules: ["relayed"] } }
      given workflow relay { relayed: "x" } mock message.send => {} expect no workflow report
      given workflow relay { ping: 1 } after 2m given { ping: 1 } expect task report.write with { at: [2m] }
      given { again: 1 } expect workflow loop started with { times: 17 } expect workflow loop failed with { error: "chain_too_deep", times: 1 }
      given { outer: 1 } expect workflow report completed with { times: 1, ran: ["write"] } expect task report.write with { times: 1 }
      given { item: 1 } after 1m given { item: 2 } expect task digest.mail { items: [{ n: 1 }, { n: 2 }] } with { at: [6m] }
      """
          .lines()
          .toList();

  private final Console console = new Console();
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"dsl", "yaml", "json"})
  void shouldPassInEachForm(String form) throws IOException {
    // given
    String tests =
        IntStream.range(0, PASSING.size())
            .mapToObj(i -> test("line " + (i + 1), PASSING.get(i)))
            .collect(Collectors.joining());
    Path source = Files.writeString(folder.resolve("source.distric"), RULES + tests);
    Console converter = new Console();
    assertEquals(0, converter.run("convert --to " + form + " " + source), converter::err);
    Path file = folder.resolve("converted." + form.replace("dsl", "distric"));

    // when
    int code = console.run("test -f " + Files.writeString(file, converter.out()));

    // then
    assertEquals(0, code, () -> console.out() + console.err());
    assertTrue(console.out().contains(PASSING.size() + " tests, 0 failed"), console::out);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          FAILED after 1h given { paid: "a" } after 1m FAILED MAIL expect no task dunning.mail | expected no run of task 'dunning.mail', found 3
          FAILED MAIL expect task dunning.mail with { at: [1d, 3d] } | to run at [1d, 3d], found [1d, 3d, 7d]
          FAILED MAIL expect task dunning.mail { day: 2 } | ran at 3d; day: expected 2, found 3
          FAILED expect no task dunning.mail with { after: 2d } | add mock mail.remind
          FAILED expect no workflow dunning failed | add mock mail.remind
          FAILED MAIL expect task dunning.mail with { at: "soon" } | "soon" is no time
          FAILED MAIL expect no workflow dunning | expected no instance of workflow 'dunning', found 1
          FAILED MAIL expect workflow dunning open with { at: 11d } | created at 0s, and completed at 10d
          given { faild: "a" } expect no task dunning.mail | no instance of workflow 'dunning' has started
          given { faild: "a" } expect no task dunning.mail expect no workflow report | proves nothing
          given workflow slow expect workflow slow failed | or mock nobody => error "timeout" to test its time-out
          given { outer: 1 } expect no workflow report | found 1
          given { outer: 1 } expect no task report.write | found 1
          given workflow relay { relayed: "x" } expect no run report | never to happen, but it did
          given workflow credit { cents: 5 } expect no workflow credit | this request was refused: a direct start
          ASK given signal credit.approved with { sender: "ann", roles: ["finance"] } | has started the instance
          ASK given signal credit.approved with { roles: ["finance"], refused: true } | nothing was refused
          ASK given signal credit.approved with { key: 6, refused: true } | found no open instance
          FAILED expect no task dunning.mial | error R457: workflow 'dunning' has no task 'mial'
          FAILED expect no task duning.mail | error R457: there is no workflow 'duning'
          FAILED expect no task dunning.mail { invioce: "a" } | has no parameter 'invioce'
          FAILED expect no workflow duning | error R457
          FAILED expect no workflow dunning completed with { output: { payd: true } } | has no output 'payd'
          FAILED expect no run duning | error R457
          FAILED expect no run dunning { invioce: "a" } | error R457
          FAILED expect no emit "payd" | no rule emits the topic 'payd'
          FAILED expect no signal dunning.payd | waits for no signal 'payd'
          FAILED expect no cancel duning | error R457
          FAILED expect no task dunning.mail with { times: 1 } | cannot have 'times'
          FAILED expect task mail | 'task' needs a workflow and a step
          given schedule nigthly | there is no schedule 'nigthly'
          given workflow credit | needs the input 'cents'
          given {} with { sender: "/hooks/x" } | no client can have the name
          """)
  void shouldFail(String clauses, String output) throws IOException {
    // given
    Files.writeString(folder.resolve("rules.distric"), RULES + test("it", clauses));

    // when
    int code = console.run("test -f " + folder);

    // then
    String printed = console.out() + console.err();
    assertEquals(1, code, printed);
    assertTrue(printed.contains(output), printed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "given { outer: 1 } after 1m given { inner: 1 } expect workflow inner started with { times:"
            + " 1 }",
        "given { inner: 1 } after 1m given { all: 1 } expect no workflow inner cancelled"
      })
  void shouldSkipSignalAndCancelAsANodeDoes(String clauses) throws IOException {
    // given
    String rules =
        """
        rule a { when outer is present  run outer { id: outer } }
        rule b { when inner is present  run inner { id: inner } with { on_running: "skip" } }
        rule c {
          when all is present
          run outer { id: 2 }
          signal inner.go with { key: all }
          cancel inner with { key: all, drop: true }
        }
        workflow outer { input { id: int }  workflow child: inner { id: input.id } }
        workflow inner {
          input { id: int }
          key input.id // intended: R490
          wait w: signal("go") with { timeout: 1h, optional: true }
        }
        """;
    Files.writeString(folder.resolve("rules.distric"), rules + test("it", clauses));

    // when
    int code = console.run("test -f " + folder);

    // then
    assertEquals(0, code, () -> console.out() + console.err());
  }

  private static String test(String name, String clauses) {
    return "test \"%s\" {\n  at @2026-01-15T12:00:00Z\n  %s\n}\n"
        .formatted(name, clauses)
        .replace("FAILED", "given { failed: \"a\" }")
        .replace("MAIL", "mock mail.remind => {}")
        .replace(
            "ASK",
            "given workflow credit { cents: 5 } with { sender: \"ann\", roles: [\"support\"] }");
  }
}
