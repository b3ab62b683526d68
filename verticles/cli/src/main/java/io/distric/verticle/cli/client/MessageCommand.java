package io.distric.verticle.cli.client;

import io.distric.client.Client;
import io.distric.client.DecisionQuery;
import io.distric.client.IncompleteException;
import io.distric.client.Message;
import io.distric.client.Receipts;
import io.distric.client.Subscription;
import io.distric.client.Trial;
import io.distric.client.json.Json;
import io.distric.client.model.Receipt;
import io.distric.dsl.source.TextDecoder;
import io.distric.dsl.source.TextFiles;
import io.distric.verticle.authoring.StoredPeriod;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import io.distric.verticle.cli.work.ResultWatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric message send|batch|tail|trial|export|list}. */
public final class MessageCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Sends one message, and prints its receipt.",
        arguments = "[JSON]",
        options = "node --file --type --wait --timeout --wait-state",
        example = "'{\"amount\": 1500}' --wait")
    send,

    @VerbSpec(
        description = {
          "Sends many messages, one per line.",
          "Reads standard input by default. A file whose name ends in .json has an array."
        },
        arguments = "[JSON]",
        options = "node --file --wait --timeout",
        example = "-f messages.ndjson")
    batch,

    @VerbSpec(
        description = "Prints events as they happen.",
        options = "node --from --message --workflow --instance --children --count",
        example = "--workflow review")
    tail,

    @VerbSpec(
        description =
            "Shows what a message would do with the rules of the node, without any effect.",
        arguments = "[JSON]",
        options = "node --file --endpoint --roles --from-workflow",
        example = "'{\"amount\": 1500}'")
    trial,

    @VerbSpec(
        description = {
          "Prints the stored messages, one per line.",
          "The exit code is 1 if messages after --since were deleted."
        },
        options = "node --since",
        example = "--since 24h > messages.ndjson")
    export,

    @VerbSpec(
        description = {
          "Searches stored messages and replies.",
          "Prints one per line, the newest first."
        },
        options = "node decisions --since --message --count",
        optionTexts = "--message Only ids that begin with this.",
        refuses = "--file --type --wait --from --workflow --instance ARGUMENTS",
        example = "--rule large --since 1h")
    list
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final DecisionOptions decisions = new DecisionOptions();

  @Parameters(index = "0", arity = "0..1", paramLabel = "JSON", hidden = true)
  private @Nullable String text;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "File to read; -: standard input.")
  private @Nullable Path file;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description =
          "Content type, such as image/png or 'application/x-protobuf;"
              + " messageType=shop.v1.Order'. Default: application/json.")
  private String type = "application/json";

  @Option(
      names = "--endpoint",
      paramLabel = "NAME",
      description = "Endpoint for which from_endpoint() is true.")
  private @Nullable String endpoint;

  @Option(
      names = "--roles",
      paramLabel = "ROLE",
      split = ",",
      description = "Roles for which from_role() is true.")
  private List<String> roles = new ArrayList<>();

  @Option(names = "--from-workflow", description = "Make from_workflow() true.")
  private boolean fromWorkflow;

  @Option(
      names = "--wait",
      description =
          "Wait until the workflows have ended. The exit code is 1 unless all have completed.")
  private boolean wait;

  @Option(names = "--timeout", paramLabel = "TIME", description = ResultWatch.TIMEOUT_TEXT)
  private @Nullable String timeout;

  @Option(
      names = "--wait-state",
      description =
          "Wait up to 30 s until an instance has used the signal of the message, and print"
              + " its state. The exit code is 1 if none has.")
  private boolean waitState;

  @Option(
      names = "--from",
      description =
          "Where to begin: now, start (the oldest stored event), or the cursor of an event,"
              + " to continue after it. Default: now.")
  private String from = "now";

  @Option(names = "--message", paramLabel = "ID", description = "Only events of this message.")
  private @Nullable String message;

  @Option(names = "--workflow", paramLabel = "ID", description = "Only events of this workflow.")
  private @Nullable String workflow;

  @Option(
      names = "--instance",
      paramLabel = "ID",
      description = "Only events of this workflow instance.")
  private @Nullable String instance;

  @Option(names = "--children", description = "With --instance: also the events of its children.")
  private boolean children;

  @Option(names = "--count", description = "End after this number of lines.")
  private long count = Long.MAX_VALUE;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Where to begin: 24h, or 2026-01-15T12:00:00Z. Default: the oldest message.")
  private @Nullable String since;

  private final Verb verb;

  private MessageCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            MessageCommand::new,
            "Sends and searches messages, and prints their events.")
        .ignoring("--file --type --wait --from --message --workflow --instance --count ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    checkOptions();
    Client client = node.client();
    return switch (verb) {
      case send -> {
        Message one = Message.encoded(type, body(terminal));
        yield send(terminal, client, waitState ? one.awaitingState(WorkCommand.STATE_WAIT) : one);
      }
      case batch -> send(terminal, client, Message.encoded(batchType(), body(terminal)));
      case trial -> {
        Trial trial = Trial.of(Json.raw(new String(body(terminal), StandardCharsets.UTF_8)));
        trial = endpoint == null ? trial : trial.endpoint(endpoint);
        trial = roles.isEmpty() ? trial : trial.roles(roles);
        trial = fromWorkflow ? trial.fromWorkflow() : trial;
        terminal.print(client.catalog().tryMessage(trial).json().toString());
        yield ExitCode.OK;
      }
      case export -> {
        StoredPeriod period =
            PastMessages.read(
                client,
                since == null ? Instant.EPOCH.toString() : since,
                PastMessages.Purpose.EXPORT,
                terminal,
                it -> terminal.print(it.json().toString()));
        period.notes().forEach(note -> terminal.err().println("note: " + note));
        yield since != null && period.hasGap() ? ExitCode.FAILED : ExitCode.OK;
      }
      case list -> list(client, terminal);
      case tail -> new StreamTail(terminal, event -> false).run(client, subscription(), count);
    };
  }

  private void checkOptions() throws CliException {
    if (count < 1) {
      throw CliException.usage("--count must be 1 or more");
    }
    if (children && instance == null) {
      throw CliException.usage("--children needs --instance");
    }
    if (timeout != null && !wait) {
      throw CliException.usage("--timeout needs --wait");
    }
    if (waitState && wait) {
      throw CliException.usage("use either --wait or --wait-state, not both");
    }
  }

  private int list(Client client, Terminal terminal) throws CliException {
    Instant start = since == null ? null : PastMessages.time("--since", since);
    DecisionQuery query = decisions.narrow(DecisionQuery.ALL.since(start).id(message));
    DecisionOptions.print(client, query, count, terminal);
    return ExitCode.OK;
  }

  private int send(Terminal terminal, Client client, Message messages) throws CliException {
    if (wait) {
      return sendAndWait(terminal, client, messages);
    }
    Receipts receipts = receipts(client, messages);
    terminal.print(receipts.text().stripTrailing());
    if (receipts.hasRefusals()) {
      return ExitCode.FAILED;
    }
    return receipts.items().stream()
        .findFirst()
        .map(
            it ->
                WorkCommand.exitCode(
                    terminal, it.waitOutcome(), it.signalAdvice(), it.failedSteps()))
        .orElse(ExitCode.OK);
  }

  private int sendAndWait(Terminal terminal, Client client, Message messages) throws CliException {
    Client patient = node.builder("http").retryFor(ResultWatch.RETRY_TIME).build();
    ResultWatch watch = new ResultWatch(patient, terminal, timeout);
    Receipts first =
        receipts(
            client,
            watch
                .requestWait()
                .map(messages::awaitingResults)
                .orElseGet(messages::awaitingResults));
    List<Receipt> all = first.items().stream().map(watch::complete).toList();
    List<String> lines = all.stream().map(it -> it.json().toString()).toList();
    terminal.print(
        first.text().startsWith("[")
            ? "[" + String.join(",", lines) + "]"
            : String.join("\n", lines));
    return ResultWatch.exitCode(all);
  }

  private static Receipts receipts(Client client, Message messages) {
    try {
      return client.messages().sendAll(messages);
    } catch (IncompleteException incomplete) {
      return new Receipts(incomplete.items(Receipt::new), incomplete.text());
    }
  }

  private String batchType() {
    boolean array = file != null && file.toString().endsWith(".json");
    return array ? "application/json" : "application/x-ndjson";
  }

  private byte[] body(Terminal terminal) throws IOException, CliException {
    if (file != null && text != null) {
      String unused = file.toString().equals("-") ? "--file" : "the argument";
      terminal.printError(
          "warning: both an argument and --file are given; " + unused + " has no effect");
    }
    if (file != null && !file.toString().equals("-")) {
      return utf8(Files.readAllBytes(file), file.toString());
    }
    if (text != null) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    if (file == null && verb != Verb.batch) {
      throw CliException.usage(
          "give the message: distric message %s JSON, or distric message %s -f FILE"
              .formatted(verb, verb));
    }
    return utf8(terminal.in().readAllBytes(), "standard input");
  }

  /** Converts JSON in UTF-16, which PowerShell writes. The node checks the other bodies. */
  private byte[] utf8(byte[] bytes, String name) throws IOException {
    return type.equals("application/json") && !TextDecoder.isUtf8(bytes, bytes.length, null)
        ? TextFiles.decode(bytes, name).getBytes(StandardCharsets.UTF_8)
        : bytes;
  }

  private Subscription subscription() {
    return (children ? Subscription.ALL.withChildren() : Subscription.ALL)
        .named("tail")
        .message(message)
        .workflow(workflow)
        .instance(instance)
        .from(from);
  }
}
