package io.distric.verticle.cli.lsp;

import io.distric.verticle.node.ProductVersion;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CodeActionKind;
import org.eclipse.lsp4j.CodeActionOptions;
import org.eclipse.lsp4j.CodeLensOptions;
import org.eclipse.lsp4j.CompletionOptions;
import org.eclipse.lsp4j.ExecuteCommandOptions;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.MessageType;
import org.eclipse.lsp4j.ProgressParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.RenameOptions;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.SetTraceParams;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;
import org.eclipse.lsp4j.services.TextDocumentService;
import org.eclipse.lsp4j.services.WorkspaceService;
import org.jspecify.annotations.Nullable;

/** Implements start, capabilities and stop of the language server. Called on LSP4J's thread. */
final class DistricLanguageServer implements LanguageServer {

  private final OpenDocuments open;
  private final DocumentRequests documents;
  private final WorkspaceRequests workspace;
  private volatile @Nullable LanguageClient client;
  private volatile Runnable exit = () -> {};
  private volatile boolean shutDown;

  DistricLanguageServer(ScheduledExecutorService thread) {
    this.open = new OpenDocuments(thread, this::publish);
    this.documents = new DocumentRequests(open);
    this.workspace = new WorkspaceRequests(open, this::show);
  }

  ViewRequests views() {
    return new EditorViews(open, this::report);
  }

  void connect(LanguageClient editor) {
    client = editor;
  }

  /** Updates the task types of users, for checks, completion and hovers. Any thread. */
  void readTasks(Function<Set<Path>, WorkerTasks> nodes) {
    WorkerTasks described = nodes.apply(open.nodeFolders());
    open.execute(() -> open.useTasks(described));
  }

  void onExit(Runnable action) {
    exit = action;
  }

  boolean isShutDown() {
    return shutDown;
  }

  private void publish(PublishDiagnosticsParams diagnostics) {
    LanguageClient editor = client;
    if (editor != null) {
      editor.publishDiagnostics(diagnostics);
    }
  }

  private void report(ProgressParams progress) {
    LanguageClient editor = client;
    if (editor != null) {
      editor.notifyProgress(progress);
    }
  }

  private void show(TestLens.Result result) {
    LanguageClient editor = client;
    if (editor != null) {
      MessageType type = result.passed() ? MessageType.Info : MessageType.Error;
      editor.showMessage(new MessageParams(type, result.text()));
    }
  }

  @Override
  public CompletableFuture<InitializeResult> initialize(InitializeParams params) {
    List<Path> folders = folders(params);
    ServerCapabilities can = new ServerCapabilities();
    can.setTextDocumentSync(TextDocumentSyncKind.Incremental);
    can.setCompletionProvider(new CompletionOptions(false, List.of(".", "\"", " ", "{")));
    can.setHoverProvider(true);
    can.setDefinitionProvider(true);
    can.setReferencesProvider(true);
    can.setDocumentHighlightProvider(true);
    can.setDocumentSymbolProvider(true);
    can.setWorkspaceSymbolProvider(true);
    can.setFoldingRangeProvider(true);
    can.setDocumentFormattingProvider(true);
    can.setRenameProvider(new RenameOptions(true));
    can.setCodeLensProvider(new CodeLensOptions(false));
    can.setExecuteCommandProvider(new ExecuteCommandOptions(List.of(TestLens.COMMAND)));
    can.setCodeActionProvider(new CodeActionOptions(List.of(CodeActionKind.QuickFix)));
    ServerInfo info = new ServerInfo("distric", ProductVersion.text());
    return open.ask(
        () -> {
          open.openFolders(folders);
          return new InitializeResult(can, info);
        });
  }

  private static List<Path> folders(InitializeParams params) {
    return Stream.ofNullable(params.getWorkspaceFolders())
        .flatMap(List::stream)
        .flatMap(folder -> path(folder.getUri()).stream())
        .toList();
  }

  /** Returns the path of a file URI. */
  static Optional<Path> path(String uri) {
    try {
      URI address = URI.create(uri);
      return "file".equals(address.getScheme()) ? Optional.of(Path.of(address)) : Optional.empty();
    } catch (IllegalArgumentException notAFile) {
      return Optional.empty();
    }
  }

  @Override
  public CompletableFuture<Object> shutdown() {
    shutDown = true;
    return CompletableFuture.completedFuture(new Object());
  }

  @Override
  public void exit() {
    exit.run();
  }

  @Override
  public void setTrace(SetTraceParams params) {
    // Editors can trace the messages themselves.
  }

  @Override
  public TextDocumentService getTextDocumentService() {
    return documents;
  }

  @Override
  public WorkspaceService getWorkspaceService() {
    return workspace;
  }
}
