package io.distric.verticle.cli.lsp;

import io.distric.dsl.editor.Definition;
import io.distric.dsl.editor.Symbol;
import io.vertx.core.json.Json;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.eclipse.lsp4j.DidChangeConfigurationParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.ExecuteCommandParams;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.SymbolInformation;
import org.eclipse.lsp4j.WorkspaceSymbol;
import org.eclipse.lsp4j.WorkspaceSymbolParams;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.services.WorkspaceService;

/** Answers requests about all documents. Called on LSP4J's thread. */
final class WorkspaceRequests implements WorkspaceService {

  private static final int SYMBOLS_MAX = 500;

  private final OpenDocuments documents;
  private final Consumer<TestLens.Result> resultViewer;

  WorkspaceRequests(OpenDocuments documents, Consumer<TestLens.Result> resultViewer) {
    this.documents = documents;
    this.resultViewer = resultViewer;
  }

  @Override
  public CompletableFuture<
          Either<List<? extends SymbolInformation>, List<? extends WorkspaceSymbol>>>
      symbol(WorkspaceSymbolParams params) {
    String wanted = params.getQuery().toLowerCase(Locale.ROOT);
    return documents.ask(
        () ->
            Either.forRight(
                documents.projects().stream()
                    .map(project -> documents.workspace(project.files().getFirst()))
                    .flatMap(project -> project.declared(EnumSet.allOf(Symbol.Kind.class)).stream())
                    .filter(d -> d.symbol().name().toLowerCase(Locale.ROOT).contains(wanted))
                    .limit(SYMBOLS_MAX)
                    .map(this::workspaceSymbol)
                    .toList()));
  }

  private WorkspaceSymbol workspaceSymbol(Definition definition) {
    Symbol symbol = definition.symbol();
    Location location = documents.location(definition.uri(), symbol.nameRange());
    return new WorkspaceSymbol(
        symbol.name(), ProtocolTypes.kind(symbol.kind()), Either.forLeft(location));
  }

  /** Runs a test, shows its result to the user and returns it to the editor. */
  @Override
  public CompletableFuture<Object> executeCommand(ExecuteCommandParams params) {
    List<String> given =
        params.getArguments() == null
            ? List.of()
            : params.getArguments().stream().map(WorkspaceRequests::text).toList();
    if (!params.getCommand().equals(TestLens.COMMAND) || given.size() != 2) {
      ResponseError error =
          new ResponseError(
              ResponseErrorCode.InvalidParams,
              TestLens.COMMAND + " needs the URI of a document and the name of a test",
              null);
      return CompletableFuture.failedFuture(new ResponseErrorException(error));
    }
    return documents
        .ask(() -> DocumentTests.of(documents, given.getFirst()))
        .thenApplyAsync(tests -> TestLens.run(tests, given.getLast()))
        .thenApply(
            result -> {
              resultViewer.accept(result);
              return result;
            });
  }

  /** Reads an argument, which can be JSON. */
  private static String text(Object argument) {
    return argument instanceof String text
        ? text
        : String.valueOf(Json.decodeValue(String.valueOf(argument)));
  }

  @Override
  public void didChangeWatchedFiles(DidChangeWatchedFilesParams params) {
    params
        .getChanges()
        .forEach(change -> documents.execute(() -> documents.fileChanged(change.getUri())));
  }

  @Override
  public void didChangeConfiguration(DidChangeConfigurationParams params) {
    // The server has no settings.
  }
}
