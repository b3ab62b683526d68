package io.distric.dsl.trees;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.dsl.check.Checker;
import io.distric.dsl.check.Sources;
import io.distric.dsl.read.CsvTables;
import io.distric.dsl.read.ModelFiles;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Models with the scores of their libraries, as {@code scripts/model-samples} writes them. */
final class LibraryModelsTest {

  private static final Path FOLDER =
      Path.of(System.getProperty("distric.models", "src/test/resources/models"));

  static List<Arguments> declarations() throws IOException {
    List<Arguments> all = new ArrayList<>();
    try (Stream<Path> versions = Files.list(FOLDER)) {
      for (Path version : versions.sorted().toList()) {
        for (String line : Files.readAllLines(version.resolve("models.distric"))) {
          all.add(Arguments.of(version, line));
        }
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("declarations")
  void shouldGiveTheScoresOfTheLibrary(Path version, String declaration) throws IOException {
    assertEquals(List.of(), check(version, declaration));
  }

  @ParameterizedTest
  @MethodSource("declarations")
  void shouldAgreeOrSaySoWithoutSettings(Path version, String declaration) throws IOException {
    // No file shows that it lacks the setting 'missing'. Only its scores do.
    String verified = declaration.replaceAll(" with \\{ (missing: -?\\d+)?.*", " with { $1 }");

    if (!check(version, verified).isEmpty()) {
      assertFalse(check(version, verified.replaceAll("verify \"[^\"]*\"", "")).isEmpty());
    }
  }

  private static List<Diagnostic> check(Path version, String declaration) throws IOException {
    Map<String, String> beside = new HashMap<>();
    for (String name : CsvTables.mentioned(declaration)) {
      Path file = version.resolve(name);
      beside.put(
          name,
          ModelFiles.isBinary(name)
              ? Base64.getEncoder().encodeToString(Files.readAllBytes(file))
              : Files.readString(file));
    }
    ReadResult read = new SourceReader().read(new SourceText("a.distric", declaration, beside));
    assertEquals(List.of(), read.diagnostics());
    return Checker.check(read.model(), Sources.of("a.distric"));
  }
}
