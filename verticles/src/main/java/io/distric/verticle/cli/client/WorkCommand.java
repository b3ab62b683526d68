package io.distric.verticle.cli.client;

import io.distric.client.json.Json;
import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Table;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric instance} and {@code distric task}. */
@Command(
    description = {
      "Lists instances or tasks, newest first, or shows one.",
      "why: shows what an instance or task waits for, and its attempts.",
      "instance cancel: stops an instance and undoes its tasks.",
      "instance retry: continues a failed instance.",
      "instance move: moves an instance to a corrected version of its workflow.",
      "instance signal ID NAME: sends a signal to an instance.",
      "instance signal NAME --workflow ID --business-key KEY: finds the instance by its key."
    })
public final class WorkCommand implements CliCommand {

  enum Verb {
    list,
    show,
    why,
    cancel,
    retry,
    signal,
    move
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final FilterOptions filter = new FilterOptions();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.list;

  @Parameters(index = "1", arity = "0..1", paramLabel = "ID")
  private @Nullable String id;

  @Parameters(index = "2", arity = "0..1", paramLabel = "NAME", description = "Name of the signal.")
  private @Nullable String signal;

  @Mixin private final DataOption data = new DataOption();

  @Option(
      names = "--idempotency-key",
      paramLabel = "KEY",
      description = "For signal: a repeated signal with the same key has no effect.")
  private @Nullable String idempotencyKey;

  @Option(
      names = "--from",
      paramLabel = "TASK",
      description = "For retry: also run this task again, and all tasks after it.")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "For move: version of the workflow; default: ${DEFAULT-VALUE}.")
  private String to = "latest";

  @Option(
      names = "--limit",
      description = "For list: maximum number of results; default: ${DEFAULT-VALUE}.")
  private int limit = 100;

  @Option(
      names = "--cursor",
      description = "For list: show the next results, after the cursor that the last list printed.")
  private @Nullable String cursor;

  @Option(names = "--reason", description = "For cancel: a reason, which the instance then shows.")
  private @Nullable String reason;

  @Option(names = "--now", description = "For cancel: end the instance without undoing its tasks.")
  private boolean now;

  /** {@code instances} or {@code tasks}, as in URLs. */
  private final String kind;

  private final ItemList columns;

  private WorkCommand(String kind, ItemList columns) {
    this.kind = kind;
    this.columns = columns;
  }

  public static CommandLine instances() {
    ItemList columns =
        new ItemList("workflow_instance_id", "workflow_id", "status", "message_id", "created_at");
    return new CommandLine(new WorkCommand("instances", columns));
  }

  public static CommandLine tasks() {
    ItemList columns =
        new ItemList("task_instance_id", "task_definition_id", "status", "attempt", "started_at");
    return new CommandLine(new WorkCommand("tasks", columns));
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    switch (verb) {
      case list -> list(terminal, node.client());
      case show -> show(terminal, node.client().get("/api/v1/" + kind + "/" + id()));
      case why -> why(terminal, node.client());
      case cancel -> show(terminal, cancel(node.client()));
      case retry -> show(terminal, retry(terminal, node.client()));
      case signal -> show(terminal, signal(terminal, node.client()));
      case move ->
          show(terminal, node.client().post(instance() + "/move?to=" + NodeClient.encoded(to)));
    }
    return ExitCode.OK;
  }

  private void list(Terminal terminal, NodeClient client)
      throws CliException, InterruptedException {
    StringBuilder path = new StringBuilder("/api/v1/" + kind + "?limit=" + limit);
    filter.addTo(path);
    FilterOptions.add(path, "cursor", cursor);
    JsonObject page = client.get(path.toString());
    columns.print(terminal, output, page.getJsonArray(kind));
    String next = page.getString("next");
    if (next != null && !output.json() && !output.names()) {
      terminal.err().println("for more, add --cursor " + next);
    }
  }

  private String id() throws CliException {
    return NodeClient.encoded(
        CliException.required(
            id,
            "give an id: distric %s %s ID".formatted(kind.substring(0, kind.length() - 1), verb)));
  }

  private JsonObject cancel(NodeClient client) throws CliException, InterruptedException {
    StringBuilder path = new StringBuilder(instance() + "/cancel?now=" + now);
    FilterOptions.add(path, "reason", reason);
    return client.post(path.toString());
  }

  private JsonObject retry(Terminal terminal, NodeClient client)
      throws CliException, InterruptedException {
    String path = instance() + "/retry" + (from == null ? "" : "?from=" + NodeClient.encoded(from));
    JsonObject instance = client.post(path);
    String workflow = instance.getString("workflow_id", "");
    long used = instance.getLong("workflow_version", 0L);
    HttpResponse<String> stored =
        client.answer("/api/v1/workflows/" + NodeClient.encoded(workflow));
    long newest = stored.statusCode() == 200 ? NodeClient.json(stored).getLong("version", 0L) : 0;
    if (newest > used) {
      terminal
          .err()
          .println(
              ("the instance continues with version %d of workflow '%s', but there is version %d;"
                      + " to use that, run 'distric instance move %s' before a retry")
                  .formatted(used, workflow, newest, id));
    }
    return instance;
  }

  private JsonObject signal(Terminal terminal, NodeClient client)
      throws CliException, InterruptedException, IOException {
    String byKey = filter.signalsPath();
    // With a business key, the name of the signal is the first argument.
    String name = byKey == null ? signal : id;
    if (name == null || (byKey != null && signal != null)) {
      throw CliException.usage(
          "give the name of the signal, and either the id or the business key of the instance:"
              + " distric instance signal ID NAME, or distric instance signal NAME --workflow ID"
              + " --business-key KEY");
    }
    // Also called with a business key, because instance() refuses distric task signal.
    String byId = instance() + "/signals";
    String path = byKey == null ? byId : byKey;
    // The payload is not parsed here, so that its numbers stay exact.
    String body = "{\"name\":%s,\"payload\":%s}".formatted(Json.write(name), data.read(terminal));
    JsonObject instance =
        NodeClient.json(
            client.postOnce(path, body.getBytes(StandardCharsets.UTF_8), idempotencyKey));
    instance
        .getJsonArray("warnings", new JsonArray())
        .forEach(warning -> terminal.printError("warning: " + warning));
    return instance;
  }

  private String instance() throws CliException {
    if (!kind.equals("instances")) {
      throw CliException.usage("this is only possible for instances: distric instance " + verb);
    }
    return "/api/v1/instances/" + id();
  }

  private void why(Terminal terminal, NodeClient client) throws CliException, InterruptedException {
    JsonObject item = client.get("/api/v1/" + kind + "/" + id());
    WhyReport report = new WhyReport(terminal, output, client);
    if (kind.equals("tasks")) {
      report.printTask(item);
    } else {
      report.printInstance(item);
    }
  }

  private void show(Terminal terminal, JsonObject item) {
    if (output.json()) {
      terminal.print(item.encode());
      return;
    }
    JsonArray tasks = item.getJsonArray("tasks");
    boolean hasNested = NestedInstances.areIn(item);
    item.remove("tasks");
    Table table = new Table("FIELD", "VALUE");
    item.forEach(field -> table.row(field.getKey(), String.valueOf(field.getValue())));
    table.print(terminal);
    if (tasks != null) {
      terminal.print("");
      new ItemList("task_definition_id", "status", "attempt", "started_at", "completed_at", "error")
          .print(terminal, output, tasks);
      WhyReport.printWaiting(terminal, tasks);
    }
    if (hasNested) {
      terminal
          .err()
          .println(
              "for the tasks of loops and child workflows, run distric instance why "
                  + item.getString("workflow_instance_id"));
    }
  }
}
