package io.distric.dsl.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EscapedValuesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          http.get { url: "https://h/${input.s}" } | raw(input.s)
          http.get { url: "https://h/" + input.s + "/a" } | raw(input.s)
          http.get { url: "https://h/?${input.s}" } | raw(input.s)
          http.get { url: "https://h/${PART}/a" } | write the text percent-encoded in the URL itself
          smtp.send { html: "<p>${input.s}</p>" } | raw(input.s)
          http.get { url: "https://h/${input.part}" } | raw(input.part)
          http.get { url: "https://h/${input.word}" } |
          http.get { url: "https://h/${input.s}/${input.s}" } | raw(input.s)
          mqtt.send { topic: "a/${input.s}" } | raw(input.s)
          http.get { url: "https://h/${raw(input.s)}" } |
          http.get { url: "https://h/${input.n}" } |
          http.get { url: "https://h/${input.s}/a?b=${input.s}" } |
          http.get { url: "https://h/id-${input.s}" } |
          http.get { url: input.s, headers: { A: "Bearer ${input.s}" } } |
          smtp.send { html: "<p>${escape_xml(input.s)}</p>" } |
          """)
  void shouldListOnlyTheTextsThatChange(String task, String remedy) {
    List<BehaviourChange> changes = EscapedValues.in(model(task));

    assertEquals(
        remedy == null ? List.of() : List.of(remedy),
        changes.stream().map(BehaviourChange::remedy).toList());
  }

  @Test
  void shouldTakeRawAsANewForm() {
    Model model = model("http.get { url: \"https://h/${raw(input.s)}\" }");

    assertEquals(List.of("raw(…)"), NewForms.in(model.workflows().getFirst(), model));
  }

  private static Model model(String task) {
    String source =
        """
        const PART = "a/b"
        workflow w { input { s: string n: int part: enum("a/b") word: enum("a") } task t: %s }
        """
            .formatted(task);
    return new SourceReader().read(new SourceText("a.distric", source)).model();
  }
}
