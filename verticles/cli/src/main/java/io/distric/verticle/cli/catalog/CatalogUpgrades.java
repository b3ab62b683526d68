package io.distric.verticle.cli.catalog;

import io.distric.access.NamespaceInfo;
import io.distric.api.ProblemCode;
import io.distric.catalog.change.CatalogChange.Upgrade;
import io.distric.catalog.change.UpgradeEntry;
import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.CatalogChange;
import io.distric.client.model.Namespace;
import io.distric.verticle.cli.author.RuleFiles;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Checks the catalogs of all namespaces, then raises the engine level of the partitions, and then
 * gives each catalog this level together with its corrected files. Each step can be repeated.
 */
public final class CatalogUpgrades {

  private static final Duration FOLLOW_TIMEOUT = Duration.ofSeconds(10);

  @Option(
      names = {"-f", "--file"},
      paramLabel = "[NAMESPACE=]DIR",
      description = "Corrected file or folder to apply in the same step; can be repeated.")
  private List<String> paths = new ArrayList<>();

  @Option(
      names = "--accept",
      paramLabel = "[NAMESPACE=]ITEM",
      description = "Accept what is listed for an item, such as rule/large; can be repeated.")
  private List<String> accepted = new ArrayList<>();

  @Option(names = "--accept-all", description = "Accept everything that is listed.")
  private boolean acceptsAll;

  @Mixin private final EffectsOption effects = new EffectsOption();

  /**
   * The upgrade of one namespace.
   *
   * @param prefix precedes its files and items in options; empty for the chosen namespace
   */
  private record Part(
      String name, String prefix, Client client, Bundle files, List<String> accepted) {}

  /** Prints what is left to correct or accept, and changes nothing. */
  public void list(Terminal terminal, OutputOption output, NodeOption node)
      throws IOException, CliException {
    for (Part part : parts(terminal, node, true)) {
      Optional<CatalogChange> preview = preview(terminal, part);
      if (preview.isPresent()) {
        print(terminal, output, part, preview.get());
      }
    }
    if (paths.isEmpty() && !output.json() && !output.names()) {
      terminal.print(
          "The catalog stores only values. Add -f DIR to find ambiguous cells of tables and text"
              + " that YAML drops.");
    }
  }

  /** Upgrades partitions and catalogs. Returns false if a catalog is not upgraded after that. */
  public boolean finish(Terminal terminal, OutputOption output, NodeOption node)
      throws IOException, CliException {
    List<Part> all = parts(terminal, node, false);
    List<Part> checked = new ArrayList<>();
    long open = 0;
    for (Part part : all) {
      Optional<CatalogChange> preview = preview(terminal, part);
      if (preview.isPresent()) {
        checked.add(part);
        if (preview.get().json().number("open") > 0) {
          open += preview.get().json().number("open");
          print(terminal, output, part, preview.get());
        }
      }
    }
    if (open > 0) {
      throw CliException.of(
          ProblemCode.UPGRADE_REFUSED,
          ("nothing was changed, because entries are neither corrected nor accepted (%d). Give the"
                  + " corrected files with -f DIR, or add --accept ITEM or --accept-all")
              .formatted(open),
          ExitCode.FAILED);
    }
    // The admin of a single namespace can only let it follow the cluster.
    boolean ofCluster = all.stream().anyMatch(it -> it.name().equals(NamespaceInfo.DEFAULT));
    if (ofCluster) {
      var _ = node.client().cluster().raiseEngineLevel();
    }
    boolean complete = ofCluster && checked.size() == all.size();
    for (Part part : checked) {
      CatalogChange answer = part.files().send(() -> upgrade(part, false));
      if (!output.json() && !answer.changes().isEmpty() && answer.proposal().isEmpty()) {
        terminal.print(
            "Namespace '%s' has catalog version %d with the corrected files."
                .formatted(part.name(), answer.catalogVersion()));
      }
      complete &=
          ProposalCommand.tellIfWaitingForApproval(terminal, answer.proposal()) == ExitCode.OK;
    }
    return complete;
  }

  private List<Part> parts(Terminal terminal, NodeOption node, boolean dryRun)
      throws IOException, CliException {
    // The partitions of a namespace follow those of default after a moment.
    Client client = node.builder("http").retryFor(dryRun ? Duration.ZERO : FOLLOW_TIMEOUT).build();
    String chosen = client.access().identity().namespace();
    List<String> listed =
        client.cluster().status().namespaces().stream().map(Namespace::name).toList();
    List<String> names = listed.isEmpty() ? List.of(chosen) : listed;
    List<Part> parts = new ArrayList<>();
    for (String name : names) {
      boolean isChosen = name.equals(chosen);
      List<Path> files = valuesOf(name, isChosen, paths, names).stream().map(Path::of).toList();
      for (Path file : files) {
        RuleFiles.warnOfSkipped(file, terminal);
      }
      parts.add(
          new Part(
              name,
              isChosen ? "" : name + "=",
              isChosen ? client : client.inNamespace(name),
              Bundle.of(RuleFiles.under(files)),
              valuesOf(name, isChosen, accepted, names)));
    }
    return parts;
  }

  /** Returns the values of an option that belong to a namespace, without its name. */
  private static List<String> valuesOf(
      String name, boolean isChosen, List<String> values, List<String> names) {
    List<String> own = new ArrayList<>();
    for (String value : values) {
      if (value.startsWith(name + "=")) {
        own.add(value.substring(name.length() + 1));
      } else if (isChosen && names.stream().noneMatch(it -> value.startsWith(it + "="))) {
        own.add(value);
      }
    }
    return own;
  }

  /** Returns nothing for a namespace that does not work, if the operator accepts everything. */
  private Optional<CatalogChange> preview(Terminal terminal, Part part) throws CliException {
    try {
      CatalogChange preview = part.files().send(() -> upgrade(part, true));
      part.files().refuseMistakes(preview);
      return Optional.of(withMistakesOfFiles(part, preview));
    } catch (CliException failed) {
      if (part.prefix().isEmpty()) {
        throw failed;
      }
      terminal.printError("namespace '%s' has not passed the check".formatted(part.name()));
      if (!acceptsAll || failed.exitCode() != ExitCode.UNAVAILABLE) {
        throw failed;
      }
      return Optional.empty();
    }
  }

  /** Adds the entries that the node cannot find, because it stores only the values of files. */
  private CatalogChange withMistakesOfFiles(Part part, CatalogChange preview) {
    Set<String> listed =
        Set.copyOf(preview.json().objects("entries", it -> it.text("name") + " " + it.get("code")));
    Upgrade options = new Upgrade(List.of(), Set.copyOf(part.accepted()), acceptsAll);
    JsonObject answer = AnswerJson.of(preview);
    for (UpgradeEntry entry : part.files().mistakes()) {
      if (!listed.contains(entry.name() + " " + entry.code())) {
        answer
            .getJsonArray("entries")
            .add(
                JsonObject.of("name", entry.name(), "code", entry.code())
                    .put("message", entry.message())
                    .put("remedy", entry.remedy())
                    .put("accepted", options.accepts(entry)));
        if (!options.accepts(entry) && !preview.json().flag("upgraded")) {
          answer.put("open", answer.getLong("open") + 1);
        }
      }
    }
    return new CatalogChange(Json.parseObject(answer.encode()));
  }

  private CatalogChange upgrade(Part part, boolean dryRun) {
    Definition files = Definition.yaml(part.files().text());
    return part.client()
        .catalog()
        .upgrade(files, part.accepted(), acceptsAll, effects.options().dryRun(dryRun));
  }

  private static void print(
      Terminal terminal, OutputOption output, Part part, CatalogChange preview) {
    List<JsonMap> entries = preview.json().objects("entries", it -> it);
    if (output.json()) {
      terminal.print(AnswerJson.of(preview).put("namespace", part.name()).encode());
    } else if (output.names()) {
      entries.stream()
          .map(it -> part.prefix() + it.text("name"))
          .distinct()
          .forEach(terminal::print);
    } else {
      entries.forEach(entry -> terminal.print(lines(part, entry)));
      if (entries.stream().anyMatch(it -> !it.containsKey("code"))) {
        terminal.print(
            "The line below a change says how to keep the old behaviour, or what else must change."
                + " Accepting a change is usually right.");
      }
      if (!entries.isEmpty() && !preview.json().flag("upgraded")) {
        terminal.print("Open instances keep their old plan, also where it has a mistake.");
      }
      terminal.print(
          "Namespace '%s': %s; changed by the files: %d."
              .formatted(
                  part.name(),
                  preview.json().flag("upgraded")
                      ? "mistakes to correct: " + entries.size()
                      : "entries to correct or accept: " + preview.json().number("open"),
                  preview.changes().size()));
    }
  }

  private static String lines(Part part, JsonMap entry) {
    return "%s%s: %s%s: %s\n    %s"
        .formatted(
            part.prefix(),
            entry.text("name"),
            entry.flag("accepted") ? "accepted " : "",
            entry.findText("code").map(code -> "error " + code).orElse("change"),
            entry.text("message"),
            entry.text("remedy"));
  }
}
