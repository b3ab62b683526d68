package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.api.ProblemCode;
import io.distric.client.Client;
import io.distric.client.DistricException;
import io.distric.client.InstanceFilter;
import io.distric.client.InstanceHandle;
import io.distric.client.RunOptions;
import io.distric.client.Subscription;
import io.distric.client.json.Json;
import io.distric.client.model.Event;
import io.distric.client.model.GraphStep;
import io.distric.client.model.Instance;
import io.distric.client.model.Receipt;
import io.distric.client.model.Result;
import io.distric.client.model.StartReceipt;
import io.distric.client.model.Violation;
import io.distric.client.model.WorkflowGraph;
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
import io.distric.verticle.cli.work.ResultWatch;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric workflow run|list|show|graph|watch}. */
public final class WorkflowCommand implements CliCommand {

  private static final Set<String> ENDS =
      Set.of("instance.completed", "instance.failed", "instance.compensated", "instance.cancelled");

  private static final String GONE =
      ". That instance has expired, or this access key cannot read it. To look up instances for as"
          + " long as 'once' keeps their keys, raise journal.retention";

  enum Verb {
    @VerbSpec(
        description = "Starts a workflow without a rule.",
        arguments = "ID",
        options = "node output data --wait --timeout --business-key --message-key",
        optionTexts = "--body Input of the workflow; default: {}.",
        example = "review -d '{\"amount\": 1500}' --wait")
    run,

    @VerbSpec(description = "Lists the workflows.", options = "node output")
    list,

    @VerbSpec(
        description = "Prints the definition of a workflow, and its latest instances.",
        arguments = "ID",
        options = "node output",
        example = "review")
    show,

    @VerbSpec(
        description = "Prints the steps of a workflow with their order, and its inputs.",
        arguments = "ID",
        options = "node output",
        example = "review")
    graph,

    @VerbSpec(
        description = {
          "Prints the events of a workflow instance until it ends.",
          "The exit code is 1 unless it has completed."
        },
        arguments = "INSTANCE",
        options = "node",
        example = "\"$id\"")
    watch
  }

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final DataOption data = new DataOption();

  @Parameters(index = "0", arity = "0..1", paramLabel = "ID", hidden = true)
  private @Nullable String id;

  @Option(
      names = "--wait",
      description =
          "Wait until the workflow has ended. The exit code is 1 unless it has completed.")
  private boolean wait;

  @Option(names = "--timeout", paramLabel = "TIME", description = ResultWatch.TIMEOUT_TEXT)
  private @Nullable String timeout;

  @Option(
      names = "--business-key",
      paramLabel = "KEY",
      description = "Business key of the instance, by which signals can find it.")
  private @Nullable String businessKey;

  @Option(
      names = "--message-key",
      paramLabel = "KEY",
      description = "Selects the partition, as the header Message-Key does.")
  private @Nullable String messageKey;

  private final Verb verb;

  /** The type of the last event that {@code watch} has printed. */
  private String lastType = "";

  private WorkflowCommand(Verb verb) {
    this.verb = verb;
  }

  public static Verbs verbs() {
    return Verbs.of(Verb.values(), WorkflowCommand::new, "Starts or shows workflows.")
        .ignoring("output data --wait --business-key --message-key ARGUMENTS");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    Client client = node.client();
    return switch (verb) {
      case run -> start(terminal, client);
      case list -> {
        new ItemList("id", "title", "version", "origin")
            .print(terminal, output, client.catalog().workflows().list().pageSize(1000));
        yield ExitCode.OK;
      }
      case show -> show(terminal, client);
      case graph -> graph(terminal, client.instances().graph(id()));
      case watch -> watch(terminal, client);
    };
  }

  private String id() throws CliException {
    return CliException.required(id, "give an id: distric workflow %s ID".formatted(verb));
  }

  /** Starts a workflow. The exit code is 0 only if an awaited one has completed. */
  private int start(Terminal terminal, Client client) throws CliException, IOException {
    Receipt receipt = send(terminal, client);
    List<Result> results = receipt.results();
    for (Violation violation : receipt.violations()) {
      terminal.printError("warning: the input " + violation.pointer() + " " + violation.reason());
    }
    boolean deadLetter = false;
    for (StartReceipt start : receipt.starts()) {
      if (start.status().equals("skipped")) {
        terminal.printError(
            "warning: nothing has started, because instance %s has this business key%s"
                    .formatted(start.instance(), start.inputDiffers() ? ", with another input" : "")
                + (isGone(client, start) ? GONE : ""));
      } else if (start.inputDiffers()) {
        deadLetter = true;
        terminal.printError(
            "this business key was used with another input, so instance %s is a dead letter"
                .formatted(start.instance()));
      }
    }
    if (output.json()) {
      terminal.print(AnswerJson.of(receipt).encode());
    } else if (results.isEmpty()) {
      terminal.print(receipt.instances().getFirst());
    } else {
      new ItemList("workflow_instance_id", "status", "output", "error")
          .print(terminal, output, results);
    }
    if (deadLetter) {
      return ExitCode.FAILED;
    }
    return wait ? ResultWatch.exitCode(List.of(receipt)) : ExitCode.OK;
  }

  private Receipt send(Terminal terminal, Client client) throws CliException, IOException {
    if (timeout != null && !wait) {
      throw CliException.usage("--timeout needs --wait");
    }
    String workflow = id();
    Object input = Json.raw(data.read(terminal));
    RunOptions options = RunOptions.NONE.businessKey(businessKey).key(messageKey);
    if (!wait) {
      return client.instances().start(workflow, input, options);
    }
    Client patient = node.builder("http").retryFor(ResultWatch.RETRY_TIME).build();
    ResultWatch watch = new ResultWatch(patient, terminal, timeout);
    RunOptions waiting =
        watch.requestWait().map(options::awaitingResult).orElseGet(options::awaitingResult);
    return watch.complete(
        ClientErrors.oneEvenIfIncomplete(
            () -> client.instances().start(workflow, input, waiting), Receipt::new));
  }

  private static boolean isGone(Client client, StartReceipt start) {
    try {
      var _ = client.instance(start.instance()).get();
      return false;
    } catch (DistricException e) {
      return e.code().equals(Optional.of(ProblemCode.INSTANCE_NOT_FOUND.code()));
    }
  }

  private int show(Terminal terminal, Client client) throws CliException {
    JsonObject workflow = AnswerJson.of(client.catalog().workflows().get(id()));
    List<Instance> instances =
        client.instances().list(InstanceFilter.ALL.workflow(id())).pageSize(10).page().items();
    if (output.json()) {
      terminal.print(workflow.put("instances", AnswerJson.ofAll(instances)).encode());
      return ExitCode.OK;
    }
    terminal.print(workflow.encodePrettily());
    terminal.print("");
    new ItemList("workflow_instance_id", "status", "created_at", "completed_at")
        .print(terminal, output, instances);
    return ExitCode.OK;
  }

  private int graph(Terminal terminal, WorkflowGraph graph) {
    if (output.json()) {
      terminal.print(AnswerJson.of(graph).encode());
      return ExitCode.OK;
    }
    JsonArray rows = new JsonArray();
    addSteps(rows, graph, graph.steps(), "");
    new ItemList("task_definition_id", "task_type", "part", "after").print(terminal, output, rows);
    terminal.err().println("inputs: " + VisibleText.of(graph.inputs().toString()));
    return ExitCode.OK;
  }

  private static void addSteps(
      JsonArray rows, WorkflowGraph graph, List<GraphStep> steps, String outer) {
    for (GraphStep step : steps) {
      rows.add(AnswerJson.of(step).put("task_definition_id", outer + step.step()));
      addSteps(rows, graph, graph.body(step.step()), outer + step.step() + ".");
    }
  }

  private int watch(Terminal terminal, Client client) throws CliException {
    InstanceHandle instance = client.instance(id());
    Subscription events =
        Subscription.ALL.named("watch").instance(instance.get().id()).from(Subscription.START);
    int exitCode =
        new StreamTail(terminal, event -> isLast(event, instance))
            .run(client, events, Long.MAX_VALUE);
    return lastType.equals("instance.completed") ? exitCode : ExitCode.FAILED;
  }

  /** Also asks the node, because an instance can be retried after its event instance.failed. */
  private boolean isLast(Event event, InstanceHandle instance) {
    lastType = event.type();
    try {
      if (!ENDS.contains(event.type())) {
        return false;
      }
      Instance now = instance.get();
      return now.completedAt().isPresent()
          && event.type().equals("instance." + now.status().word());
    } catch (DistricException e) {
      return true;
    }
  }
}
