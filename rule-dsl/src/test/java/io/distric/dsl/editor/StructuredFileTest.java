package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests references from YAML and JSON files to declarations in {@code .distric} files. */
final class StructuredFileTest {

  private static final String A = "file:///a.distric";

  private static final String YAML =
      """
      rules:
        - id: review   # is no workflow
          actions:
            - {params: {workflow: review, of: "review"}, workflow: review}
            - workflow: "review"
            - {emit: review}
      workflows:
        - id: outer
          tasks:
            - {id: review, task: review, params: {workflow: review}}
            - {id: one, workflow: review}
            - id: which
              switch: {ref: input.review}
              cases: [{is: review, tasks: [{id: two, workflow: 'review'}]}]
              else: {tasks: [{id: three, workflow: review}]}
          on_failure: {tasks: [{id: four, workflow: review}]}
      schedules: [{id: review, cron: "0 2 * * *", workflow: review}]
      tests:
        - name: review
          given: [{message: {workflow: review}}]
          expect: [{match: review}, {run: review, params: {workflow: review}}, {workflow: review, status: completed}]
      """;

  @Test
  void shouldFindOnlyTheUsesOfAWorkflow() {
    Workspace workspace = workspace("workflow review { }", "b.yaml", YAML);

    List<Workspace.Occurrence> uses =
        workspace.occurrences(workspace.at(A, 10).orElseThrow(), false);

    TextLines lines = new TextLines(YAML);
    assertEquals(
        List.of(3, 4, 10, 13, 14, 15, 16, 20, 20),
        uses.stream().map(it -> lines.line(it.place().start())).toList());
  }

  @Test
  void shouldFindNamesBeforeASyntaxError() {
    // given
    String yaml = "rules:\n  - {id: r, actions: [{workflow: w}]}\n  - {id: [\n";

    // then
    assertEquals(
        List.of("w"),
        other("b.yaml", yaml).references().stream().map(m -> m.names().getFirst()).toList());
  }

  @Test
  void shouldLimitTheDepthOfNesting() {
    // given
    String deep =
        "rules: [{id: r, actions: [{workflow: w}]}]\nconstants: {c: " + "[".repeat(100_000);

    // then
    assertEquals(1, other("b.yaml", deep).references().size());
    assertEquals(1, other("b.json", json(deep)).references().size());
  }

  private static String json(String yaml) {
    return "{" + yaml.replaceAll("(\\w+)", "\"$1\"").replace("\n", ",");
  }

  private static Workspace workspace(String document, String uri, String other) {
    return new Workspace(
        Map.of(A, new Document(document)), Map.of(uri, other(uri, other)), List.of());
  }

  private static StructuredFile other(String uri, String text) {
    SourceText source = new SourceText(uri, text);
    return StructuredFile.of(source, new SourceReader().read(source).model());
  }
}
