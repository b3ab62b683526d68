package io.distric.dsl.read.dmn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.DeclarationFiles;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DmnTest {
  static final String RULES =
      """
      decision route from "a.dmn" { use "D" }
      rule answer { reply { r: route ?? "none" } }
      """;

  static final String INPUTS =
      """
      <inputData name="n"><variable name="n" typeRef="number"/></inputData>
      <inputData name="s"><variable name="s" typeRef="string"/></inputData>
      <inputData name="b"><variable name="b" typeRef="boolean"/></inputData>
      <inputData name="u"><variable name="u"/></inputData>
      <inputData name="n max"><variable name="n max" typeRef="number"/></inputData>
      <inputData name="day"><variable name="day" typeRef="date"/></inputData>
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n max - n                  | {"n":1,"n max":5} | 4
          -2 ** 2 + 2 ** 3 ** 2      | {}                | 68
          n/3 * (n/3) * (n/3) * (n/3) > 0 | {"n":1}      | true
          n + 1                      | {}                | "none"
          not(n < 5)                 | {"n":null}        | "none"
          not(contains(s, "a"))      | {"s":null}        | "none"
          not(ends with("a", s))     | {"s":null}        | "none"
          not(u < 5)                 | {"u":"a"}         | "none"
          not(b)                     | {"b":null}        | "none"
          (n < 5) = null             | {}                | true
          s < "2026-01-01T00:00:00Z" | {"s":"2026-01-01T01:00:00+09:00"} | false
          s = "2026-01-01T00:00:00Z" | {"s":"2026-01-01T09:00:00+09:00"} | false
          n = null                   | {}                | true
          n = null                   | {"n":null}        | true
          n = null                   | {"n":"1"}         | fails
          n != 1                     | {}                | true
          1 = n                      | {}                | false
          n = n max                  | {}                | true
          n = n max                  | {"n":1}           | false
          u = 1                      | {"u":"1"}         | "none"
          u.a + 1                    | {"u":{"a":1}}     | 2
          u.a = null                 | {"u":[{"a":1}]}   | fails
          b or true                  | {}                | true
          b and true                 | {}                | "none"
          b = null                   | {"b":1}           | fails
          not(b)                     | {"b":false}       | true
          if n > 1 then 1 else 2     | {}                | 2
          upper case(s + "x")        | {"s":"a"}         | "AX"
          starts with(u, "1")        | {"u":12}          | "none"
          """)
  void expressionsFollowFeel(String feel, String message, String result) throws Exception {
    assertEquals(result, decide(file(INPUTS + literal("D", feel, "")), message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n | [1..5)        | {"n":5}           | false
          n | ]1..5]        | {"n":5}           | true
          n | (5..5)        | {"n":5}           | false
          n | (1 + 4)       | {"n":5}           | true
          n | < -1, > 3     | {"n":-2}          | true
          n | not(< 5)      | {}                | false
          n | not(< 5)      | {"n":null}        | false
          u | not(< 5)      | {"u":"a"}         | false
          n | not(> n max)  | {"n":1,"n max":null} | false
          n | not(< 5, 7)   | {}                | false
          n | not(< 5, 7)   | {"n":6}           | true
          s | not("a", "b") | {}                | true
          s | not("a", "b") | {"s":"b"}         | false
          s | null          | {}                | true
          s | not(null)     | {"s":"b"}         | true
          u | not("a")      | {"u":1}           | false
          u | 1             | {"u":"1"}         | false
          n | <= n max      | {"n":1,"n max":1} | true
          n | ? * 2 > 3     | {"n":2}           | true
          n | -             | {}                | true
          """)
  void cellsFollowFeel(String input, String cell, String message, String result) throws Exception {
    String table = table("hitPolicy='FIRST'", input, "", cell, "true", "-", "false");
    assertEquals(result, decide(file(INPUTS + table), message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          hitPolicy='UNIQUE'                      | 1 | 20
          hitPolicy='UNIQUE'                      | 2 | fails
          hitPolicy='ANY'                         | 2 | 20
          hitPolicy='ANY'                         | 3 | fails
          hitPolicy='FIRST'                       | 3 | 20
          hitPolicy='PRIORITY'                    | 3 | 30
          hitPolicy='RULE ORDER'                  | 3 | [20,20,30]
          hitPolicy='OUTPUT ORDER'                | 3 | [30,20,20]
          hitPolicy='COLLECT'                     | 0 | []
          hitPolicy='COLLECT' aggregation='SUM'   | 3 | 70
          hitPolicy='COLLECT' aggregation='SUM'   | 0 | "none"
          hitPolicy='COLLECT' aggregation='MIN'   | 3 | 20
          hitPolicy='COLLECT' aggregation='MAX'   | 3 | 30
          hitPolicy='COLLECT' aggregation='COUNT' | 3 | 3
          """)
  void hitPolicies(String policy, int n, String result) throws Exception {
    String values = "<outputValues>" + text("30, 20") + "</outputValues>";
    String table = table(policy, "n", values, "> 0", "20", "> 1", "20", "> 2", "30");
    assertEquals(result, decide(file(table), "{\"n\":" + n + "}"));
  }

  @Test
  void aFailedTableGivesNoDefaultAndFailsItsReaders() throws Exception {
    String fallback = "<defaultOutputEntry>" + text("9") + "</defaultOutputEntry>";
    String table = table("", "n", fallback, "> 0", "n * 2", "> 5", "2").replace("'D'", "'T'");
    String dmn = file(table + literal("D", "if T = null then 0 else T", "T"));
    assertEquals("9", decide(dmn, "{\"n\":0}"));
    assertEquals("4", decide(dmn, "{\"n\":2}"));
    assertEquals("fails", decide(dmn, "{\"n\":6}"));
    assertTrue(
        read(RULES, dmn).diagnostics().getFirst().message().contains("rules 1 and 2 of 'T'"));
  }

  @ParameterizedTest
  @CsvSource({"FIRST, 18, 10", "UNIQUE, 18, 10", "COLLECT, [18], [10]"})
  void onlyTheGivenOutputsMustBeAllowed(String policy, String ofNine, String ofFifty)
      throws Exception {
    String output =
        "<outputValues>%s</outputValues><defaultOutputEntry>%s</defaultOutputEntry>"
            .formatted(text("[0..20]"), text("-1"));
    String[] cells = {"[0..20]", "n * 2", "50", "10", "60", "99"};
    String dmn = file(table("hitPolicy='" + policy + "'", "n", output, cells));
    assertEquals(ofNine, decide(dmn, "{\"n\":9}"));
    assertEquals(ofFifty, decide(dmn, "{\"n\":50}"));
    for (int n : List.of(11, 60, 70)) {
      assertEquals("fails", decide(dmn, "{\"n\":" + n + "}"));
    }
  }

  @Test
  void macrosDoNotChangeTheMeaningOfAFile() throws Exception {
    String rules = RULES + "macro count(a) = a\nmacro map(a, b) = a\nmacro any(a) = true";
    String all = file(table("hitPolicy='COLLECT'", "n", "", "> 0", "7", "> 1", "8"));
    assertEquals("[7,8]", decide(rules, all, "{\"n\":2}"));
    String any = file(table("hitPolicy='ANY'", "n", "", "> 0", "7", "> 1", "7"));
    assertEquals("7", decide(rules, any, "{\"n\":2}"));
  }

  @Test
  void rulesCanCompareAResult() {
    String rules =
        RULES
            + "schema S { n: int, s: string }\n"
            + "rule high { on S  when route > 1 and route in [2, 3]  emit \"high\" }";
    String table = table("hitPolicy='ANY'", "n", "", "> 0", "n * 2", "not(5)", "2");
    Model model = read(rules, file(INPUTS + table)).model();
    assertEquals(2, model.rules().size());
    assertEquals(List.of(), Checker.check(model, new DeclarationFiles()));
  }

  @Test
  void valuesThatFitTheirSchemaCauseNoWarnings() {
    String types =
        """
        <itemDefinition name="T">
          <itemComponent name="a"><typeRef>number</typeRef></itemComponent>
        </itemDefinition>
        <inputData name="t"><variable name="t" typeRef="T"/></inputData>
        """;
    String rules =
        """
        decision route from "a.dmn" { inputs { t: { a: u } } }
        schema S { u: int }
        rule answer { on S  reply { r: route } }
        """;
    ReadResult read = read(rules, file(INPUTS + types + literal("D", "u * t.a", "")));
    DeclarationFiles files = new DeclarationFiles();
    files.add("a.distric", read.model());
    assertEquals(List.of(), Checker.check(read.model(), files));
  }

  @Test
  void aLargeTableIsCompiled() throws Exception {
    String[] cells = new String[20_000];
    for (int i = 0; i < cells.length; i++) {
      cells[i] = String.valueOf(i);
    }
    assertEquals("19999", decide(file(table("", "n", "", cells)), "{\"n\":19998}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          odd(1)             | R131 | the function 'odd'
          day > "2026-01-01" | R131 | a string in the place of a date
          date("2026-13-01") | R130 | is no date
          n instance of Any  | R131 | at character 3
          n + s              | R131 | a string in the place of a number
          count(u)           | R131 | a value without a type
          m                  | R130 | is not an input
          D                  | R131 | reading itself
          n +                | R130 | incomplete
          """)
  void othersAreRefusedWithTheirPlace(String feel, String code, String words) {
    var refusal = read(RULES, file(INPUTS + literal("D", feel, "D"))).diagnostics().getFirst();
    assertEquals(code, refusal.code());
    assertTrue(refusal.message().startsWith("a.dmn, line 7: "), refusal.message());
    assertTrue(refusal.message().contains(words), refusal.message());
  }

  @Test
  void entitiesUnknownNamesAndHugeDecisionsAreRefused() {
    String plain = file(literal("D", "n", ""));
    assertEquals("R130", code(RULES, "<!DOCTYPE d [<!ENTITY e 'x'>]>" + plain));
    assertEquals("R132", code(RULES.replace("\"D\"", "\"E\""), plain));
    assertEquals("R132", code(RULES.replace("\"D\"", "\"D\" inputs { m: 1 }"), plain));
    assertEquals("R133", code(RULES, file(literal("D", "(".repeat(9_999), ""))));
    StringBuilder doubling = new StringBuilder(literal("d0", "n", ""));
    for (int i = 0; i < 40; i++) {
      doubling.append(literal("d" + (i + 1), "d%1$s * d%1$s".formatted(i), "d" + i));
    }
    assertEquals("R133", code(RULES, file(doubling + literal("D", "d40", "d40"))));
  }

  @Test
  void allFormsKeepTheFile() {
    String rules =
        RULES.replace("\"D\"", "\"D\" engine \"drools\" inputs { \"n max\": inputs.a + engine }");
    Model model =
        read(rules, file(INPUTS + literal("D", "if n max > 1 then \"${a}\" else s", ""))).model();
    String json = Json.text(ModelPrinter.model(model));
    assertEquals(1, model.decisions().getFirst().inputs().size());
    assertEquals(Optional.of("drools"), model.decisions().getFirst().dmn().orElseThrow().engine());
    for (SourceText printed :
        List.of(
            new SourceText("b.distric", LanguagePrinter.print(model)),
            new SourceText("b.json", json),
            new SourceText("b.yaml", json))) {
      ReadResult again = new SourceReader().read(printed);
      assertEquals(List.of(), again.diagnostics());
      assertEquals(model.decisions(), again.model().decisions());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          when route > 1  reply { r: 1 }     | "x" | true
          when high()  reply { r: 1 }        | "x" | true
          reply { r: route }                 | "x" | true
          let m = 5  reply { r: route + m }  | "x" | true
          reply { r: route }                 | 5   | false
          set m = 5  reply { r: route }      | "x" | false
          let route = 1  reply { r: route }  | "x" | false
          when m == 1  reply { r: route }    | "x" | false
          """)
  void shouldExplainWhyADecisionHasFailed(String body, String value, boolean fails)
      throws Exception {
    String rules =
        """
        decision route from "a.dmn" { inputs { n: m } }
        macro high = route > 1
        rule answer { %s }
        """
            .formatted(body);
    Model model = read(rules, file(INPUTS + table("", "n", "", "> 0", "10"))).model();
    Matcher matcher = new MatcherCompiler(DecoderLimits.STANDARD, Dialects.NONE).compile(model, 1);
    byte[] json = ("{\"m\":" + value + "}").getBytes(StandardCharsets.UTF_8);

    String reason =
        new Explainer(model, matcher, Dialects.NONE).one("answer", json, 0, null).reason();

    assertEquals(fails, reason.contains("decision 'route' has failed: input 'n'"), reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          if b then twice(u) else 0          | {"b":false,"u":"a"} | 0
          if b then twice(u) else 0          | {"u":"a"}           | 0
          if b then twice(u) else 0          | {"b":true,"u":2}    | 4
          if b then twice(u) = null else b   | {"b":true,"u":"a"}  | fails
          if b then b else twice(u) = null   | {"b":true,"u":"a"}  | true
          if b then b else twice(u) = null   | {"u":"a"}           | fails
          b and twice(u) = null              | {"b":false,"u":"a"} | false
          b and twice(u) = null              | {"b":true,"u":"a"}  | fails
          b or twice(u) = null               | {"b":true,"u":"a"}  | true
          b or twice(u) = null               | {"u":"a"}           | fails
          if b then n else 0                 | {"b":false,"n":"a"} | fails
          """)
  void knowledgeModelsCheckTypesOnlyIfCalled(String feel, String message, String result)
      throws Exception {
    assertEquals(result, decide(callingTwice(literal("D", feel, "")), message));
  }

  @Test
  void knowledgeModelsCheckTypesOnlyInTheRuleThatMatches() throws Exception {
    String dmn = callingTwice(table("", "b", "", "true", "twice(u) = null", "false", "false"));

    assertEquals("false", decide(dmn, "{\"b\":false,\"u\":\"a\"}"));
    assertEquals("fails", decide(dmn, "{\"b\":true,\"u\":\"a\"}"));
  }

  private static String callingTwice(String decision) {
    String link = "<knowledgeRequirement><requiredKnowledge href='#k'/></knowledgeRequirement>";
    String model =
        """
        <businessKnowledgeModel id="k" name="twice"><encapsulatedLogic>
          <formalParameter name="x" typeRef="number"/>
          <literalExpression><text>x * 2</text></literalExpression>
        </encapsulatedLogic></businessKnowledgeModel>
        """;
    return file(INPUTS + model + decision.replace("name='D'>", "name='D'>" + link));
  }

  private static String code(String rules, String dmn) {
    return read(rules, dmn).diagnostics().getFirst().code();
  }

  static String file(String elements) {
    return "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'>"
        + elements
        + "</definitions>";
  }

  static String text(String feel) {
    return "<text><![CDATA[" + feel + "]]></text>";
  }

  static String literal(String name, String feel, String required) {
    String link =
        "<informationRequirement><requiredDecision href='#%s'/></informationRequirement>"
            .formatted(required);
    return "<decision id='%1$s' name='%1$s'>%2$s<literalExpression>%3$s</literalExpression>"
            .formatted(name, required.isEmpty() ? "" : link, text(feel))
        + "</decision>";
  }

  static String table(String policy, String input, String output, String... cells) {
    StringBuilder xml = new StringBuilder("<decision id='D' name='D'><decisionTable " + policy);
    xml.append("><input><inputExpression>" + text(input) + "</inputExpression></input>");
    xml.append("<output>" + output + "</output>");
    for (int i = 0; i < cells.length; i += 2) {
      xml.append("<rule><inputEntry>" + text(cells[i]) + "</inputEntry>");
      xml.append("<outputEntry>" + text(cells[i + 1]) + "</outputEntry></rule>");
    }
    return xml + "</decisionTable></decision>";
  }

  static ReadResult read(String rules, String dmn) {
    return new SourceReader().read(new SourceText("a.distric", rules, Map.of("a.dmn", dmn)));
  }

  static String decide(String dmn, String message) throws Exception {
    return decide(RULES, dmn, message);
  }

  static String decide(String rules, String dmn, String message) throws Exception {
    ReadResult read = read(rules, dmn);
    read.diagnostics().forEach(it -> assertTrue(it.code().matches("R13[456]"), it.message()));
    return decide(read.model(), message);
  }

  static String decide(Model model, String message) throws Exception {
    return decide(new MatcherCompiler(DecoderLimits.STANDARD), model, message);
  }

  static String decide(MatcherCompiler compiler, Model model, String message) throws Exception {
    assertEquals(List.of(), Checker.check(model, new DeclarationFiles()));
    Matcher matcher = compiler.compile(model, 1);
    MessageView view = matcher.newView();
    byte[] json = message.getBytes(StandardCharsets.UTF_8);
    view.readData(json, 0, json.length, 0, null);
    Matches matches = matcher.newMatches();
    matcher.match(view, matches);
    if (view.isRefused()) {
      assertTrue(view.violations().getFirst().sentence().contains("has failed: "));
      return "fails";
    }
    String reply = new String(Objects.requireNonNull(matches.reply()), StandardCharsets.UTF_8);
    return reply.substring("{\"r\":".length(), reply.length() - 1);
  }
}
