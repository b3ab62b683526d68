package io.distric.verticle.cli.lsp;

import io.distric.catalog.folder.TableFiles;
import io.distric.dsl.ast.Model;
import io.distric.dsl.editor.Document;
import io.distric.dsl.editor.QuickFixes;
import io.distric.dsl.editor.StructuredFile;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.TextLines;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Workspace;
import io.distric.dsl.editor.names.ProjectNames;
import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.authoring.CatalogCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  /** Files from which a table, a decision or a model can have its content. */
  private static final Pattern DATA_FILE = Pattern.compile("(?i)\\.(csv|xlsx|dmn|json|ubj|txt)$");

  private record Text(String text, FileState state, boolean hasRules) {
    boolean open() {
      return state != FileState.CLOSED;
    }
  }

  private final ScheduledExecutorService thread;
  private final Consumer<PublishDiagnosticsParams> publisher;
  private final SourceReader reader = new SourceReader();
  private final Map<String, Text> texts = new TreeMap<>();

  /** Documents in the rule language, parsed for completion, navigation and similar requests. */
  private final Map<String, Document> documents = new HashMap<>();

  /** Documents of all formats, read for checks and tests. */
  private final Map<String, ProjectNames.File> read = new HashMap<>();

  /** Diagnostics of the last check, by the URIs of their documents. */
  private final Map<String, List<Diagnostic>> found = new TreeMap<>();

  /** The URI of each file in {@link #texts}. Editors escape other characters than Java does. */
  private final NavigableMap<Path, String> uris = new TreeMap<>();

  /** Files that tables, decisions and models have read. They can be in skipped folders. */
  private final Set<Path> dataFiles = new HashSet<>();

  private final Map<String, StructuredFile> structured = new HashMap<>();
  private final Map<Project, ProjectNames> names = new HashMap<>();
  private final SearchedFolders folders = new SearchedFolders();

  private WorkerTasks tasks = WorkerTasks.NONE;
  private volatile Set<Path> nodeFolders = Set.of();
  private @Nullable ScheduledFuture<?> check;

  /** The project of each document; null after a change. */
  private @Nullable Map<String, Project> projects;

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
    opened.stream().map(folders::addWorkspace).toList().forEach(this::load);
  }

  /** Reads a file or folder from disk. Open documents keep their texts. */
  private FolderFiles load(Path start) {
    FolderFiles onDisk = FolderFiles.under(start, folders);
    Set<Path> files = new HashSet<>(onDisk.texts().keySet());
    // Paths sort by their texts, which ignore case on Windows.
    String prefix = start.toString();
    uris.tailMap(start).keySet().stream()
        .takeWhile(file -> file.toString().regionMatches(true, 0, prefix, 0, prefix.length()))
        .filter(file -> file.startsWith(start))
        .forEach(files::add);
    for (Path file : files) {
      String uri = uris.getOrDefault(file, file.toUri().toString());
      Text known = texts.get(uri);
      String text = onDisk.texts().get(file);
      if (known != null && known.open()) {
        FileState state = known.state().next(uri);
        if (state != known.state()) {
          put(uri, known.text(), state);
        }
      } else if (text == null) {
        remove(uri);
      } else if (known == null || !known.text().equals(text)) {
        put(uri, text, FileState.CLOSED);
      }
    }
    return onDisk;
  }

  /**
   * Reads the project of a document from disk again, because not all editors report changed files.
   *
   * @return the files and folders that were left out, each with the reason
   */
  Map<Path, String> reload(String uri) {
    Project project = projectOf(uri);
    for (String file : project.files()) {
      if (!file(file).source().equals(source(file))) {
        read.remove(file);
        names.clear();
      }
    }
    Map<Path, String> unread = new TreeMap<>();
    DistricLanguageServer.path(project.root())
        .ifPresent(root -> unread.putAll(load(root).unread()));
    unread.keySet().removeAll(uris.keySet());
    return unread;
  }

  /** Returns the folders of the open projects, and those around them. Any thread. */
  Set<Path> nodeFolders() {
    return nodeFolders;
  }

  /** Replaces the descriptions of the task types of users. */
  void useTasks(WorkerTasks described) {
    if (!described.equals(tasks)) {
      tasks = described;
      checkSoon();
    }
  }

  void open(String uri, String text) {
    Optional<Path> around =
        DistricLanguageServer.path(uri)
            .filter(_ -> isRuleLanguage(uri) || RuleShapes.mayContainRules(text))
            .flatMap(folders::addAround);
    // The file may have been moved here, and not all editors report that.
    uris.keySet().stream().filter(Files::notExists).toList().forEach(this::load);
    put(uri, text, FileState.NEW.next(uri));
    around.ifPresent(this::load);
  }

  void change(String uri, List<TextDocumentContentChangeEvent> changes) {
    String text = text(uri);
    for (TextDocumentContentChangeEvent change : changes) {
      text = changed(text, change);
    }
    Text known = texts.get(uri);
    put(uri, text, (known == null ? FileState.NEW : known.state()).next(uri));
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
    remove(uri);
    DistricLanguageServer.path(uri)
        .map(file -> FolderFiles.under(file, folders).texts().get(file))
        .ifPresent(text -> put(uri, text, FileState.CLOSED));
  }

  /** Handles a created, changed or deleted file or folder. */
  void fileChanged(String uri) {
    Path file = DistricLanguageServer.path(uri).orElse(null);
    if (file == null || (folders.skips(file) && !dataFiles.contains(file))) {
      return;
    }
    if (DATA_FILE.matcher(uri).find()) {
      read.clear();
      structured.clear();
      names.clear();
      checkSoon();
    }
    load(file);
  }

  private void put(String uri, String text, FileState state) {
    remove(known(uri));
    texts.put(uri, new Text(text, state, state != FileState.DELETED && hasRules(uri, text)));
    DistricLanguageServer.path(uri).ifPresent(file -> uris.put(file, uri));
  }

  private void remove(String uri) {
    texts.remove(uri);
    DistricLanguageServer.path(uri).ifPresent(file -> uris.remove(file, uri));
    documents.remove(uri);
    structured.remove(uri);
    read.remove(uri);
    names.clear();
    projects = null;
    checkSoon();
  }

  /** Returns the spelling of a URI under which its document is known. */
  String known(String uri) {
    return DistricLanguageServer.path(uri).map(uris::get).orElse(uri);
  }

  /** Returns all projects in the order of their folders. */
  List<Project> projects() {
    Map<String, Project> byRoot = new TreeMap<>();
    projectsByDocument().values().forEach(project -> byRoot.put(project.root(), project));
    return List.copyOf(byRoot.values());
  }

  /** Returns the project of a document. It has no files if the document has no rules. */
  Project projectOf(String uri) {
    return projectsByDocument().getOrDefault(known(uri), new Project(uri, List.of()));
  }

  private Map<String, Project> projectsByDocument() {
    if (projects != null) {
      return projects;
    }
    Map<String, Project> divided = new HashMap<>();
    texts.forEach(
        (uri, text) -> {
          if (text.hasRules()) {
            divided.put(uri, new Project(uri, List.of(uri)));
          }
        });
    layout()
        .divide(ruleFiles())
        .forEach(
            (root, members) -> {
              List<String> sorted = members.stream().map(this::uriOf).sorted().toList();
              Project project = new Project(root.toUri().toString(), sorted);
              sorted.forEach(uri -> divided.put(uri, project));
            });
    projects = divided;
    return divided;
  }

  /** Returns one document of each project that was set apart from that of a document. */
  List<String> setApart(String uri) {
    return DistricLanguageServer.path(uri).stream()
        .flatMap(file -> layout().setApart(ruleFiles(), file).stream())
        .map(this::uriOf)
        .toList();
  }

  private ProjectLayout layout() {
    Map<Path, Boolean> tops = new HashMap<>();
    return new ProjectLayout(it -> tops.computeIfAbsent(it, folders::isTop), this::declaredNames);
  }

  private List<Path> ruleFiles() {
    return uris.keySet().stream()
        .filter(file -> Objects.requireNonNull(texts.get(uriOf(file))).hasRules())
        .filter(folders::covers)
        .toList();
  }

  private String uriOf(Path file) {
    return Objects.requireNonNull(uris.get(file));
  }

  private Set<String> declaredNames(Path file) {
    return symbols(uriOf(file)).stream()
        .filter(symbol -> symbol.kind() != Symbol.Kind.TEST && !symbol.name().isEmpty())
        .map(symbol -> symbol.kind() + " " + symbol.name())
        .collect(Collectors.toSet());
  }

  /** Returns the declarations and references in the project of a document. */
  Workspace workspace(String uri) {
    Map<String, Document> language = new HashMap<>();
    Map<String, StructuredFile> others = new HashMap<>();
    for (String file : projectOf(uri).files()) {
      document(file)
          .ifPresentOrElse(it -> language.put(file, it), () -> others.put(file, structured(file)));
    }
    return new Workspace(language, others, tasks.of(folders.around(projectOf(uri))));
  }

  /** Returns the names in the project of a document, with their uses. */
  ProjectNames names(String uri) {
    return names.computeIfAbsent(
        projectOf(uri),
        project ->
            new ProjectNames(
                project.files().stream().collect(Collectors.toMap(it -> it, this::file))));
  }

  /** Returns the declarations of a document in any format. */
  List<Symbol> symbols(String uri) {
    Text known = texts.get(uri);
    return known == null || !known.hasRules()
        ? List.of()
        : document(uri).map(Document::symbols).orElseGet(() -> structured(uri).symbols());
  }

  private StructuredFile structured(String uri) {
    return structured.computeIfAbsent(
        uri, _ -> StructuredFile.of(new SourceText(uri, text(uri)), read(uri).model()));
  }

  Optional<Document> document(String uri) {
    return isRuleLanguage(uri) && texts.containsKey(uri)
        ? Optional.of(documents.computeIfAbsent(uri, _ -> new Document(text(uri))))
        : Optional.empty();
  }

  TextLines lines(String uri) {
    return document(uri).map(Document::lines).orElseGet(() -> new TextLines(text(uri)));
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

  /** Returns all documents in the project of a document, by their URIs. */
  Map<String, ReadResult> catalogOf(String uri) {
    Map<String, ReadResult> results = new TreeMap<>();
    projectOf(uri).files().forEach(file -> results.put(file, read(file)));
    return results;
  }

  private boolean hasRules(String uri, String text) {
    return isRuleLanguage(uri)
        || DistricLanguageServer.path(uri)
            .map(file -> FolderFiles.hasRules(file, text, folders))
            .orElseGet(() -> RuleShapes.mayContainRules(text));
  }

  /** Returns the diagnostics of the last check. */
  List<Diagnostic> diagnostics(String uri) {
    return found.getOrDefault(uri, List.of());
  }

  /** Returns the fixes for a diagnostic of a document. */
  List<QuickFixes.FixIt> fixes(String uri, Diagnostic diagnostic) {
    SourceText source = file(uri).source();
    return QuickFixes.of(
        diagnostic,
        source,
        text -> {
          ReadResult changed = reader.read(new SourceText(source.name(), text, source.beside()));
          Map<String, ReadResult> all = catalogOf(uri);
          all.put(uri, changed);
          return CatalogCheck.of(all, tasks.of(folders.around(projectOf(uri))))
              .getOrDefault(uri, List.of());
        });
  }

  static boolean isRuleLanguage(String uri) {
    return uri.endsWith(".distric") || uri.startsWith("untitled:");
  }

  private ReadResult read(String uri) {
    return file(uri).read();
  }

  private ProjectNames.File file(String uri) {
    return read.computeIfAbsent(uri, _ -> ProjectNames.File.of(source(uri)));
  }

  /** Returns a document with the files of its table rows. */
  private SourceText source(String uri) {
    String text = text(uri);
    Path file = DistricLanguageServer.path(uri).orElse(null);
    if (file == null) {
      return new SourceText(nameOf(uri), text);
    }
    Path root = folders.top(file);
    try {
      Map<String, String> beside = TableFiles.beside(file, text, root, FolderFiles.TABLE_BYTES_MAX);
      beside.keySet().forEach(name -> dataFiles.add(file.resolveSibling(name).normalize()));
      return new SourceText(nameOf(uri), text, beside);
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

  /** Checks every project with an open document, and clears the diagnostics of the others. */
  private void check() {
    Map<String, String> openByRoot = new TreeMap<>();
    texts.forEach(
        (uri, text) -> {
          if (text.open()) {
            openByRoot.put(projectOf(uri).root(), uri);
          }
        });
    Set<String> before = new HashSet<>(found.keySet());
    found.clear();
    Set<Path> searched = new HashSet<>();
    for (String uri : openByRoot.values()) {
      List<Path> around = folders.around(projectOf(uri));
      searched.addAll(around);
      found.putAll(CatalogCheck.of(catalogOf(uri), tasks.of(around)));
    }
    nodeFolders = Set.copyOf(searched);
    before.removeAll(found.keySet());
    // Clears first, because an old URI can be another spelling of a current one.
    before.forEach(uri -> publish(uri, List.of()));
    found.forEach(this::publish);
  }

  private void publish(String uri, List<Diagnostic> diagnostics) {
    TextLines lines = new TextLines(text(uri));
    publisher.accept(
        new PublishDiagnosticsParams(
            uri, diagnostics.stream().map(d -> ProtocolTypes.diagnostic(d, lines)).toList()));
  }
}
