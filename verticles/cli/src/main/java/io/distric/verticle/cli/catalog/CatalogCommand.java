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
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric catalog history|diff [VERSION [VERSION]]|rollback VERSION|adopt [VERSION]}. */
public final class CatalogCommand implements CliCommand {

  enum Verb {
    @VerbSpec(description = "Lists the versions of the catalog.", options = "node output")
    history,

    @VerbSpec(
        description = {
          "Shows the changes between two versions.",
          "By default, NEW is the current version, and OLD the one before it. With --file,"
              + " the default of OLD is the current version."
        },
        arguments = "[OLD [NEW]]",
        options = "node output --file",
        example = "41 42")
    diff,

    @VerbSpec(
        description = "Creates a new version with the content of an old one.",
        arguments = "VERSION",
        options = "node --dry-run --item --accept-effects",
        example = "41 --dry-run")
    rollback,

    @VerbSpec(
        description = {
          "Gives the items from an earlier release today's meaning.",
          "VERSION is the catalog version that the dry run has checked."
        },
        arguments = "[VERSION]",
        options = "node output --dry-run --item",
        example = "--dry-run")
    adopt
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "VERSION", hidden = true)
  private @Nullable Long version;

  @Parameters(index = "1", arity = "0..1", paramLabel = "VERSION", hidden = true)
  private @Nullable Long later;

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE|DIR",
      description = "Compare with these files instead of the current version. Can be repeated.")
  private List<Path> files = new ArrayList<>();

  @Option(names = "--dry-run", description = "Only print the changes.")
  private boolean dryRun;

  @Option(
      names = "--item",
      paramLabel = "KIND/ID",
      description = "Only this item, such as rule/large. Can be repeated.")
  private List<String> items = List.of();

  @Mixin private final EffectsOption effects = new EffectsOption();

  private final Verb verb;

  private CatalogCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(), CatalogCommand::new, "Shows and restores versions of the catalog.")
        .ignoring("output --file --dry-run ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    Client client = node.client();
    switch (verb) {
      case history -> {
        new ItemList("catalog_version", "created_at", "who", "what", "rule_count", "workflow_count")
            .print(terminal, output, client.catalog().versions());
      }
      case diff -> {
        return diff(terminal, client);
      }
      case rollback -> {
        return rollback(terminal, client);
      }
      case adopt -> {
        return adopt(terminal, client.catalog());
      }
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

  private int rollback(Terminal terminal, Client client) throws CliException {
    long to = CliException.required(version, "give a version: distric catalog rollback VERSION");
    ChangeOptions options = effects.options().dryRun(dryRun);
    CatalogChange answer =
        items.isEmpty()
            ? client.catalog().rollback(to, options)
            : client.catalog().rollback(to, items(), options);
    terminal.print(answer.json().toString());
    return ProposalCommand.tellIfWaitingForApproval(terminal, answer.proposal());
  }

  /** Changes results only after a dry run, whose catalog version confirms it. */
  private int adopt(Terminal terminal, Catalog catalog) throws CliException {
    ChangeOptions options =
        version == null ? ChangeOptions.NONE : ChangeOptions.NONE.ifVersion(version);
    CatalogChange answer = catalog.adoptMeaning(items(), options.dryRun(true).acceptEffects(true));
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
      ChangeOptions confirmed = ChangeOptions.NONE.ifVersion(checked);
      answer = catalog.adoptMeaning(items(), confirmed.acceptEffects(version != null));
    }
    terminal.print(output.json() ? answer.json().toString() : summary(answer, command));
    return ProposalCommand.tellIfWaitingForApproval(terminal, answer.proposal());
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
