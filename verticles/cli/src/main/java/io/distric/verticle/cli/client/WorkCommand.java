package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.Instances;
import io.distric.client.Listing;
import io.distric.client.Page;
import io.distric.client.ProblemException;
import io.distric.client.Signal;
import io.distric.client.json.Json;
import io.distric.client.model.Instance;
import io.distric.client.model.Task;
import io.distric.client.model.View;
import io.distric.verticle.cli.session.AnswerJson;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
      "task show: also prints the lines that the attempts of the task have logged.",
      "task logs: prints only these lines; with --follow, also new ones until the task has ended.",
      "task list --worker NAME: lists the running tasks of a worker.",
      "task release: lets an attempt that hangs count for no limit any longer.",
      "why: shows what an instance or task waits for, and its attempts.",
      "instance cancel: stops an instance, and undoes its tasks if the workflow has compensate.",
      "instance retry: continues a failed instance; it can skip or complete the failed step.",
      "instance restart: starts an ended instance again with the input in --body or --file. Its"
          + " tasks run again; only --undo undoes their effects first. Detached instances stay.",
      "instance move: moves an instance to a corrected version of its workflow.",
      "instance move --workflow ID --all: moves all open instances of a workflow.",
      "instance count: counts the open instances and dead letters of each workflow.",
      "instance signal ID NAME: sends a signal to an instance.",
      "instance signal NAME --workflow ID --business-key KEY: finds the instance by its key.",
      "instance state --workflow ID --business-key KEY: prints the state of an instance as JSON."
    })
public final class WorkCommand implements CliCommand {

  static final Duration STATE_WAIT = Duration.ofSeconds(30);

  /** The sentences for the values of {@code signal_advice}. */
  private static final Map<String, String> ADVICE =
      Map.of(
          "wait",
          "the signal can still be used; do not send it with a new key or id. Repeat it only within"
              + " coordinate.dedupWindow (24 hours by default); afterwards read the state",
          "resend_same_id",
          "the instance was restarted; when the new one runs, send the signal with the same key"
              + " or id",
          "resend_new_id",
          "the signal will not be used; when an instance runs, send it with a new key or id."
              + " If it was refused, correct it first",
          "check_effects",
          "the signal may have had effects; check them before you send it with a new key or"
              + " id");

  enum Verb {
    list,
    show,
    why,
    cancel,
    retry,
    restart,
    signal,
    move,
    count,
    state,
    logs,
    release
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

  @Option(names = "--step", description = "For signal: the name or wait_id of the wait to answer.")
  private @Nullable String step;

  @Option(
      names = "--wait-state",
      description =
          "For signal: wait up to 30 s until the instance has used the signal, and show its state."
              + " The exit code is 1 if it has not.")
  private boolean waitState;

  @Option(names = "--with-state", description = "For list: also show the state of each instance.")
  private boolean withState;

  @Option(
      names = "--worker",
      paramLabel = "NAME",
      description = "For task list: the running tasks of this worker.")
  private @Nullable String worker;

  @Option(names = "--follow", description = "For logs: print new lines until the task has ended.")
  private boolean follow;

  @Mixin private final RepairOptions repair = new RepairOptions();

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

  @Option(
      names = "--all",
      description = "For move: all open instances of the workflow in --workflow.")
  private boolean all;

  @Option(
      names = "--dry-run",
      description = "For move, retry and restart: only print what would happen.")
  private boolean dryRun;

  /** {@code instance} or {@code task}. */
  private final String kind;

  private final ItemList columns;

  private WorkCommand(String kind, ItemList columns) {
    this.kind = kind;
    this.columns = columns;
  }

  public static CommandLine instances() {
    ItemList columns =
        new ItemList(
            "workflow_instance_id",
            "workflow_id",
            "status",
            "message_id",
            "created_at",
            "business_key",
            "reason");
    return new CommandLine(new WorkCommand("instance", columns));
  }

  public static CommandLine tasks() {
    ItemList columns =
        new ItemList("task_instance_id", "task_definition_id", "status", "attempt", "started_at");
    return new CommandLine(new WorkCommand("task", columns));
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    repair.check(verb == Verb.move, verb == Verb.retry, verb == Verb.restart);
    if ((waitState && verb != Verb.signal) || (withState && (verb != Verb.list || isTask()))) {
      throw CliException.usage(
          "--wait-state is only for 'instance signal', and --with-state only for 'instance list'");
    }
    if (step != null && verb != Verb.signal) {
      throw CliException.usage("--step is only for 'instance signal'");
    }
    if ((follow && verb != Verb.logs) || (worker != null && (verb != Verb.list || !isTask()))) {
      throw CliException.usage(
          "--follow is only for 'task logs', and --worker only for 'task list'");
    }
    if (dryRun && !all && verb == Verb.retry) {
      repair.previewRetry(instance(node.client()), data, terminal, output);
      return ExitCode.OK;
    }
    if (dryRun && !all && verb == Verb.restart) {
      repair.previewRestart(instance(node.client()), data, terminal, output);
      return ExitCode.OK;
    }
    if (all || (dryRun && (verb != Verb.move || id == null))) {
      return moveAll(terminal);
    }
    switch (verb) {
      case count -> count(terminal);
      case list -> list(terminal, node.client());
      case show ->
          show(
              terminal,
              isTask() ? node.client().instances().task(id()) : instance(node.client()).get());
      case why -> why(terminal, node.client());
      case logs -> logs(terminal);
      case release -> release(terminal);
      case cancel -> show(terminal, cancel(instance(node.client())));
      case retry -> show(terminal, retry(terminal, node.client()));
      case state -> state(terminal, node.client());
      case signal -> {
        Instance answer = signal(terminal, node.client());
        show(terminal, answer);
        return exitCode(
            terminal, answer.waitOutcome(), answer.signalAdvice(), answer.failedSteps());
      }
      case restart -> show(terminal, repair.restart(instance(node.client()), data, terminal));
      case move -> move(terminal, instance(node.client()));
    }
    return ExitCode.OK;
  }

  /**
   * Explains the answer to a signal. The exit code is a failure if the command has waited in vain.
   */
  static int exitCode(
      Terminal terminal,
      Optional<String> outcome,
      Optional<String> advice,
      List<String> failedSteps) {
    if (!failedSteps.isEmpty()) {
      terminal.printError(
          VisibleText.of(
              "warning: these optional steps have failed: " + String.join(", ", failedSteps)));
    }
    advice.map(ADVICE::get).ifPresent(terminal::printError);
    return outcome.orElse("used").equals("used") && advice.orElse("done").equals("done")
        ? ExitCode.OK
        : ExitCode.FAILED;
  }

  private void logs(Terminal terminal) throws CliException, InterruptedException {
    if (!isTask()) {
      throw CliException.usage(
          "only tasks have logs: distric task logs ID; 'distric instance show ID -o json' has the"
              + " ids of the tasks");
    }
    String task = id();
    Instances instances = node.client().instances();
    TaskLogText text = new TaskLogText(terminal, output.json());
    if (follow) {
      text.follow(() -> instances.task(task));
    } else {
      text.print(instances.task(task));
    }
  }

  private void release(Terminal terminal) throws CliException {
    if (!isTask()) {
      throw CliException.usage("only tasks can be released: distric task release ID");
    }
    Task.Released released = node.client().workers().release(id());
    terminal.print(
        output.json()
            ? AnswerJson.of(released).encode()
            : "released task " + released.id() + "; its code can still run on its worker");
  }

  private void state(Terminal terminal, Client client) throws CliException {
    requireInstances();
    String key = filter.businessKey();
    if (key == null || id != null) {
      throw CliException.usage(
          "name the instance by its key: distric instance state --workflow ID --business-key KEY;"
              + " 'instance show ID' also has the state");
    }
    View state = client.instances().state(filter.requiredWorkflow(), key);
    terminal.print(VisibleText.of(AnswerJson.of(state).encode()));
  }

  private void move(Terminal terminal, InstanceHandle instance) throws CliException {
    if (dryRun) {
      MoveEffectText.print(terminal, output, instance.previewMove(repair.move()), "moved");
    } else {
      show(terminal, instance.move(repair.move()));
    }
  }

  private int moveAll(Terminal terminal) throws CliException {
    String workflow = filter.onlyWorkflow("instance move --all");
    if (isTask() || verb != Verb.move || !all || id != null || workflow == null) {
      throw CliException.usage(
          "--all is only for 'distric instance move --workflow ID --all'; --dry-run is only for a"
              + " move, a retry and a restart");
    }
    WorkflowInstances instances =
        new WorkflowInstances(terminal, output, node.client().instances());
    return instances.move(workflow, repair.move(), dryRun) ? ExitCode.OK : ExitCode.FAILED;
  }

  private void count(Terminal terminal) throws CliException {
    requireInstances();
    if (id != null) {
      throw CliException.usage("'instance count' takes no id; use --workflow " + id);
    }
    new WorkflowInstances(terminal, output, node.client().instances())
        .count(filter.onlyWorkflow("instance count"));
  }

  private boolean isTask() {
    return kind.equals("task");
  }

  private void list(Terminal terminal, Client client) throws CliException {
    if (worker != null) {
      listOfWorker(terminal, client, worker);
      return;
    }
    Listing<? extends View> found =
        isTask()
            ? client.instances().tasks(filter.taskFilter())
            : client
                .instances()
                .list(filter.filter().where("with_state", withState ? "true" : null));
    ItemList shown =
        withState
            ? new ItemList("workflow_instance_id", "workflow_id", "status", "business_key", "state")
            : columns;
    printPage(terminal, found, filter.selectsWaits() && !isTask() ? shown.withWaits() : shown);
  }

  private void listOfWorker(Terminal terminal, Client client, String name) throws CliException {
    if (!filter.isEmpty()) {
      throw CliException.usage(
          "--worker lists all running tasks of the worker; leave out the other filters");
    }
    ItemList shown =
        new ItemList(
            "task_instance_id",
            "workflow_instance_id",
            "task_definition_id",
            "task_type",
            "attempt",
            "started_at");
    printPage(terminal, client.workers().tasks(name), shown);
  }

  private void printPage(Terminal terminal, Listing<? extends View> found, ItemList shown) {
    Page<? extends View> page = found.pageSize(limit).from(cursor).page();
    shown.print(terminal, output, page.items());
    if (!output.json() && !output.names()) {
      page.next().ifPresent(next -> terminal.err().println("for more, add --cursor " + next));
    }
  }

  private String id() throws CliException {
    return CliException.required(id, "give an id: distric %s %s ID".formatted(kind, verb));
  }

  private Instance cancel(InstanceHandle instance) {
    return now ? instance.cancelNow(reason) : instance.cancel(reason);
  }

  private Instance retry(Terminal terminal, Client client) throws CliException, IOException {
    Instance instance = repair.retry(instance(client), data, terminal);
    long newest = newestVersion(client, instance.workflowId());
    if (newest > instance.workflowVersion()) {
      terminal
          .err()
          .println(
              ("the instance continues with version %d of workflow '%s', but there is version %d;"
                      + " to use that, run 'distric instance move %s --retry'")
                  .formatted(instance.workflowVersion(), instance.workflowId(), newest, id));
    }
    return instance;
  }

  /** Returns 0 if the workflow was deleted, or if the key may not read it. */
  private static long newestVersion(Client client, String workflow) {
    try {
      return client.catalog().workflows().get(workflow).version();
    } catch (ProblemException unreadable) {
      return 0;
    }
  }

  private Instance signal(Terminal terminal, Client client) throws CliException, IOException {
    String businessKey = filter.businessKey();
    String workflow = businessKey == null ? "" : filter.requiredWorkflow();
    // With a business key, the name of the signal is the first argument.
    String name = businessKey == null ? signal : id;
    if (name == null || (businessKey != null && signal != null)) {
      throw CliException.usage(
          "give the name of the signal, and either the id or the business key of the instance:"
              + " distric instance signal ID NAME, or distric instance signal NAME --workflow ID"
              + " --business-key KEY");
    }
    requireInstances();
    Signal sent = new Signal(name, Json.raw(data.read(terminal)), idempotencyKey).step(step);
    if (waitState) {
      return businessKey == null
          ? instance(client).signalAndAwaitState(sent, STATE_WAIT)
          : client.instances().signalAndAwaitState(workflow, businessKey, sent, STATE_WAIT);
    }
    return businessKey == null
        ? instance(client).signal(sent)
        : client.instances().signal(workflow, businessKey, sent);
  }

  private InstanceHandle instance(Client client) throws CliException {
    requireInstances();
    return client.instance(id());
  }

  private void requireInstances() throws CliException {
    if (isTask()) {
      throw CliException.usage("this is only possible for instances: distric instance " + verb);
    }
  }

  private void why(Terminal terminal, Client client) throws CliException {
    WhyReport report = new WhyReport(terminal, output, client);
    if (isTask()) {
      report.printTask(AnswerJson.of(client.instances().task(id())));
    } else {
      Instance instance = instance(client).get();
      report.printInstance(AnswerJson.of(instance));
      if (!output.json()) {
        StandingEffectText.printUncounted(terminal, instance);
      }
    }
  }

  private void show(Terminal terminal, View answer) {
    answer.warnings().forEach(warning -> terminal.printError("warning: " + warning));
    JsonObject item = AnswerJson.of(answer);
    if (output.json()) {
      // The escapes are valid in JSON, and keep the remaining control characters from a terminal.
      terminal.print(VisibleText.of(item.encode()));
      return;
    }
    JsonArray tasks = item.getJsonArray("tasks");
    boolean hasNested = NestedInstances.areIn(item);
    item.remove("tasks");
    List.of("standing_effects", "uncounted_effects").forEach(item::remove);
    if (answer instanceof Task) {
      List.of("log", "log_dropped", "past_attempts").forEach(item::remove);
    }
    for (Object past : item.getJsonArray("past_attempts", new JsonArray())) {
      List.of("log", "log_dropped").forEach(((JsonObject) past)::remove);
    }
    Table table = new Table("FIELD", "VALUE");
    item.forEach(field -> table.row(field.getKey(), String.valueOf(field.getValue())));
    table.print(terminal);
    if (answer instanceof Task task) {
      new TaskLogText(terminal, false).printBelowTable(task);
    }
    if (tasks != null) {
      terminal.print("");
      new ItemList("task_definition_id", "status", "attempt", "started_at", "completed_at", "error")
          .print(terminal, output, tasks);
      WhyReport.printWaiting(terminal, tasks);
    }
    if (answer instanceof Instance instance) {
      StandingEffectText.print(terminal, instance);
      StandingEffectText.printUncounted(terminal, instance);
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
