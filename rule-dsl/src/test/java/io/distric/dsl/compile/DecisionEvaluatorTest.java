package io.distric.dsl.compile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DecisionEvaluatorTest {
  private static final String CATALOG =
      """
      schema Other { z: string }
      const BASE = 2
      const FACTOR = BASE * 5
      list HOME = ["DE"]
      table fx key c rows [{ c: "DE", rate: 3 }]
      table blocked key c live
      window w { key c  over 1h }
      macro home(x) = x in HOME
      decision e { when { h: boolean = home(c) } then { q: int } hit first row true => (FACTOR) }
      decision d { when { n: int } then { p: int } hit first row > 0 => (n * e.q * fx[c].rate) }
      decision counts { when { n: int } then { p: int } hit first row any => (w.count) }
      decision looks { when { n: int = blocked[c].n } then { p: int } hit first row any => 1 }
      decision asks { when { a: boolean = from_workflow() } then { p: int } hit all row any => 1 }
      """;

  private static final String DMN =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" name="m" namespace="m">
        <decision id="a" name="Route"><decisionTable hitPolicy="UNIQUE">
          <input><inputExpression typeRef="number"><text>n</text></inputExpression></input>
          <output/>
          <rule><inputEntry><text>[1..5]</text></inputEntry>
            <outputEntry><text>"low"</text></outputEntry></rule>
          <rule><inputEntry><text>[5..9]</text></inputEntry>
            <outputEntry><text>"high"</text></outputEntry></rule>
        </decisionTable></decision>
      </definitions>
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          2   | {"value":"low","catalog_version":7}
          0   | {"catalog_version":7}
          5   | decision 'route' has failed:
          "2" | decision 'route' has failed:
          """)
  void shouldFailIfADecisionOfDmnFails(String input, String expected) {
    var source =
        new SourceText("a.distric", "decision route from \"m.dmn\" {}", Map.of("m.dmn", DMN));
    String parameters = "{\"decision\":\"route\",\"inputs\":{\"n\":" + input + "}}";

    String outcome =
        switch (new DecisionEvaluator(new SourceReader().read(source).model(), 7)
            .evaluate(Json.trusted(parameters.getBytes(UTF_8)), 0)) {
          case DecisionEvaluator.Decided decided -> new String(decided.result(), UTF_8);
          case DecisionEvaluator.Refused refused -> refused.reason();
        };

    assertTrue(outcome.startsWith(expected), outcome);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          d      | {"n":2,"c":"DE","message_id":[]} | {"value":{"p":60},"catalog_version":7}
          d      | {"n":0}                          | {"catalog_version":7}
          d      | 5                                | inputs must be a map
          gone   | {}                               | version 7 of the catalog has no decision 'gone'
          counts | {} | decision 'counts' reads the window 'w', so only rules can use it
          looks  | {} | decision 'looks' reads the live table 'blocked', so only rules can use it
          asks   | {} | decision 'asks' asks for the sender of a message, so only rules can use it
          """)
  void shouldDecideWithTheInputsOrSayWhyNot(String name, String inputs, String expected) {
    String parameters = "{\"decision\":\"" + name + "\",\"inputs\":" + inputs + "}";

    var outcome =
        new DecisionEvaluator(DecisionTest.checked(CATALOG), 7)
            .evaluate(Json.trusted(parameters.getBytes(UTF_8)), 0);

    assertEquals(
        expected,
        switch (outcome) {
          case DecisionEvaluator.Decided decided -> new String(decided.result(), UTF_8);
          case DecisionEvaluator.Refused refused -> refused.reason();
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          d      | n: 1, c: null       | p | []
          dd     | n: 1, c: "DE"       | p | there is no decision 'dd'
          d      | n: 1                | p | reads c, which the inputs lack
          d      | n: 1, c: "DE", k: 1 | p | does not read the input 'k'
          counts | n: 1                | p | reads the window 'w'
          d      | n: 1, c: "DE"       | q | 'q'
          """)
  void shouldWarnAboutSlipsInATask(String name, String inputs, String column, String expected) {
    String workflow =
        """
        workflow f {
          task t: decision.evaluate { decision: "%s", inputs: { %s } }
          output { x: t.result.value.%s }
        }\
        """
            .formatted(name, inputs, column);

    List<String> found =
        Checker.check(DecisionTest.read(CATALOG + workflow), Sources.of("a.distric")).stream()
            .map(Diagnostic::message)
            .toList();

    assertTrue(found.toString().contains(expected), found::toString);
  }
}
