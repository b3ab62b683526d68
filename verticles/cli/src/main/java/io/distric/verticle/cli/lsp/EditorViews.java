package io.distric.verticle.cli.lsp;

import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextLines;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.eclipse.lsp4j.ProgressParams;
import org.eclipse.lsp4j.TextDocumentIdentifier;
import org.eclipse.lsp4j.TextDocumentPositionParams;

/**
 * Answers the requests of the test view and the graph. Called on LSP4J's thread. Tests and graphs
 * use a copy of their project on another thread, so that they do not delay completion.
 */
final class EditorViews implements ViewRequests {

  private final OpenDocuments documents;
  private final Consumer<ProgressParams> editor;

  EditorViews(OpenDocuments documents, Consumer<ProgressParams> editor) {
    this.documents = documents;
    this.editor = editor;
  }

  @Override
  public CompletableFuture<List<Declaration>> tests() {
    return documents.ask(
        () ->
            documents.projects().stream()
                .flatMap(project -> project.files().stream())
                .flatMap(uri -> declarations(uri, Symbol.Kind.TEST).stream())
                .toList());
  }

  @Override
  public CompletableFuture<List<TestResult>> runTests(TestSelection selection) {
    return documents
        .ask(() -> DocumentTests.of(documents, selection.uri()))
        .thenApplyAsync(tests -> tests.run(selection.names()));
  }

  @Override
  public CompletableFuture<List<TestResult>> exploreTests(TestSelection selection) {
    return documents
        .ask(() -> DocumentTests.of(documents, selection.uri()))
        .thenApplyAsync(tests -> tests.explore(selection.names()));
  }

  @Override
  public CompletableFuture<List<Declaration>> workflows(TextDocumentIdentifier document) {
    return documents.ask(
        () -> declarations(documents.known(document.getUri()), Symbol.Kind.WORKFLOW));
  }

  @Override
  public CompletableFuture<WorkflowGraph> graph(TextDocumentPositionParams at) {
    return documents.ask(() -> workflowAt(at)).thenApplyAsync(WorkflowSource::graph);
  }

  @Override
  public CompletableFuture<WorkflowOutcomes> outcomes(OutcomeRequest request) {
    CompletableFuture<WorkflowOutcomes> result = new CompletableFuture<>();
    OutcomeProgress progress = new OutcomeProgress(editor, request.workDoneToken(), result);
    var at = new TextDocumentPositionParams(request.textDocument(), request.position());
    progress.begin();
    var _ =
        documents
            .ask(
                () ->
                    Map.entry(
                        workflowAt(at).symbol().map(Symbol::name).orElse(""),
                        DocumentTests.of(documents, request.textDocument().getUri())))
            .thenApplyAsync(it -> it.getValue().outcomes(it.getKey(), progress::played))
            .whenComplete(
                (table, failure) -> {
                  progress.end();
                  var _ =
                      failure == null
                          ? result.complete(table)
                          : result.completeExceptionally(failure);
                });
    return result;
  }

  private WorkflowSource workflowAt(TextDocumentPositionParams at) {
    String uri = documents.known(at.getTextDocument().getUri());
    TextLines lines = documents.lines(uri);
    int line = at.getPosition().getLine();
    Optional<Symbol> workflow =
        symbols(uri, Symbol.Kind.WORKFLOW).stream()
            .reduce((above, next) -> lines.line(next.whole().start()) <= line ? next : above);
    return new WorkflowSource(documents.catalogOf(uri), uri, lines, workflow);
  }

  private List<Declaration> declarations(String uri, Symbol.Kind kind) {
    TextLines lines = documents.lines(uri);
    return symbols(uri, kind).stream()
        .map(it -> new Declaration(uri, it.name(), ProtocolTypes.range(lines, it.whole())))
        .toList();
  }

  private List<Symbol> symbols(String uri, Symbol.Kind kind) {
    return documents.symbols(uri).stream()
        .filter(symbol -> symbol.kind() == kind && !symbol.name().isEmpty())
        .toList();
  }
}
