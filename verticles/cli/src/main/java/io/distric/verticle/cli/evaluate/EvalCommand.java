package io.distric.verticle.cli.evaluate;

import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matcher;
import io.distric.dsl.match.Matches;
import io.distric.dsl.match.MessageView;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.protocol.Refusals;
import io.distric.verticle.cli.author.OfflineModel;
import io.distric.verticle.cli.author.RulesOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric eval -f FILE|DIR -m FILE}. */
@Command(
    description =
        "Evaluates rules or a DMN file on messages without a node, and prints a line for each"
            + " message."
            + " Exits with 1 if a message is invalid, or if windows had to leave out messages.")
public final class EvalCommand implements CliCommand {

  @Mixin private final RulesOption rules = new RulesOption();

  @Option(
      names = {"-m", "--message"},
      required = true,
      paramLabel = "FILE",
      description = "File with one message per line; -: standard input.")
  private Path messages = Path.of("-");

  @Option(
      names = "--engine",
      paramLabel = "NAME",
      description =
          "Engine whose results a DMN file gives: standard, camunda7, camunda8, drools or flowable."
              + " Default: the one that the file names.")
  private @Nullable String engine;

  @Mixin private final StampOption stamp = new StampOption();
  @Mixin private final FactOptions facts = new FactOptions();
  @Mixin private final OutputOption output = new OutputOption();

  /** Receives the result for a line of the file. */
  private interface Results {
    void add(long line, byte[] result) throws IOException;
  }

  @Override
  public int run(Session session) throws IOException, CliException {
    Terminal terminal = session.terminal();
    if (rules.paths().stream().anyMatch(path -> DmnSource.isDmn(path.toString()))) {
      return evaluateDmn(terminal);
    }
    if (engine != null) {
      throw CliException.usage(
          "--engine needs a DMN file as --file; in a rule file, write engine \""
              + engine
              + "\" in the declaration of the decision");
    }
    Optional<OfflineModel> loaded = rules.read(terminal);
    if (loaded.isEmpty()) {
      return ExitCode.FAILED;
    }
    MessageSequence sequence = new MessageSequence(loaded.get(), stamp, facts);
    try (InputStream in = open(terminal);
        OrderedLines lines = new OrderedLines(new MessageLines(in))) {
      sequence.sort(lines);
      OutputStream out = new BufferedOutputStream(terminal.out(), 1 << 16);
      int refused =
          lines.isReordered()
              ? evaluateReordered(sequence, lines, out)
              : evaluate(sequence, lines, (_, result) -> print(result, out));
      out.flush();
      lines.notes().forEach(note -> terminal.printError("note: " + note));
      sequence.reportGaps(terminal);
      return refused == 0 && !sequence.isIncomplete() ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  private int evaluateDmn(Terminal terminal) throws IOException, CliException {
    if (rules.paths().size() > 1) {
      throw CliException.usage("a DMN file is evaluated alone; give only one --file");
    }
    if (stamp.hasMoreThanTime() || facts.isGiven()) {
      throw CliException.usage(
          "a DMN file reads only the fields of a message; give only --file, --message, --engine,"
              + " --at and --output");
    }
    Optional<DmnEvaluation> evaluation =
        DmnEvaluation.of(rules.paths().getFirst(), namedEngine(), terminal);
    if (evaluation.isEmpty()) {
      return ExitCode.FAILED;
    }
    try (InputStream in = open(terminal)) {
      OutputStream out = new BufferedOutputStream(terminal.out(), 1 << 16);
      MessageLines lines = new MessageLines(in);
      while (lines.next()) {
        print(evaluation.get().line(lines.number(), lines.copy(), stamp.now(), output.json()), out);
      }
      out.flush();
      return evaluation.get().hasFailed() ? ExitCode.FAILED : ExitCode.OK;
    }
  }

  private Optional<DmnEngine> namedEngine() throws CliException {
    if (engine != null && DmnEngine.named(engine).isEmpty()) {
      throw CliException.usage("'" + engine + "' is not a DMN engine; " + DmnEngine.hint(engine));
    }
    return Optional.ofNullable(engine).flatMap(DmnEngine::named);
  }

  private InputStream open(Terminal terminal) throws IOException {
    if (Files.isDirectory(messages)) {
      throw new IOException(messages + " is a folder; give a file with one message per line");
    }
    return messages.toString().equals("-") ? terminal.in() : Files.newInputStream(messages);
  }

  /** Prints the results in the order of the file. */
  private int evaluateReordered(MessageSequence sequence, OrderedLines lines, OutputStream out)
      throws IOException {
    try (Spool results = new Spool()) {
      int refused = evaluate(sequence, lines, results::add);
      for (int position : results.sorted()) {
        print(results.get(position), out);
      }
      return refused;
    }
  }

  private static void print(byte[] result, OutputStream out) throws IOException {
    out.write(result);
    out.write('\n');
  }

  /** Returns the number of invalid messages. */
  private int evaluate(MessageSequence sequence, OrderedLines lines, Results results)
      throws IOException {
    Matcher matcher = sequence.matcher();
    Matches matches = matcher.newMatches();
    EvalLine text = new EvalLine(!output.json());
    int refused = 0;
    while (lines.next()) {
      try {
        MessageFormat.Message message = sequence.next(lines.number(), lines.bytes());
        MessageView view = sequence.view();
        sequence.match(matches);
        if (view.isRefused()) {
          refused++;
          results.add(lines.number(), text.refused(lines.number(), Refusals.of(view.violations())));
          continue;
        }
        String id = message.exported() ? message.input().name() : view.messageId();
        results.add(
            lines.number(), text.matched(lines.number(), id, matches, sequence.facts().windows()));
      } catch (ValueTooLargeException e) {
        refused++;
        results.add(lines.number(), text.refused(lines.number(), Refusals.of(e)));
      } catch (MalformedMessage e) {
        refused++;
        results.add(lines.number(), text.refused(lines.number(), Refusals.of(e)));
      }
    }
    return refused;
  }
}
