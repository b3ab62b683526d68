package io.distric.verticle.cli.client;

import io.distric.client.model.Webhook;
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
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric webhook create|list|skip|delete}. */
public final class WebhookCommand implements CliCommand {

  enum Verb {
    @VerbSpec(
        description = {
          "Sends events to a URL.",
          "Prints the secret that signs the requests; it is not shown again."
        },
        arguments = "URL",
        options = "node output --type --from",
        example = "https://example.com/events --type task.failed")
    create,

    @VerbSpec(
        description = "Lists the webhooks, and whether their requests fail.",
        options = "node output")
    list,

    @VerbSpec(
        description = {
          "Skips the event or gap at which a webhook waits.",
          "Its receiver never gets these events, but a stream.gap. If it refuses that too, skip"
              + " again."
        },
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    skip,

    @VerbSpec(
        description = "Ends a webhook.",
        arguments = "ID",
        options = "node output",
        example = "\"$id\"")
    delete
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "URL|ID", hidden = true)
  private @Nullable String subject;

  @Option(
      names = "--type",
      split = ",",
      description =
          "Events to send, such as task.failed, or node.* for all that begin with node. Can be"
              + " repeated.")
  private List<String> types = List.of();

  @Option(
      names = "--from",
      description =
          "Where to begin: now, start (the oldest stored event), or the cursor of an event, to"
              + " continue after it. Default: now.")
  private String from = "now";

  private final Verb verb;

  private WebhookCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(
            Verb.values(), WebhookCommand::new, "Manages webhooks, which send events to URLs.")
        .ignoring("--type --from ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    switch (verb) {
      case create -> create(terminal);
      case list ->
          new ItemList("webhook_id", "status", "url", "types", "delivered_at", "error")
              .print(terminal, output, node.client().webhooks().list());
      case skip -> skip(terminal);
      case delete -> delete(terminal);
    }
    return ExitCode.OK;
  }

  private void create(Terminal terminal) throws CliException {
    String url =
        CliException.required(
            subject,
            "create needs the URL that gets the events, such as https://example.com/events");
    if (types.isEmpty()) {
      throw CliException.usage("create needs --type, for example --type task.failed");
    }
    Webhook webhook = node.client().webhooks().create(url, types, from);
    // Only the secret, so that scripts can store the output in a file.
    terminal.print(
        output.json() ? AnswerJson.of(webhook).encode() : webhook.secret().orElseThrow());
  }

  private void skip(Terminal terminal) throws CliException {
    String id =
        CliException.required(subject, "skip needs the id of a webhook, see distric webhook list");
    Webhook webhook = node.client().webhooks().skip(id);
    String skipped = webhook.status().equals("suspended") ? "its gap" : "the event that fails";
    terminal.print(
        output.json()
            ? AnswerJson.of(webhook).encode()
            : "webhook %s to %s skips %s".formatted(id, webhook.url(), skipped));
  }

  private void delete(Terminal terminal) throws CliException {
    String id =
        CliException.required(
            subject, "delete needs the id of a webhook, see distric webhook list");
    Webhook webhook = node.client().webhooks().delete(id);
    terminal.print(
        output.json()
            ? AnswerJson.of(webhook).encode()
            : "webhook %s to %s is deleted".formatted(id, webhook.url()));
  }
}
