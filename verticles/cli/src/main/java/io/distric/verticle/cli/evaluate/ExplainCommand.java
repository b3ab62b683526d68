package io.distric.verticle.cli.evaluate;

import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.client.Messages;
import io.distric.dsl.explain.Explainer;
import io.distric.dsl.explain.Explanation;
import io.distric.dsl.explain.ExplanationJson;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.Matches;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.source.TextFiles;
import io.distric.protocol.Refusals;
import io.distric.verticle.authoring.Replay;
import io.distric.verticle.cli.author.DialectOption;
import io.distric.verticle.cli.author.OfflineModel;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric explain}, for a given message, an accepted message or a workflow. */
@Command(
    description = {
      "Explains why rules match a message or not, or when the steps of a workflow run.",
      "With -f, and -m or --workflow, it needs no node. With --message-id, a node explains an"
          + " accepted message with the rules of that time."
    })
public final class ExplainCommand implements CliCommand {

  @ArgGroup(multiplicity = "1")
  private final Subject subject = new Subject();

  @Option(names = "--rule", paramLabel = "ID", description = "Explain only this rule.")
  private @Nullable String rule;

  @Option(
      names = "--all",
      description =
          "With --message-id: explain all rules, not only those that matched or nearly matched.")
  private boolean all;

  @Mixin private final StampOption stamp = new StampOption();
  @Mixin private final FactOptions facts = new FactOptions();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final DialectOption dialect = new DialectOption();
  @Mixin private final NodeOption node = new NodeOption();

  /** The message to explain. */
  static final class Subject {

    @ArgGroup(exclusive = false)
    private @Nullable Given given;

    @Option(
        names = "--message-id",
        required = true,
        paramLabel = "ID",
        description = "A message that the node accepted.")
    private @Nullable String messageId;
  }

  /** Message and rules from files. */
  static final class Given {

    @Option(
        names = {"-f", "--file"},
        required = true,
        paramLabel = "FILE|DIR",
        description =
            "File or folder of rules; can be repeated. Files of a folder are read in the byte order"
                + " of their paths.")
    private List<Path> paths = new ArrayList<>();

    @Option(
        names = {"-m", "--message"},
        paramLabel = "JSON|FILE",
        description = "The message as JSON, or a file with it; -: standard input.")
    private @Nullable String message;

    @Option(
        names = "--workflow",
        paramLabel = "ID",
        description =
            "In place of -m: list the outcomes of earlier steps under which each step of this"
                + " workflow runs.")
    private @Nullable String workflow;

    @Option(
        names = "--earlier",
        paramLabel = "FILE",
        description = "File with one message per line, which windows count first.")
    private @Nullable Path earlier;
  }

  @Override
  public int run(Session session) throws IOException, CliException, InterruptedException {
    Terminal terminal = session.terminal();
    String messageId = subject.messageId;
    if (messageId != null) {
      stamp.expectNone("accepted messages have their own time and type");
      facts.expectNone("the node has the values that were used");
      return explainAccepted(terminal, messageId);
    }
    Given given = subject.given == null ? new Given() : subject.given;
    if (given.workflow != null) {
      return explainWorkflow(terminal, given, given.workflow);
    }
    if (given.message == null) {
      throw CliException.usage("-f needs a message with -m, or a workflow with --workflow");
    }
    return explainGiven(terminal, given, given.message);
  }

  private int explainWorkflow(Terminal terminal, Given given, String id)
      throws IOException, CliException {
    if (given.message != null
        || given.earlier != null
        || rule != null
        || all
        || stamp.isGiven()
        || facts.isGiven()) {
      throw CliException.usage(
          "--workflow explains no message; remove -m and the other options for messages and rules");
    }
    Optional<OfflineModel> loaded =
        OfflineModel.readForWorkflow(id, given.paths, terminal, dialect.dialects());
    if (loaded.isEmpty()) {
      return ExitCode.FAILED;
    }
    WorkflowConditions conditions = WorkflowConditions.of(loaded.get().model(), id);
    terminal.print(output.json() ? conditions.json() : conditions.text());
    return ExitCode.OK;
  }

  private int explainGiven(Terminal terminal, Given given, String message)
      throws IOException, CliException {
    Optional<OfflineModel> loaded = OfflineModel.read(given.paths, terminal, dialect.dialects());
    if (loaded.isEmpty()) {
      return ExitCode.FAILED;
    }
    MessageSequence sequence = new MessageSequence(loaded.get(), stamp, facts);
    sequence.ignoreIds();
    if (given.earlier != null) {
      count(given.earlier, sequence);
    }
    Explainer explainer =
        new Explainer(loaded.get().model(), sequence.matcher(), dialect.dialects());
    List<Explanation> explained =
        explain(explainer, loaded.get(), message(terminal, message), sequence);
    if (given.earlier != null) {
      sequence.reportGaps(terminal);
    }
    if (output.json()) {
      terminal.print(ExplanationJson.text(explained));
    } else {
      ExplanationText.of(explained).print(terminal, rule == null);
    }
    return ExitCode.OK;
  }

  private static void count(Path file, MessageSequence sequence) throws IOException {
    try (InputStream in = Files.newInputStream(file);
        OrderedLines lines = new OrderedLines(new MessageLines(in))) {
      sequence.sort(lines);
      Matches matches = sequence.matcher().newMatches();
      while (lines.next()) {
        try {
          sequence.next(lines.number(), lines.bytes());
          sequence.match(matches);
        } catch (MalformedMessage e) {
          throw new IOException(file + ":" + lines.number() + ": " + e.getMessage(), e);
        }
      }
    }
  }

  private List<Explanation> explain(
      Explainer explainer, OfflineModel loaded, byte[] json, MessageSequence sequence)
      throws CliException {
    String only = rule;
    if (only != null && !explainer.contains(only)) {
      List<String> ids = loaded.model().rules().stream().map(r -> r.id()).toList();
      String hint = ids.isEmpty() ? "the files contain no rules" : Suggestion.hint(only, ids);
      throw CliException.of(
          ProblemCode.ITEM_NOT_FOUND,
          "there is no rule '%s'; %s".formatted(only, hint),
          ExitCode.NOT_FOUND);
    }
    try {
      Replay.Input input = sequence.next(0, json).input();
      explainer.setSender(sequence.sender(input));
      explainer.excuse(input.lost());
      return only == null
          ? explainer.all(input.json(), input.now(), input.type(), sequence.facts())
          : List.of(explainer.one(only, input.json(), input.now(), input.type(), sequence.facts()));
    } catch (MalformedMessage e) {
      Problem problem = Refusals.of(e);
      throw CliException.withDiagnostics(
          problem.code() + ": " + problem.detail() + severalHint(json), ExitCode.FAILED, List.of());
    }
  }

  /** Returns a hint if the text contains several messages, as files for {@code eval} do. */
  private static String severalHint(byte[] json) {
    List<String> lines =
        new String(json, StandardCharsets.UTF_8).lines().filter(line -> !line.isBlank()).toList();
    boolean several = lines.size() > 1 && lines.get(1).stripLeading().startsWith("{");
    return several && lines.getFirst().stripTrailing().endsWith("}")
        ? "; the file has %d lines, but only one message can be explained".formatted(lines.size())
        : "";
  }

  private static byte[] message(Terminal terminal, String message) throws IOException {
    if (message.equals("-")) {
      return utf8(terminal.in().readAllBytes(), "standard input");
    }
    return message.stripLeading().startsWith("{")
        ? message.getBytes(StandardCharsets.UTF_8)
        : utf8(Files.readAllBytes(Path.of(message)), message);
  }

  private static byte[] utf8(byte[] file, String name) throws IOException {
    return TextFiles.decode(file, name).getBytes(StandardCharsets.UTF_8);
  }

  private int explainAccepted(Terminal terminal, String id) throws CliException {
    Messages messages = node.client().messages();
    JsonObject explained =
        AnswerJson.of(rule == null ? messages.explain(id, all) : messages.explain(id, rule));
    if (output.json()) {
      terminal.print(explained.encode());
      return ExitCode.OK;
    }
    JsonArray matched = explained.getJsonArray("matched", new JsonArray());
    terminal.print(
        "message %s, received %s, was evaluated by catalog version %s; matched: %s"
            .formatted(
                explained.getString("message_id"),
                explained.getString("received_at"),
                explained.getValue("catalog_version"),
                matched.isEmpty() ? "none" : matched.stream().map(String::valueOf).toList()));
    explained
        .getJsonObject("windows", new JsonObject())
        .forEach(window -> terminal.print("window " + window.getKey() + ": " + window.getValue()));
    if (explained.containsKey("reply")) {
      terminal.print("reply: " + explained.getValue("reply"));
    }
    explained
        .getJsonArray("notes", new JsonArray())
        .forEach(note -> terminal.print("note: " + note));
    terminal.print("");
    MatchedClauses.print(terminal, explained.getJsonObject("explain"));
    ExplanationText.of(explained.getJsonObject("explain")).print(terminal, rule == null);
    printLimits(terminal, explained);
    return ExitCode.OK;
  }

  private static void printLimits(Terminal terminal, JsonObject explained) {
    int omitted = explained.getInteger("rules_omitted", 0);
    if (omitted > 0) {
      terminal.print(
          "note: %d more %s did not match; --all explains every rule"
              .formatted(omitted, omitted == 1 ? "rule" : "rules"));
    }
    String since = explained.getString("complete_since");
    terminal.print(
        since == null
            ? "note: no message has been deleted for its age or for space"
            : "note: this node has all stored messages since " + since);
  }
}
