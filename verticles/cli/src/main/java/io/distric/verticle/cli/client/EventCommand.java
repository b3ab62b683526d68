package io.distric.verticle.cli.client;

import io.distric.client.Client;
import io.distric.client.Subscription;
import io.distric.client.model.Event;
import io.distric.verticle.cli.session.AnswerJson;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.distric.verticle.cli.verbs.VerbSpec;
import io.distric.verticle.cli.verbs.Verbs;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code distric event follow}. */
public final class EventCommand implements CliCommand {

  private static final List<String> DEFAULT_TYPES =
      List.of("catalog.*", "node.*", "leader.changed", "task.failed", "instance.failed");

  /** With several coordinators, the command ends if none of them answers in this time. */
  private static final Duration RETRY_TIME = Duration.ofSeconds(30);

  enum Verb {
    @VerbSpec(
        description = {
          "Prints events as they happen, until interrupted.",
          "Without --type: changes of the catalog, nodes that join or leave, elected"
              + " leaders, and failures of tasks and workflow instances.",
          "--url can name several coordinators: if one stops, the next one continues."
        },
        options = "node output --type --from --count",
        example = "--type task.failed")
    follow
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Option(
      names = "--type",
      split = ",",
      description = "Events to print, such as task.failed or node.*. Can be repeated.")
  private List<String> types = DEFAULT_TYPES;

  @Option(
      names = "--from",
      description =
          "Where to begin: now, start (the oldest stored event), or the cursor of an event, to"
              + " continue after it. Default: now.")
  private String from = "now";

  @Option(names = "--count", description = "End after this number of events.")
  private long count = Long.MAX_VALUE;

  private final Verb verb;

  private EventCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(),
            EventCommand::new,
            "Prints events of the cluster. The default verb is follow.")
        .byDefault(Verb.follow);
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (count < 1) {
      throw CliException.usage("--count must be 1 or more");
    }
    Client client = node.client();
    if (client.urls().size() > 1) {
      client = node.builder("http").retryFor(RETRY_TIME).build();
    }
    Subscription subscription = Subscription.ALL.named(verb.name()).types(types).from(from);
    return new StreamTail(terminal, event -> false, this::line).run(client, subscription, count);
  }

  private String line(Event event) {
    if (output.json()) {
      return event.json().toString();
    }
    return "%s  %-16s %s  %s"
        .formatted(
            event.json().text("time"),
            event.type(),
            event.subject().orElse("-"),
            AnswerJson.of(event).getJsonObject("data").encode());
  }
}
