package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.print.LanguagePrinter;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Keeps the examples readable: those of the README, the manual, {@code examples/}, the demo and the
 * projects of {@code init}.
 */
final class ExampleLayoutTest {

  private static final Path ROOT = Path.of("../..");
  private static final String RESOURCES =
      "verticles/cli/src/main/resources/io/distric/verticle/cli";
  private static final List<String> PLACES =
      List.of(
          "README.md",
          "docs",
          "examples",
          RESOURCES + "/author/init",
          RESOURCES + "/demo",
          RESOURCES + "/init");
  private static final Set<String> BUILT_FOLDERS = Set.of("target", "node_modules", ".venv", "run");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)[^\n]*\n(.*?)^```$");

  /** The width of the formatter, which the column of the site shows without scrolling. */
  private static final int COLUMNS_MAX = 100;

  /** The site draws pictures, and wraps the output of commands and the dumps of frames. */
  private static final Set<String> KINDS_WITHOUT_LIMIT =
      Set.of("mermaid", "console", "text", "frames");

  /** The language has no way to continue a text on the next line. */
  private static final Pattern STATEMENT = Pattern.compile(" *sql: \"[^\"]*\",");

  private static final int EXAMPLES_MIN = 170;

  @Test
  @Tag("slow")
  void shouldLayOutEachExampleAsTheFormatterDoes() throws IOException {
    // given
    List<Example> examples = examples().stream().filter(it -> it.kind().equals("distric")).toList();

    // when
    List<String> problems = examples.stream().flatMap(ExampleLayoutTest::unformatted).toList();

    // then
    assertEquals(List.of(), problems);
    assertTrue(examples.size() >= EXAMPLES_MIN, examples.size() + " examples were found");
  }

  @Test
  void shouldFitEachExampleIntoTheColumnOfTheSite() throws IOException {
    // given
    List<Example> examples = examples();

    // when
    List<String> problems = examples.stream().flatMap(ExampleLayoutTest::wideLines).toList();

    // then
    assertEquals(List.of(), problems);
  }

  @Test
  void shouldFindAPackedRuleAndAWideLine() {
    // given
    Example packed = new Example(ROOT, "distric", "rule a { when amount > 1  stop }\n");
    Example wide = new Example(ROOT, "sh", "x".repeat(COLUMNS_MAX + 1));

    // then
    assertEquals(1, unformatted(packed).count());
    assertEquals(1, wideLines(wide).count());
  }

  private static Stream<String> unformatted(Example example) {
    SourceText source = new SourceText("example.distric", example.text());
    String formatted =
        LanguagePrinter.format(
            new SourceReader().read(source).model(),
            source.text(),
            it -> Optional.of(new SourceReader().read(new SourceText(source.name(), it)).model()));
    return formatted.equals(example.text())
        ? Stream.empty()
        : Stream.of(example.file() + ": write the example as distric fmt does:\n" + formatted);
  }

  private static Stream<String> wideLines(Example example) {
    if (KINDS_WITHOUT_LIMIT.contains(example.kind())) {
      return Stream.empty();
    }
    return example
        .text()
        .lines()
        .filter(line -> line.length() > COLUMNS_MAX && !STATEMENT.matcher(line).matches())
        .map(line -> example.file() + ": break this line after at most 100 columns: " + line);
  }

  private static List<Example> examples() throws IOException {
    List<Example> examples = new ArrayList<>();
    for (String place : PLACES) {
      collect(ROOT.resolve(place), examples);
    }
    return examples;
  }

  private static void collect(Path path, List<Example> examples) throws IOException {
    String name = path.getFileName().toString();
    if (name.endsWith(".distric")) {
      examples.add(new Example(path, "distric", Files.readString(path)));
    } else if (name.endsWith(".md")) {
      BLOCK
          .matcher(Files.readString(path))
          .results()
          .forEach(block -> examples.add(new Example(path, block.group(1), block.group(2))));
    } else if (Files.isDirectory(path) && !BUILT_FOLDERS.contains(name)) {
      try (Stream<Path> children = Files.list(path)) {
        for (Path child : children.sorted().toList()) {
          collect(child, examples);
        }
      }
    }
  }

  private record Example(Path file, String kind, String text) {}
}
