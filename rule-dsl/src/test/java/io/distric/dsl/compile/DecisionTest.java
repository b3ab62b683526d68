package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.LocalWindows;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.rule.CompiledDecision;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Facts;
import io.distric.dsl.window.LiveRows;
import io.distric.qa.random.Seed;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DecisionTest {
  private static final MatcherCompiler COMPILER = new MatcherCompiler(DecoderLimits.STANDARD);
  private static final Sources SOURCES = Sources.of("a.distric");
  private static final String SMALL =
      "decision d { when { n: int } then { p: int } hit first row < 5 => 1 row any => 2 }\n";

  @ParameterizedTest
  @CsvSource({"PT12H, 1", "P1D, 2", "P1M,"})
  void shouldMatchADurationInIso8601(String duration, String expected) throws MalformedMessage {
    Model model =
        checked(
            """
            decision d { when { t: duration } then { p: int } hit first
              row 12h => 1 row > 12h => 2 row any => 3 }
            rule r { reply { p: d.p } }
            """);

    assertEquals(
        expected == null ? "refused /t" : "{\"p\":" + expected + "}",
        reply(COMPILER.compile(model, 1), "{\"t\":\"" + duration + "\"}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          first  | 2..3 | 9 | {}
          first  | 2..3 | 3 | {"p":20}
          first  | 2..3 | 2 | {"p":10}
          unique | 3    | 9 | {}
          unique | 3    | 3 | {"p":20}
          all    | 2..3 | 9 | {"p":[]}
          all    | 2..3 | 3 | {"p":[20]}
          all    | 2..3 | 2 | {"p":[10,20]}
          sum    | 2..3 | 9 | {"p":0}
          sum    | 2..3 | 3 | {"p":20}
          sum    | 2..3 | 2 | {"p":30}
          """)
  void shouldGiveTheResultOfThePolicy(String hit, String cell, int n, String expected)
      throws MalformedMessage {
    Model model =
        checked(
            "decision d { when { n: int } then { p: int } hit %s row 1..2 => 10 row %s => 20 }\n"
                    .formatted(hit, cell)
                + "rule r { reply { p: d.p } }");

    assertEquals(expected, reply(COMPILER.compile(model, 1), "{\"n\":" + n + "}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule r { let n = 7  reply { p: d.p, n: n } }                           | {"p":1,"n":7}
          rule r { let d = { p: 9 }  reply { p: d.p } }                          | {"p":9}
          macro m = d.p  rule r { let n = 7  reply { p: m(), n: n } }            | {"p":1,"n":7}
          rule r { reply { a: d.p }  set n = 8  reply { b: d.p } }               | {"a":1,"b":2}
          rule a { priority 1  set n = 8 }  rule b { reply { p: d.p } }          | {"p":2}
          rule a { priority 1  add n 8 }  rule b { reply { p: d.p } }            | {"p":2}
          rule r { reply { p: map([1, 2], n => n * d.p) } }                      | {"p":[1,2]}
          """)
  void shouldReadColumnsWhenTheRuleReadsTheDecision(String rules, String expected)
      throws MalformedMessage {
    assertEquals(expected, reply(COMPILER.compile(checked(SMALL + rules), 1), "{\"n\":1,\"d\":3}"));
  }

  @ParameterizedTest
  @CsvSource({"2026-01-31T23:59:59Z", "2026-01-05", "2026-02-01T00:30:00+01:00"})
  void shouldReadWindowsTimesAndOtherDecisions(String time) throws MalformedMessage {
    Model model =
        checked(
            SMALL
                + """
                window w { key card  over 1h }
                decision e {
                  when { seen: int = w.count, p: int = d.p, at: timestamp, idle: duration }
                  then { wait: duration }
                  hit unique
                  row 1, 1, @2026-01-01..<@2026-02-01, > 1h => 5m
                }
                rule r { reply { wait: e.wait } }
                """);

    assertEquals(
        "{\"wait\":\"5m\"}",
        reply(
            COMPILER.compile(model, 1),
            "{\"n\":1,\"card\":\"a\",\"at\":\"" + time + "\",\"idle\":\"61m\"}"));
  }

  @Test
  void shouldRecompileRulesAfterAChangeOfRowsOrOfAConstant() throws MalformedMessage {
    String text =
        "const k = 0\n" + SMALL.replace("n: int", "n: int = n + k") + "rule r { reply { p: d.p } }";
    Model before = checked(text);
    Matcher first = COMPILER.compile(before, 1);

    for (String changed : List.of(text.replace("< 5", "< 1"), text.replace("k = 0", "k = 9"))) {
      Model after = checked(changed);
      Matcher next = COMPILER.compile(after, 2, RuleChange.between(before, after), first);
      assertEquals("{\"p\":2}", reply(next, "{\"n\":1}"));
    }
  }

  @Test
  void shouldExplainValuesOfAnotherTypeBeforeTheUpgrade() throws MalformedMessage {
    Model model = checked(SMALL + "rule r { when d.p == 1  stop }");
    Explainer explainer =
        new Explainer(model, COMPILER.beforeUpgrade().compile(model, 1), Dialects.NONE);

    assertEquals(
        "d.p is 2 (n is \"3\"), needs == 1; decision table 'd' uses row 2 (n counts as missing,"
            + " because \"3\" does not have the type of the column)",
        explainer.one("r", "{\"n\":\"3\"}".getBytes(UTF_8), 0, null).reason());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rule r { when d.q > 1 stop }                       | decision 'd' has no result 'q'
          const c = d.p                                      | a constant cannot read decision 'd'
          window w { key m()  over 1h }  macro m = d.p       | a window cannot read decision 'd'
          workflow w { task t: core.echo { p: d.p } }        | cannot use decision 'd'
          const d = 1                                        | is declared twice
          decision e { when { a: int = e.p } then { p: int } hit all row 1 => 1 } | read the decision itself
          decision e { when { a: int } then { p: string } hit sum row 1 => "a" }  | has no numbers
          decision e from "e.csv" { when { a: int } then { p: int } hit all }     | was not found
          decision e { when { a: int } then { p: int } hit unique row 1..5 => 1 row >= 5 => 2 } | row 1 and row 2 both match if a is 5
          """)
  void shouldRefuseInvalidDecisionsAndReads(String text, String message) {
    List<Diagnostic> found = Checker.check(read(SMALL + text), SOURCES);

    assertTrue(found.stream().anyMatch(it -> it.message().contains(message)), found.toString());
  }

  @Test
  void shouldFindAGapAndAnOverlapWithMissingValues() {
    Model model =
        checked(
            """
            decision d {
              when { vip: boolean, age?: int }
              then { p: int }
              hit first
              row true,  [< 18, missing]  => 1
              row true,  [>= 18, missing] => 2
              row false, not missing      => 3
              row false, 5                => 4
            }
            rule r { reply { p: d.p } }
            """);

    assertEquals(
        List.of(
            "decision table 'd' has no row for messages in which vip is false, age is missing",
            "decision table 'd' has row 1 and row 2, which both match if vip is true, age is"
                + " missing",
            "decision table 'd' never uses row 4, because earlier rows take all its messages"),
        Linter.lint(model, SOURCES, LintBudget.standard()).stream()
            .map(Diagnostic::message)
            .toList());
  }

  @Test
  void shouldAgreeWithATestOfEachRowForAllValues() {
    Random random = new Random(Seed.get());
    for (int round = 0; round < Integer.getInteger("distric.rounds", 40); round++) {
      String text = table(random, round % 40 == 0 ? 120 : 1 + random.nextInt(6));
      Decision decision = readRandom(text).decisions().getFirst();
      CompiledDecision compiled = new CompiledDecision(decision);
      Set<Integer> counts = new HashSet<>();
      Set<Integer> reached = new HashSet<>();
      for (Value[] inputs : allInputs()) {
        int[] hits = hits(decision, inputs);
        assertEquals(decision.result(hits), compiled.decide(inputs), text);
        counts.add(Math.min(2, hits.length));
        IntStream.of(hits).limit(1).forEach(reached::add);
      }
      List<Diagnostic> lint =
          Linter.lint(
              readRandom(text.replace("hit all", "hit first")), SOURCES, LintBudget.standard());
      List<Diagnostic> unique =
          Checker.check(readRandom(text.replace("hit all", "hit unique")), SOURCES);
      assertEquals(counts.contains(0), count(lint, "R712") > 0, text);
      assertEquals(
          Math.min(20, decision.rows().size() - reached.size()), count(lint, "R714"), text);
      assertEquals(counts.contains(2), count(unique, "R368") > 0, text);
    }
  }

  /** Two random bounds can cover all values, which causes a warning. */
  private static Model readRandom(String text) {
    ReadResult result = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(
        List.of(),
        result.diagnostics().stream()
            .filter(it -> !it.message().contains("a comma means"))
            .toList(),
        text);
    return result.model();
  }

  private static long count(List<Diagnostic> found, String code) {
    return found.stream().filter(it -> it.code().equals(code)).count();
  }

  private static int[] hits(Decision decision, Value[] inputs) {
    return IntStream.range(0, decision.rows().size())
        .filter(
            row ->
                IntStream.range(0, 3)
                    .allMatch(at -> decision.rows().get(row).when().get(at).accepts(inputs[at])))
        .toArray();
  }

  private static List<Value[]> allInputs() {
    List<Value[]> all = new ArrayList<>();
    Value missing = Value.Missing.MISSING;
    for (String text : List.of("", "a", "b", "c", "other")) {
      for (int whole = -2; whole <= 5; whole++) {
        for (int halves = -2; halves <= 9; halves++) {
          all.add(
              new Value[] {
                text.isEmpty() ? missing : new Value.Text(text),
                whole < -1 ? missing : Value.Num.of(whole),
                halves < -1 ? missing : new Value.Num(BigDecimal.valueOf(halves * 5L, 1))
              });
        }
      }
    }
    return all;
  }

  private static String table(Random random, int rows) {
    List<String> texts =
        List.of(
            "any",
            "any",
            "\"a\"",
            "[\"b\", \"c\"]",
            "not \"b\"",
            "[\"a\", missing]",
            "not missing");
    StringBuilder text =
        new StringBuilder(
            "decision d { when { s?: string, i?: int, x?: decimal } then { p: int } hit all\n");
    for (int row = 0; row < rows; row++) {
      text.append(
          "row %s, %s, %s => %s\n"
              .formatted(texts.get(random.nextInt(texts.size())), cell(random), cell(random), row));
    }
    return text + "}";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          9.255.255.255     | [4]
          10.0.0.0          | [1]
          ::ffff:10.1.2.3   | [1,2]
          10.255.255.255    | [1]
          11.0.0.0          | [4]
          2001:db8::3       | [4]
          2001:DB8:0::4     | [3,4]
          2001:db8::7       | [3,4]
          2001:db8::8       | [4]
          2001:db8::9       | [2,4]
          10.0.0.0/8        |
          localhost         |
          """)
  void shouldMatchAddressesWithNetworks(String address, String rows) throws MalformedMessage {
    Model model =
        checked(
            """
            decision d {
              when { client: ip } then { p: int } hit all
              row "10.0.0.0/8" => 1
              row ["10.1.2.3", "2001:db8::9"] => 2
              row "2001:db8::4/126" => 3
              row not "10.0.0.0/8" => 4
              row missing => 5
            }
            rule r { reply { p: d.p } }
            """);

    String reply = reply(COMPILER.compile(model, 1), "{\"client\":\"" + address + "\"}");

    assertEquals(rows == null ? "refused /client" : "{\"p\":" + rows + "}", reply);
    assertEquals("{\"p\":[5]}", reply(COMPILER.compile(model, 1), "{}"));
  }

  @Test
  void shouldGiveAHintAboutNetworksForRowsThatOverlap() {
    Model model =
        read(
            """
            decision d {
              when { client: ip } then { p: int } hit first
              row ["10.0.0.0/8", "::1"] => 1  row ["10.2.0.0/16", "::2"] => 2  row any => 3
            }
            rule r { reply { p: d.p } }
            """);

    List<Diagnostic> found = Linter.lint(model, SOURCES, LintBudget.standard());

    assertEquals(1, found.size(), found::toString);
    assertTrue(found.getFirst().hint().contains("the smaller network"), found::toString);
  }

  @Test
  void shouldNameTheAddressesThatTwoRowsShare() {
    Model model =
        read(
            """
            decision d {
              when { client: ip } then { p: int } hit unique
              row "10.0.0.0/8" => 1  row "11.0.0.0/8" => 2  row "10.2.0.0/16" => 3
            }
            """);

    List<Diagnostic> found = Checker.check(model, SOURCES);

    assertEquals(1, found.size(), found::toString);
    assertTrue(
        found.getFirst().message().endsWith("from 10.2.0.0 to 10.2.255.255"), found::toString);
  }

  private static String cell(Random random) {
    List<String> forms =
        List.of(
            "any",
            "any",
            "any",
            "L",
            "< H",
            ">= L",
            "L..H",
            "L..<H",
            "> L and < H",
            "[L, > H, missing]",
            "not [L, H]",
            "not L..H",
            "not [< L, H]",
            "missing",
            "[<= H, >= L]");
    int low = random.nextInt(3);
    return forms
        .get(random.nextInt(forms.size()))
        .replace("L", String.valueOf(low))
        .replace("H", String.valueOf(low + 1 + random.nextInt(2)));
  }

  static String reply(Matcher matcher, String json) throws MalformedMessage {
    byte[] bytes = json.getBytes(UTF_8);
    MessageView view = matcher.newView();
    view.readJson(bytes, 0, bytes.length, 0, null);
    view.setFacts(new Facts(new LocalWindows().count(matcher, view, 0), LiveRows.NONE));
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    return view.isRefused()
        ? "refused " + view.violations().getFirst().pointer()
        : new String(Objects.requireNonNull(matches.reply()), UTF_8);
  }

  static Model checked(String text) {
    Model model = read(text);
    assertEquals(List.of(), Checker.check(model, SOURCES));
    return model;
  }

  static Model read(String text) {
    ReadResult result = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), result.diagnostics(), text);
    return result.model();
  }
}
