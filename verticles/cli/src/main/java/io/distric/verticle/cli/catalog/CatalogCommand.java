package io.distric.verticle.cli.catalog;

import io.distric.client.Catalog;
import io.distric.client.ChangeOptions;
import io.distric.client.Client;
import io.distric.client.model.CatalogChange;
import io.distric.dsl.ast.Model;
import io.distric.dsl.diff.Change;
import io.distric.dsl.diff.ModelDiff;
import io.distric.verticle.cli.author.DiffCommand;
import io.distric.verticle.cli.author.OfflineModel;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric catalog history|diff [VERSION [VERSION]]|rollback VERSION|adopt [VERSION]}. */
@Command(
    description =
        "Lists the versions of the catalog (history), shows the changes between two versions"
            + " (diff), creates a new version with the content of an old one (rollback), or gives"
            + " the items from an earlier release today's meaning (adopt).")
public final class CatalogCommand implements CliCommand {

  enum Verb {
    history,
    diff,
    rollback,
    adopt
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.history;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VERSION",
      description =
          "For diff: the older version. For rollback: the version to restore. For adopt: the"
              + " version that the dry run has checked.")
  private @Nullable Long version;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "VERSION",
      description = "For diff: the newer version; default: the current one.")
  private @Nullable Long later;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE|DIR",
      description =
          "For diff: compare with these files instead of the current version. Can be repeated.")
  private List<Path> files = new ArrayList<>();

  @Option(names = "--dry-run", description = "For rollback and adopt: only print the changes.")
  private boolean dryRun;

  @Option(
      names = "--item",
      paramLabel = "KIND/ID",
      description = "For rollback and adopt: only this item, such as rule/large. Can be repeated.")
  private List<String> items = List.of();

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (!items.isEmpty() && verb != Verb.rollback && verb != Verb.adopt) {
      throw CliException.usage(
          "--item is an option of 'catalog rollback' and 'catalog adopt', not of 'catalog "
              + verb
              + "'");
    }
    Client client = node.client();
    switch (verb) {
      case history -> {
        new ItemList("catalog_version", "created_at", "who", "what", "rule_count", "workflow_count")
            .print(terminal, output, client.catalog().versions());
      }
      case diff -> {
        return diff(terminal, client);
      }
      case rollback -> rollback(terminal, client);
      case adopt -> adopt(terminal, client.catalog());
    }
    return ExitCode.OK;
  }

  private int diff(Terminal terminal, Client client) throws CliException, IOException {
    if (!files.isEmpty() && later != null) {
      throw CliException.usage("give a second version or --file, not both");
    }
    long current = client.catalog().currentVersion();
    long to = later == null ? current : later;
    long previous = files.isEmpty() ? to - 1 : current;
    long from = version == null ? previous : version;
    StoredVersion before = StoredVersion.get(client, from);
    if (files.isEmpty()) {
      List<Change> changes = before.changesTo(StoredVersion.get(client, to));
      return DiffCommand.print(terminal, output, changes);
    }
    Optional<Model> after = OfflineModel.unchecked(files, terminal);
    return after.isEmpty()
        ? ExitCode.FAILED
        : DiffCommand.print(terminal, output, ModelDiff.of(before.model(), after.get()));
  }

  private void rollback(Terminal terminal, Client client) throws CliException {
    long to = CliException.required(version, "give a version: distric catalog rollback VERSION");
    ChangeOptions options = ChangeOptions.NONE.dryRun(dryRun);
    CatalogChange answer =
        items.isEmpty()
            ? client.catalog().rollback(to, options)
            : client.catalog().rollback(to, items(), options);
    terminal.print(answer.json().toString());
    ProposalCommand.tellIfWaitingForApproval(terminal, answer.proposal());
  }

  /** Changes results only after a dry run, whose catalog version confirms it. */
  private void adopt(Terminal terminal, Catalog catalog) throws CliException {
    ChangeOptions options =
        version == null ? ChangeOptions.NONE : ChangeOptions.NONE.ifVersion(version);
    CatalogChange answer = catalog.adoptMeaning(items(), options.dryRun(true));
    answer.diagnostics().forEach(it -> terminal.err().println(it.code() + ": " + it.message()));
    long checked = answer.catalogVersion();
    String command =
        "distric catalog adopt "
            + checked
            + items.stream().map(it -> " --item " + it).collect(Collectors.joining())
            + (node.hasNamespaceOption() ? " --namespace " + node.namespace() : "");
    if (!dryRun && version == null && !answer.diagnostics().isEmpty()) {
      throw CliException.usage(
          "nothing was changed, because results would change; to accept this, run: " + command);
    }
    if (!dryRun) {
      answer = catalog.adoptMeaning(items(), ChangeOptions.NONE.ifVersion(checked));
    }
    terminal.print(output.json() ? answer.json().toString() : summary(answer, command));
    ProposalCommand.tellIfWaitingForApproval(terminal, answer.proposal());
  }

  private static String summary(CatalogChange answer, String command) {
    if (answer.changes().isEmpty()) {
      return "The items have today's meaning already.";
    }
    if (answer.isDryRun()) {
      return (answer.diagnostics().isEmpty() ? "No result would change. " : "")
          + "This was a dry run. To give the items today's meaning, run: "
          + command;
    }
    return answer.proposal().isPresent()
        ? "The items keep their meaning until the approval."
        : "The items have today's meaning in catalog version " + answer.catalogVersion() + ".";
  }

  private List<Catalog.Item> items() throws CliException {
    List<Catalog.Item> named = new ArrayList<>();
    for (String item : items) {
      String[] parts = item.split("/", 2);
      if (parts.length < 2) {
        throw CliException.usage(
            "--item '%s' needs a kind and an id, such as rule/large".formatted(item));
      }
      named.add(new Catalog.Item(parts[0], parts[1]));
    }
    return named;
  }
}
