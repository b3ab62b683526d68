package io.distric.verticle.cli.evaluate;

import io.distric.client.Client;
import io.distric.client.ProblemException;
import io.distric.client.model.Row;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.read.ReadResult;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.FixedRows;
import io.distric.dsl.window.LiveRows;
import io.distric.verticle.authoring.Replay;
import io.distric.verticle.authoring.ReplayReport;
import io.distric.verticle.authoring.StoredPeriod;
import io.distric.verticle.cli.author.OfflineModel;
import io.distric.verticle.cli.author.RulesOption;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.client.PastMessages;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Progress;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric replay -f FILE|DIR --since TIME}, or with {@code -m FILE}. */
@Command(
    description =
        "Evaluates past messages with the active and with new rules, and reports which results"
            + " change. Has no effect on the node. Exits with 1 if a result changes, if messages"
            + " had to be left out, or if there are none.")
public final class ReplayCommand implements CliCommand {

  @Mixin private final RulesOption rules = new RulesOption();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Use the stored messages since this time: 24h, or 2026-01-15T12:00:00Z.")
  private @Nullable String since;

  @Option(
      names = {"-m", "--message"},
      paramLabel = "FILE",
      description = "Use this file with one message per line; -: standard input.")
  private @Nullable Path messages;

  @Option(
      names = "--against",
      paramLabel = "FILE|DIR",
      description = "Old rules; default: the active catalog of the node.")
  private @Nullable Path against;

  @Option(names = "--examples", paramLabel = "N", description = "Number of examples; default: 10.")
  private int examples = 10;

  @Mixin private final StampOption stamp = new StampOption();
  @Mixin private final FactOptions facts = new FactOptions();
  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  private final List<String> notes = new ArrayList<>();

  /** Version of the old rules on the node; -1 if they are from a file. */
  private long version = -1;

  @Override
  public int run(Session session) throws IOException, CliException {
    Terminal terminal = session.terminal();
    checkOptions();
    Optional<OfflineModel> fresh = rules.read(terminal);
    if (fresh.isEmpty()) {
      return ExitCode.FAILED;
    }
    Optional<Model> old =
        against == null
            ? Optional.of(active())
            : OfflineModel.read(against, terminal, rules.dialects()).map(OfflineModel::model);
    if (old.isEmpty()) {
      return ExitCode.FAILED;
    }
    Replay replay =
        new Replay(
            new Replay.Rules(old.get(), fresh.get().compiler().compile(old.get(), 1)),
            new Replay.Rules(fresh.get().model(), fresh.get().compile()),
            rows(old.get(), fresh.get().model(), terminal),
            examples,
            Runtime.getRuntime().maxMemory() / 6,
            since == null ? _ -> Model.EMPTY : versions(node.client()));
    long completeSince = -1;
    if (since != null) {
      completeSince = addStored(replay, since, terminal);
    } else if (messages != null) {
      try (InputStream in =
              messages.toString().equals("-") ? terminal.in() : Files.newInputStream(messages);
          OrderedLines lines = new OrderedLines(new MessageLines(in))) {
        addLines(replay, lines, fresh.get(), terminal);
      }
    }
    ReplayReport report = replay.report(notes, completeSince);
    terminal.print(output.json() ? report.json().toString() : report.text());
    boolean complete =
        report.messages() > 0
            && report.unreadable() == 0
            && !replay.hasEvicted()
            && !(facts.keepsOrder() && replay.hasLateMessages());
    return complete && report.changed() == 0 ? ExitCode.OK : ExitCode.FAILED;
  }

  private void checkOptions() throws CliException {
    if ((since == null) == (messages == null)) {
      throw CliException.usage("give either --since 24h for stored messages, or -m FILE");
    }
    if (since != null && (facts.hasTimeField() || stamp.isGiven())) {
      throw CliException.usage(
          "--time-field, --at, --type and the options for the sender are only for -m; stored"
              + " messages have their own");
    }
    if (since != null && facts.keepsOrder()) {
      throw CliException.usage("--keep-order is only for -m; stored messages keep their order");
    }
    if (examples < 0) {
      throw CliException.usage("--examples must be 0 or more");
    }
  }

  private Model active() throws CliException {
    Client client = node.client();
    version = client.catalog().currentVersion();
    if (version == 0) {
      return Model.EMPTY;
    }
    ReadResult read = read(client, version);
    if (read.hasErrors()) {
      throw CliException.usage(
          "this release cannot read the catalog of the node; use the release of the node");
    }
    return read.model().withSchemasByName();
  }

  private static ReadResult read(Client client, long number) {
    String content = client.catalog().version(number).content().toString();
    return new SourceReader().read(new SourceText("catalog.json", content));
  }

  private static LongFunction<Model> versions(Client client) {
    return number -> {
      try {
        ReadResult read = read(client, number);
        return read.hasErrors() ? Model.EMPTY : read.model();
      } catch (ProblemException refused) {
        if (refused.kind() == ProblemException.Kind.NOT_FOUND) {
          return Model.EMPTY;
        }
        throw refused;
      }
    };
  }

  /** Both catalogs see the same rows: those of a file, or else the current ones of the node. */
  private LiveRows rows(Model old, Model fresh, Terminal terminal)
      throws IOException, CliException {
    List<Table> live = new ArrayList<>(fresh.tables());
    live.addAll(old.tables());
    live.removeIf(table -> !table.live());
    Map<String, Value.Fields> tables = facts.tables(Model.EMPTY.withTables(live));
    List<String> onNode = new ArrayList<>();
    if (!live.isEmpty() && (since != null || against == null)) {
      node.client().tables().list().forEach(table -> onNode.add(table.name()));
    }
    List<String> current = new ArrayList<>();
    for (String name : new TreeSet<>(live.stream().map(Table::name).toList())) {
      if (facts.hasRows(name)) {
        notes.add("live table '%s' has the rows of --rows".formatted(name));
      } else if (onNode.contains(name)) {
        SequencedMap<String, Value> rows = currentRows(name, terminal);
        tables.put(name, new Value.Fields(rows));
        current.add("%d in '%s'".formatted(rows.size(), name));
      } else {
        notes.add("live table '%s' is empty; give its rows with --rows".formatted(name));
      }
    }
    if (!current.isEmpty()) {
      notes.add(
          "live tables have their current rows, not those of then: " + String.join(", ", current));
    }
    return new FixedRows(tables);
  }

  private SequencedMap<String, Value> currentRows(String table, Terminal terminal)
      throws CliException {
    Progress progress = new Progress(terminal, "read %d rows of " + table);
    SequencedMap<String, Value> rows = new LinkedHashMap<>();
    for (Row row : node.client().tables().rows(table).pageSize(1000)) {
      rows.put(row.key(), Json.trusted(row.cells().toString().getBytes(StandardCharsets.UTF_8)));
      progress.show(rows.size());
    }
    return rows;
  }

  /** Returns the time from which the node has all messages. */
  private long addStored(Replay replay, String start, Terminal terminal) throws CliException {
    StoredPeriod period =
        PastMessages.read(
            node.client(),
            start,
            PastMessages.Purpose.REPLAY,
            terminal,
            it -> replay.add(StoredPeriod.input(it, version, true)));
    notes.addAll(period.notes());
    return period.completeSince();
  }

  private void addLines(Replay replay, OrderedLines lines, OfflineModel fresh, Terminal terminal)
      throws IOException, CliException {
    Progress progress = new Progress(terminal, "replayed %d messages");
    MessageFormat format = new MessageFormat(fresh, stamp, facts, version);
    if (!facts.keepsOrder()) {
      lines.sort(format);
    }
    boolean sameTime = false;
    while (lines.next()) {
      try {
        MessageFormat.Message message = format.read(lines.number(), lines.bytes());
        format.check(message);
        sameTime |= !message.exported() && !facts.hasTimeField();
        replay.add(message.input());
      } catch (MalformedMessage e) {
        replay.skip("line " + lines.number(), e);
      }
      progress.show(replay.messages());
    }
    notes.addAll(lines.notes());
    if (sameTime) {
      notes.add("all messages have the same time; give --time-field for their own");
    }
  }
}
