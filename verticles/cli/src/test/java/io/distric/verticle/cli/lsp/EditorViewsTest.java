package io.distric.verticle.cli.lsp;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.cli.lsp.ViewRequests.Declaration;
import io.distric.verticle.cli.lsp.ViewRequests.OutcomeRequest;
import io.distric.verticle.cli.lsp.ViewRequests.TestFailure;
import io.distric.verticle.cli.lsp.ViewRequests.TestResult;
import io.distric.verticle.cli.lsp.ViewRequests.TestSelection;
import io.distric.verticle.cli.lsp.ViewRequests.WorkflowGraph;
import io.distric.verticle.cli.lsp.ViewRequests.WorkflowOutcomes;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.ProgressParams;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.WorkDoneProgressEnd;
import org.eclipse.lsp4j.WorkDoneProgressReport;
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

  private static final String SALE =
      """
      workflow idle { steps { task rest: core.noop } }
      workflow sale { steps { task pay: bank.pay } }
      test "paid" { given workflow sale  mock bank.pay => {}  expect workflow sale completed }
      """;

  @TempDir Path folder;

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final OpenDocuments documents = new OpenDocuments(thread, _ -> {});
  private volatile Consumer<ProgressParams> progress = _ -> {};
  private final ViewRequests views = new EditorViews(documents, it -> progress.accept(it));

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
    String workflow =
        open("a.distric", "workflow w { defaults { auto_retry: false }\n  task pay: bank.pay\n}");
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
  void shouldShowTheOutcomesOfTheWorkflowAtTheCursor() {
    // given
    String uri = open("a.distric", SALE);

    // when
    WorkflowOutcomes table = views.outcomes(outcomesAt(uri, 1)).join();

    // then
    List<String> lines = table.text().lines().toList();
    assertEquals(
        List.of(
            "1  sale | completed | in effect: pay",
            "2  sale | failed | because: pay fails | in effect: nothing"),
        table.rows().stream().limit(2).map(it -> lines.get(it.line()).strip()).toList());
    assertTrue(table.rows().get(1).test().contains("expect workflow sale failed"), table::toString);
  }

  @Test
  void shouldSayWhyAWorkflowHasNoOutcomes() {
    // given
    String uri = open("a.distric", SALE);

    // when
    WorkflowOutcomes table = views.outcomes(outcomesAt(uri, 0)).join();

    // then
    assertTrue(String.valueOf(table.problem()).startsWith("'idle' has no rows"), table::toString);
  }

  @Test
  void shouldEndTheSearchForOutcomesWhenItIsCancelled() throws Exception {
    // given
    String tasks =
        IntStream.range(0, 20).mapToObj("task t%d: bank.pay "::formatted).collect(joining());
    String uri = open("a.distric", SALE.replace("task pay: bank.pay", tasks));
    CompletableFuture<CompletableFuture<WorkflowOutcomes>> request = new CompletableFuture<>();
    List<String> reports = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    progress =
        it -> {
          if (it.getValue().getLeft() instanceof WorkDoneProgressReport report) {
            reports.add(report.getMessage());
            request.join().cancel(true);
          } else if (it.getValue().getLeft() instanceof WorkDoneProgressEnd) {
            ended.complete(true);
          }
        };

    // when
    request.complete(views.outcomes(outcomesAt(uri, 1)));

    // then
    assertTrue(ended.get(60, TimeUnit.SECONDS));
    assertEquals(List.of("25 stories played"), reports);
  }

  private static OutcomeRequest outcomesAt(String uri, int line) {
    return new OutcomeRequest(new TextDocumentIdentifier(uri), new Position(line, 0), "token");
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
              defaults { auto_undo: false }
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
            "a [] in null at 3",
            "b [] in each at 6",
            "back [] in null at 4",
            "each [a] in null at 5"),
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
