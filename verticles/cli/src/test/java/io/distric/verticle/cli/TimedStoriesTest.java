package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests stories whose mocks take time, whose tasks have labels, or whose waits are cancelled. */
final class TimedStoriesTest {

  private static final String RULES =
      """
      connection bank { url "https://bank.example" }
      rule full { when full is present  run clean { host: full } }
      rule old { when old is present  run patch { host: old } }
      rule loose { when loose is present  run loose with { locality: prefer(rack: 7) } }
      rule stop { when stop is present  cancel clean with { key: stop } }
      rule firing { when firing is present  run page with { key: "all", on_running: "replace" } }
      rule calm { when calm is present  cancel page with { key: "all" } }
      rule void { when void is present  cancel pay with { key: "all" } }
      rule side { when side is present  run side }
      rule told { when told is present  cancel clean with { key: told } }

      workflow clean {
        input { host: string }
        key input.host // intended: R490
        task free: host.cleanup with {
          locality: require(host: input.host),
          concurrency: { key: "host/${input.host}", max: 1 },
          start_timeout: 10m,
          timeout: 4m,
          retry: { attempts: 2, backoff: fixed(1m), jitter: 0% }
        }
      }
      workflow patch {
        input { host: string }
        defaults { locality: require(host: input.host), timeout: 1h }
        task apply: host.patch with { concurrency: { key: "host/${input.host}", max: 1 } }
      }
      workflow loose { task run: host.run with { retry: { attempts: 1 } } }
      workflow pair {
        foreach all: n in [1, 2, 3] with { parallel: 3 } {
          task one: host.run with { concurrency: { key: "pair", max: 2 } }
        }
      }
      workflow pay {
        key "all" with { once: 1d }
        task charge: http.post { connection: "bank", path: "/charges" } with { timeout: 3m }
          undo { task refund: http.delete { connection: "bank", path: "/charges" } }
        on failure { compensate }
      }
      workflow page { wait ack: signal("ack") with { timeout: 1h } }
      workflow ask { wait answer: signal("answer") }
      workflow due {
        defaults { deadline: 1h }
        wait ok: signal("ok")
        task pay: host.run after ok
      }
      workflow outer {
        defaults { deadline: 1h }
        workflow inner: ask
      }
      workflow fleet {
        task all: workers.list { labels: { role: "web", zone: input.zone } }
      }
      workflow race {
        wait ack: signal("ack")
        wait pause: 5m
        finish late: { late: true } after pause
      }
      // intended: R529
      workflow side {
        wait ack: signal("ack")
        task tell: message.send { message: { told: "a" } }
      }
      """;

  private static final List<String> PASSING =
      """
      FULL CLEAN expect workflow clean completed with { at: 3m }
      FULL mock host.cleanup => {} with { takes: 0s } expect workflow clean completed with { at: 0s }
      given { full: "a", n: 2 } mock host.cleanup => {} with { takes: n * 1m } expect workflow clean completed with { at: 2m }
      FULL mock host.cleanup => error "exit_1" with { takes: 2m } CLEAN expect workflow clean completed with { at: 6m }
      FULL mock host.cleanup => {} with { takes: 5m } expect workflow clean failed with { error: "timeout", at: 9m }
      FULL mock host.cleanup => {} with { takes: 6m } CLEAN expect workflow clean completed with { at: 8m }
      given { loose: 1 } mock host.run => {} with { takes: 6m } expect workflow loose failed with { error: "timeout", at: 5m }
      FULL after 1m given { stop: "a" } CLEAN expect workflow clean failed with { reason: "rule:stop", at: 1m }
      FULL OLD after 1m given { stop: "a" } CLEAN PATCH expect task patch.apply with { at: [1m] }
      OLD FULL CLEAN PATCH expect task clean.free with { at: [8m] }
      OLD FULL CLEAN PATCH expect no task clean.free with { during: "patch.apply" }
      OLD FULL given { full: "b" } CLEAN PATCH expect task clean.free with { during: "patch.apply", times: 1 }
      OLD FULL given { full: "b" } CLEAN PATCH expect no task clean.free with { during: "patch.apply", labels: { host: "a" } }
      OLD FULL CLEAN mock host.patch => {} with { takes: 30m } expect workflow clean failed with { error: "not_started", at: 21m } expect no task clean.free
      given workflow pair mock host.run => {} with { takes: 1m } expect task pair.one with { at: [0s, 0s, 1m] } expect task pair.one with { during: "pair.one", times: 2 }
      FULL given { full: "b" } mock host.cleanup => {} expect task clean.free with { labels: { host: "b" }, times: 1 } expect task clean.free with { labels: { host: full }, times: 2 }
      OLD PATCH expect task patch.apply with { labels: { host: "a" } } expect no task patch.apply with { labels: { host: "b" } }
      given { loose: 1 } mock host.run => {} expect task loose.run with { labels: { rack: 7 } }
      given workflow pay mock bank => {} with { takes: 30s } expect workflow pay completed with { at: 30s }
      given workflow pay after 1m given { void: 1 } mock bank "POST /charges" => {} with { takes: 2m } mock bank => {} expect task pay.refund with { at: [2m] }
      given { firing: 1 } mock ack => {} with { takes: 20m } expect workflow page completed with { at: 20m }
      given { firing: 1 } mock ack => {} with { takes: 2h } expect workflow page failed with { at: 1h }
      given { firing: 1 } after 2m given { calm: 1 } expect workflow page cancelled with { at: 2m }
      given { firing: 1 } after 1m given { firing: 1 } after 1m given { calm: 1 } expect workflow page cancelled with { times: 2 }
      given workflow due mock ok => {} with { takes: 2h } expect workflow due failed with { error: "deadline" } expect no task due.pay
      given workflow fleet mock workers.list => {} expect workflow fleet failed with { error: "value_invalid" }
      given workflow race expect workflow race completed with { at: 5m, output: { late: true } }
      FULL given { side: 1 } CLEAN expect workflow clean completed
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
    assertEquals(0, code, console::out);
    assertTrue(console.out().contains(PASSING.size() + " tests, 0 failed"), console::out);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          OLD given { full: "b" } CLEAN PATCH expect no task clean.free with { during: "patch.apply" } | overlapped the attempt of 'patch.apply' from 0s
          OLD FULL CLEAN PATCH expect task clean.free with { during: "patch.apply" } | ran at 8m; overlapped no such run
          FULL CLEAN expect no task clean.free with { during: "patch.apply" } | this proves nothing
          OLD FULL CLEAN mock host.patch => {} expect no task clean.free with { during: "patch.apply" } | that both take time
          OLD FULL CLEAN expect task clean.free with { at: [0s] } | add mock host.patch
          FULL CLEAN expect task clean.free with { labels: { host: "b" } } | label host: expected "b", found "a"
          FULL expect no task clean.free with { labels: { hots: "b" } } | R457: the locality of task 'free' has no label 'hots'
          FULL expect task clean.free with { labels: "a" } | labels needs a map
          FULL expect task page.ack with { labels: { host: "a" } } | step 'ack' is no task
          FULL expect no task clean.free with { during: "patch.aply" } | R457: there is no task 'patch.aply'
          FULL expect no task clean.free with { during: 1m } | during needs a text
          FULL expect no task page.ack with { during: "clean.free" } | step 'ack' is no task
          FULL mock host.cleanup => {} with { takes: 5 } | takes cannot be a number
          FULL mock host.cleanup => {} with { take: 5m } | takes
          FULL mock host.cleanup => {} with { takes: -5m } expect workflow clean started | write a duration from 0s
          FULL mock host.cleanup => {} with { takes: long } expect workflow clean started | write a duration from 0s
          FULL mock secret("s") => "x" with { takes: 5m } | the mock of a secret cannot take time
          given { firing: 1 } mock ack => error "timeout" with { takes: 1m } expect workflow page failed | remove 'takes'
          given { firing: 1 } after 2h given { calm: 1 } expect workflow page cancelled | or mock ack => error "timeout"
          given { firing: 1 } expect workflow page failed | or mock ack => error "timeout"
          given { firing: 1 } after 2m given { calm: 1 } expect workflow page completed | but it was cancelled
          given workflow ask expect workflow ask cancelled | add mock answer
          given workflow race expect workflow race completed with { at: 0s } | add mock ack
          given workflow due expect no task due.pay | To test the deadline
          given workflow outer expect workflow outer failed | add mock answer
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

  @Test
  void shouldCountTheNamesThatOnlyTestsUse() throws IOException {
    // given
    Files.writeString(
        folder.resolve("rules.distric"),
        """
        macro sample(s) = { status: s }
        macro spare(s) = s
        const SLOW = 2m
        const SOON = 1m
        workflow w { task t: x.y }
        test "it" {
          given workflow w { alert: sample("firing") }
          mock x.y => {} with { takes: SLOW }
          expect no task w.t with { after: SOON }
        }
        """);

    // when
    var _ = console.run("lint -f " + folder);

    // then
    String printed = console.out() + console.err();
    assertTrue(printed.contains("nothing uses macro 'spare'"), printed);
    assertFalse(printed.matches("(?s).*nothing uses \\w+ '(sample|SLOW|SOON)'.*"), printed);
  }

  private static String test(String name, String clauses) {
    return "test \"%s\" {\n  %s\n}\n"
        .formatted(name, clauses)
        .replace("FULL", "given { full: \"a\" }")
        .replace("OLD", "given { old: \"a\" }")
        .replace("CLEAN", "mock host.cleanup => {} with { takes: 3m }")
        .replace("PATCH", "mock host.patch => {} with { takes: 8m }");
  }
}
