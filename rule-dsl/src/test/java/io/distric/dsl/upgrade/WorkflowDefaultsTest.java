package io.distric.dsl.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkflowDefaultsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          input { n: int } task a: core.noop %s | '' | defaults { strict_input: false } | defaults { strict_input: false }
          task a: core.echo { n: input.n } %s | '' | defaults { strict_values: true } | defaults { strict_values: false }
          task a: x.y with { strict_effects: true %s } | '' | , retry: 0 | defaults { auto_retry: false }
          task a: x.y with { retry: 0 %s } | '' | , strict_effects: false | defaults { strict_effects: false }
          steps { task a: x.y } output { n: a.result.n %s } | '' | ?? null | to allow null, write n: (a.result.n) ?? null
          steps { task a: x.y } output { n: (a.result.n + a.result.m) %s } | '' | ?? null | to allow null, write n: (a.result.n + a.result.m) ?? null
          defaults { locality: require(host: "a") } steps { workflow c: child %s } | '' | with { detached: true } | move locality from defaults to the tasks, or give 'child' its own
          key input.id with { %s } defaults { strict_values: false } wait a: signal("ok") with { roles: ["x"] } | on_running: "wait" | once: 1d | give the key once, compare an id in where, or send the answer to the instance
          """)
  void shouldListAChangeUntilTheAuthorDecides(
      String clauses, String open, String decided, String remedy) {
    assertEquals(List.of(remedy), remedies(clauses.formatted(open)));
    assertEquals(List.of(), remedies(clauses.formatted(decided)));
  }

  private static List<String> remedies(String clauses) {
    String text = "workflow w { " + clauses + " }\nworkflow child { steps { task t: x.y } }";
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return WorkflowDefaults.in(read.model()).stream().map(BehaviourChange::remedy).toList();
  }
}
