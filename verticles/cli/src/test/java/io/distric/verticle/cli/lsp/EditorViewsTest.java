package io.distric.verticle.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.lsp.ViewRequests.Declaration;
import io.distric.verticle.cli.lsp.ViewRequests.TestFailure;
import io.distric.verticle.cli.lsp.ViewRequests.TestResult;
import io.distric.verticle.cli.lsp.ViewRequests.TestSelection;
import io.distric.verticle.cli.lsp.ViewRequests.WorkflowGraph;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EditorViewsTest {

  private static final String TESTS =
      """
      test "large" { given { amount: 9 } expect match high }
      test "small" {
        given { amount: 1 }
        expect match high
      }
      """;

  @TempDir Path folder;

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final OpenDocuments documents = new OpenDocuments(thread, _ -> {});
  private final ViewRequests views = new EditorViews(documents);

  @AfterEach
  void end() {
    thread.shutdownNow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void shouldReportFailuresAtTheirLines(String lineEnd) {
    // given
    open("a.distric", "rule high { when amount > 5 emit \"high\" }");
    String uri = open("b.distric", TESTS.replace("\n", lineEnd));

    // when
    List<TestResult> results = run(uri, "small", "gone", "large");

    // then
    assertEquals(
        List.of("large", "small"), views.tests().join().stream().map(Declaration::name).toList());
    assertEquals(
        List.of("failed", "errored", "passed"), results.stream().map(TestResult::status).toList());
    assertEquals(3, results.getFirst().failures().getFirst().range().getStart().getLine());
  }

  @Test
  void shouldShowAFindingAtTheLineToChange() {
    // given
    String workflow = open("a.distric", "workflow w {\n  task pay: bank.pay\n}");
    String uri =
        open(
            "b.distric",
            "test \"paid\" { given workflow w  mock bank.pay => {}  expect task w.pay }");

    // when
    TestResult result =
        views.exploreTests(new ViewRequests.TestSelection(uri, List.of("paid"))).join().getFirst();

    // then
    assertEquals("failed", result.status());
    assertEquals(workflow, result.failures().getFirst().uri());
    assertEquals(1, result.failures().getFirst().range().getStart().getLine());
    assertEquals("passed", run(uri, "paid").getFirst().status());
  }

  @Test
  void shouldPointAtTheErrorThatKeepsATestFromRunning() {
    // given
    String broken = open("a.distric", "\nrule high { when amount > }");

    // when
    TestFailure reason = run(open("b.distric", TESTS), "large").getFirst().failures().getFirst();

    // then
    assertEquals(broken, reason.uri());
    assertEquals(1, reason.range().getStart().getLine());
  }

  @Test
  void shouldDrawTheWorkflowAtTheCursor() {
    // given
    open("constants.distric", "const ITEMS = [1, 2]");
    String uri =
        open(
            "a.distric",
            """
            workflow one { task x: core.noop }
            workflow two {
              task a: core.noop
                undo { task back: core.noop }
              foreach each: item in ITEMS after a {
                task b: core.noop
              }
            }
            """);

    // then
    assertEquals(List.of("x [] in null at 0"), steps(graph(uri, 0)));
    assertEquals(
        List.of(
            "a [] in null at 2",
            "b [] in each at 5",
            "back [] in null at 3",
            "each [a] in null at 4"),
        steps(graph(uri, 3)));
  }

  @Test
  void shouldDrawAWorkflowInYaml() {
    String uri =
        open("a.yaml", "workflows:\n  - id: w\n    tasks:\n      - {id: a, task: core.noop}");

    assertEquals(List.of("a [] in null at 3"), steps(graph(uri, 0)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"task a: }", "task a: core.noop after b }", "task a: core.noop after a }"})
  void shouldNameTheLineThatKeepsAGraphFromBeingDrawn(String step) {
    // when
    WorkflowGraph graph = graph(open("a.distric", "workflow w {\n" + step), 0);

    // then
    assertEquals("w", graph.workflow().name());
    assertTrue(String.valueOf(graph.problem()).startsWith("Correct line 2 "), graph::toString);
  }

  @Test
  void shouldAddAFlowChartToAWorkflowWithSteps() {
    // given
    String text = "workflow w { input { a: int }  steps { if input.a > 1 { task t: core.noop } } }";

    // when
    WorkflowGraph graph = graph(open("a.distric", text), 0);

    // then
    assertEquals(List.of("t"), graph.steps().stream().map(it -> it.id()).toList(), graph::toString);
    assertEquals(
        List.of("if input.a > 1", "yes", "t", "no", "end"),
        graph.chart().stream().map(it -> it.label()).toList());
  }

  @Test
  void shouldDrawEveryWorkflowOfTheExamples() {
    // given
    Path examples = Path.of("../../examples").toAbsolutePath().normalize();
    documents.execute(() -> documents.openFolders(List.of(examples)));

    // when
    List<Declaration> workflows =
        documents.ask(documents::projects).join().stream()
            .flatMap(project -> project.files().stream())
            .flatMap(uri -> views.workflows(new TextDocumentIdentifier(uri)).join().stream())
            .toList();

    // then
    assertTrue(workflows.size() > 10, workflows::toString);
    for (Declaration workflow : workflows) {
      WorkflowGraph graph = graph(workflow.uri(), workflow.range().getStart().getLine());
      assertEquals(workflow, graph.workflow());
      assertFalse(steps(graph).isEmpty(), workflow.name());
    }
  }

  private String open(String name, String text) {
    String uri = folder.resolve(name).toUri().toString();
    documents.execute(() -> documents.open(uri, text));
    return uri;
  }

  private List<TestResult> run(String uri, String... names) {
    return views.runTests(new TestSelection(uri, List.of(names))).join();
  }

  private WorkflowGraph graph(String uri, int line) {
    TextDocumentIdentifier document = new TextDocumentIdentifier(uri);
    return views.graph(new TextDocumentPositionParams(document, new Position(line, 0))).join();
  }

  private static List<String> steps(WorkflowGraph graph) {
    assertNull(graph.problem(), graph.workflow().uri());
    return graph.steps().stream()
        .map(
            it ->
                "%s %s in %s at %d"
                    .formatted(it.id(), it.after(), it.parent(), it.range().getStart().getLine()))
        .sorted()
        .toList();
  }
}
