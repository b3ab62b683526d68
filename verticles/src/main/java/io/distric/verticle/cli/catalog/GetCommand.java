package io.distric.verticle.cli.catalog;

import io.distric.client.Catalog;
import io.distric.client.CatalogItems;
import io.distric.verticle.cli.client.NodeOption;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code distric get rules|workflows|schedules [ID]}. */
@Command(description = "Lists rules, workflows or schedules, or prints one.")
public final class GetCommand implements CliCommand {

  enum Kind {
    rules,
    workflows,
    schedules
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Kind kind = Kind.rules;

  @Parameters(index = "1", arity = "0..1", paramLabel = "ID")
  private @Nullable String id;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    Catalog catalog = node.client().catalog();
    CatalogItems items =
        switch (kind) {
          case rules -> catalog.rules();
          case workflows -> catalog.workflows();
          case schedules -> catalog.schedules();
        };
    if (id != null) {
      JsonObject item = AnswerJson.of(items.get(id));
      terminal.print(output.json() ? item.encode() : item.encodePrettily());
      return ExitCode.OK;
    }
    new ItemList("id", "title", "version", "origin")
        .print(terminal, output, items.list().pageSize(1000));
    return ExitCode.OK;
  }
}
