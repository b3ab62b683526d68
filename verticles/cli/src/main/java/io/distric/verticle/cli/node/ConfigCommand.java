package io.distric.verticle.cli.node;

import io.distric.config.LoadedConfig;
import io.distric.config.NodeConfig;
import io.distric.config.Origin;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric config show|validate}. */
public final class ConfigCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = "Prints the settings of a node that is started in this folder.",
        options = "flags output --effective --origin",
        example = "--config distric.yaml --origin")
    show,

    @VerbSpec(
        description = "Reports all errors in the configuration.",
        options = "flags",
        example = "--config distric.yaml")
    validate
  }

  @Mixin private final NodeFlags flags = new NodeFlags();
  @Mixin private final OutputOption output = new OutputOption();

  @Option(names = "--effective", description = "Also print settings that have their default value.")
  private boolean effective;

  @Option(names = "--origin", description = "Print the source of each value.")
  private boolean origin;

  private final Verb verb;

  private ConfigCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            ConfigCommand::new,
            "Shows or validates the configuration of a node that is started in this folder.")
        .ignoring("output --effective --origin");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    LoadedConfig loaded = flags.load(Map.of());
    switch (verb) {
      case validate -> validate(session, loaded.config());
      case show -> show(terminal, loaded);
    }
    return ExitCode.OK;
  }

  private static void validate(Session session, NodeConfig config)
      throws CliException, IOException {
    // Only a node of a cluster can be a worker, which takes no keys on its HTTP port.
    if (!config.cluster().enabled()) {
      Nodes.requireSafeHost(session, config);
    }
    String limit =
        session.launcher().hostRefusal(config).map(" only for a worker: "::concat).orElse("");
    session.terminal().print("the configuration is valid" + limit);
  }

  private void show(Terminal terminal, LoadedConfig loaded) {
    List<LoadedConfig.Setting> settings =
        loaded.effective().stream()
            .filter(setting -> effective || !setting.origin().equals(Origin.DEFAULT))
            .toList();
    if (output.json()) {
      terminal.print(json(settings));
      return;
    }
    Table table = origin ? new Table("KEY", "VALUE", "FROM") : new Table("KEY", "VALUE");
    for (LoadedConfig.Setting setting : settings) {
      if (origin) {
        table.row(setting.key(), setting.shown(), setting.origin().toString());
      } else {
        table.row(setting.key(), setting.shown());
      }
    }
    table.print(terminal);
  }

  private static String json(List<LoadedConfig.Setting> settings) {
    JsonObject json = new JsonObject();
    for (LoadedConfig.Setting setting : settings) {
      String from = setting.origin().toString();
      json.put(setting.key(), new JsonObject().put("value", setting.shown()).put("from", from));
    }
    return json.encode();
  }
}
