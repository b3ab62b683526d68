package io.distric.verticle.cli;

import io.distric.api.ProblemCode;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code distric help [COMMAND|CODE]}. */
@Command(description = "Explains a command, or a code such as DC-1011 or R204.")
final class HelpCommand implements CliCommand {

  @Parameters(index = "0", arity = "0..1", paramLabel = "COMMAND|CODE")
  private @Nullable String topic;

  @Override
  public int run(Session session) throws CliException {
    if (topic == null) {
      printCommands(session.terminal());
      return ExitCode.OK;
    }
    Optional<CommandName> command = CommandName.find(topic);
    if (command.isPresent()) {
      command.get().line().usage(Terminal.writer(session.terminal().out()));
      return ExitCode.OK;
    }
    session.terminal().print(explain(topic));
    return ExitCode.OK;
  }

  private static void printCommands(Terminal terminal) {
    terminal.print("DistriC, a distributed rule and workflow engine.");
    terminal.print("");
    terminal.print("  distric demo      runs an example in ten seconds");
    terminal.print("  distric dev       runs a node for development");
    String group = "";
    for (CommandName command : CommandName.values()) {
      if (!command.group().isEmpty() && !command.group().equals(group)) {
        group = command.group();
        terminal.print("");
        terminal.print(group);
      }
      if (!command.group().isEmpty()) {
        terminal.print("  %-13s %s".formatted(command.word(), command.description()));
      }
    }
    terminal.print("");
    terminal.print(
        "distric COMMAND --help shows the options, distric help CODE explains an error.");
  }

  private static String explain(String code) throws CliException {
    Optional<String> problem =
        ProblemCode.find(code)
            .map(
                known ->
                    "%s  %s (HTTP %d)%n  %s"
                        .formatted(known.code(), known.title(), known.status(), known.help()));
    return problem
        .or(() -> diagnostic(code))
        .orElseThrow(
            () ->
                CliException.of(
                    ProblemCode.USAGE,
                    "there is no command or code '" + code + "'; see distric help",
                    ExitCode.NOT_FOUND));
  }

  private static Optional<String> diagnostic(String code) {
    return Arrays.stream(DiagnosticCode.values())
        .filter(known -> known.code().equalsIgnoreCase(code))
        .findFirst()
        .map(known -> "%s  %s%n  %s".formatted(known.code(), known.title(), known.help()));
  }
}
