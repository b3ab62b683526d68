package io.distric.verticle.cli;

import io.distric.verticle.cli.verbs.Verbs;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import picocli.CommandLine.ParameterException;

/** Parses a command line of a document, without running it. */
final class ExampleLine {

  private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|\\S+");
  private static final Pattern END_OF_ARGUMENTS = Pattern.compile("[#<>|&].*");

  private ExampleLine() {}

  /** Returns the error or the warnings for the text after {@code distric}. */
  static List<String> problems(String command) {
    List<String> words = words(command);
    Optional<CommandName> name =
        CommandName.find(words.getFirst().replaceFirst("^--(help|version)$", "$1"));
    if (name.isEmpty()) {
      return List.of(command + ": there is no such command");
    }
    try {
      String[] arguments = words.stream().skip(1).toArray(String[]::new);
      return Verbs.check(name.get().line().parseArgs(arguments));
    } catch (ParameterException e) {
      return List.of(command + ": " + e.getMessage());
    }
  }

  /** Splits a line as a shell does, up to a comment, a redirection or the next command. */
  private static List<String> words(String line) {
    return WORD.matcher(line)
        .results()
        .map(MatchResult::group)
        .takeWhile(word -> !END_OF_ARGUMENTS.matcher(word).matches())
        .map(word -> word.replaceAll("^['\"]|['\"]$", ""))
        .toList();
  }
}
