package io.distric.verticle.cli.lsp;

import io.distric.dsl.editor.Folds;
import io.distric.dsl.editor.QuickFixes;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.assist.Completer;
import io.distric.dsl.editor.assist.Hovers;
import io.distric.dsl.read.Lexeme;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.eclipse.lsp4j.CodeAction;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionParams;
import org.eclipse.lsp4j.CodeLens;
import org.eclipse.lsp4j.CodeLensParams;
import org.eclipse.lsp4j.Command;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionList;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.CompletionTriggerKind;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.DocumentFormattingParams;
import org.eclipse.lsp4j.DocumentHighlight;
import org.eclipse.lsp4j.DocumentHighlightParams;
import org.eclipse.lsp4j.DocumentSymbol;
import org.eclipse.lsp4j.DocumentSymbolParams;
import org.eclipse.lsp4j.FoldingRange;
import org.eclipse.lsp4j.FoldingRangeRequestParams;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.LocationLink;
import org.eclipse.lsp4j.MarkupContent;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.PrepareRenameDefaultBehavior;
import org.eclipse.lsp4j.PrepareRenameParams;
import org.eclipse.lsp4j.PrepareRenameResult;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.ReferenceParams;
import org.eclipse.lsp4j.RenameParams;
import org.eclipse.lsp4j.SymbolInformation;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.WorkspaceEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.jsonrpc.messages.Either3;
import org.eclipse.lsp4j.services.TextDocumentService;

/** Answers requests about one document. Called on LSP4J's thread. */
final class DocumentRequests implements TextDocumentService {

  /** Built-in task types. */
  private static final Set<String> TASK_TYPES =
      TaskDescriptions.ALL.stream().map(TaskDescription::type).collect(Collectors.toSet());

  private final OpenDocuments documents;

  DocumentRequests(OpenDocuments documents) {
    this.documents = documents;
  }

  @Override
  public void didOpen(DidOpenTextDocumentParams params) {
    String uri = params.getTextDocument().getUri();
    String text = params.getTextDocument().getText();
    documents.execute(() -> documents.open(uri, text));
  }

  @Override
  public void didChange(DidChangeTextDocumentParams params) {
    String uri = params.getTextDocument().getUri();
    documents.execute(() -> documents.change(uri, params.getContentChanges()));
  }

  @Override
  public void didClose(DidCloseTextDocumentParams params) {
    String uri = params.getTextDocument().getUri();
    documents.execute(() -> documents.close(uri));
  }

  @Override
  public void didSave(DidSaveTextDocumentParams params) {
    String uri = params.getTextDocument().getUri();
    documents.execute(() -> documents.fileChanged(uri));
  }

  @Override
  public CompletableFuture<Either<List<CompletionItem>, CompletionList>> completion(
      CompletionParams params) {
    return documents.ask(
        () -> {
          String uri = params.getTextDocument().getUri();
          TextLines lines = documents.lines(uri);
          int offset = ProtocolTypes.offset(lines, params.getPosition());
          if (isAutomatic(params) && mayEndLine(uri, offset)) {
            return Either.forLeft(List.of());
          }
          Completer.Completion found =
              Completer.complete(documents.workspace(uri), uri, offset, TASK_TYPES);
          return Either.forLeft(
              found.proposals().stream()
                  .map(p -> ProtocolTypes.completion(p, lines, found.replaced()))
                  .toList());
        });
  }

  private static boolean isAutomatic(CompletionParams params) {
    return params.getContext() != null
        && params.getContext().getTriggerKind() == CompletionTriggerKind.TriggerCharacter;
  }

  /** Enter often follows an opening brace or a text, and accepts a proposal in many editors. */
  private boolean mayEndLine(String uri, int offset) {
    return documents.document(uri).stream()
        .flatMap(document -> document.lexemes().stream())
        .filter(it -> it.end() == offset)
        .anyMatch(
            it ->
                it.is("{")
                    || it.kind() == Lexeme.Kind.CLOSE_TEXT
                    || it.kind() == Lexeme.Kind.RAW_TEXT);
  }

  @Override
  public CompletableFuture<Hover> hover(HoverParams params) {
    return documents.ask(
        () -> {
          At at = at(params);
          return Hovers.at(documents.workspace(at.uri), at.uri, at.offset)
              .map(
                  h ->
                      new Hover(
                          new MarkupContent(MarkupKind.MARKDOWN, h.markdown()),
                          ProtocolTypes.range(at.lines, h.place())))
              .orElse(null);
        });
  }

  @Override
  public CompletableFuture<Either<List<? extends Location>, List<? extends LocationLink>>>
      definition(DefinitionParams params) {
    return documents.ask(() -> Either.forLeft(name(params).definitions()));
  }

  @Override
  public CompletableFuture<List<? extends Location>> references(ReferenceParams params) {
    return documents.ask(() -> name(params).references(params.getContext().isIncludeDeclaration()));
  }

  @Override
  public CompletableFuture<List<? extends DocumentHighlight>> documentHighlight(
      DocumentHighlightParams params) {
    return documents.ask(
        () ->
            name(params).highlights().stream()
                .map(it -> new DocumentHighlight(it.getRange()))
                .toList());
  }

  @Override
  public CompletableFuture<Either3<Range, PrepareRenameResult, PrepareRenameDefaultBehavior>>
      prepareRename(PrepareRenameParams params) {
    // Another server can be responsible for the YAML and JSON files of other tools.
    return documents.ask(
        () ->
            Optional.of(name(params))
                .filter(NameRequests::isInProject)
                .map(
                    it ->
                        Either3.<Range, PrepareRenameResult, PrepareRenameDefaultBehavior>forFirst(
                            it.prepareRename()))
                .orElse(null));
  }

  @Override
  public CompletableFuture<WorkspaceEdit> rename(RenameParams params) {
    return documents.ask(
        () ->
            Optional.of(name(params))
                .filter(NameRequests::isInProject)
                .map(it -> it.rename(params.getNewName()))
                .orElse(null));
  }

  private NameRequests name(TextDocumentPositionParams params) {
    At at = at(params);
    return new NameRequests(documents, at.uri, at.offset);
  }

  @Override
  public CompletableFuture<List<Either<SymbolInformation, DocumentSymbol>>> documentSymbol(
      DocumentSymbolParams params) {
    return documents.ask(
        () -> {
          String uri = params.getTextDocument().getUri();
          TextLines lines = documents.lines(uri);
          return documents.symbols(uri).stream()
              .map(
                  symbol ->
                      Either.<SymbolInformation, DocumentSymbol>forRight(
                          ProtocolTypes.symbol(symbol, lines)))
              .toList();
        });
  }

  @Override
  public CompletableFuture<List<? extends CodeLens>> codeLens(CodeLensParams params) {
    return documents.ask(
        () -> {
          String uri = params.getTextDocument().getUri();
          return TestLens.of(uri, documents.symbols(uri), documents.lines(uri));
        });
  }

  @Override
  public CompletableFuture<List<FoldingRange>> foldingRange(FoldingRangeRequestParams params) {
    return documents.ask(
        () ->
            documents.document(params.getTextDocument().getUri()).map(Folds::of).stream()
                .flatMap(List::stream)
                .map(ProtocolTypes::fold)
                .toList());
  }

  /** Formats a document. Does not change documents with errors. */
  @Override
  public CompletableFuture<List<? extends TextEdit>> formatting(DocumentFormattingParams params) {
    return documents.ask(
        () -> {
          String uri = params.getTextDocument().getUri();
          String text = documents.text(uri);
          Range whole = ProtocolTypes.range(documents.lines(uri), new TextRange(0, text.length()));
          return documents
              .formatted(uri)
              .filter(printed -> !printed.equals(text))
              .map(printed -> List.of(new TextEdit(whole, printed)))
              .orElse(List.of());
        });
  }

  @Override
  public CompletableFuture<List<Either<Command, CodeAction>>> codeAction(CodeActionParams params) {
    return documents.ask(
        () -> {
          String uri = params.getTextDocument().getUri();
          TextLines lines = documents.lines(uri);
          int from = ProtocolTypes.offset(lines, params.getRange().getStart());
          int to = ProtocolTypes.offset(lines, params.getRange().getEnd());
          List<Either<Command, CodeAction>> actions = new ArrayList<>();
          for (io.distric.dsl.source.Diagnostic found : documents.diagnostics(uri)) {
            TextRange place = lines.place(found.span());
            if (place.start() <= to && from <= place.end()) {
              List<QuickFixes.FixIt> fixes = documents.fixes(uri, found);
              for (QuickFixes.FixIt fix : fixes) {
                CodeAction action = action(uri, lines, found, fix);
                action.setIsPreferred(fix.equals(fixes.getFirst()));
                actions.add(Either.forRight(action));
              }
            }
          }
          return actions;
        });
  }

  private static CodeAction action(
      String uri, TextLines lines, io.distric.dsl.source.Diagnostic found, QuickFixes.FixIt fix) {
    CodeAction action = new CodeAction(fix.title());
    action.setKind(CodeActionKind.QuickFix);
    action.setDiagnostics(List.of(ProtocolTypes.diagnostic(found, lines)));
    TextEdit edit = new TextEdit(ProtocolTypes.range(lines, fix.edit().place()), fix.edit().text());
    action.setEdit(new WorkspaceEdit(Map.of(uri, List.of(edit))));
    return action;
  }

  private At at(TextDocumentPositionParams params) {
    String uri = params.getTextDocument().getUri();
    TextLines lines = documents.lines(uri);
    return new At(uri, lines, ProtocolTypes.offset(lines, params.getPosition()));
  }

  private record At(String uri, TextLines lines, int offset) {}
}
