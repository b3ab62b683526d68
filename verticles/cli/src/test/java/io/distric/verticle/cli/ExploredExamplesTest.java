package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Users copy the examples, the recipes and the projects of {@code init}, so these have no findings.
 * The table of outcomes of each project is up to date.
 */
@Tag("slow")
final class ExploredExamplesTest {

  private static final Path ROOT = Path.of("../..");
  private static final Path TEMPLATES = Path.of("src/main/resources/io/distric/verticle/cli");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```distric[^\n]*\n(.*?)^```$");

  /** Keeps all searches together at about a minute. Only the longest stories reach the limit. */
  private static final String LIMITS = "--disturbances 1 --stories 1500";

  private final Console console = new Console();

  @TempDir Path folder;

  static Stream<Path> projects() throws IOException {
    return Stream.concat(
            list(ROOT.resolve("examples")).stream(), list(TEMPLATES.resolve("init")).stream())
        .filter(it -> Files.isDirectory(it.resolve("catalog")));
  }

  static Stream<Path> recipes() throws IOException {
    return list(ROOT.resolve("docs/recipes")).stream().filter(it -> !it.endsWith("README.md"));
  }

  @ParameterizedTest
  @MethodSource("projects")
  void shouldFindNothingInAProject(Path project) {
    // when
    int code = explore(sources(project));

    // then
    assertTrue(code == 0 || console.err().contains("contains no tests"), this::printed);
  }

  @ParameterizedTest
  @MethodSource("projects")
  void shouldHaveTheOutcomesOfItsFile(Path project) throws IOException {
    // given
    Path shipped = project.resolve("outcomes.txt");
    Path table = folder.resolve("outcomes.txt");
    if (Files.exists(shipped)) {
      Files.copy(shipped, table);
    }

    // when
    int code = console.run("test --update --outcomes " + table + options(sources(project)));

    // then
    if (Files.exists(shipped)) {
      assertEquals(0, code, this::printed);
      assertEquals(Files.readString(table), Files.readString(shipped), "run --update, and read it");
    } else {
      assertTrue(printed().matches("(?s).*(contains no tests| 0 rows added).*"), this::printed);
    }
  }

  @ParameterizedTest
  @MethodSource("recipes")
  void shouldFindNothingInARecipe(Path page) throws IOException {
    // given
    String text =
        BLOCK.matcher(Files.readString(page)).results().findFirst().orElseThrow().group(1);

    // when
    int code = explore(List.of(Files.writeString(folder.resolve("recipe.distric"), text)));

    // then
    assertEquals(0, code, this::printed);
  }

  @Test
  void shouldFindNothingInThePlainProjectOfInit() {
    // given
    Path project = folder.resolve("project");
    assertEquals(0, console.run("init " + project), this::printed);

    // when
    int code =
        console.run(
            "test --explore --outcomes %s -f %s"
                .formatted(project.resolve("outcomes.txt"), project));

    // then
    assertEquals(0, code, this::printed);
  }

  private int explore(List<Path> paths) {
    return console.run("test --explore " + LIMITS + options(paths));
  }

  private static List<Path> sources(Path project) {
    return Stream.of("catalog", "tests").map(project::resolve).filter(Files::isDirectory).toList();
  }

  private static String options(List<Path> paths) {
    return paths.stream().map(it -> " -f " + it).collect(Collectors.joining());
  }

  private String printed() {
    return console.out() + console.err();
  }

  private static List<Path> list(Path parent) throws IOException {
    try (Stream<Path> all = Files.list(parent)) {
      return all.sorted().toList();
    }
  }
}
