package io.distric.dsl.editor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  void shouldRenameAWorkflowInYaml() {
    // given
    Workspace workspace = workspace("workflow review { }", "b.yaml", YAML);

    // when
    Renames.Rename rename = Renames.rename(workspace, A, 10, "inspect");

    // then: other items with the same name do not change
    assertEquals(
        """
        rules:
          - id: review   # is no workflow
            actions:
              - {params: {workflow: review, of: "review"}, workflow: inspect}
              - workflow: "inspect"
              - {emit: review}
        workflows:
          - id: outer
            tasks:
              - {id: review, task: review, params: {workflow: review}}
              - {id: one, workflow: inspect}
              - id: which
                switch: {ref: input.review}
                cases: [{is: review, tasks: [{id: two, workflow: "inspect"}]}]
                else: {tasks: [{id: three, workflow: inspect}]}
            on_failure: {tasks: [{id: four, workflow: inspect}]}
        schedules: [{id: review, cron: "0 2 * * *", workflow: inspect}]
        tests:
          - name: review
            given: [{message: {workflow: review}}]
            expect: [{match: review}, {run: inspect, params: {workflow: review}}, {workflow: inspect, status: completed}]
        """,
        WorkspaceTest.applied(YAML, rename, "b.yaml"));
  }

  @Test
  void shouldRenameARuleInJson() {
    // given
    String json =
        """
        {"chains": [{"id": "r", "edges": [{"from": "r", "to": "s"}, {"from": "s", "to": "r"}]}],
         "tests": [{"name": "r", "expect": [{"match": ["s", "r"]}, {"no_match": "r"}, {"run": "r"}]}]}
        """;
    Workspace workspace = workspace("rule r { }", "b.json", json);

    // when
    Renames.Rename rename = Renames.rename(workspace, A, 5, "a \"b\"");

    // then
    assertEquals(
        """
        {"chains": [{"id": "r", "edges": [{"from": "a \\"b\\"", "to": "s"}, {"from": "s", "to": "a \\"b\\""}]}],
         "tests": [{"name": "r", "expect": [{"match": ["s", "a \\"b\\""]}, {"no_match": "a \\"b\\""}, {"run": "r"}]}]}
        """,
        WorkspaceTest.applied(json, rename, "b.json"));
  }

  @ParameterizedTest
  @CsvSource({
    "inspect, workflow: inspect",
    "in-spect, workflow: in-spect",
    "a b, 'workflow: \"a b\"'",
    "null, 'workflow: \"null\"'",
    "1st, 'workflow: \"1st\"'",
    "größe, 'workflow: \"größe\"'"
  })
  void shouldQuoteNamesThatYamlWouldMisread(String name, String written) {
    // given
    String yaml = "rules: [{id: r, actions: [{workflow: w}]}]";
    Workspace workspace = workspace("workflow w { }", "b.yml", yaml);

    // when
    String after = WorkspaceTest.applied(yaml, Renames.rename(workspace, A, 9, name), "b.yml");

    // then
    assertEquals("rules: [{id: r, actions: [{" + written + "}]}]", after);
  }

  @Test
  void shouldNotRenameDeclarationsOfAnotherFile() {
    // given: two declarations with the same name, of which the first is renamed
    String yaml = "workflows: [{id: w, tasks: []}]\nrules: [{id: r, actions: [{workflow: v}]}]";
    Workspace workspace = workspace("workflow w { }\nrule v { }", "b.yaml", yaml);

    // when
    Renames.Rename rename = Renames.rename(workspace, A, 21, "u");

    // then
    assertEquals(yaml, WorkspaceTest.applied(yaml, rename, "b.yaml"));
    assertEquals(1, rename.changes().size());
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
