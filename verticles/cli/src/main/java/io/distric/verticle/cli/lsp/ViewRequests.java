package io.distric.verticle.cli.lsp;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.jsonrpc.services.JsonRequest;
import org.jspecify.annotations.Nullable;

/**
 * Requests beyond the language server protocol, for the test view and the graph of an editor. The
 * extension declares the same types in {@code protocol.ts}. Public for the reflection of LSP4J.
 */
public interface ViewRequests {

  /** Lists the tests of all projects. */
  @JsonRequest("distric/tests")
  CompletableFuture<List<Declaration>> tests();

  /** Returns a result for each name, in the same order. */
  @JsonRequest("distric/runTests")
  CompletableFuture<List<TestResult>> runTests(TestSelection selection);

  /** Like {@link #runTests}. A finding of {@code --explore} fails the test from which it comes. */
  @JsonRequest("distric/exploreTests")
  CompletableFuture<List<TestResult>> exploreTests(TestSelection selection);

  /** Lists the workflows of a document. */
  @JsonRequest("distric/workflows")
  CompletableFuture<List<Declaration>> workflows(TextDocumentIdentifier document);

  /** Returns the workflow at or above a position, or else the first one. */
  @JsonRequest("distric/graph")
  CompletableFuture<WorkflowGraph> graph(TextDocumentPositionParams at);

  /** Returns the outcomes of the workflow that {@link #graph} chooses. It can be cancelled. */
  @JsonRequest("distric/outcomes")
  CompletableFuture<WorkflowOutcomes> outcomes(OutcomeRequest request);

  /**
   * A position in a document.
   *
   * @param workDoneToken the token for {@code $/progress}
   */
  record OutcomeRequest(
      TextDocumentIdentifier textDocument, Position position, @Nullable String workDoneToken) {}

  /**
   * The table of outcomes of one workflow.
   *
   * @param problem the reason why there is no table
   */
  record WorkflowOutcomes(
      String workflow, String text, List<OutcomeRow> rows, @Nullable String problem) {

    static WorkflowOutcomes none(String workflow, String problem) {
      return new WorkflowOutcomes(workflow, "", List.of(), problem);
    }
  }

  /** The line of a row in the text, from 0, and its story as a test. */
  record OutcomeRow(int line, String test) {}

  /** A test or a workflow, with its whole range. */
  record Declaration(String uri, String name, Range range) {}

  /** Tests of one document. */
  record TestSelection(String uri, List<String> names) {}

  /**
   * The result of a test.
   *
   * @param status {@code passed}, {@code failed}, or {@code errored} if the test could not run
   */
  record TestResult(
      String name, String status, long millis, List<TestFailure> failures, List<String> warnings) {}

  /** An expectation that was not met, or the error that kept a test from running. */
  record TestFailure(String uri, Range range, String message) {}

  /**
   * The steps of a workflow at all depths.
   *
   * @param workflow its name is empty if no workflow was found
   * @param chart the flow chart
   * @param problem the error because of which there are no steps
   */
  record WorkflowGraph(
      Declaration workflow,
      List<GraphNode> steps,
      List<ChartEntry> chart,
      @Nullable String problem) {

    static WorkflowGraph empty(Declaration workflow, @Nullable String problem) {
      return new WorkflowGraph(workflow, List.of(), List.of(), problem);
    }
  }

  /** A {@link io.distric.dsl.chart.ChartNode} in the form that the HTTP API gives it. */
  record ChartEntry(
      String kind,
      String label,
      List<Integer> after,
      @Nullable String parent,
      @Nullable Integer within,
      @Nullable String detail,
      boolean optional) {}

  /**
   * A {@link io.distric.workflow.GraphStep} with its place in the source.
   *
   * @param parent the step that contains this one
   */
  record GraphNode(
      String id,
      String type,
      String part,
      List<String> after,
      List<String> conditions,
      @Nullable String undo,
      @Nullable String parent,
      Range range) {}
}
