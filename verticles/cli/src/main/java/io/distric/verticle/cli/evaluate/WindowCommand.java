package io.distric.verticle.cli.evaluate;

import io.distric.client.Client;
import io.distric.client.json.Json;
import io.distric.client.model.FillResult;
import io.distric.client.model.WindowStatus;
import io.distric.client.model.WindowValues;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric window}. */
public final class WindowCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Lists the windows, and since when each one is complete.",
        options = "node output")
    list,

    @VerbSpec(
        description = {"Prints the values of a key.", "Give one KEY for each field of the key."},
        arguments = "NAME [KEY...]",
        options = "node output",
        example = "per_card 4711")
    show,

    @VerbSpec(
        description = {"Forgets the messages of a key.", "Give one KEY for each field of the key."},
        arguments = "NAME [KEY...]",
        options = "node output",
        example = "per_card 4711")
    reset,

    @VerbSpec(
        description = {
          "Adds the messages from before the window began to count.",
          "Runs no rule, and replaces an earlier fill."
        },
        arguments = "NAME",
        options = "node output from --message --time-field --type --since",
        example = "per_card -m payments.jsonl --time-field at")
    fill
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", hidden = true)
  private @Nullable String name;

  @Parameters(index = "1..*", paramLabel = "KEY", hidden = true)
  private List<String> key = new ArrayList<>();

  @Option(
      names = {"-m", "--message"},
      paramLabel = "FILE",
      description = "A file with one message per line; -: standard input.")
  private @Nullable Path messages;

  @Option(
      names = "--time-field",
      paramLabel = "FIELD",
      description =
          "For -m: field with the time of each message, as a timestamp, or seconds or milliseconds"
              + " since 1970. Not needed for the output of 'message export'.")
  private @Nullable String timeField;

  @Option(
      names = "--type",
      paramLabel = "SCHEMA",
      description = "For -m: schema of the messages; default: the one whose 'match' is true.")
  private @Nullable String type;

  @Mixin private final SenderOption from = new SenderOption();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Use the stored messages since this time: 7d, or 2026-01-15T12:00:00Z.")
  private @Nullable String since;

  private final Verb verb;

  private WindowCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(Verb.values(), WindowCommand::new, "Reads and corrects time windows.");
  }

  @Override
  public int run(Session session) throws CliException, IOException {
    checkArguments();
    Terminal terminal = session.terminal();
    Client client = node.client();
    String window = String.valueOf(name);
    switch (verb) {
      case list -> list(client.windows().list(), terminal);
      case show -> show(client.messages().window(window, key), terminal);
      case reset -> reset(window, client.windows().reset(window, key), terminal);
      case fill -> fill(new WindowFill(client, window, terminal), terminal);
    }
    return ExitCode.OK;
  }

  private void checkArguments() throws CliException {
    if (name == null && verb != Verb.list) {
      throw usage("needs the name of a window");
    }
    if (verb == Verb.fill && (since == null) == (messages == null)) {
      throw usage("needs either -m FILE, or --since 7d for stored messages");
    }
    if (messages == null && (timeField != null || type != null)) {
      throw CliException.usage("--time-field and --type are only for 'window fill' with -m");
    }
    if (timeField == null && from.isGiven()) {
      throw CliException.usage(
          "--endpoint, --roles and --from-workflow are only for 'window fill' with --time-field;"
              + " stored messages have their own senders");
    }
  }

  private CliException usage(String fault) {
    return CliException.usage("'window %s' %s".formatted(verb, fault));
  }

  private void list(List<WindowStatus> all, Terminal terminal) {
    if (output.json()) {
      all.forEach(it -> terminal.print(Json.write(it.json())));
      return;
    }
    Table table = new Table("WINDOW", "COMPLETE", "HAS ALL MESSAGES SINCE");
    for (WindowStatus it : all) {
      String complete = it.isComplete() ? "yes" : "no";
      table.row(
          it.window(),
          it.completeSince().isPresent() ? complete : "unknown",
          it.completeSince().map(Instant::toString).orElse("-"));
    }
    table.print(terminal);
  }

  private void show(WindowValues found, Terminal terminal) {
    if (output.json()) {
      terminal.print(Json.write(found.json()));
      return;
    }
    found.values().forEach((label, value) -> terminal.print(label + ": " + Json.write(value)));
    WindowStatus status = found.status();
    if (!status.isComplete()) {
      status
          .completeSince()
          .ifPresent(it -> terminal.printError("note: the window is complete only since " + it));
    }
  }

  private void reset(String window, long forgotten, Terminal terminal) {
    if (output.json()) {
      terminal.print(Json.write(new TreeMap<>(Map.of("window", window, "forgotten", forgotten))));
    } else if (forgotten == 0) {
      terminal.print(
          "window '%s' had no messages of this key; check its spelling, also for spaces"
              .formatted(window));
    } else {
      terminal.print(
          "window '%s' has forgotten %d message%s of this key"
              .formatted(window, forgotten, forgotten == 1 ? "" : "s"));
    }
  }

  private void fill(WindowFill fill, Terminal terminal) throws CliException, IOException {
    FillResult result =
        messages == null
            ? fill.fromStored(String.valueOf(since))
            : fill.fromFile(messages, timeField, type, from);
    terminal.print(
        output.json()
            ? Json.write(result.json())
            : "filled window '%s' with %d message%s; it is complete since %s"
                .formatted(
                    name,
                    result.counted(),
                    result.counted() == 1 ? "" : "s",
                    result.completeSince()));
  }
}
