package io.distric.verticle.cli;

import io.distric.api.ProblemCode;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.Verbs;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code distric help [COMMAND [VERB]|CODE]}. */
@Command(description = "Explains a command, or a code such as DC-1011 or R204.")
final class HelpCommand implements CliCommand {

  private static final List<CommandName> DAILY =
      List.of(
          CommandName.INIT,
          CommandName.DEV,
          CommandName.CHECK,
          CommandName.TEST,
          CommandName.APPLY,
          CommandName.MESSAGE,
          CommandName.WORKFLOW,
          CommandName.INSTANCE,
          CommandName.DEAD_LETTER,
          CommandName.DOCTOR);

  @Parameters(index = "0", arity = "0..1", paramLabel = "COMMAND|CODE")
  private @Nullable String topic;

  @Parameters(index = "1..*", paramLabel = "VERB", description = "A verb of the command.")
  private List<String> verbs = List.of();

  @Override
  public int run(Session session) throws CliException {
    if (topic == null) {
      printCommands(session.terminal());
      return ExitCode.OK;
    }
    Optional<CommandName> command = CommandName.find(topic);
    if (command.isPresent()) {
      subcommand(Verbs.expand(command.get().line()))
          .usage(Terminal.writer(session.terminal().out()));
      return ExitCode.OK;
    }
    if (!verbs.isEmpty()) {
      throw CliException.usage("give one code, or a command with its verb: distric help task logs");
    }
    session.terminal().print(explain(topic));
    return ExitCode.OK;
  }

  private CommandLine subcommand(CommandLine command) throws CliException {
    CommandLine line = command;
    for (String verb : verbs) {
      line =
          CliException.required(
              line.getSubcommands().get(verb),
              "'%1$s' has no verb '%2$s'; see %1$s --help"
                  .formatted(line.getCommandSpec().qualifiedName(), verb));
    }
    return line;
  }

  private static void printCommands(Terminal terminal) {
    terminal.print("DistriC, a distributed rule and workflow engine.");
    terminal.print("");
    terminal.print("Daily work");
    DAILY.forEach(command -> terminal.print(row(command)));
    terminal.print(
        """

        Web console
          Open the address that 'distric dev' prints in a browser.
          'distric demo --stay' fills the console with a simulated shop.

        'distric COMMAND [VERB] --help' shows the options.
        'distric help CODE' explains an error.

        All commands, by topic:\
        """);
    String group = "";
    for (CommandName command : CommandName.values()) {
      if (!command.group().isEmpty() && !command.group().equals(group)) {
        group = command.group();
        terminal.print("");
        terminal.print(group);
      }
      if (!command.group().isEmpty()) {
        terminal.print(row(command));
      }
    }
  }

  private static String row(CommandName command) {
    return "  %-13s %s".formatted(command.word(), command.description());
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
