package io.distric.dsl.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.print.YamlText;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PathTextsTest {

  private static final String WORKFLOW =
      """
      workflows:
        - id: w
          input: {amount: decimal, items: any}
          tasks:
            - {id: order, task: x.y}
            - id: each
              foreach: {as: item, in: {ref: input.items}}
              tasks: [{id: charge, task: order.result, params: {%s}}]
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          amount: input.amount         | R455
          all: [{n: order.result.id}]  | R455
          sku: item.sku                | R455
          from: message.sender         | R455
          body: input                  | R455
          amount: {ref: input.amount}  | ''
          amount: "input.amount"       | ''
          file: input.csv              | ''
          topic: order.paid            | ''
          file: error.log              | ''
          kind: message                | ''
          """)
  void shouldFindAPathWithoutRefInAWorkflow(String params, String code) {
    assertEquals(code, codes("a.yaml", WORKFLOW.formatted(params)));
  }

  @ParameterizedTest
  @CsvSource({
    "amount: amount, R455",
    "id: order.id, R455",
    "reason: amount, ''",
    "com: example.com, ''"
  })
  void shouldFindAPathWithoutRefInARule(String params, String code) {
    String rule =
        "rules: [{id: r, when: order.total > amount, actions: [{workflow: w, params: {%s}}]}]"
            .formatted(params);

    assertEquals(code, codes("a.yaml", rule));
  }

  @Test
  void shouldFindItInJsonThatAPersonHasWritten() {
    String json =
        """
        {"workflows": [{"id": "w", "tasks": [{"id": "a", "task": "x.y", "params": {"n": %s}}]}]}
        """;

    assertEquals("R455", codes("a.json", json.formatted("\"input.n\"")));
    assertEquals("", codes("a.json", json.formatted("{\"expr\": \"'input.n'\"}")));
  }

  @Test
  void shouldAcceptAMeantTextInWhatIsPrinted() {
    Value printed =
        ModelPrinter.model(read("a.yaml", WORKFLOW.formatted("amount: 'input.amount'")).model());

    assertEquals("", codes("a.json", Json.text(printed)));
    assertEquals("", codes("a.yaml", YamlText.of(printed)));
  }

  private static String codes(String file, String text) {
    List<String> codes = read(file, text).diagnostics().stream().map(Diagnostic::code).toList();
    return String.join(" ", codes);
  }

  private static ReadResult read(String file, String text) {
    return new SourceReader().read(new SourceText(file, text));
  }
}
