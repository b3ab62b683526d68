package io.distric.dsl.editor.names;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.DeclarationFiles;
import io.distric.dsl.editor.TextRange;
import io.distric.dsl.editor.Workspace.Occurrence;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The names in the files of one project, with all their uses. Confined to one thread. */
public final class ProjectNames {

  /** The text of a file, and the result of reading it. */
  public record File(SourceText source, ReadResult read) {

    /** Reads a text. */
    public static File of(SourceText source) {
      return new File(source, new SourceReader().read(source));
    }
  }

  /** A name at the cursor. */
  record Selected(Name name, TextRange place) {}

  private final Map<String, File> files;
  private final Map<String, FileWords> words = new TreeMap<>();
  private final NameGraph graph = new NameGraph();

  /** Resolves the names of some files, which are given by their addresses. */
  public ProjectNames(Map<String, File> files) {
    this.files = Collections.unmodifiableMap(new TreeMap<>(files));
    PossibleSchemas schemas = new PossibleSchemas(model().withSchemasByName().schemas());
    // The first round only finds the declarations. The others follow values until none is new.
    resolve(schemas);
    graph.forgetFlows();
    int known;
    do {
      known = graph.flows();
      resolve(schemas);
    } while (graph.flows() > known);
  }

  private void resolve(PossibleSchemas schemas) {
    files.forEach(
        (uri, file) -> words.put(uri, DeclarationWords.of(file.read().model(), graph, schemas)));
  }

  /** Returns the first error that keeps a part of a file from being read. */
  public Optional<Diagnostic> syntaxError() {
    return files.values().stream()
        .flatMap(file -> file.read().diagnostics().stream())
        .filter(found -> found.severity() == Severity.ERROR)
        .findFirst();
  }

  /** Returns the first declaration of each name in a file, without the titles of tests. */
  public List<Occurrence> declarations(String uri) {
    Predicate<Word> declares = word -> word.role() == Word.Role.DECLARATION;
    return declared(words(uri).all().stream().filter(declares))
        .filter(name -> name.kind() != Name.Kind.TEST)
        .distinct()
        .flatMap(name -> find(name, Set.of(uri), declares).stream().limit(1))
        .toList();
  }

  /** Returns the declarations of the name at an offset. Signals and scores can have several. */
  public List<Occurrence> definitions(String uri, int offset) {
    return find(uri, offset, files.keySet(), word -> word.role() == Word.Role.DECLARATION);
  }

  /** Returns the uses of the name at an offset in all files. */
  public List<Occurrence> references(String uri, int offset, boolean withDeclaration) {
    return find(
        uri,
        offset,
        files.keySet(),
        word -> withDeclaration || word.role() != Word.Role.DECLARATION);
  }

  /** Returns the declaration and the uses of the name at an offset in its own file. */
  public List<Occurrence> highlights(String uri, int offset) {
    return find(uri, offset, Set.of(uri), _ -> true);
  }

  private List<Occurrence> find(
      String uri, int offset, Set<String> searched, Predicate<Word> wanted) {
    return at(uri, offset).map(it -> find(it.name(), searched, wanted)).orElse(List.of());
  }

  private List<Occurrence> find(Name name, Set<String> searched, Predicate<Word> wanted) {
    List<Occurrence> found = new ArrayList<>();
    for (String file : searched) {
      Set<Integer> indexes = indexes(file, name);
      indexes.removeIf(index -> !wanted.test(words(file).all().get(index)));
      for (int start : new TreeSet<>(places(file, name.text()).of(indexes).values())) {
        found.add(new Occurrence(file, new TextRange(start, start + name.text().length())));
      }
    }
    return found;
  }

  /** Returns the declared name that is written at an offset, or that follows a quote there. */
  Optional<Selected> at(String uri, int offset) {
    if (!files.containsKey(uri)) {
      return Optional.empty();
    }
    String text = source(uri).text();
    boolean onQuote = offset < text.length() && "\"'`".indexOf(text.charAt(offset)) >= 0;
    List<String> names = declared(words(uri).all().stream()).map(Name::text).distinct().toList();
    for (String name : names) {
      for (int start = offset - name.length(); start <= offset + (onQuote ? 1 : 0); start++) {
        Optional<Selected> found =
            text.startsWith(name, start) ? select(uri, name, start) : Optional.empty();
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Selected> select(String uri, String text, int start) {
    Set<Integer> indexes = places(uri, text).mark(List.of(start)).orElse(Map.of()).keySet();
    return declared(indexes.stream().map(words(uri).all()::get))
        .filter(name -> name.text().equals(text))
        .findFirst()
        .map(name -> new Selected(name, new TextRange(start, start + text.length())));
  }

  private Stream<Name> declared(Stream<Word> some) {
    return some.flatMap(word -> word.meanings().stream()).filter(graph::isDeclared);
  }

  /** Returns the indexes of the words of a file that can mean a name. */
  Set<Integer> indexes(String uri, Name name) {
    List<Word> all = words(uri).all();
    return IntStream.range(0, all.size())
        .filter(index -> all.get(index).meanings().contains(name))
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  WordPlaces places(String uri, String name) {
    return new WordPlaces(source(uri), words(uri).all(), name);
  }

  boolean isDeclared(Name name) {
    return graph.isDeclared(name);
  }

  Map<String, File> files() {
    return files;
  }

  SourceText source(String uri) {
    return Objects.requireNonNull(files.get(uri)).source();
  }

  FileWords words(String uri) {
    return Objects.requireNonNull(words.get(uri));
  }

  /** Returns the errors that the files have together. */
  List<Diagnostic> errors() {
    DeclarationFiles declared = new DeclarationFiles();
    files.forEach((uri, file) -> declared.add(uri, file.read().model()));
    return Checker.check(model(), declared).stream()
        .filter(found -> found.severity() == Severity.ERROR)
        .toList();
  }

  private Model model() {
    return Model.join(files.values().stream().map(file -> file.read().model()).toList());
  }
}
