package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigException;
import io.distric.config.ConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the examples of the manual that need a node or a cluster, without running them. Commands
 * must have valid options, and configuration files must load.
 */
final class ManualExamplesTest {

  private static final Path DOCS = Path.of("../../docs");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```([^\n]*)\n(.*?)^```$");

  /** A prompt, a variable, a folder, or a program that starts the command. */
  private static final String PREFIX =
      "\\$ |\\w+=\\S+ |\\./|bin/|sudo -u \\S+ |docker exec \\S+ |kubectl .* -- ";

  private static final Pattern COMMAND = Pattern.compile("(?m)^ *(?:" + PREFIX + ")*distric (.+)");
  private static final List<String> CONFIGURATION_LABELS = List.of("yaml", "yaml distric.yaml");
  private static final int COMMANDS_MIN = 200;
  private static final int CONFIGURATIONS_MIN = 10;

  @TempDir private Path folder;

  @Test
  void shouldAcceptTheArgumentsOfEachCommand() throws IOException {
    // given
    List<String> commands =
        blocks(DOCS).stream().flatMap(block -> commands(block.group(2))).toList();

    // when
    List<String> problems =
        commands.stream().flatMap(it -> ExampleLine.problems(it).stream()).toList();

    // then
    assertEquals(List.of(), problems);
    assertTrue(commands.size() >= COMMANDS_MIN, commands.size() + " commands were found");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "distric docter",
        "distric instance cancel i1 --status failed",
        "./distric doctor --produktion  # a comment",
        "sudo -u distric distric load \\\n  --connections many"
      })
  void shouldFindAMistakeInACommand(String block) {
    assertEquals(1, commands(block).flatMap(it -> ExampleLine.problems(it).stream()).count());
  }

  @Test
  void shouldLoadEachConfigurationOfTheGuides() throws IOException {
    // given
    List<MatchResult> files = new ArrayList<>(blocks(DOCS.resolve("operate")));
    files.addAll(blocks(DOCS.resolve("connect")));
    files.removeIf(block -> !CONFIGURATION_LABELS.contains(block.group(1)));
    List<String> problems = new ArrayList<>();

    // when
    for (MatchResult block : files) {
      Path file = Files.writeString(folder.resolve("distric.yaml"), block.group(2));
      try {
        ConfigLoader.load(file, Map.of(), Map.of());
      } catch (ConfigException e) {
        problems.add(block.group(2) + e.getMessage());
      }
    }

    // then
    assertEquals(List.of(), problems);
    assertTrue(files.size() >= CONFIGURATIONS_MIN, files.size() + " files were found");
  }

  private static List<MatchResult> blocks(Path pages) throws IOException {
    List<MatchResult> blocks = new ArrayList<>();
    try (Stream<Path> files = Files.walk(pages)) {
      for (Path page : files.filter(it -> it.toString().endsWith(".md")).sorted().toList()) {
        BLOCK.matcher(Files.readString(page)).results().forEach(blocks::add);
      }
    }
    return blocks;
  }

  private static Stream<String> commands(String block) {
    return COMMAND.matcher(block.replace("\\\n", " ")).results().map(found -> found.group(1));
  }
}
