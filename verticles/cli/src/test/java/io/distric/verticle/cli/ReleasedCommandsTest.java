package io.distric.verticle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that commands, flags and exit codes of the last release still work. */
final class ReleasedCommandsTest {

  private static final Path RELEASED = Path.of("../../qa/released");
  private static final String REQUIRED = " (required)";

  /** The next release takes its list from this file. */
  @BeforeAll
  static void writeFlags() throws IOException {
    Files.write(Path.of("target/flags.txt"), flags());
  }

  @Test
  void shouldKeepCommandsFlagsAndTheirValues() throws IOException {
    // given
    List<String> released = Files.readAllLines(RELEASED.resolve("signatures/flags.txt"));

    // when
    SortedSet<String> current = flags();

    // then
    List<String> missing = new ArrayList<>(released);
    missing.removeIf(line -> line.startsWith("# ") || line.endsWith(REQUIRED));
    missing.removeAll(current);
    assertEquals(List.of(), missing);
    current.removeIf(line -> !line.endsWith(REQUIRED) || released.contains(line));
    current.removeIf(line -> !released.contains(command(line)));
    assertEquals(List.of(), List.copyOf(current), "new required arguments would break scripts");
  }

  @Test
  @Tag("slow")
  void shouldAcceptTheCommandLinesOfTheReleasedManual() throws IOException {
    // given
    List<String> lines = Files.readAllLines(RELEASED.resolve("command-lines.txt"));

    // when
    List<String> problems =
        lines.stream().flatMap(it -> ExampleLine.problems(it).stream()).toList();

    // then
    assertEquals(List.of(), problems);
  }

  static List<String> commandLines() throws IOException {
    return Files.readAllLines(RELEASED.resolve("exits.txt"));
  }

  @ParameterizedTest
  @MethodSource("commandLines")
  void shouldKeepExitCodes(String line) {
    // given
    String[] parts = line.split(" ", 2);
    Console console = new Console();

    // when
    int code = console.run(parts[1].replace("@", RELEASED.resolve("rules") + "/"));

    // then
    assertEquals(Integer.parseInt(parts[0]), code, () -> console.out() + console.err());
  }

  /** Returns a line for each command, flag, allowed value of a flag and required argument. */
  private static SortedSet<String> flags() {
    SortedSet<String> lines = new TreeSet<>();
    for (CommandName verb : CommandName.values()) {
      add(verb.word(), Verbs.expand(verb.line()), lines);
    }
    return lines;
  }

  private static void add(String command, CommandLine line, SortedSet<String> lines) {
    lines.add(command);
    for (OptionSpec option : line.getCommandSpec().options()) {
      for (String name : option.names()) {
        add(command + " " + name + (option.arity().max() > 0 ? "=" : ""), option, lines);
      }
    }
    for (ArgSpec argument : line.getCommandSpec().positionalParameters()) {
      add(command + " " + argument.paramLabel(), argument, lines);
    }
    line.getSubcommands().forEach((word, sub) -> add(command + " " + word, sub, lines));
  }

  private static void add(String line, ArgSpec argument, SortedSet<String> lines) {
    lines.add(line);
    if (argument.required()) {
      lines.add(line + REQUIRED);
    }
    if (argument.completionCandidates() != null) {
      argument.completionCandidates().forEach(value -> lines.add(line + value));
    }
  }

  private static String command(String line) {
    return line.replaceFirst(" [^ ]+" + Pattern.quote(REQUIRED) + "$", "");
  }
}
