package io.distric.dsl.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SignalChangesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          signal w.paid with { key: id }                       | its signal 'w.paid'
          signal w.paid with { key: id, keep: 1h }             | its signal 'w.paid'
          signal w.paid with { key: id, start: { id: id } }    | its signal 'w.paid'
          signal w.paid with { labels: { a: id } }             | its signal 'w.paid'
          cancel w with { key: id }                            | its cancellation of 'w'
          signal w.paid with { key: id, keep: 1h, drop: true } |
          cancel w with { key: id, drop: true }                |
          cancel w with { labels: { a: id } }                  | its cancellation of 'w'
          """)
  void shouldListEachActionThatCanBecomeADeadLetter(String action, String listed) {
    // given
    Model model =
        new SourceReader().read(new SourceText("a.distric", "rule r { " + action + " }")).model();

    // when
    List<BehaviourChange> changes = SignalChanges.in(model);

    // then
    assertEquals(
        Stream.ofNullable(listed)
            .map("r: %s becomes a dead letter if no instance uses it"::formatted)
            .toList(),
        changes.stream().map(it -> it.id() + ": " + it.change()).toList());
    assertEquals(
        action.contains("drop") ? List.of("the option drop") : List.of(),
        NewForms.in(model.rules().getFirst(), model));
  }

  @Test
  void shouldListWhatCanSkipAStartWithAnotherInput() {
    // given
    String text =
        """
        rule a { run order { id: id } }
        rule b { run order { id: id }  run quiet { id: id } }
        workflow order { key input.id with { once: 1h }  steps { task t: a.b } }
        workflow direct { key input.id with { once: 1h }  steps { task t: a.b } }
        workflow quiet { key input.id with { once: 1h, other_input: "skip" }  steps { task t: a.b } }
        workflow plain { steps { task t: a.b } }
        """;
    Model model = new SourceReader().read(new SourceText("a.distric", text)).model();

    // when
    List<BehaviourChange> changes = SignalChanges.in(model);

    // then
    assertEquals(
        List.of("RULE a", "RULE b", "WORKFLOW direct"),
        changes.stream().map(it -> it.kind() + " " + it.id()).toList());
  }
}
