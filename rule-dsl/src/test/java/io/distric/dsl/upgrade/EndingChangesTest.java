package io.distric.dsl.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EndingChangesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PAY wait a: %s wait b: 1h task t: x.y | signal("a") | approval("a") | signal of 'a' has arrived
          PAY wait a: signal("a") wait b: signal("b") task t: x.y %s | '' | } on failure { compensate | of 'a', 'b' has
          PAY wait a: signal("a") with { timeout: 1h } %s | task t: x.y | '' | of 'a' has
          PAY wait a: signal("a") %s | wait b: signal("b") | finish f: {} | of 'a' has
          PAY wait a: signal("a") with { timeout: 1h } on timeout { task t: x.y fail f: "late" } %s | task z: x.y | '' | of 'a' has
          PAY %s { task t: x.y wait a: signal("a") } | parallel | if true | of 'a' has
          PAY %s { wait a: signal("a") } | foreach l: i in [1, 2] | if true | of 'a' has
          PAY wait a: signal("a") } } workflow parent { steps { %s task t: x.y | workflow c: w | '' | of 'a' has
          PAY %s | with { optional: true } | '' | optional 'p'
          workflow c: child %s | with { optional: true } | '' | optional 'c'
          foreach l: i in [1] with { optional: true } { task t: x.y %s } | '' | undo {} | optional 'l'
          task t: http.post %s on refusal { continue } | '' | with { refusals: [404] } | 415 of 't'
          """)
  void shouldListAnEndingThatChanges(String steps, String changed, String same, String words) {
    // when
    List<String> listed = changes(steps.formatted(changed));

    // then
    assertEquals(1, listed.size(), listed::toString);
    assertTrue(listed.getFirst().contains(words), listed::toString);
    assertEquals(List.of(), changes(steps.formatted(same)));
  }

  private static List<String> changes(String steps) {
    String text =
        "workflow w { steps { %s } } workflow child { steps { task t: x.y } }"
            .formatted(steps.replace("PAY", "task p: x.y undo { task u: x.y }"));
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return EndingChanges.in(read.model()).stream().map(BehaviourChange::change).toList();
  }
}
