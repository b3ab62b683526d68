package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.editor.assist.Completer;
import io.distric.dsl.editor.assist.Proposal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DecisionProposalsTest {
  private static final String URI = "file:///a.distric";
  private static final String TEXT =
      """
      decision fee from "fee.csv" {
        when { country: string }
        then { points: int, note?: string }
        hit first
      }
      decision tier { when { p: int = fee.points } then { n: int } hit all row [1, 2] => 3 }
      model risk from "risk.txt" { points: fee.points }
      decision route from "a.dmn" { inputs { Age: fee.points } }
      schema Car match
        model == "T" { model: string }
      rule r { when decision == "a" and fee.points > 1 stop }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `decision d { `         | engine hit inputs row sheet then use when
          `decision d { engine `  | "camunda7" "camunda8" "drools" "flowable" "standard"
          `decision d { hit `     | all first sum unique
          `table t key k { a: ` | any boolean decimal duration enum int list map string timestamp
          `table t key k { a: int } ` | live rows
          `rule a { when fee.`    | note points
          `test "t" { expect fee.` | note points
          `rule a { when risk.`   | probability value
          `test "t" { expect risk.` | probability value
          `model m from "m.txt" { a: risk.` | probability value
          `decision d { inputs { A: risk.` | probability value
          `rule a { on Car  when msg.` | model
          """)
  void shouldProposeClausesPoliciesAndResults(String begun, String labels) {
    String text = TEXT + begun;

    Completer.Completion found = Completer.complete(workspace(text), URI, text.length(), Set.of());

    assertEquals(
        labels,
        found.proposals().stream().map(Proposal::label).sorted().collect(Collectors.joining(" ")));
  }

  private static Workspace workspace(String text) {
    return new Workspace(Map.of(URI, new Document(text)), Map.of(), List.of());
  }
}
