package io.distric.verticle.cli.client;

import io.distric.client.model.SourceList;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import picocli.CommandLine.Mixin;

/** {@code distric source list|refused}. */
public final class SourceCommand implements CliCommand {

  enum Verb {
    @VerbSpec(description = "Shows the state of each source.", options = "node output")
    list,

    @VerbSpec(
        description = {
          "Lists the last messages that were refused, with the reason.",
          "Correct them, and send them again."
        },
        options = "node output",
        example = "-o json")
    refused
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  private final Verb verb;

  private SourceCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
        Verb.values(), SourceCommand::new, "Shows from which brokers a node reads messages.");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    SourceList found = node.client().cluster().sources();
    switch (verb) {
      case list -> new ItemList("name", "lag", "state").print(terminal, output, found.sources());
      case refused ->
          new ItemList("partition", "offset", "refused_at", "error")
              .print(terminal, output, found.refused());
    }
    return ExitCode.OK;
  }
}
