package io.distric.dsl.read.dmn;

import static io.distric.dsl.read.dmn.DmnTest.RULES;
import static io.distric.dsl.read.dmn.DmnTest.decide;
import static io.distric.dsl.read.dmn.DmnTest.read;
import static io.distric.dsl.read.dmn.EnginesTest.marked;
import static io.distric.dsl.read.dmn.MeaningsTest.decision;
import static io.distric.dsl.read.dmn.MeaningsTest.ignoringEngine;
import static io.distric.dsl.read.dmn.MeaningsTest.resource;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Model;
import io.distric.dsl.expand.WrongResult;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clause {@code engine} of a decision. */
class EngineClauseTest {

  @ParameterizedTest
  @CsvSource({
    "CAMUNDA_7, standard, deny",
    "CAMUNDA_7, camunda7, none",
    "CAMUNDA_7, camunda8, deny",
    "FLOWABLE, drools, deny",
    "STANDARD, flowable, none"
  })
  void shouldFollowTheEngineWithEachMeaning(DmnEngine ofFile, String named, String result)
      throws Exception {
    ReadResult read = read(rules(named), marked(ofFile, resource("default.dmn")));

    assertEquals(List.of(), read.diagnostics());
    for (Model model : List.of(read.model(), ignoringEngine(read.model()))) {
      assertEquals('"' + result + '"', decide(model, "{\"country\":\"XX\"}"));
      assertEquals(List.of(), WrongResult.changesIn(model));
      assertEquals(Optional.empty(), DmnFile.difference(decision(model)));
    }
  }

  @Test
  void shouldEndTheDoubtThatSuggestsIt() throws Exception {
    String dmn = marked(DmnEngine.CAMUNDA_7, resource("hidden-decision.dmn"));
    String hint = WrongResult.in(read(RULES, dmn).model()).getFirst().hint();

    Model model = read(rules("standard"), dmn).model();

    assertTrue(hint.contains("engine \"standard\""), hint);
    assertEquals(List.of(), WrongResult.in(model));
    assertEquals("20", decide(model, "{\"n\":1,\"Points\":1}"));
  }

  @ParameterizedTest
  @CsvSource({"boolean-cell, flowable, R131", "hidden-decision, camunda7, R135"})
  void shouldNeverFallBackToTheStandard(String file, String named, String code) throws IOException {
    ReadResult read = read(rules(named), resource(file + ".dmn"));

    assertEquals(List.of(code), read.diagnostics().stream().map(Diagnostic::code).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          distric | decision d from "a.dmn" { engine "Camunda 7" }         | did you mean camunda7?
          distric | decision d from "a.dmn" { engine "camunda" }           | write camunda7 or camunda8
          distric | decision d from "a.dmn" { engine drools }              | write engine "drools"
          distric | decision d from "a.dmn" { engine "" }                  | use one of: camunda7, camunda8, drools, flowable, standard
          distric | decision d from "a.csv" { engine "drools" }            | write decision NAME from "NAME.dmn"
          yaml    | decisions: [{name: d, from: a.dmn, engine: standart}]  | did you mean standard?
          yaml    | decisions: [{name: d, from: a.dmn, engine: ''}]        | use one of: camunda7
          yaml    | decisions: [{name: d, from: a.csv, engine: standard}]  | remove it
          """)
  void shouldSuggestACorrection(String form, String source, String hint) throws IOException {
    Map<String, String> beside = Map.of("a.dmn", resource("default.dmn"));

    ReadResult read = new SourceReader().read(new SourceText("a." + form, source, beside));

    assertTrue(
        read.diagnostics().stream().anyMatch(it -> it.hint().startsWith(hint)),
        read.diagnostics()::toString);
  }

  @Test
  void shouldKeepItsCommentAndStayAName() throws IOException {
    String rules =
        """
        decision engine from "a.dmn" {
          // As before the move to Camunda.
          engine "standard"
          inputs { country: msg.engine }
        }
        """;

    ReadResult read = read(rules, resource("default.dmn"));

    assertEquals(List.of(), read.diagnostics());
    String printed = LanguagePrinter.print(read.model());
    assertTrue(printed.startsWith(rules.substring(0, rules.lastIndexOf('}'))), printed);
    String stored = Json.text(ModelPrinter.declaration(decision(read.model())));
    SourceText json = new SourceText("b.json", "{\"decisions\": [" + stored + "]}");
    assertEquals(printed, LanguagePrinter.print(new SourceReader().read(json).model()));
    DmnSource source = decision(read.model()).dmn().orElseThrow();
    assertEquals(1, source.inputs().size());
    assertEquals(Optional.of("standard"), source.engine());
  }

  private static String rules(String engine) {
    return RULES.replace("use \"D\"", "use \"D\" engine \"" + engine + "\"");
  }
}
