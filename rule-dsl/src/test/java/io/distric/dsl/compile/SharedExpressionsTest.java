package io.distric.dsl.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.match.rule.CompiledMatcher;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.qa.random.Seed;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests which expressions get slots, and that the index gives their tests the same results as code.
 */
final class SharedExpressionsTest {

  private static final int CATALOGS = Integer.getInteger("distric.catalogs", 60) / 20;
  private static final List<String> OPERANDS =
      List.of(
          "a",
          "a ?? b",
          "a - b",
          "a / 3",
          "timestamp(a)",
          "duration(b)",
          "date(a)",
          "l[*]",
          "[a, timestamp(b)]");
  private static final List<String> OPERATORS =
      List.of("==", "!=", "<", "<=", ">", ">=", "contains");
  private static final List<String> TIMES =
      List.of("@2026-01-15", "@2026-01-15T12:00:00Z", "@2026-01-15T12:00:00.000000001Z");
  private static final List<String> LENGTHS = List.of("0s", "12h", "12h1ns", "-12h");
  private static final List<String> NETWORKS =
      List.of(
          "10.0.0.0/8",
          "10.1.2.3",
          "0.0.0.0/0",
          "::/0",
          "2001:db8::/32",
          "2001:db8::/64",
          "::ffff:0:0/95");
  private static final List<String> VALUES =
      List.of(
          "1",
          "3",
          "0.1",
          "null",
          "true",
          "\"x\"",
          "\"12h\"",
          "\"720m\"",
          "\"2026-01-15\"",
          "\"2026-01-15T13:00+01:00\"",
          "\"2026-01-15T12:00:00.000000001Z\"",
          "\"10.1.2.3\"",
          "\"11.0.0.0\"",
          "\"::ffff:10.0.0.0\"",
          "\"2001:db8:0:1::\"",
          "[]");

  private final long seed = Seed.get();
  private final Random random = new Random(seed);
  private final MatcherCompiler compiler = new MatcherCompiler(DecoderLimits.STANDARD);

  @Test
  void shouldGiveTheSameResultsAsCodeWithoutAnIndex() throws MalformedMessage, MalformedJson {
    for (int catalog = 0; catalog < CATALOGS; catalog++) {
      // given
      Model model =
          rules(
              400,
              _ ->
                  "when "
                      + (random.nextBoolean()
                          ? test()
                          : "(%s or %s) and %s".formatted(test(), test(), test())));
      List<CompiledExpression> code =
          ExpressionCompiler.compile(
              model.rules().stream().map(rule -> rule.when().orElseThrow()).toList());
      // An upgraded catalog would refuse most of these messages.
      Matcher matcher = compiler.beforeUpgrade().compile(model, 1);
      MessageView view = matcher.newView();
      assertTrue(slots(matcher) > 20, "slots: " + slots(matcher));

      for (int i = 0; i < 100; i++) {
        // when
        String json =
            "{\"%s\": %s, \"b\": %s, \"l\": [%s, %s]}"
                .formatted(
                    i % 9 == 0 ? "c" : "a", pick(VALUES), pick(VALUES), pick(VALUES), pick(VALUES));
        Set<String> found = matched(matcher, view, json);

        // then
        Value message = Json.parse(json.getBytes(StandardCharsets.UTF_8));
        for (int rule = 0; rule < code.size(); rule++) {
          Rule own = model.rules().get(rule);
          assertEquals(
              code.get(rule).evaluate(name -> Paths.field(message, name)).equals(Value.Bool.TRUE),
              found.contains(own.id()),
              () ->
                  "seed "
                      + seed
                      + ": "
                      + ExpressionPrinter.print(own.when().orElseThrow())
                      + " "
                      + json);
        }
      }
    }
  }

  @Test
  void shouldShareAnExpressionOnlyIfRulesComputeItOften() {
    // given
    int fields = slots(compiler.compile(rules(1, _ -> "when id == 1 and a + b > 1"), 1));

    // then
    assertEquals(
        fields + 1, slots(compiler.compile(rules(50, i -> "when id != 1 and a + b > " + i), 1)));
    assertEquals(
        fields + 1,
        slots(
            compiler.compile(
                rules(50, i -> "let s%d = a + b when id != 1 and s%d > 1".formatted(i, i)), 1)));
    assertEquals(
        fields,
        slots(compiler.compile(rules(50, i -> "when id == %d and a + b > 1".formatted(i)), 1)));
  }

  @Test
  void shouldFollowSchemasScoresAndChangedConstants() throws MalformedMessage {
    // given
    String text =
        """
        const K = %d
        schema S match a > 0 { a: int, at: timestamp, since: timestamp }
        rule first { priority 9 when a > 0 add risk a }
        rule r1 { when risk * K > 5 emit "e" }
        rule r2 { when risk * K > 50 emit "e" }
        rule s1 { on S when at - since > 1h emit "e" }
        rule s2 { on S when at - since > 1d emit "e" }
        rule t1 { when at - since > 1h emit "e" }
        rule t2 { when at - since > 1d emit "e" }\
        """;
    String json =
        "{\"a\": 3, \"at\": \"2026-01-15T12:00:00Z\", \"since\": \"2026-01-15T10:00:00Z\"}";
    Matcher before = compiler.compile(read(text.formatted(2)), 1);

    // when
    Matcher after =
        compiler.compile(read(text.formatted(20)), 2, new RuleChange(List.of(), Set.of()), before);

    // then
    assertEquals(Set.of("first", "r1", "s1"), matched(before, before.newView(), json));
    assertEquals(Set.of("first", "r1", "r2", "s1"), matched(after, after.newView(), json));
  }

  private String test() {
    String operand = pick(OPERANDS);
    List<String> constants = pick(List.of(TIMES, LENGTHS, VALUES));
    String test =
        switch (random.nextInt(8)) {
          case 0 -> operand + pick(List.of(" in ", " not in ")) + '"' + pick(NETWORKS) + '"';
          case 1 ->
              operand
                  + pick(List.of(" in ", " not in "))
                  + pick(constants)
                  + ".."
                  + pick(constants);
          case 2 ->
              operand
                  + pick(List.of(" in [", " not in ["))
                  + pick(constants)
                  + ", "
                  + pick(VALUES)
                  + "]";
          case 3 ->
              pick(
                  List.of(
                      operand + " is null",
                      operand + " is present",
                      "a < b",
                      "any(l, x => x == a)",
                      "a ?? b"));
          case 4 -> pick(constants) + " " + pick(OPERATORS) + " " + operand;
          default -> operand + " " + pick(OPERATORS) + " " + pick(constants);
        };
    return random.nextInt(3) == 0 ? "not (" + test + ")" : "(" + test + ")";
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static int slots(Matcher matcher) {
    return CodeBasis.of((CompiledMatcher) matcher).slots().size();
  }

  private static Set<String> matched(Matcher matcher, MessageView view, String json)
      throws MalformedMessage {
    byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
    Matches matches = matcher.newMatches();
    view.readJson(bytes, 0, bytes.length, 0, null);
    matcher.match(view, matches);
    return IntStream.range(0, matches.size()).mapToObj(matches::ruleId).collect(Collectors.toSet());
  }

  private static Model rules(int count, IntFunction<String> body) {
    return read(
        IntStream.range(0, count)
            .mapToObj(i -> "rule r%d { %s }\n".formatted(i, body.apply(i)))
            .collect(Collectors.joining()));
  }

  private static Model read(String text) {
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return read.model();
  }
}
