package io.distric.qa.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.dsl.ast.Model;
import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.Severity;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule files and embedding applications written for a release keep working. */
final class ReleasedLanguageTest {

  private static final Path RELEASED = Path.of("../released");
  private static final Path PROGRAMS = RELEASED.resolve("programs");
  private static final Pattern ERROR = Pattern.compile(": error (R\\d+)");

  /** {@link ReleasedStateTest} shows that the stored catalogs run with these mistakes. */
  private static final Map<String, String> MISTAKES =
      Map.of(
          "d3f4183e/rules",
          "R490 R492",
          "a4f23fec/rules",
          "R361 R483 R490 R492",
          "a4f23fec/rules-of-namespaces",
          "R490",
          "c7aca5c92/rules",
          "R361 R483 R490 R492",
          "c7aca5c92/rules-of-namespaces",
          "R490",
          "23f26993e/rules",
          "R490 R492 R512",
          "419bcfe7e/rules",
          "R253 R490 R522",
          "419bcfe7e/rules-of-namespaces",
          "R490",
          "e453b130a/rules-as-graph",
          "R483",
          "a21035ce0/rules",
          "R803");

  @ParameterizedTest
  @ValueSource(strings = {"everything", "fraud", "review"})
  void shouldReadTheSameFromAllThreeForms(String name) throws IOException {
    // when
    Model yaml = read(name + ".yaml");
    Model language = read(name + ".distric");
    Model json = read(name + ".json");

    // then
    assertEquals(yaml, language);
    assertEquals(yaml, json);
  }

  private static Model read(String name) throws IOException {
    String text = Files.readString(RELEASED.resolve("rules").resolve(name));
    ReadResult result = new SourceReader().read(new SourceText(name, text));
    List<Diagnostic> found = new ArrayList<>(result.diagnostics());
    found.addAll(Checker.check(result.model(), Sources.of(name)));
    found.removeIf(diagnostic -> diagnostic.severity() != Severity.ERROR);
    assertEquals(List.of(), found);
    return result.model();
  }

  static Stream<String> catalogs() {
    return Stream.of("rules", "rules-of-namespaces", "rules-before-moves", "rules-as-graph")
        .flatMap(folder -> Release.commitsWith(folder).stream().map(it -> it + "/" + folder));
  }

  @ParameterizedTest
  @MethodSource("catalogs")
  void shouldFindOnlyTheKnownMistakesInTheCatalogOfARelease(String folder) {
    // given
    Console console = new Console();
    String expected = MISTAKES.getOrDefault(folder, "");

    // when
    int exit = console.run("check -f " + RELEASED.resolve(folder));

    // then
    String printed = console.out() + console.err();
    List<String> codes =
        ERROR.matcher(printed).results().map(it -> it.group(1)).distinct().sorted().toList();
    assertEquals(expected, String.join(" ", codes), printed);
    assertEquals(expected.isEmpty() ? 0 : 1, exit);
  }

  @Test
  void shouldRunACompiledApplicationThatEmbedsTheEngine() throws Exception {
    // given
    URL[] jar = {PROGRAMS.resolve("programs.jar").toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(jar, getClass().getClassLoader())) {
      @SuppressWarnings("unchecked") // the source says so
      BinaryOperator<String> application =
          (BinaryOperator<String>)
              loader.loadClass("Embedding").getDeclaredConstructor().newInstance();

      // when
      String said =
          application.apply(
              Files.readString(PROGRAMS.resolve("embedding.distric")),
              Files.readString(PROGRAMS.resolve("embedding.json")));

      // then
      assertEquals(Files.readString(PROGRAMS.resolve("embedding.expected")), said);
    }
  }
}
