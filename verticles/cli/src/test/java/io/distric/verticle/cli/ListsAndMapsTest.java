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

/** Checks and tests files that build lists and maps, and carry them through loops. */
final class ListsAndMapsTest {

  private static final String LOOP =
      """
      workflow w {
        defaults { strict_values: "all" }
        repeat l: until l.round == 3 with { every: 0s, max: 3 } {
          carry last: [] then slice(append(l.last, t.result.n), -2)
          carry seen: {} then remove(put(l.seen, "n${l.round}", t.result.n), "n2")
          task t: core.echo { n: l.round }
        }
        output { last: sort(l.last, n => -n), seen: text(l.seen) }
      }
      test "it" {
        given workflow w
        expect task w.t with { at: [0s, 0s, 0s] }
        expect workflow w completed with { output: { last: [3, 2], seen: '{"n1":1,"n3":3}' } }
      }
      """;

  private final Console console = new Console();
  @TempDir Path folder;

  private String run(int exit, String command, String form, String source) throws IOException {
    Path file = Files.writeString(folder.resolve("a." + form), source);
    assertEquals(exit, console.run(command + " -f " + file), () -> console.out() + console.err());
    return console.out() + console.err();
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          append(xs, null, [4])                     | [3, 1, 2, null, [4]]
          append(xs, xs[9])                         | "none"
          append(m, 1)                              | "none"
          concat(xs, [], [[4]])                     | [3, 1, 2, [4]]
          concat(xs, xs[0])                         | "none"
          [slice(xs, 1), slice(xs, -1e30, -1)]      | [[1, 2], [3, 1]]
          [slice(xs, 2, 1), slice([], -5)]          | [[], []]
          slice(xs, xs[0] / 2)                      | "none"
          [sort(xs), reverse(sort(xs)), sort([])]   | [[1, 2, 3], [3, 2, 1], []]
          sort(["b", "a", "C"])                     | ["C", "a", "b"]
          sort(xs, x => x % 2)                      | [2, 3, 1]
          sort(append(xs, "a"))                     | "none"
          sort([m], x => x.z)                       | "none"
          sort(ts) == reverse(ts)                   | true
          sort(ts, t => t) == reverse(ts)           | true
          map([ts], l => sort(l))[0] == reverse(ts) | true
          sort([1h, "90m", "5m"])[0]                | "5m"
          append([], ts[0])[0] - slice(ts, 1)[0] == 1h | true
          put({}, xs[0], ts[0])["3"] - merge(m, { t: ts[1] }).t == 1h | true
          merge(m, { b: { d: 1 } }) == { a: 1, b: { d: 1 } } | true
          merge(m, xs)                              | "none"
          [put(m, xs[0], 5)[xs[0]], length(m)]      | [5, 2]
          put(m, "a", xs[9])                        | "none"
          put(m, xs, 1)                             | "none"
          remove(remove(m, "b"), "z") == { a: 1 }   | true
          """)
  void shouldGiveRulesAndWorkflowsTheSameValues(String expression, String value)
      throws IOException {
    String source =
        """
        schema S match xs is present { xs: any, m: any, ts: list<timestamp> }
        rule r { on S  let v = %1$s  reply { v: v ?? "none" }  run w { xs: xs, m: m, ts: ts } }
        workflow w {
          input { xs: any, m: any, ts: list<timestamp> }
          task t: core.noop
          output { v: (%2$s) ?? "none" }
        }
        test "it" {
          given {
            xs: [3, 1, 2], m: { a: 1, b: { c: 1 } },
            ts: ["2026-01-01T11:00:00Z", "2026-01-01T12:00:00+02:00"]
          }
          expect reply { v: %3$s }
          expect workflow w completed with { output: { v: %3$s } }
        }
        """
            .formatted(expression, expression.replaceAll("\\b(xs|ts|m)\\b", "input.$1"), value);

    assertHas("1 test, 0 failed", run(0, "test", "distric", source));
  }

  @ParameterizedTest
  @ValueSource(strings = {"distric", "yaml", "json"})
  void shouldCarryListsAndMapsWithoutPauseInEachForm(String form) throws IOException {
    String source = run(0, "convert --to " + form.replace("distric", "dsl"), "distric", LOOP);

    assertHas("0 errors, 0 warnings", run(0, "check --pedantic", form, source));
    assertHas("1 test, 0 failed", run(0, "test", form, source));
  }

  @Test
  void shouldDemandAPauseIfARoundCanSkipItsTasks() throws IOException {
    String source = LOOP.replace("{ n: l.round }", "{ n: l.round } if l.round > 1");

    assertHas("a round can end without a task", run(1, "check", "distric", source));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          input.a + [1]           | append(list, x)
          input.a + { b: 1 }      | merge(a, b)
          t.result.l + t.result.l | concat(a, b)
          input.a[1:]             | slice(list, from, to)
          input.a[:-1]            | slice(list, from, to)
          input.a[input.b ? 1 : 2:3] | slice(list, from, to)
          merge([1], [2])         | concat(a, b)
          put({}, true, 1)        | put() takes text
          sort(input.a, x => [x]) | cannot order by
          """)
  void shouldNameTheRightFunction(String expression, String hint) throws IOException {
    String source =
        "workflow w {\n  task t: core.echo { l: [1] }\n  output {\n    v: %s\n  }\n}"
            .formatted(expression);

    assertHas(hint, run(1, "check --pedantic", "distric", source));
  }
}
