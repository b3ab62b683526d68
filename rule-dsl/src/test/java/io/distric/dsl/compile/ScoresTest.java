package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.lint.LintBudget;
import io.distric.dsl.lint.Linter;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the actions {@code add} and {@code reply}. */
class ScoresTest {

  private static final MatcherCompiler COMPILER = new MatcherCompiler(DecoderLimits.STANDARD);

  private static final String RULES =
      """
      rule large { priority 10  when amount > 100  add risk 40 }
      rule given { priority 10  add risk points }
      rule deny  { priority 1  when risk >= 50  reply { decision: "deny", risk: risk }  stop }
      rule allow { reply { decision: "allow", risk: risk, sent: msg.risk } }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"amount":1}                   | {"decision":"allow","risk":0}
          {"amount":101}                 | {"decision":"allow","risk":40}
          {"amount":101,"points":10.5}   | {"decision":"deny","risk":50.5}
          {"amount":101,"points":-40}    | {"decision":"allow","risk":0}
          {"amount":101,"points":"10"}   |
          {"amount":101,"points":null}   | {"decision":"allow","risk":40}
          {"amount":1,"risk":99}         | {"decision":"allow","risk":0,"sent":99}
          {"points":50,"risk":-99}       | {"decision":"deny","risk":50}
          """)
  void sumsOnlyThePointsOfRules(String message, String reply) throws MalformedMessage {
    assertEquals(reply, reply(compiled(RULES), message));
  }

  @Test
  void beginsAtZeroForEachMessageOfAView() throws MalformedMessage {
    Matcher matcher = compiled(RULES);
    MessageView view = matcher.newView();
    Matches matches = matcher.newMatches();
    byte[] message = "{\"amount\":101}".getBytes(UTF_8);
    for (int i = 0; i < 3; i++) {
      view.readJson(message, 0, message.length, 0, null);
      matcher.match(view, matches);
      assertEquals("{\"decision\":\"allow\",\"risk\":40}", new String(matches.reply(), UTF_8));
      assertEquals(false, matches.rewritten());
    }
  }

  @Test
  void firstValueOfAFieldWins() throws MalformedMessage {
    Matcher matcher =
        compiled(
            """
            rule a { priority 1  when n > 0  reply { x: absent, y: n } }
            rule b { when n > 0  set m = 7  reply { x: m, y: m } }
            rule c { shadow true  reply { z: 1 } }
            rule d { when n == 0  reply { x: absent } }
            """);
    assertEquals("{\"y\":1,\"x\":7}", reply(matcher, "{\"n\":1}"));
    assertEquals("{}", reply(matcher, "{\"n\":0}"));
    assertNull(reply(matcher, "{}"));
  }

  @Test
  void anEditCanCreateAndRemoveAScore() throws MalformedMessage {
    Model without = model("rule r { reply { risk: risk } }");
    Model with = model("rule a { add risk 1 } rule r { reply { risk: risk } }");
    Matcher first = COMPILER.compile(without, 1);
    Matcher second = COMPILER.compile(with, 2, RuleChange.between(without, with), first);
    Matcher third = COMPILER.compile(without, 3, RuleChange.between(with, without), second);
    assertEquals("{\"risk\":1}", reply(second, "{\"risk\":9}"));
    assertEquals("{\"risk\":9}", reply(third, "{\"risk\":9}"));
  }

  @Test
  void shadowRulesAndSchemasHaveNoScores() throws MalformedMessage {
    Model model =
        model(
            """
            schema S match b == 2 { a: int, b: int }
            rule p { shadow true  add a 5 }
            rule q { priority 1  add b 5 }
            rule r { on S  reply { a: a, b: b } }
            """);
    Matcher matcher = COMPILER.compile(model, 1);
    assertEquals(
        List.of("R339"),
        Checker.check(model, Sources.of("a.distric")).stream().map(Diagnostic::code).toList());
    assertEquals("{\"a\":1,\"b\":5}", reply(matcher, "{\"a\":1,\"b\":2}"));
  }

  @Test
  void explainsEachShare() throws MalformedMessage {
    List<Explanation> all =
        new Explainer(model(RULES), compiled(RULES), Dialects.NONE)
            .all("{\"amount\":101,\"risk\":77}".getBytes(UTF_8), 0, null);
    assertEquals(
        List.of(
            "the rule has no condition; adds nothing to risk, because the points are missing",
            "all conditions hold; adds 40 to risk (total 40)",
            "risk is 40, needs >= 50",
            "the rule has no condition"),
        all.stream().map(Explanation::reason).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rule a { add risk "5" }                                  | R337
          const risk = 1  rule a { add risk 5 }                    | R337
          rule a { priority 1  when risk > 1  stop }  rule b { add risk 5 } | R338
          """)
  void reportsMistakes(String text, String code) {
    assertEquals(
        List.of(code),
        Checker.check(model(text), Sources.of("a.distric")).stream()
            .map(Diagnostic::code)
            .distinct()
            .toList());
  }

  @Test
  void lintKnowsThatScoresChange() {
    String text =
        """
        rule early { priority 9  when risk >= 50  add risk 1  reply { early: true }  stop }
        rule more  { priority 5  when amount > 5  add risk 50 }
        rule other { priority 5  when amount > 9  add risk 20 }
        rule late  { when risk >= 50  reply { early: false } }
        """;
    assertEquals(List.of(), lint(text));
  }

  private static List<String> lint(String text) {
    return Linter.lint(model(text), Sources.of("a.distric"), LintBudget.standard()).stream()
        .map(Diagnostic::message)
        .toList();
  }

  private static String reply(Matcher matcher, String message) throws MalformedMessage {
    MessageView view = matcher.newView();
    byte[] json = message.getBytes(UTF_8);
    view.readJson(json, 0, json.length, 0, null);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    return matches.reply() == null ? null : new String(matches.reply(), UTF_8);
  }

  private static Matcher compiled(String text) {
    assertEquals(List.of(), Checker.check(model(text), Sources.of("a.distric")));
    return COMPILER.compile(model(text), 1);
  }

  private static Model model(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
