package io.distric.dsl.read.dmn;

import static io.distric.dsl.read.dmn.DmnTest.RULES;
import static io.distric.dsl.read.dmn.DmnTest.decide;
import static io.distric.dsl.read.dmn.DmnTest.file;
import static io.distric.dsl.read.dmn.DmnTest.literal;
import static io.distric.dsl.read.dmn.DmnTest.read;
import static io.distric.dsl.read.dmn.DmnTest.table;
import static io.distric.dsl.read.dmn.DmnTest.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.WrongResult;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.source.Diagnostic;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results for a named engine are those that this engine gives. */
class EnginesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CAMUNDA_7 | b             | {"n":1,"b":true}    | true
          CAMUNDA_8 | b             | {"n":1,"b":true}    | true
          DROOLS    | u             | {"n":1,"u":true}    | false
          STANDARD  | u             | {"n":1,"u":true}    | fails
          CAMUNDA_7 | u             | {"n":1,"u":[1,2]}   | true
          CAMUNDA_7 | cellInput > 0 | {"n":1}             | true
          CAMUNDA_7 | not([1..5])   | {}                  | false
          DROOLS    | not([1..5])   | {}                  | true
          FLOWABLE  | == 1          | {"n":1}             | true
          FLOWABLE  | != 1          | {"n":null}          | true
          """)
  void shouldReadCells(DmnEngine engine, String cell, String message, String result)
      throws Exception {
    String table = table("hitPolicy='FIRST'", "n", "", cell, "true", "-", "false");

    assertEquals(result, decide(of(engine, table), message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          CAMUNDA_7 | hitPolicy='COLLECT' aggregation='SUM'   | 3 | 60
          DROOLS    | hitPolicy='COLLECT' aggregation='SUM'   | 3 | "none"
          FLOWABLE  | hitPolicy='COLLECT' aggregation='SUM'   | 3 | 60
          CAMUNDA_7 | hitPolicy='COLLECT' aggregation='COUNT' | 4 | 3
          DROOLS    | hitPolicy='COLLECT' aggregation='COUNT' | 4 | 2
          STANDARD  | hitPolicy='COLLECT' aggregation='COUNT' | 4 | 4
          CAMUNDA_7 | hitPolicy='COLLECT'                     | 2 | [30]
          CAMUNDA_7 | hitPolicy='COLLECT'                     | 0 | []
          CAMUNDA_8 | hitPolicy='COLLECT'                     | 0 | "none"
          DROOLS    | hitPolicy='RULE ORDER'                  | 0 | "none"
          """)
  void shouldCollectOutputs(DmnEngine engine, String policy, int n, String result)
      throws Exception {
    String table = table(policy, "n", "", "> 0", "30", "> 1", "", "> 2", "30", "> 3", "30");

    assertEquals(result, decide(of(engine, table), "{\"n\":" + n + "}"));
  }

  @ParameterizedTest
  @CsvSource({"CAMUNDA_7, 7, \"none\"", "CAMUNDA_8, 7, 1", "DROOLS, fails, 1"})
  void shouldUseListsOfValuesAndDefaults(DmnEngine engine, String unlisted, String withoutRule)
      throws Exception {
    String output =
        "<outputValues>%s</outputValues><defaultOutputEntry>%s</defaultOutputEntry>"
            .formatted(text("1, 2"), text("1"));
    String dmn = of(engine, table("", "n", output, "1", "7"));

    assertEquals(unlisted, decide(dmn, "{\"n\":1}"));
    assertEquals(withoutRule, decide(dmn, "{\"n\":2}"));
  }

  @Test
  void shouldConvertTypesAndReadTheInputVariableOfCamunda7() throws Exception {
    String table =
        table("", "n", "", "v > 1", "true")
            .replace("<input>", "<input camunda:inputVariable='v'>")
            .replace("<inputExpression>", "<inputExpression typeRef='integer'>");
    String dmn = of(DmnEngine.CAMUNDA_7, table);

    assertEquals("true", decide(dmn, "{\"n\":\"2\"}"));
    assertEquals("fails", decide(dmn, "{\"n\":2.5}"));
    assertEquals("true", decide(dmn.replace(text("n"), text("")), "{\"v\":2}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 / 12           | "0.08333333333333333"
          time("16:00:00") | "16:00"
          ["a", 1]         | "[a, 1]"
          """)
  void shouldWriteStringsAsCamunda7Does(String output, String result) throws Exception {
    String table = table("", "n", "", "-", output).replace("<output>", "<output typeRef='string'>");

    assertEquals(result, decide(of(DmnEngine.CAMUNDA_7, table), "{}"));
  }

  @Test
  void shouldReadRequiredDecisionsAsCamundaDoes() throws Exception {
    String points =
        table("", "n", "", "> 0", "10")
            .replace("'D'", "'score'")
            .replace("<output>", "<output name='points'>");
    String elements = points + literal("D", "[score, points]", "score");
    String seven = of(DmnEngine.CAMUNDA_7, elements);
    String message = "{\"n\":1,\"score\":1,\"points\":2}";

    assertEquals("[1,10]", decide(seven, message));
    String withoutRule = message.replace("\"n\":1", "\"n\":0");
    assertEquals("[1,null]", decide(seven, withoutRule));
    String given = RULES.replace("\"D\"", "\"D\" inputs { points: points }");
    assertEquals("[1,2]", decide(given, seven, withoutRule));
    assertEquals("[10,2]", decide(of(DmnEngine.CAMUNDA_8, elements), message));
    assertEquals("R135", read(RULES, seven).diagnostics().getFirst().code());
    String intended = RULES.replace("\"D\"", "\"D\" inputs { score: score }");
    assertEquals(List.of(), read(intended, seven).diagnostics());
  }

  @ParameterizedTest
  @CsvSource({"CAMUNDA_7, score", "CAMUNDA_8, points"})
  void shouldLetNoSenderSupplyTheResultOfADecision(DmnEngine engine, String name) throws Exception {
    String points =
        table("", "n", "", "> 0", "10")
            .replace("'D'", "'score'")
            .replace("<output>", "<output name='points'>");
    String dmn = of(engine, points + literal("D", name, "score"));
    String meant = RULES.replace("\"D\"", "\"D\" inputs { %1$s: %1$s }".formatted(name));

    Model model = read(RULES, dmn).model();

    String reason = WrongResult.in(model).getFirst().reason();
    assertTrue(reason.contains("'" + name + "' is a field of the message"), reason);
    Model standard = read(RULES, file(points + literal("D", name, "score"))).model();
    assertEquals(valueOf(standard), valueOf(model));
    assertEquals("1", decide(meant, dmn, "{\"n\":1,\"" + name + "\":1}"));
  }

  private static Expr valueOf(Model model) {
    return model.decisions().getFirst().dmn().orElseThrow().translation().orElseThrow().value();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CAMUNDA_7 | FIRST   | defaultOutputEntry | 1        | 7 | ignores the default in 'D'
          CAMUNDA_8 | FIRST   | defaultOutputEntry | 1        | 7 |
          CAMUNDA_8 | FIRST   | outputValues       | 1        | 7 | ignores lists of values
          CAMUNDA_8 | FIRST   | outputValues       | 1        | 1 |
          CAMUNDA_7 | COLLECT | description        | 1        |'' | skips empty outputs
          CAMUNDA_8 | COLLECT | description        | 1        | 7 | gives null if no rule matches
          DROOLS    | FIRST   | description        | not(< 5) | 7 | lets null pass
          """)
  void shouldReportResultsThatDifferFromTheStandard(
      DmnEngine engine, String policy, String part, String cell, String result, String change) {
    String output = "<%1$s>%2$s</%1$s>".formatted(part, text("1"));
    String dmn = of(engine, table("hitPolicy='" + policy + "'", "n", output, cell, result));

    ReadResult read = read(RULES, dmn);

    List<String> found = WrongResult.changesIn(read.model());
    assertTrue(
        change == null ? found.isEmpty() : found.toString().contains(change), found::toString);
    assertEquals(found, read.diagnostics().stream().map(Diagnostic::message).toList());
    String intended = RULES.replaceFirst("decision ", "// intended: R136\ndecision ");
    assertEquals(List.of(), read(intended, dmn).diagnostics());
  }

  @Test
  void shouldKeepAndReportAFileThatOnlyItsEngineRefuses() {
    ReadResult read = read(RULES, of(DmnEngine.FLOWABLE, table("", "n", "", "[1..5]", "1")));

    assertEquals(List.of(), read.diagnostics());
    String message = WrongResult.in(read.model()).getFirst().message();
    assertTrue(message.contains("as Flowable does: a.dmn, line 1: decision 'D', rule 1"), message);
  }

  @Test
  void shouldAcceptTheNamespaceOfFlowable() throws Exception {
    String dmn =
        of(DmnEngine.FLOWABLE, table("", "n", "", "1", "2"))
            .replace("https://www.omg.org/spec/DMN/20191111/MODEL/", XmlElement.SHORT_NAMESPACE);

    assertEquals("2", decide(dmn, "{\"n\":1}"));
  }

  static String of(DmnEngine engine, String elements) {
    return marked(engine, file(elements));
  }

  static String marked(DmnEngine engine, String dmn) {
    String camunda = "xmlns:camunda='http://camunda.org/schema/1.0/dmn'";
    String marks =
        switch (engine) {
          case STANDARD -> "";
          case CAMUNDA_7 -> camunda;
          case CAMUNDA_8 ->
              camunda
                  + " xmlns:m='http://camunda.org/schema/modeler/1.0'"
                  + " m:executionPlatform='Camunda Cloud'";
          case DROOLS -> "xmlns:kie='http://www.drools.org/kie/dmn/1.2'";
          case FLOWABLE -> "namespace='http://www.flowable.org/dmn'";
        };
    return dmn.replace("<definitions", "<definitions " + marks);
  }
}
