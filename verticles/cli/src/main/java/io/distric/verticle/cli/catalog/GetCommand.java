package io.distric.verticle.cli.catalog;

import io.distric.client.Catalog;
import io.distric.client.CatalogItems;
import io.distric.client.Listing;
import io.distric.client.Page;
import io.distric.client.RuleFilter;
import io.distric.client.json.Json;
import io.distric.client.model.CatalogItem;
import io.distric.client.model.RuleStatistics;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric get rules|workflows|schedules [ID]}. */
public final class GetCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Lists the rules, or prints one.",
        arguments = "[ID]",
        options = "node output --tag --text --workflow --stats",
        example = "--tag fraud")
    rules,

    @VerbSpec(
        description = "Lists the workflows, or prints one.",
        arguments = "[ID]",
        options = "node output",
        example = "review")
    workflows,

    @VerbSpec(
        description = "Lists the schedules, or prints one.",
        arguments = "[ID]",
        options = "node output",
        example = "nightly")
    schedules
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "ID", hidden = true)
  private @Nullable String id;

  @Option(names = "--tag", description = "Only rules with this tag.")
  private @Nullable String tag;

  @Option(names = "--text", description = "Only rules that contain this text, in any case.")
  private @Nullable String text;

  @Option(
      names = "--workflow",
      paramLabel = "ID",
      description = "Only rules that start this workflow.")
  private @Nullable String workflow;

  @Option(
      names = "--stats",
      description =
          "How often each rule has matched in the cluster. With an ID, also the examples of a"
              + " shadow rule.")
  private boolean stats;

  private final Verb verb;

  private GetCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
        Verb.values(), GetCommand::new, "Lists rules, workflows or schedules, or prints one.");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    boolean searches = tag != null || text != null || workflow != null;
    if (searches && id != null) {
      throw CliException.usage(
          "--tag, --text and --workflow are only for the list of rules: distric get rules");
    }
    Catalog catalog = node.client().catalog();
    if (stats) {
      if (searches) {
        throw CliException.usage("--stats is for all rules or one: distric get rules [ID] --stats");
      }
      printStatistics(catalog, terminal);
      return ExitCode.OK;
    }
    CatalogItems items =
        switch (verb) {
          case rules -> catalog.rules();
          case workflows -> catalog.workflows();
          case schedules -> catalog.schedules();
        };
    if (id != null) {
      JsonObject item = AnswerJson.of(items.get(id));
      terminal.print(output.json() ? item.encode() : item.encodePrettily());
      return ExitCode.OK;
    }
    Listing<CatalogItem> list =
        searches
            ? catalog.searchRules(RuleFilter.ALL.tag(tag).text(text).workflow(workflow))
            : items.list();
    new ItemList("id", "title", "version", "origin").print(terminal, output, list.pageSize(1000));
    return ExitCode.OK;
  }

  private void printStatistics(Catalog catalog, Terminal terminal) {
    List<RuleStatistics> all = new ArrayList<>();
    Set<String> missing = new TreeSet<>();
    for (Page<RuleStatistics> page : catalog.ruleStatistics(id).pageSize(1000).pages()) {
      all.addAll(page.items());
      missing.addAll(page.json().texts("missing_coordinators"));
    }
    new ItemList("id", "matches", "last_match", "shadow").print(terminal, output, all);
    if (!output.json() && !output.names()) {
      all.stream()
          .flatMap(rule -> rule.examples().stream())
          .forEach(example -> terminal.print("example: " + Json.write(example)));
    }
    if (!missing.isEmpty()) {
      terminal.printError(
          "warning: the matches at these coordinators are not included, because they did not"
              + " answer: "
              + String.join(", ", missing));
    }
  }
}
