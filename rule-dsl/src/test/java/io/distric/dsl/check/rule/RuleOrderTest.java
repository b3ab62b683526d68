package io.distric.dsl.check.rule;

import static io.distric.dsl.check.rule.RuleTexts.check;
import static io.distric.dsl.check.rule.RuleTexts.codes;
import static io.distric.dsl.check.rule.RuleTexts.model;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.RulesById;
import io.distric.dsl.check.RepeatedChecker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.source.Diagnostic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleOrderTest {

  private static final String NAMES =
      """
      message A match type == "a" { x?: any }
      message B match type == "b" { x?: any }
      const MAX = 5
      list EU = ["DE", "FR"]
      macro large(n) = n > MAX
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          when x > 5                         | when x <= 5                    | -
          when x >= 5                        | when x <= 5                    | R706
          when large(x)                      | when x in 1..MAX               | -
          when x not in 1..9                 | when x == 3                    | -
          when t == "a" or t == "b"          | when t == "c"                  | -
          when t == "a" or x > 1             | when t == "c"                  | R706
          when c in EU                       | when c not in EU               | -
          when c in EU                       | when c != "DE"                 | R706
          on A                               | on B                           | -
          on A                               | when type == "b"               | -
          on A                               | when x > 1                     | R706
          when x > y                         | when y >= x                    | -
          when x > y                         | when y <= x                    | R706
          when t matches "a" and x > 1       | when not (t matches "a")       | -
          when not (x > 1 and y > 1)         | when x > 1 and y > 1           | -
          when age < 1h                      | when age > 2h                  | -
          when day == "2026-01-15"           | when day == "2026-01-16"       | -
          when t starts_with "49"            | when t starts_with "43"        | -
          when t starts_with "49"            | when t starts_with "491"       | R706
          when ip in "10.0.0.0/8"            | when ip in "11.0.0.0/8"        | -
          when ip in "10.0.0.0/8"            | when ip in "10.1.0.0/16"       | R706
          when x is missing or x > 5         | when x <= 5                    | -
          when (x ?? 0) > 5                  | when x is missing              | -
          when (x ?? 9) > 5                  | when x is missing              | R706
          when (x ?? 9) > 5                  | when x <= 5                    | -
          when x is null                     | when x is not null             | -
          when x > 1  except vip             | when vip                       | -
          except x > 1                       | when x is missing              | R706
          let n = x + 1  when n * 2 > 5      | let n = x + 1  when n * 2 < 5  | -
          let n = x + 1  when n * 2 > 5      | let n = y + 1  when n * 2 < 5  | R706
          when xs[*].n == 1                  | when xs[*].n != 1              | R706
          when xs[*].n == 1                  | when not (xs[*].n == 1)        | -
          shadow true                        | when x > 1                     | -
          enabled false                      | when x > 1                     | -
          priority 1                         | when x > 1                     | -
          """)
  void shouldRefuseTwoRepliesOnlyIfBothCanMatch(String one, String other, String codes) {
    String rules =
        "rule a { %s  reply { d: 1 } }  rule b { %s  reply { d: 2 } }".formatted(one, other);
    assertEquals(codes, codes(NAMES + rules));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          reply { d: 5 }                        | reply { d: MAX, e: 1 }               | -
          reply { d: 1 }  stop                  | when x > 1  reply { d: 1 }  stop     | -
          reply { d: 1 }  stop                  | when x > 1  reply { d: 1 }           | -
          reply { d: 1 }  stop                  | emit "seen"                          | R706
          emit "seen"                           | emit "seen"  stop                    | R706
          stop                                  | reply { d: 1 }  stop                 | R706
          emit "a"                              | emit "b"                             | -
          set y = 1                             | when x > 1  set y = 1                | -
          set y = 1                             | set y = 2                            | R706
          set y.a = 1                           | set y.b = 2                          | -
          set y.a = 1                           | remove y                             | R706
          set y = y + 1                         | set y = (y ?? 0) - 2                 | -
          set y = y + 1                         | set y = y * 2                        | R706
          set y = 1                             | when y > 0  emit "b"                 | R706
          when y > 0  emit "b"                  | remove y                             | R706
          when y == 1  set y = 2                | when y == 2  emit "b"                | R706
          when y == 1  set y = 3                | when y == 2  set y = 3               | -
          when t == 1  set y = y * 2            | when t == 2  set y = y + 1           | -
          add risk 1                            | add risk 2                           | -
          add risk 1                            | when risk > 0  emit "b"              | R706
          when risk > 0  emit "a"               | add risk 1                           | R338
          priority 1  when risk > 0  emit "a"   | add risk 1                           | R338
          priority 1  when t == 1 and risk > 0  emit "a" | when t == 2  add risk 1     | -
          priority 1  when risk > 0  add risk 1 | add risk 1                           | -
          when risk > 0  add risk 1             | add risk 1                           | R706
          """)
  void shouldRefuseActionsOnlyIfTheirOrderMatters(String one, String other, String codes) {
    assertEquals(codes, codes(NAMES + "rule a { %s }  rule b { %s }".formatted(one, other)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mode all    a -> b  b -> c                | -
          mode all    a -> b  a -> c if unmatched   | -
          mode all    a -> b  a -> c                | R706
          """)
  void shouldKnowTheOrderAndTheBranchesOfAChain(String chain, String codes) {
    String rules =
        "rule a { when x > 1  set y = 1 }  rule b { reply { d: 1 } }  rule c { reply { d: 2 } }";
    assertEquals(codes, codes(rules + " chain all { " + chain + " }"));
  }

  @Test
  void shouldRefuseTwoRulesOfWhichTheFirstEndsTheChain() {
    String rules = "rule a { set y = 1 }  rule b { emit \"b\" }  rule c { emit \"c\" }";
    assertEquals("R706", codes(rules + " chain one { mode first  a -> b  a -> c }"));
  }

  @Test
  void shouldProposeAPriorityAtEachRule() {
    // when
    List<Diagnostic> found =
        check("rule allow { reply { d: 1 } }\nrule deny { when x > 1  reply { d: 2 }  stop }");

    // then
    assertEquals(
        List.of(
            "1 add the clause `priority -1`, so that 'deny' comes before 'allow'",
            "2 add the clause `priority 1`, so that 'deny' comes before 'allow'"),
        found.stream().map(it -> it.span().line() + " " + it.hint().split(";", -1)[0]).toList());
  }

  @Test
  void shouldAlsoProposeAStopIfTheOverruledRuleDoesMore() {
    String hint = check(paying("when x > 1  reply { d: \"deny\" }")).getFirst().hint();

    assertTrue(hint.startsWith("add the clause `priority "), hint);
    assertTrue(hint.contains("add `stop` to 'abroad'"), hint);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          priority 1  when x > 1  reply { d: "deny" }              | R716
          priority 1  when x > 1  reply { d: "deny" }  stop        | -
          priority 1  when x < 0  reply { d: "deny" }              | -
          priority 1  when x > 1  reply { d: "allow", e: "far" }   | -
          priority 1  when x > 1  reply { fee: 0 }                 | -
          priority 1  when x > 1  reply { d: "deny" }  set x = 0   | -
          priority 1  shadow true  reply { d: "deny" }             | -
          priority -1  reply { d: "deny" }                         | -
          """)
  void shouldRefuseAStartByARuleWhoseReplyIsOverruled(String abroad, String codes) {
    assertEquals(codes, codes(paying(abroad)));
    assertEquals("-", codes("// intended: R716\n" + paying(abroad)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          priority 3  when y > 1 and x > 0  stop                 | -
          priority 1  when y > 0  reply { d: "deny" }  stop      | -
          priority 1  when y > 1 or z > 1  stop                  | -
          priority 1  when y > 2  stop                           | R716
          priority 1  when y > 1  except z > 1  stop             | R716
          priority 1  when y > 1  enabled false  stop            | R716
          priority -1  when y > 1  stop                          | R716
          """)
  void shouldAcceptAnOverruledStartThatAThirdRuleStops(String third, String codes) {
    String rules = paying("priority 2  when y > 1  reply { d: \"deny\" }");

    assertEquals(codes, codes(rules + "rule third { " + third + " }"));
  }

  private static String paying(String abroad) {
    return """
    rule abroad { %s }
    rule allow { when x > 0  reply { d: "allow", fee: 1 }  run payout {} }
    workflow payout { task t: core.noop }
    """
        .formatted(abroad);
  }

  @Test
  void shouldAcceptAnIntendedOverlap() {
    String yaml =
        """
        rules:
          - {id: a, actions: [{reply: {d: 1}}]}
          # intended: R706
          - {id: b, let: {n: {expr: x + 1}}, when: {expr: n > 1}, actions: [{reply: {d: 2}}]}
        """;
    assertEquals("-", codes(yaml));
    assertEquals("R706", codes(yaml.replace("R706", "R705")));
    assertEquals("-", codes("rule a { stop }\n// intended: R706\nrule b { emit \"b\" }"));
  }

  @Test
  void shouldCompareAnEditWithManyStoredRules() {
    // given
    int count = Integer.getInteger("distric.rules", 3_000);
    Model all =
        model(
            IntStream.range(0, count)
                .mapToObj(
                    i ->
                        "rule r%1$d { when shop == %2$d and x >= %3$d and x < %4$d  reply { fee: %1$d } }\n"
                            .formatted(i, i % 7, i, i + 7))
                .collect(Collectors.joining()));
    RulesById stored = RulesById.of(all.rules());
    RepeatedChecker checker = new RepeatedChecker(Dialects.NONE);
    assertEquals(List.of(), checker.check(all.withRules(stored), Sources.of("all"), Set.of()));
    Model edit = model("rule edit { when shop == 3 and x == 2999  reply { fee: 0 } }");
    Sources file = (_, id) -> Optional.of("edit").filter(id::equals);

    // when
    List<Diagnostic> found =
        checker.check(all.withRules(stored.with(edit.rules(), List.of())), file, Set.of("edit"));

    // then
    assertEquals(1, found.size());
    assertTrue(found.getFirst().message().contains("'r2999'"), found::toString);
  }

  @Test
  void shouldFindTheSameRulesInAGroupAsInPairs() {
    Random random = new Random(1);
    for (int round = 0; round < 5; round++) {
      // given
      List<String> rules = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        int low = random.nextInt(12);
        rules.add(
            "rule r%1$d { when x >= %2$d and x < %3$d and y %4$s [%5$d, %6$d]  reply { d: %1$d } }\n"
                .formatted(
                    i,
                    low,
                    low + 1 + random.nextInt(2),
                    i < 2 ? "not in" : "in",
                    random.nextInt(5),
                    5 + random.nextInt(5)));
      }

      // when
      List<Integer> lines =
          check(String.join("", rules)).stream().map(it -> it.span().line() - 1).sorted().toList();

      // then
      assertEquals(
          IntStream.range(0, rules.size())
              .filter(
                  i ->
                      rules.stream()
                          .anyMatch(
                              it ->
                                  !it.equals(rules.get(i)) && !check(it + rules.get(i)).isEmpty()))
              .boxed()
              .toList(),
          lines);
    }
  }

  @Test
  void shouldGiveTheSameRepliesUnderOtherNamesIfItAcceptsTheRules() throws MalformedMessage {
    Random random = new Random(2);
    int accepted = 0;
    for (int round = 0; round < 300; round++) {
      // given
      String rules =
          "rule %%s { %s }  rule %%s { %s }".formatted(body(random), body(random))
              + " rule last { priority -1  reply { x: x, y: y, risk: risk } }"
              + " rule first { priority 1  add risk 0 }";
      String one = rules.formatted("a", "b");

      // then
      if (check(one).isEmpty()) {
        accepted++;
        assertEquals(replies(one), replies(rules.formatted("b", "a")), one);
      }
    }
    assertTrue(accepted > 50, accepted + " accepted");
  }

  private static String body(Random random) {
    List<String> tests =
        List.of(
            "x == 1",
            "x != 1",
            "x > 1",
            "x is missing",
            "(x ?? 2) > 1",
            "y == 2",
            "x < y",
            "not (x < y)",
            "risk > 0",
            "y in [0, 1]");
    List<String> actions =
        List.of(
            "reply { d: 1 }",
            "reply { d: 2 }",
            "reply { d: y }",
            "reply { d: 1 }  stop",
            "set x = 2",
            "set y = x",
            "set y = y + 1",
            "remove x",
            "add risk 1");
    return "when %s %s %s  %s %s"
        .formatted(
            tests.get(random.nextInt(tests.size())),
            random.nextInt(4) == 0 ? "or" : "and",
            tests.get(random.nextInt(tests.size())),
            random.nextInt(4) == 0 ? "except " + tests.get(random.nextInt(tests.size())) : "",
            actions.get(random.nextInt(actions.size())));
  }

  private static List<String> replies(String rules) throws MalformedMessage {
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD).compile(model(rules), 1);
    MessageView view = matcher.newView();
    Matches matches = matcher.newMatches();
    List<String> replies = new ArrayList<>();
    for (String x : List.of("", "\"x\":0,", "\"x\":1,", "\"x\":2,", "\"x\":null,")) {
      for (int y = 0; y < 4; y++) {
        byte[] json = ("{" + x + "\"y\":" + y + "}").getBytes(UTF_8);
        view.readJson(json, 0, json.length, 0, null);
        matcher.match(view, matches);
        replies.add(matches.reply() == null ? "" : new String(matches.reply(), UTF_8));
      }
    }
    return replies;
  }
}
