package io.distric.verticle.cli.lsp;

import io.distric.catalog.folder.TableFiles;
import io.distric.dsl.ast.Model;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.StructuredFile;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.task.TaskDescription;
import io.distric.verticle.authoring.CatalogCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.jspecify.annotations.Nullable;

/**
 * Documents of an editor: open documents with their unsaved changes, other files from disk.
 * Confined to its thread; other threads use {@link #ask} and {@link #execute}.
 */
final class OpenDocuments {

  /** Delay between the last change and the check. */
  static final long PAUSE_MILLIS = 150;

  private record Text(String text, boolean open) {}

  private final ScheduledExecutorService thread;
  private final Consumer<PublishDiagnosticsParams> publisher;
  private final SourceReader reader = new SourceReader();
  private final Map<String, Text> texts = new TreeMap<>();

  /** Documents in the rule language, parsed for completion, navigation and similar requests. */
  private final Map<String, Document> documents = new HashMap<>();

  /** Documents of all formats, read for checks and tests. */
  private final Map<String, ReadResult> read = new HashMap<>();

  /** Diagnostics of the last check, by the URIs of their documents. */
  private final Map<String, List<Diagnostic>> found = new HashMap<>();

  private List<Path> folders = List.of();
  private List<TaskDescription> tasks = List.of();
  private @Nullable ScheduledFuture<?> check;
  private @Nullable Workspace workspace;

  OpenDocuments(ScheduledExecutorService thread, Consumer<PublishDiagnosticsParams> publisher) {
    this.thread = thread;
    this.publisher = publisher;
  }

  /** Runs a query on the thread of this object. */
  <T> CompletableFuture<T> ask(Supplier<T> question) {
    return CompletableFuture.supplyAsync(question, thread);
  }

  /** Runs a change on the thread of this object, in the order of the calls. */
  void execute(Runnable change) {
    thread.execute(change);
  }

  void openFolders(List<Path> opened) {
    folders = List.copyOf(opened);
    for (Path folder : folders) {
      FolderFiles.under(folder).forEach((uri, text) -> put(uri, new Text(text, false)));
    }
    checkSoon();
  }

  /** Replaces the descriptions of the task types of users. */
  void useTasks(List<TaskDescription> described) {
    if (!described.equals(tasks)) {
      tasks = List.copyOf(described);
      workspace = null;
      checkSoon();
    }
  }

  void open(String uri, String text) {
    put(uri, new Text(text, true));
    checkSoon();
  }

  void change(String uri, List<TextDocumentContentChangeEvent> changes) {
    String text = text(uri);
    for (TextDocumentContentChangeEvent change : changes) {
      text = changed(text, change);
    }
    open(uri, text);
  }

  /** Replaces the range of the change, or the whole text if it has none. */
  static String changed(String text, TextDocumentContentChangeEvent change) {
    Range range = change.getRange();
    if (range == null) {
      return change.getText();
    }
    TextLines lines = new TextLines(text);
    int start = ProtocolTypes.offset(lines, range.getStart());
    int end = ProtocolTypes.offset(lines, range.getEnd());
    return text.substring(0, start) + change.getText() + text.substring(Math.max(start, end));
  }

  /** Replaces the text of the editor by the file on disk. */
  void close(String uri) {
    Optional<String> onDisk =
        DistricLanguageServer.path(uri).filter(this::isBelowAFolder).flatMap(FolderFiles::read);
    if (onDisk.isPresent()) {
      put(uri, new Text(onDisk.get(), false));
    } else {
      texts.remove(uri);
      forget(uri);
    }
    checkSoon();
  }

  /** Handles a created, changed or deleted file. */
  void fileChanged(String uri) {
    String name = uri.toLowerCase(Locale.ROOT);
    if (name.endsWith(".csv") || name.endsWith(".xlsx") || name.endsWith(".dmn")) {
      // Any table or decision can have its content from this file.
      read.clear();
      workspace = null;
      checkSoon();
      return;
    }
    if (name.endsWith(".json") || name.endsWith(".ubj") || name.endsWith(".txt")) {
      // It can be the file of a model.
      read.clear();
      workspace = null;
      checkSoon();
    }
    Text known = texts.get(uri);
    if (known == null || !known.open()) {
      // Reads the file again.
      close(uri);
    }
  }

  private boolean isBelowAFolder(Path path) {
    return folders.stream().anyMatch(path::startsWith);
  }

  private void put(String uri, Text text) {
    texts.put(uri, text);
    forget(uri);
  }

  private void forget(String uri) {
    documents.remove(uri);
    read.remove(uri);
    workspace = null;
  }

  Workspace workspace() {
    Workspace known = workspace;
    if (known == null) {
      Map<String, Document> language = new HashMap<>();
      Map<String, StructuredFile> others = new HashMap<>();
      texts.forEach(
          (uri, text) -> {
            if (isRuleLanguage(uri)) {
              language.put(uri, documents.computeIfAbsent(uri, _ -> new Document(text.text())));
            } else if (FolderFiles.mayContainRules(text.text())) {
              SourceText source = new SourceText(nameOf(uri), text.text());
              others.put(uri, StructuredFile.of(source, read(uri).model()));
            }
          });
      known = new Workspace(language, others, tasks);
      workspace = known;
    }
    return known;
  }

  Optional<Document> document(String uri) {
    return Optional.ofNullable(workspace().documents().get(uri));
  }

  TextLines lines(String uri) {
    Document document = workspace().documents().get(uri);
    return document == null ? new TextLines(text(uri)) : document.lines();
  }

  Location location(String uri, TextRange place) {
    return new Location(uri, ProtocolTypes.range(lines(uri), place));
  }

  String text(String uri) {
    Text known = texts.get(uri);
    return known == null ? "" : known.text();
  }

  /** Returns the formatted text. Empty for other formats and for texts with errors. */
  Optional<String> formatted(String uri) {
    if (!isRuleLanguage(uri)) {
      return Optional.empty();
    }
    return readAlone(uri, text(uri))
        .map(model -> LanguagePrinter.format(model, text(uri), it -> readAlone(uri, it)));
  }

  /** Reads a text without the files beside it, whose content would be printed into the document. */
  private Optional<Model> readAlone(String uri, String text) {
    ReadResult alone = reader.read(new SourceText(nameOf(uri), text));
    return alone.hasErrors() ? Optional.empty() : Optional.of(alone.model());
  }

  /** Returns all documents in the catalog of a document, by their URIs. */
  Map<String, ReadResult> catalogOf(String uri) {
    return readCatalog(FolderFiles.catalog(uri));
  }

  private Map<String, ReadResult> readCatalog(String catalog) {
    Map<String, ReadResult> results = new TreeMap<>();
    texts.forEach(
        (uri, text) -> {
          if (FolderFiles.catalog(uri).equals(catalog) && hasRules(uri, text)) {
            results.put(uri, read(uri));
          }
        });
    return results;
  }

  private static boolean hasRules(String uri, Text text) {
    return isRuleLanguage(uri) || FolderFiles.mayContainRules(text.text());
  }

  /** Returns the diagnostics of the last check. */
  List<Diagnostic> diagnostics(String uri) {
    return found.getOrDefault(uri, List.of());
  }

  static boolean isRuleLanguage(String uri) {
    return uri.endsWith(".distric") || uri.startsWith("untitled:");
  }

  private ReadResult read(String uri) {
    return read.computeIfAbsent(uri, _ -> reader.read(source(uri)));
  }

  /** Returns a document with the files of its table rows. */
  private SourceText source(String uri) {
    String text = text(uri);
    Path file = DistricLanguageServer.path(uri).orElse(null);
    Path folder = file == null ? null : file.getParent();
    if (file == null || folder == null) {
      return new SourceText(nameOf(uri), text);
    }
    Path root = folders.stream().filter(file::startsWith).findFirst().orElse(folder);
    try {
      return new SourceText(
          nameOf(uri), text, TableFiles.beside(file, text, root, FolderFiles.TABLE_BYTES_MAX));
    } catch (IOException unreadable) {
      return new SourceText(nameOf(uri), text);
    }
  }

  /** Adds an extension to unsaved documents, because the reader needs it to find the format. */
  private static String nameOf(String uri) {
    return uri.startsWith("untitled:") ? uri + ".distric" : uri;
  }

  private void checkSoon() {
    ScheduledFuture<?> waiting = check;
    if (waiting != null) {
      waiting.cancel(false);
    }
    check = thread.schedule(this::check, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Checks every catalog with an open document, and clears the diagnostics of the others. */
  private void check() {
    Set<String> catalogs = new TreeSet<>();
    texts.forEach(
        (uri, text) -> {
          if (text.open() && hasRules(uri, text)) {
            catalogs.add(FolderFiles.catalog(uri));
          }
        });
    Set<String> before = new HashSet<>(found.keySet());
    found.clear();
    for (String catalog : catalogs) {
      Map<String, List<Diagnostic>> diagnostics = CatalogCheck.of(readCatalog(catalog), tasks);
      found.putAll(diagnostics);
      diagnostics.forEach(this::publish);
    }
    before.removeAll(found.keySet());
    before.forEach(uri -> publish(uri, List.of()));
  }

  private void publish(String uri, List<Diagnostic> diagnostics) {
    TextLines lines = new TextLines(text(uri));
    publisher.accept(
        new PublishDiagnosticsParams(
            uri, diagnostics.stream().map(d -> ProtocolTypes.diagnostic(d, lines)).toList()));
  }
}
