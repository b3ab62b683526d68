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
import org.junit.jupiter.params.provider.ValueSource;

/** Checks and tests files with the tasks and functions that work on many hosts. */
final class FleetLanguageTest {

  private static final String FLEET =
      """
      table maintenance key host live

      workflow clean {
        input { host: string }
        task window: table.get { table: "maintenance", key: input.host }
        finish later: { outcome: "maintenance" } after window if window.result.found
        task free: host.cleanup { days: 7 } after later with {
          locality: require(host: input.host),
          concurrency: { key: "host/${input.host}", max: 1 },
          start_timeout: 2m
        }
        output { outcome: "cleaned", said: free.result.stdout }
      }

      workflow patch {
        input { role: string }
        task fleet: workers.list { labels: { role: input.role } }
        foreach waves: wave in chunk(fleet.result.workers, 2) after fleet {
          foreach hosts: worker in wave with { parallel: 2 } {
            task patch: host.patch {} with {
              locality: require(host: worker.labels.host),
              concurrency: { key: "host/${worker.labels.host}", max: 1 },
              start_timeout: 10m
            }
          }
        }
        output { said: flatten(map(waves.result, w => map(w.hosts, h => h.patch.stdout))) }
      }
      """;

  private static final String STORIES =
      """
      test "a host in maintenance is left alone" {
        rows maintenance [{ host: "a" }]
        given workflow clean { host: "a" }
        expect workflow clean completed with { output: { outcome: "maintenance" } }
      }
      test "another host is cleaned" {
        rows maintenance [{ host: "a" }]
        given workflow clean { host: "b" }
        mock host.cleanup => { stdout: "ok" }
        expect workflow clean completed with { output: { outcome: "cleaned", said: "ok" } }
      }
      test "all hosts are patched" {
        given workflow patch { role: "web" }
        mock workers.list => { workers: [{ labels: { host: "a" } }, { labels: { host: "b" } }, { labels: { host: "c" } }] }
        mock host.patch => { stdout: "ok" }
        expect workflow patch completed with { output: { said: ["ok", "ok", "ok"] } }
      }
      """;

  private static final String TABLES =
      """
      table one key id live
      table two key a, b live
      table prefixes key p by prefix live
      table networks key n by network live
      table ranges key low, high by range live
      """;

  private final Console console = new Console();
  @TempDir Path folder;

  private String run(int exit, String command, String source) throws IOException {
    return run(exit, command + " -f " + Files.writeString(folder.resolve("a.distric"), source));
  }

  private String run(int exit, String command) {
    assertEquals(exit, console.run(command), () -> console.out() + console.err());
    return console.out() + console.err();
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"distric", "yaml", "json"})
  void shouldCheckAndTestTheWorkflowsInEachForm(String form) throws IOException {
    Path file = Files.writeString(folder.resolve("a.distric"), FLEET + STORIES);
    if (!form.equals("distric")) {
      run(0, "convert -f " + file + " --to " + form);
      file = Files.writeString(folder.resolve("b." + form), console.out());
    }

    assertHas("0 errors, 0 warnings", run(0, "check --pedantic -f " + file));
    assertHas("3 tests, 0 failed", run(0, "test -f " + file));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "one", key: 7                | completed with { output: { found: true, v: 1 } }
          "one", key: "7"              | completed with { output: { found: true, v: 1 } }
          "one", key: ""               | completed with { output: { found: false, v: 0 } }
          "two", key: ["x", 2]         | completed with { output: { found: true, v: 2 } }
          "prefixes", key: 4111222     | completed with { output: { found: true, v: 4 } }
          "networks", key: "10.1.2.3"  | completed with { output: { found: true, v: 5 } }
          "networks", key: "nothing"   | completed with { output: { found: false, v: 0 } }
          "ranges", key: 15            | completed with { output: { found: true, v: 6 } }
          "ranges", key: 21            | completed with { output: { found: false, v: 0 } }
          "one", key: input.nothing    | failed with { error: "value_invalid" }
          "two", key: ["x", null]      | failed with { error: "bad_input" }
          "two", key: "x"              | failed with { error: "bad_input" }
          """)
  void shouldFindRowsAsRulesDo(String parameters, String end) throws IOException {
    String source =
        """
        workflow w { task t: table.get { table: %s }  output { found: t.result.found, v: t.result.row.v ?? 0 } }
        test "it" {
          rows one [{ id: 7, v: 1 }]
          rows two [{ a: "x", b: 2, v: 2 }]
          rows prefixes [{ p: "4", v: 3 }, { p: "4111", v: 4 }]
          rows networks [{ n: "10.0.0.0/8", v: 5 }]
          rows ranges [{ low: 10, high: 20, v: 6 }]
          given workflow w {}
          expect workflow w %s
        }
        """
            .formatted(parameters, end);

    assertHas("0 failed", run(0, "test", TABLES + source));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          table.get { table: "onee", key: 1 }   | 1                 | did you mean one?
          table.get { table: "two", key: [1] }  | 1                 | a value for each of a, b
          table.get { name: "mine" }            | 1                 | has no parameter 'name'
          table.get { table: "one", key: 1 }    | t.result.exists   | has no field 'exists'
          workers.list { label: { a: "b" } }    | 1                 | did you mean labels?
          workers.list                          | t.result.workers[0].host | has no field 'host'
          workers.list                          | map(flatten(chunk(t.result.absent, 2)), w => w.nam) | did you mean name?
          """)
  void shouldRefuseMistakesUnlessAFileMeansItsOwnTypes(String task, String read, String warning)
      throws IOException {
    String source = "workflow w { task t: %s  output { v: %s } }".formatted(task, read);

    String report = run(1, "check", TABLES + source);
    run(0, "check", TABLES + "// intended: R816\n" + source);

    assertHas("R816", report);
    assertHas(warning, report);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          chunk(xs, 2)                         | [[1, 2], [3]]
          chunk(xs, 1e30)                      | [[1, 2, 3]]
          chunk(xs, 3.0)                       | [[1, 2, 3]]
          chunk([], 2)                         | []
          chunk(xs, xs[0] - 1)                 | "none"
          chunk(xs, xs[0] / 2)                 | "none"
          chunk(xs[0], 2)                      | "none"
          flatten(chunk(xs, 2))                | [1, 2, 3]
          flatten([xs, [], null, 4, [[5]]])    | [1, 2, 3, null, 4, [5]]
          flatten(xs[0])                       | "none"
          flatten(chunk(ts, 1))[0] < flatten([ts])[1] | true
          chunk(ts, 2)[0][1] - chunk(ts, 1)[0][0] == 1h | true
          """)
  void shouldGiveRulesAndWorkflowsTheSameLists(String expression, String value) throws IOException {
    String source =
        """
        schema S match xs is present { xs: any, ts: list<timestamp> }
        rule r { on S  reply { v: (%1$s) ?? "none" }  run w { xs: xs, ts: ts } }
        workflow w { input { xs: any, ts: list<timestamp> }  task t: core.noop  output { v: (%2$s) ?? "none" } }
        test "it" {
          given { xs: [1, 2, 3], ts: ["2026-01-01T12:00:00+02:00", "2026-01-01T11:00:00Z"] }
          expect reply { v: %3$s }
          expect workflow w completed with { output: { v: %3$s } }
        }
        """
            .formatted(expression, expression.replaceAll("\\b(xs|ts)\\b", "input.$1"), value);

    assertHas("0 failed", run(0, "test", source));
  }

  @Test
  void shouldKeepTheMeaningOfDeclarationsWithTheNamesOfFunctions() throws IOException {
    String source =
        """
        decision chunk {
          when { n: int }
          then { v: int }
          hit first
          row 1 => 5
        }
        macro flatten(a) = a + 1
        rule r { reply { v: flatten(chunk.v) } }
        test "it" { given { n: 1 }  expect reply { v: 6 } }
        """;

    assertHas("0 failed", run(0, "test", source));
  }

  @Test
  void shouldRefuseAChunkWithoutElements() throws IOException {
    assertHas("R242", run(1, "check", "rule r { reply { v: chunk(xs, 0) } }"));
  }

  @Test
  void shouldCountOnlyTheMessagesOfASenderInAWindow() throws IOException {
    String source =
        """
        endpoint hook { verify github(secret("s"))  roles ["ops"] }
        macro trusted() = from_role("ops")
        window own { where from_workflow()  over 1h }
        window hooked { where from_endpoint("hook")  over 1h }
        window ops { where trusted()  over 1h }
        rule go { when go is present  run w }
        rule show { reply { own: own.count, hooked: hooked.count, ops: ops.count } }
        workflow w { task t: message.send { message: { done: true } } }
        test "it" {
          given { go: 1 }
          given from hook { n: 1 }
          given { n: 2 } with { roles: ["ops"] }
          after 1s given { done: true }
          expect reply { own: 1, hooked: 1, ops: 2 }
        }
        """;

    assertHas("0 failed", run(0, "test", source));
    String message = " -m " + Files.writeString(folder.resolve("m.json"), "{}");
    String asks = source + "rule asks { when hooked.count > 5  emit \"e\" }";
    assertHas("hooked.count is 1", run(0, "explain --endpoint hook" + message, asks));
    assertHas("hooked.count is 0", run(0, "explain" + message, asks));
    assertHas("R511", run(1, "check", "window w { where from_endpoint(\"no\")  over 1h }"));
  }
}
