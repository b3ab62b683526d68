package io.distric.dsl.match;

import static io.distric.dsl.match.Judged.COMPILER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.DecisionEvaluator;
import io.distric.dsl.compile.RuleChange;
import io.distric.dsl.value.Json;
import io.distric.dsl.window.WindowHasher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a rule, window or decision refuses a message that it cannot judge, and no other. */
final class WrongTypesTest {

  private static final String NAMES =
      """
      const MAX = 1000
      list CODES = [17, 18]
      macro large(x) = x > MAX
      table limits key tier rows [{ tier: "gold", max: 1000, zip: "10000", wait: 1h }]
      """;

  private static final String FEE =
      """
      decision fee {
        when { n: int }
        then { points: int }
        hit first
        row < 100 => 1
        row any => 2
      }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a > 1000                                | {'a':'9000'}              | refused /a
          a > 1000                                | {'a':'9.000,00 EUR'}      | refused /a
          a > 1000                                | {'a':[9000]}              | refused /a
          a > 1000                                | {'a':true}                | refused /a
          a > 1000                                | {'a':null}                |
          a > 1000                                | {'a':9000}                | r
          not a <= MAX                            | {'a':'9000'}              | refused /a
          large(u.a)                              | {'u':{'a':'9000'}}        | refused /u/a
          a in 1000..9999                         | {'a':'9000'}              | refused /a
          (a ?? 0) > 1000                         | {'a':'9000'}              | refused /a
          a * 2 > 1000                            | {'a':'9000'}              | refused /a
          a + b > 1000                            | {'a':1,'b':'9000'}        | refused /b
          a + b > 1000                            | {'a':'1','b':'9000'}      | refused /a
          a + b > 1000                            | {'a':1,'b':'9,000'}       | refused /b
          a + b > 1000                            | {'a':1,'b':[9000]}        | refused /b
          p[t] > 1000                             | {'p':{'x':'9'},'t':'x'}   | refused /p/x
          p[t] > 1                                | {'p':{'x':'a','y':2},'t':'y'} | r
          number(a) > 1000                        | {'a':'9,000'}             | refused /a
          round(number(a) * 2) in 1..9            | {'a':'9 EUR'}             | refused /a
          number(a) > 1000                        | {'a':''}                  |
          (number(a) ?? 0) > 1000                 | {'a':'9,000'}             |
          number(a) is missing or number(a) > 5   | {'a':'9,000'}             | r
          round(a) > 1000                         | {'a':'9000'}              | refused /a
          max(a, b) > 1000                        | {'a':1,'b':'9000'}        | refused /b
          a > limits[t].max                       | {'a':'9000','t':'gold'}   | refused /a
          a > limits[t].max                       | {'a':'9000s','t':'gold'}  | refused /a
          a > limits.gold.max                     | {'a':'90:00'}             | refused /a
          a > CODES[0]                            | {'a':'9000s'}             | refused /a
          a > limits[t].wait                      | {'a':'9000s','t':'gold'}  | r
          a > limits[t].zip                       | {'a':'20000','t':'gold'}  | r
          a > "10000"                             | {'a':'20000'}             | r
          a + b == "12"                           | {'a':'1','b':'2'}         | r
          a < now()                               | {'a':'1960-01-01'}        | r
          number(a) > 1000                        | {'a':'9000'}              | r
          """)
  void shouldRefuseAWrongTypeInAnOrderComparison(String when, String json, String result)
      throws MalformedMessage {
    assertResult(when, json, result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a > b                                   | {'a':'10000','b':'900'}   | refused /a
          a > b                                   | {'a':'1.0','b':'1'}       | refused /a
          a > b                                   | {'a':'9h','b':'12h'}      | refused /a
          a > b                                   | {'a':'60m','b':'1h'}      | refused /a
          a in b..c                               | {'a':'2h','b':'1h','c':'10h'} | refused /a
          a > b                                   | {'a':'9h','b':'8h'}       | r
          a >= b                                  | {'a':'10.50','b':'10.5'}  | r
          a < b                                   | {'a':'1.0','b':'1'}       |
          a <= b                                  | {'a':'1.0','b':'1'}       | refused /a
          a >= b                                  | {'a':'60m','b':'1h'}      | r
          a >= b                                  | {'a':'1h','b':'60m'}      | refused /a
          a in b..c                               | {'a':'60m','b':'1h','c':'9h'} | r
          (a ?? "1h") > b                         | {'a':'9h','b':'12h'}      | refused /a
          (a ?? "1h") > b                         | {'a':'9h','b':'8h'}       | r
          any(x, e => e.a > e.b)                  | {'x':[{'a':'9h','b':'12h'}]} | refused /x/0/a
          a > b and t == "x"                      | {'a':'9h','b':'12h'}      |
          a > b and now() - a < now()             | {'a':'9h','b':'8h'}       | r
          duration(a) < duration(b)               | {'a':'9h','b':'12h'}      | r
          a > b                                   | {'a':'b','b':'a'}         | r
          """)
  void shouldRefuseTwoTextsWhoseValuesHaveAnotherOrder(String when, String json, String result)
      throws MalformedMessage {
    assertResult(when, json, result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a == 17                                 | {'a':'17.0'}              | refused /a
          a != 17                                 | {'a':'17'}                | refused /a
          a in CODES                              | {'a':'18'}                | refused /a
          a contains 17                           | {'a':['17']}              | refused /a/0
          a != 17                                 | {'a':'19'}                | r
          a in [17, "17"]                         | {'a':'17'}                | r
          a == "all" or a > 5                     | {'a':'all'}               | r
          a > 1000 and t == "pay"                 | {'a':'a lot','t':'note'}  |
          a > 1000 and t == "pay"                 | {'a':'a lot'}             |
          a > 1000 and n == 7                     | {'a':'a lot','n':8}       |
          a > 1000 and n == 7                     | {'a':'a lot','n':7.0}     | refused /a
          a > 1000 and lower(t) == "pay"          | {'a':'9000','t':'PAY'}    | refused /a
          a > 1000 and b > 5                      | {'a':'9000','b':'7'}      | refused /a
          a > 1000  except t == "test"            | {'a':'9000','t':'test'}   |
          t == "pay"  except a > 1000             | {'a':'9000','t':'pay'}    | refused /a
          t == "n" ? a > 5 : true                 | {'a':'x','t':'s'}         | r
          x[*].p > 5                              | {'x':[{'p':1},{'p':'9'}]} | refused /x/1/p
          sum(x[*].p) > 5                         | {'x':[{'p':1},{'p':'9'}]} | refused /x/1/p
          sum(x, e => e.p) > 5                    | {'x':[{'p':1},{'p':'9'}]} | refused /x/1/p
          any(x, e => e.p > 5)                    | {'x':[{'p':'9'}]}         | refused /x/0/p
          any(x, e => e.k == "size" and e.p > 5)  | {'x':[{'k':'c','p':'9'}]} |
          """)
  void shouldRefuseOnlyIfTheConditionDependsOnTheNumber(String when, String json, String result)
      throws MalformedMessage {
    assertResult(when, json, result);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          let n = number(a)  when n > 1000                       | refused /a
          let a = number(a)  when a > 1000                       | refused /a
          let n = number(a) * 2  let m = round(n)  when m in 1..9 | refused /a
          let n = number(a)  reply { large: n > 1000 }           | refused /a
          let n = number(a)  when n > 1000 and t == "pay"        | ''
          let n = number(a) ?? 0  when n > 1000                  | ''
          let n = number(a)  when (n ?? 0) > 1000                | ''
          let n = number(a)  when n is missing or n > 1000       | r
          let n = number(a)  reply { n: n }                      | r
          """)
  void shouldFollowAConversionThroughLets(String clauses, String result) throws MalformedMessage {
    // given
    String rules = "rule r { " + clauses + "  emit \"x\" }";

    // then
    assertEquals(result, Judged.of(rules, "{'a':'9,000'}").result());
    assertEquals("", Judged.of(rules, "{'a':'9000'}").reason());
    assertEquals("", Judged.of(COMPILER.beforeUpgrade(), rules, "{'a':'9,000'}", null).reason());
  }

  private static void assertResult(String when, String json, String result)
      throws MalformedMessage {
    // given
    String rules = NAMES + "rule r { when " + when + "  emit \"x\" }";

    // then
    assertEquals(result == null ? "" : result, Judged.of(rules, json).result());
    assertEquals("", Judged.of(COMPILER.beforeUpgrade(), rules, json, null).reason());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          set a = number(a)                            | first limit
          stop                                         | first
          set b = a  set a = 1                         | refused /b
          add risk a                                   | refused /a
          let x = a  when x < 5  stop                  | refused /a
          reply { deny: a / 2 > 5 }  stop              | refused /a
          shadow true  when a < 5 and b > 1  emit "y"  | refused /a
          """)
  void shouldJudgeTheMessageAsEarlierRulesLeaveIt(String first, String result)
      throws MalformedMessage {
    // given
    String rules =
        "rule first { priority 1  %s }\nrule limit { when (b ?? a) > 1000  emit \"x\" }"
            .formatted(first);

    // then
    assertEquals(result, Judged.of(rules, "{'a':'9000'}").result());
  }

  @Test
  void shouldNameTheRuleAlsoAfterAnEdit() throws MalformedMessage {
    // given
    Model before = Judged.model("rule other { when b == \"x\"  emit \"x\" }");
    Model after =
        Judged.model(
            "rule other { when b == \"x\"  emit \"x\" }  rule r { when a > 5  emit \"x\" }");

    // when
    Matcher matcher =
        COMPILER.compile(after, 2, RuleChange.between(before, after), COMPILER.compile(before, 1));

    // then
    assertEquals(
        "/a must be a number, because rule 'r' uses it as one",
        Judged.of(after, matcher, "{'a':'9'}", null).reason());
  }

  @Test
  void shouldRefuseADeclaredTextThatALimitCannotConvert() throws MalformedMessage {
    // given
    String rules = "message M { a: string }  rule r { on M  when number(a) > 5  emit \"x\" }";

    // then
    assertEquals("refused /a", Judged.of(COMPILER, rules, "{'a':'9,5'}", "M").result());
    assertEquals("r", Judged.of(COMPILER, rules, "{'a':'9.5'}", "M").result());
  }

  @Test
  void shouldLetNoShadowRuleRefuseAMessage() throws MalformedMessage {
    assertEquals(
        "", Judged.of("rule r { shadow true  when a > 5  emit \"x\" }", "{'a':'9'}").result());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          sum s: a                | {'card':'c','a':'9'} | true
          sum s: a * 2            | {'card':'c','a':'9'} | true
          where a > 5             | {'card':'c','a':'9'} | true
          sum s: a                | {'a':'9'}            | false
          where t == 1  sum s: a  | {'card':'c','a':'9'} | false
          distinct s: a           | {'card':'c','a':'9'} | false
          """)
  void shouldRefuseBeforeAWindowCounts(String clauses, String message, boolean refused)
      throws MalformedMessage {
    // given
    String rules = "window w { key card  over 1h  " + clauses + " }";
    Matcher matcher = COMPILER.compile(Judged.model(rules), 1);
    MessageView view = matcher.newView();
    byte[] json = message.replace('\'', '"').getBytes(UTF_8);
    view.readJson(json, 0, json.length, 0, null);

    // when
    WindowRequest request = matcher.windows().request(view, new WindowHasher(new byte[16]));

    // then
    assertEquals(refused, view.isRefused());
    assertTrue(!refused || request.accesses().isEmpty());
    assertEquals(refused ? "refused /a" : "", Judged.of(rules, message).result());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          key c            | when w.count > 9                   | {'c':['1']}       | refused /c
          key c            | when w.count == 9                  | {'c':{'n':1}}     | refused /c
          key c            | when (w.count ?? 0) > 9            | {'c':[]}          | refused /c
          key c            | let n = w.count  when n > 9        | {'c':[1]}         | refused /c
          key c            | reply { n: w.count }               | {'c':[1]}         | refused /c
          key t, u.c       | when w.count > 9                   | {'t':1,'u':{'c':[1]}} | refused /u/c
          key lower(c)     | when w.count > 9                   | {'c':['A']}       | refused /c
          key t ?? c       | when w.count > 9                   | {'c':[1]}         | refused /c
          key t            | when w[c].count > 9                | {'c':[1]}         | refused /c
          key c  where t   | when w.count > 9                   | {'c':[1]}         | refused /c
          key t ?? c       | when w.count > 9                   | {'c':[1],'t':1}   | ``
          key t ? c : d    | when w.count > 9                   | {'t':true,'d':[1]} | ``
          key t ? c : d    | when w.count > 9                   | {'t':false,'c':[2],'d':[1]} | refused /d
          key lower(t ? c : d) | when w.count > 9               | {'t':true,'c':[1]} | refused /c
          key c            | when t == 1  reply { n: w.count }  | {'c':[1],'t':1}   | refused /c
          key c[0]         | when w.count > 9                   | {'c':[]}          | ``
          key join(c, ",") | when w.count > 9                   | {'c':['1']}       | ``
          key c            | when w.count > 9                   | {}                | ``
          key c            | when w.count > 9                   | {'c':null}        | ``
          key c            | when t == "pay" and w.count > 9    | {'c':[1],'t':'x'} | ``
          key c            | when t == "x" or w.count > 9       | {'c':[1],'t':'x'} | r
          key c            | shadow true  when w.count > 9      | {'c':[1]}         | ``
          on M  key k      | when w.count > 9                   | {'k':[1]}         | ``
          """)
  void shouldRefuseAListOrObjectAsTheKeyOfAWindowThatARuleNeeds(
      String window, String rule, String json, String result) throws MalformedMessage {
    // given
    String rules =
        "message M { k: any }  window w { %s  over 1h }  rule r { %s  emit \"x\" }"
            .formatted(window, rule);

    // then
    assertEquals(result, Judged.of(rules, json).result());
    assertEquals("", Judged.of(COMPILER.beforeUpgrade(), rules, json, null).reason());
  }

  @Test
  void shouldRefuseAValueThatDoesNotFitItsColumn() throws MalformedMessage {
    // given
    String rules = FEE + "rule r { when t == \"pay\"  reply { points: fee.points } }";

    // then
    assertEquals(
        "/n must be a whole number, for column 'n' of decision 'fee'",
        Judged.of(rules, "{'t':'pay','n':99.5}").reason());
    assertEquals("r", Judged.of(rules, "{'t':'pay','n':null}").result());
    assertEquals("", Judged.of(rules, "{'t':'note','n':99.5}").result());
  }

  @Test
  void shouldFailADecisionStepOnlyIfItsPlanAsksForIt() {
    // given
    DecisionEvaluator evaluator = new DecisionEvaluator(Judged.model(FEE), 1);
    String task = "{\"decision\":\"fee\",\"inputs\":{\"n\":99.5}";

    // then
    assertInstanceOf(
        DecisionEvaluator.Decided.class,
        evaluator.evaluate(Json.trusted((task + "}").getBytes(UTF_8)), 0));
    assertInstanceOf(
        DecisionEvaluator.Refused.class,
        evaluator.evaluate(Json.trusted((task + ",\"checked\":true}").getBytes(UTF_8)), 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          start_at: v                  | {}         | refused /v
          start_at: v                  | {'v':null} | refused /v
          delay: v                     | {}         | refused /v
          delay: v ?? 0s               | {}         | r
          key: "k", cooldown: v        | {}         | refused /v
          start_at: v ?? now()         | {}         | r
          key: v, on_running: "skip"   | {}         | refused /v
          key: v, cooldown: 1h         | {'v':[1]}  | refused /v
          key: v, on_running: "skip"   | {'v':7}    | r
          key: v                       | {}         | r
          key: "k", batch: { quiet: v }             | {}         | refused /v
          key: "k", batch: { quiet: v, within: u }  | {}         | refused
          key: "k", batch: { quiet: v, within: u }  | {'u':'1h'} | r
          key: "k", batch: { quiet: v, within: 1h } | {}         | r
          """)
  void shouldRefuseAStartWhoseTimeOrKeyHasNoValue(String options, String json, String result)
      throws MalformedMessage {
    assertEquals(result, Judged.of("rule r { run w with { " + options + " } }", json).result());
  }
}
