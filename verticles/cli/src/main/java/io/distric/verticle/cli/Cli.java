package io.distric.verticle.cli;

import io.distric.api.ProblemCode;
import io.distric.backup.store.UnusableObjectException;
import io.distric.client.DistricException;
import io.distric.config.ConfigException;
import io.distric.config.UnreadableFile;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.verticle.cli.client.ClientErrors;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.DiagnosticText;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.MemberLauncher;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.session.WorkerLauncher;
import io.distric.verticle.cli.verbs.Verbs;
import io.distric.verticle.node.NodeLauncher;
import io.distric.verticle.node.RestoreErasure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Runs a command of {@code distric}. */
public final class Cli {

  /** Advice for words that are commands of other tools. */
  private static final Map<String, String> ADVICE =
      Map.of(
          "status",
          "; did you mean 'doctor' or 'cluster status'?",
          "logs",
          "; did you mean 'task logs'?",
          "console",
          "; for the web console, open the address of a node in a browser");

  private final Session session;

  Cli(Session session) {
    this.session = session;
  }

  /**
   * Runs a command.
   *
   * @param arguments arguments of the process
   * @param launcher starts nodes
   * @param members starts gossip-only members
   * @param workers starts workers
   * @param erasures applies erasures to restored data
   * @return exit code
   */
  public static int run(
      String[] arguments,
      NodeLauncher launcher,
      MemberLauncher members,
      WorkerLauncher workers,
      RestoreErasure erasures) {
    Session session = new Session(Terminal.system(), launcher, members, workers, erasures);
    return new Cli(session).run(List.of(arguments));
  }

  int run(List<String> arguments) {
    String first = arguments.isEmpty() ? "--help" : arguments.getFirst();
    List<String> rest = arguments.isEmpty() ? List.of() : arguments.subList(1, arguments.size());
    return switch (first) {
      case "--help", "-h" -> run(CommandName.HELP, List.of());
      case "--version", "-V" -> run(CommandName.VERSION, List.of());
      default -> {
        Optional<CommandName> command = CommandName.find(first);
        yield command.isPresent() ? run(command.get(), rest) : reportUnknownCommand(first);
      }
    };
  }

  private int run(CommandName command, List<String> arguments) {
    Terminal terminal = session.terminal();
    CommandLine line = command.line();
    line.setOut(Terminal.writer(terminal.out()));
    line.setErr(Terminal.writer(terminal.err()));
    line.setParameterExceptionHandler((wrong, given) -> reportUsageError(wrong));
    line.setExecutionStrategy(parsed -> checkOutput(command, execute(parsed)));
    return line.execute(arguments.toArray(String[]::new));
  }

  /** A full disk cuts the output without an exception. The output of a node is only its log. */
  private int checkOutput(CommandName command, int exitCode) {
    Terminal terminal = session.terminal();
    if (exitCode != ExitCode.OK || command.isServer() || !terminal.out().checkError()) {
      return exitCode;
    }
    terminal.printError(
        "the output is incomplete, because its disk is full or its reader has ended");
    return ExitCode.FAILED;
  }

  /** Prints help if it was requested. Otherwise runs the innermost subcommand. */
  private int execute(ParseResult parsed) {
    Terminal terminal = session.terminal();
    for (CommandLine line : parsed.asCommandLineList()) {
      if (line.isUsageHelpRequested()) {
        Verbs.expand(line).usage(Terminal.writer(terminal.out()));
        return ExitCode.OK;
      }
    }
    for (String warning : Verbs.check(parsed)) {
      terminal.printError("warning: " + warning);
    }
    CliCommand command = parsed.asCommandLineList().getLast().getCommand();
    try {
      return command.run(session);
    } catch (Exception failed) {
      return report(failed);
    }
  }

  private int reportUsageError(ParameterException wrong) {
    CommandLine line = wrong.getCommandLine();
    Terminal terminal = session.terminal();
    terminal.printError(ProblemCode.USAGE.code() + ": " + wrong.getMessage());
    terminal.printError("see " + line.getCommandSpec().qualifiedName() + " --help");
    return ExitCode.USAGE;
  }

  private int reportUnknownCommand(String word) {
    List<String> near =
        Arrays.stream(CommandName.values())
            .filter(command -> !command.group().isEmpty() && isSimilar(command.word(), word))
            .map(CommandName::word)
            .toList();
    String meant = near.isEmpty() ? "" : "; did you mean " + String.join(" or ", near) + "?";
    Terminal terminal = session.terminal();
    terminal.printError(
        ProblemCode.USAGE.code()
            + ": there is no command '"
            + word
            + "'"
            + ADVICE.getOrDefault(word, meant));
    terminal.printError("see distric help");
    return ExitCode.USAGE;
  }

  private int report(Exception failed) {
    Terminal terminal = session.terminal();
    return switch (failed) {
      case CliException known -> {
        terminal.printError(String.valueOf(known.getMessage()));
        known
            .diagnostics()
            .forEach(diagnostic -> terminal.err().println(DiagnosticText.of(diagnostic)));
        yield known.exitCode();
      }
      case DistricException call -> report(ClientErrors.of(call));
      case ValueTooLargeException large -> {
        terminal.printError(ProblemCode.VALUE_TOO_LARGE.code() + ": " + large.getMessage());
        yield ExitCode.FAILED;
      }
      case ConfigException bad -> {
        terminal.printError(ProblemCode.BAD_CONFIGURATION.code() + ": " + bad.getMessage());
        yield ExitCode.USAGE;
      }
      case NoSuchFileException absent -> {
        terminal.printError(
            ProblemCode.FILE_UNREADABLE.code()
                + ": there is no file or folder "
                + absent.getFile());
        yield ExitCode.NOT_FOUND;
      }
      case UncheckedIOException walk when walk.getCause() instanceof AccessDeniedException denied ->
          report(denied);
      case IOException broken -> {
        terminal.printError(ProblemCode.FILE_UNREADABLE.code() + ": " + describe(broken));
        yield ExitCode.FAILED;
      }
      default -> {
        terminal.printError(ProblemCode.INTERNAL.code() + ": internal error: " + failed);
        failed.printStackTrace(terminal.err());
        yield ExitCode.FAILED;
      }
    };
  }

  private static String describe(IOException broken) {
    String message = UnreadableFile.describe(broken);
    return switch (broken) {
      case FileSystemException _ -> message;
      case CharacterCodingException _ -> "a given file is not UTF-8 text; save it as UTF-8";
      // The message of the operating system does not name the folder.
      case IOException _ when message.equals("Is a directory") ->
          "a folder was given where a file is needed; check the arguments";
      case UnusableObjectException _ -> message;
      case IOException _ when broken.getClass() == IOException.class -> message;
      // Without the type, the message is often only a path.
      default -> broken.getClass().getSimpleName() + ": " + message;
    };
  }

  private static boolean isSimilar(String command, String word) {
    return word.length() > 1 && command.regionMatches(0, word, 0, 2);
  }
}
