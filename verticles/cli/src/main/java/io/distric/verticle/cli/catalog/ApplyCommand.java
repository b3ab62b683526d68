package io.distric.verticle.cli.catalog;

import io.distric.client.Catalog;
import io.distric.client.ChangeOptions;
import io.distric.client.Definition;
import io.distric.client.model.CatalogChange;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.SourceText;
import io.distric.verticle.cli.author.RuleFiles;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric apply -f FILE|DIR [--prune] [--dry-run]}. */
@Command(
    description = "Applies rules and workflows to a node. If one has an error, none is applied.")
public final class ApplyCommand implements CliCommand {

  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "FILE|DIR",
      description = "File or folder of rules; can be repeated.")
  private List<Path> paths = new ArrayList<>();

  @Option(names = "--dry-run", description = "Only print the changes.")
  private boolean dryRun;

  @Option(
      names = "--prune",
      description =
          "Delete rules and workflows that were applied earlier, but are not in these files.")
  private boolean prune;

  @Mixin private final EffectsOption effects = new EffectsOption();

  @Option(
      names = "--comment",
      paramLabel = "TEXT",
      description = "Reason for the change, for the approver and the audit log.")
  private String comment = "";

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    for (Path path : paths) {
      RuleFiles.warnOfSkipped(path, terminal);
    }
    List<SourceText> sources = RuleFiles.under(paths);
    if (!(prune && effects.isAccepted())) {
      RuleFiles.requireAny(sources, paths);
    }
    Bundle bundle = Bundle.of(sources);
    Catalog catalog = node.client().catalog();
    Definition definition = Definition.yaml(bundle.text());
    ChangeOptions options = effects.options().comment(comment.isEmpty() ? null : comment);
    if (bundle.hasMistakes()) {
      CatalogChange preview = bundle.send(() -> apply(catalog, definition, options.dryRun(true)));
      if (preview.json().flag("upgraded")) {
        bundle.refuseMistakes(preview);
      }
    }
    CatalogChange answer = bundle.send(() -> apply(catalog, definition, options.dryRun(dryRun)));
    print(terminal, bundle, answer);
    return ProposalCommand.tellIfWaitingForApproval(terminal, answer.proposal());
  }

  private CatalogChange apply(Catalog catalog, Definition definition, ChangeOptions options) {
    return prune ? catalog.applyAndPrune(definition, options) : catalog.apply(definition, options);
  }

  /** Prints the warnings for people, and the whole answer for programs. */
  private static void print(Terminal terminal, Bundle bundle, CatalogChange answer) {
    List<JsonObject> placed = new ArrayList<>(bundle.warnings());
    answer.diagnostics().stream()
        .map(AnswerJson::of)
        .map(bundle::withOriginalPosition)
        .forEach(placed::add);
    placed.removeAll(placed.stream().filter(it -> isReplaced(it, placed)).toList());
    if (placed.isEmpty()) {
      terminal.print(answer.json().toString());
      return;
    }
    placed.forEach(warning -> terminal.err().println(bundle.print(warning)));
    terminal.print(AnswerJson.of(answer).put("diagnostics", new JsonArray(placed)).encode());
  }

  /** The warnings about the engine of a DMN file do not apply if the node keeps other results. */
  private static boolean isReplaced(JsonObject warning, List<JsonObject> all) {
    return (has(warning, DiagnosticCode.DMN_DEPARTURE)
            || has(warning, DiagnosticCode.DMN_HIDDEN_DECISION))
        && all.stream()
            .filter(it -> has(it, DiagnosticCode.EARLIER_MEANING))
            .anyMatch(
                it ->
                    Stream.of("file", "line")
                        .allMatch(key -> Objects.equals(it.getValue(key), warning.getValue(key))));
  }

  private static boolean has(JsonObject warning, DiagnosticCode code) {
    return code.code().equals(warning.getString("code"));
  }
}
