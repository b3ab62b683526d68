package io.distric.verticle.cli.lsp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Dialects;
import io.distric.dsl.ast.Model;
import io.distric.dsl.compile.MatcherCompiler;
import io.distric.dsl.editor.Symbol;
import io.distric.dsl.editor.Workspace.Occurrence;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.testing.TestRunner;
import io.distric.verticle.authoring.CatalogCheck;
import io.distric.verticle.authoring.EngineTrials;
import io.distric.verticle.cli.author.RuleFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the whole repository, and works on its examples and on the templates of {@code init}. */
@Tag("slow")
final class ExampleProjectsTest {

  private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
  private static final Path TEMPLATES =
      REPOSITORY.resolve("verticles/cli/src/main/resources/io/distric/verticle/cli");

  private static final OpenFolder EDITOR = new OpenFolder(REPOSITORY);

  @AfterAll
  static void close() {
    EDITOR.close();
  }

  static List<Path> folders() {
    List<Path> parents =
        List.of(
            REPOSITORY.resolve("examples"), TEMPLATES.resolve("init"), TEMPLATES.resolve("author"));
    return EDITOR.ask(OpenDocuments::projects).stream()
        .map(project -> Path.of(URI.create(project.root())))
        .filter(root -> parents.stream().anyMatch(root::startsWith))
        .toList();
  }

  @Test
  void shouldTakeEachExampleForAProject() {
    for (String name :
        List.of("billing", "fleet", "fraud", "loans", "payments", "scoring", "shop")) {
      assertTrue(folders().contains(REPOSITORY.resolve("examples/" + name)), name);
    }
  }

  @ParameterizedTest
  @MethodSource("folders")
  void shouldReadTheFilesOfTheCommandLineAndFindNoError(Path folder) throws IOException {
    Set<String> files = sources(folder).keySet();
    for (String uri : files) {
      assertEquals(List.copyOf(files), EDITOR.ask(it -> it.projectOf(uri)).files());
    }
    assertEquals(
        List.of(),
        problems(EDITOR.ask(it -> it.catalogOf(files.iterator().next()))).stream()
            .filter(it -> it.startsWith("ERROR"))
            .toList());
  }

  @ParameterizedTest
  @MethodSource("folders")
  void shouldFindEachNameOfTheOutline(Path folder) throws IOException {
    for (String uri : sources(folder).keySet()) {
      List<String> names = declarations(uri).map(ExampleProjectsTest::text).toList();
      EDITOR.ask(it -> it.symbols(uri)).forEach(symbol -> assertAmong(names, symbol));
    }
  }

  @Tag("all")
  @ParameterizedTest
  @MethodSource("folders")
  void shouldPassTheTestsAfterEachRename(Path folder) throws IOException {
    Map<String, SourceText> sources = sources(folder);
    List<String> before = problems(edited(sources, Map.of()));
    List<String> refusals = new ArrayList<>();
    List<Occurrence> names =
        sources.keySet().stream().flatMap(ExampleProjectsTest::declarations).toList();
    for (Occurrence at : names) {
      String old = text(at);
      String name = old + "2";
      Map<String, List<TextEdit>> edits;
      try {
        edits = EDITOR.rename(at.uri(), at.place().start(), name);
      } catch (ResponseErrorException refusal) {
        refusals.add(refusal.getResponseError().getMessage());
        continue;
      }
      String what = old + " in " + at.uri();
      assertTrue(edits.containsKey(at.uri()) && sources.keySet().containsAll(edits.keySet()), what);
      Map<String, ReadResult> after = edited(sources, edits);
      assertEquals(before, problems(after), what);
      assertEquals(List.of(), failedTests(after), what);
    }
    System.out.printf("%s: %d names, refused: %s%n", folder.getFileName(), names.size(), refusals);
    // The key of an endpoint reads one path in several messages, so none can rename it alone.
    refusals.removeIf(it -> it.contains("can also mean the field"));
    assertTrue(refusals.size() * 10 < names.size(), refusals.toString());
  }

  /** The files that the README of an example gives to {@code distric test}. */
  private static Map<String, SourceText> sources(Path folder) throws IOException {
    List<Path> given =
        Files.exists(folder.resolve("catalog"))
            ? Stream.of("catalog", "tests").map(folder::resolve).filter(Files::exists).toList()
            : List.of(folder);
    Map<String, SourceText> sources = new TreeMap<>();
    RuleFiles.under(given).forEach(it -> sources.put(Path.of(it.name()).toUri().toString(), it));
    return sources;
  }

  private static Stream<Occurrence> declarations(String uri) {
    return EDITOR.ask(it -> it.names(uri).declarations(uri)).stream();
  }

  private static void assertAmong(List<String> names, Symbol symbol) {
    assertTrue(symbol.kind() == Symbol.Kind.TEST || names.contains(symbol.name()), symbol.name());
    symbol.parts().forEach(part -> assertAmong(names, part));
  }

  private static String text(Occurrence at) {
    return EDITOR.ask(it -> it.text(at.uri())).substring(at.place().start(), at.place().end());
  }

  private static Map<String, ReadResult> edited(
      Map<String, SourceText> sources, Map<String, List<TextEdit>> edits) {
    Map<String, ReadResult> files = new TreeMap<>();
    sources.forEach(
        (uri, source) -> {
          String text = OpenFolder.edited(source.text(), edits.getOrDefault(uri, List.of()));
          files.put(uri, new SourceReader().read(new SourceText(uri, text, source.beside())));
        });
    return files;
  }

  private static List<String> problems(Map<String, ReadResult> files) {
    return CatalogCheck.of(files, List.of()).values().stream()
        .flatMap(List::stream)
        .map(it -> it.severity() + " " + it.code() + " " + it.file() + ":" + it.span().line())
        .toList();
  }

  private static List<String> failedTests(Map<String, ReadResult> files) {
    Model model =
        Model.join(files.values().stream().map(ReadResult::model).toList()).withSchemasByName();
    MatcherCompiler compiler = new MatcherCompiler(DecoderLimits.STANDARD, Dialects.NONE);
    TestRunner runner =
        new TestRunner(model, compiler, Dialects.NONE, new EngineTrials(model), false);
    return model.tests().stream()
        .filter(test -> !runner.run(test, Instant.parse("2026-01-15T12:00:00Z")).passed())
        .map(test -> test.name())
        .toList();
  }
}
