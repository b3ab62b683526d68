package io.distric.verticle.cli.client;

import io.distric.verticle.cli.session.CliCommand;
import io.distric.verticle.cli.session.CliException;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.cli.session.ItemList;
import io.distric.verticle.cli.session.OutputOption;
import io.distric.verticle.cli.session.Session;
import io.distric.verticle.cli.session.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric workflow run|list|show|watch}. */
@Command(
    description = {
      "Starts or shows workflows.",
      "run ID: starts a workflow without a rule.",
      "show ID: prints its definition and its latest instances.",
      "watch INSTANCE: prints the events of a workflow instance until it ends."
    })
public final class WorkflowCommand implements CliCommand {

  private static final Set<String> ENDS =
      Set.of("instance.completed", "instance.failed", "instance.compensated", "instance.cancelled");

  enum Verb {
    run,
    list,
    show,
    watch
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final DataOption data = new DataOption();

  @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
  private Verb verb = Verb.list;

  @Parameters(index = "1", arity = "0..1", paramLabel = "ID")
  private @Nullable String id;

  @Option(names = "--wait", description = "For run: wait for the result.")
  private boolean wait;

  @Option(
      names = "--business-key",
      paramLabel = "KEY",
      description = "For run: business key of the instance, by which signals can find it.")
  private @Nullable String businessKey;

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    NodeClient client = node.client();
    return switch (verb) {
      case run -> start(terminal, client);
      case list -> {
        new ItemList("id", "title", "version", "origin")
            .print(terminal, output, client.all("/api/v1/workflows?limit=1000", "workflows"));
        yield ExitCode.OK;
      }
      case show -> show(terminal, client);
      case watch -> watch(terminal, client);
    };
  }

  private String id() throws CliException {
    return NodeClient.encoded(
        CliException.required(id, "give an id: distric workflow %s ID".formatted(verb)));
  }

  /** Starts a workflow. The exit code is 1 if it was awaited and did not complete. */
  private int start(Terminal terminal, NodeClient client)
      throws CliException, InterruptedException, IOException {
    String path = "/api/v1/workflows/" + id() + "/run?wait=" + (wait ? "result" : "accepted");
    if (businessKey != null) {
      path += "&business_key=" + NodeClient.encoded(businessKey);
    }
    byte[] input = data.read(terminal).getBytes(StandardCharsets.UTF_8);
    JsonObject receipt = NodeClient.json(client.post(path, "application/json", input));
    JsonArray results = receipt.getJsonArray("results");
    for (Object each : receipt.getJsonArray("violations", new JsonArray())) {
      JsonObject violation = (JsonObject) each;
      terminal.printError(
          "warning: the input "
              + violation.getString("pointer")
              + " "
              + violation.getString("reason"));
    }
    if (output.json()) {
      terminal.print(receipt.encode());
    } else if (results == null) {
      terminal.print(receipt.getJsonArray("instances").getString(0));
    } else {
      new ItemList("workflow_instance_id", "status", "output", "error")
          .print(terminal, output, results);
    }
    boolean completed =
        results == null || results.getJsonObject(0).getString("status").equals("completed");
    return completed ? ExitCode.OK : ExitCode.FAILED;
  }

  private int show(Terminal terminal, NodeClient client) throws CliException, InterruptedException {
    JsonObject workflow = client.get("/api/v1/workflows/" + id());
    JsonArray instances =
        client.get("/api/v1/instances?limit=10&workflow=" + id()).getJsonArray("instances");
    if (output.json()) {
      terminal.print(workflow.put("instances", instances).encode());
      return ExitCode.OK;
    }
    terminal.print(workflow.encodePrettily());
    terminal.print("");
    new ItemList("workflow_instance_id", "status", "created_at", "completed_at")
        .print(terminal, output, instances);
    return ExitCode.OK;
  }

  private int watch(Terminal terminal, NodeClient client)
      throws CliException, InterruptedException {
    String path = "/api/v1/instances/" + id();
    String instance = client.get(path).getString("workflow_instance_id");
    JsonObject filter = new JsonObject().put("workflow_instance_id", instance);
    return new StreamTail(terminal, event -> isLast(event, client, path), frame -> frame)
        .run(client, StreamTail.subscription("watch", filter, "start"), Long.MAX_VALUE);
  }

  /** Also asks the node, because an instance can be retried after its event instance.failed. */
  private static boolean isLast(JsonObject event, NodeClient client, String path) {
    try {
      return ENDS.contains(event.getString("type"))
          && client.get(path).getString("completed_at") != null;
    } catch (CliException e) {
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
