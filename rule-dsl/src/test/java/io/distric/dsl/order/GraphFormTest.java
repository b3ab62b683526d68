package io.distric.dsl.order;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Step;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas store the ids of unnamed steps. So these must stay, also if the formatter changes. */
final class GraphFormTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (a + 1) * 2 - b / 3 % 4 >= -1.5",
        "if not a or b != null and c <= 1",
        "if a.b[0] ?? \"x\" in [\"x\", \"y ${c}\"]",
        "if a is present ? clock() < now() + 1h : false",
        "if any(a, x => x == { b: true })"
      })
  void shouldNameAnIfByItsText(String head) {
    assertEquals(List.of(head), ids(head + " { task t: x.y }"));
  }

  @Test
  void shouldShortenAndNumberIds() {
    // given
    String name = "a".repeat(80);
    String steps =
        """
        if %1$sb { commit } else if %1$sc { commit }
        wait w: signal("go") with { timeout: 1h } on timeout { continue }
        """
            .formatted(name);

    // when
    List<String> ids = ids(steps);

    // then
    assertEquals(
        List.of(
            "if " + name + "…",
            "commit (1)",
            "if " + name + "… (2)",
            "commit (2)",
            "on timeout of w"),
        ids);
  }

  private static List<String> ids(String steps) {
    String text = "workflow f { steps { " + steps + " } }";
    ReadResult read = new SourceReader().read(new SourceText("a.distric", text));
    assertEquals(List.of(), read.diagnostics());
    return GraphForm.of(read.model().workflows().getFirst()).allSteps().stream()
        .filter(Unnamed::is)
        .map(Step::id)
        .toList();
  }
}
