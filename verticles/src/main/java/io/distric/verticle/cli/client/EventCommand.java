package io.distric.verticle.cli.client;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric event follow}. */
@Command(
    description = {
      "Prints events as they happen, until interrupted.",
      "Without --type: changes of the catalog, nodes that join or leave, elected leaders, and"
          + " failures of tasks and workflow instances.",
      "--url can name several coordinators, separated by commas: if one stops, the next one"
          + " continues."
    })
public final class EventCommand implements CliCommand {

  private static final List<String> DEFAULT_TYPES =
      List.of("catalog.*", "node.*", "leader.changed", "task.failed", "instance.failed");

  /** Gives up after this number of failed subscriptions in a row. */
  private static final int FAILURES_MAX = 30;

  enum Verb {
    follow
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.follow;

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

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    if (count < 1) {
      throw CliException.usage("--count must be 1 or more");
    }
    List<NodeClient> clients = node.clients("http");
    long left = count;
    String cursor = from;
    int failures = 0;
    for (int i = 0; ; i = (i + 1) % clients.size()) {
      StreamTail tail = new StreamTail(terminal, event -> false, this::line);
      try {
        return tail.run(clients.get(i), subscription(cursor), left);
      } catch (CliException lost) {
        failures = tail.cursor().isEmpty() ? failures + 1 : 0;
        if (clients.size() == 1 || tail.refused() || failures >= FAILURES_MAX) {
          throw lost;
        }
        terminal.printError(lost.getMessage() + "; continuing at the next coordinator");
        left = tail.remaining();
        cursor = tail.cursor().isEmpty() ? cursor : tail.cursor();
        TimeUnit.SECONDS.sleep(1);
      }
    }
  }

  private JsonObject subscription(String cursor) {
    JsonObject filter = new JsonObject().put("type", String.join(",", types));
    return StreamTail.subscription(verb.name(), filter, cursor);
  }

  private String line(String frame) {
    if (output.json()) {
      return frame;
    }
    JsonObject event = new JsonObject(frame);
    return "%s  %-16s %s  %s"
        .formatted(
            event.getString("time"),
            event.getString("type"),
            event.getString("subject", "-"),
            event.getJsonObject("data").encode());
  }
}
