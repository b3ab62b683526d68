package io.distric.verticle.cli.client;

import io.distric.client.Cluster;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code distric source list|partitions|refused|skip}. */
public final class SourceCommand implements CliCommand {

  enum Verb {
    @VerbSpec(description = "Shows the state of each source.", options = "node output")
    list,

    @VerbSpec(
        description = "Shows where each Kafka partition of a node stands, and why.",
        options = "node output")
    partitions,

    @VerbSpec(
        description = {
          "Lists the last messages that were refused, with the reason.",
          "Correct them, and send them again."
        },
        options = "node output",
        example = "-o json")
    refused,

    @VerbSpec(
        description = {
          "Skips the damaged batch of records at which a Kafka partition stands.",
          "Its records are lost. 'distric source refused' then lists their offsets."
        },
        arguments = "PARTITION OFFSET",
        options = "node",
        example = "kafka/orders/3 1234")
    skip
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "PARTITION", hidden = true)
  private String partition = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "OFFSET", hidden = true)
  private long offset;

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
    Cluster cluster = node.client().cluster();
    switch (verb) {
      case list ->
          new ItemList("name", "lag", "state").print(terminal, output, cluster.sources().sources());
      case partitions ->
          new ItemList("partition", "offset", "lag", "state")
              .print(
                  terminal,
                  output,
                  cluster.sources().sources().stream()
                      .flatMap(it -> it.partitions().stream())
                      .toList());
      case refused ->
          new ItemList("partition", "offset", "refused_at", "error")
              .print(terminal, output, cluster.sources().refused());
      case skip -> {
        cluster.skipRecords(partition, offset);
        terminal
            .out()
            .println("%s skips the damaged records at offset %d".formatted(partition, offset));
      }
    }
    return ExitCode.OK;
  }
}
