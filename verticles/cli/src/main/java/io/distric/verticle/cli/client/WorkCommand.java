package io.distric.verticle.cli.client;

import io.distric.access.VisibleText;
import io.distric.client.Client;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceHandle;
import io.distric.client.Instances;
import io.distric.client.Listing;
import io.distric.client.Page;
import io.distric.client.ProblemException;
import io.distric.client.Signal;
import io.distric.client.json.Json;
import io.distric.client.model.Instance;
import io.distric.client.model.Status;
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
import io.distric.verticle.cli.verbs.Verbs;
import io.distric.verticle.cli.work.WorkVerb;
import io.distric.verticle.cli.work.WorkVerb.OfInstance;
import io.distric.verticle.cli.work.WorkVerb.OfTask;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code distric instance} and {@code distric task}. */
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

  private static final String IGNORED =
      "output filter data --idempotency-key --from --to --limit --cursor --reason --now"
          + " ARGUMENTS";

  /** The fields that are not printed in the table of an instance. */
  private static final List<String> BELOW_TABLE =
      List.of(
          "tasks",
          "standing_effects",
          "uncounted_effects",
          "stranded_effects",
          "nested_waits",
          "troubles",
          "waiting_signals",
          "waiting_signal_count",
          "later_steps");

  private static final ItemList INSTANCE_COLUMNS =
      new ItemList(
          "workflow_instance_id",
          "workflow_id",
          "status",
          "end_reason",
          "message_id",
          "created_at",
          "business_key",
          "reason");
  private static final ItemList TASK_COLUMNS =
      new ItemList("task_instance_id", "task_definition_id", "status", "attempt", "started_at");

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final OutputOption output = new OutputOption();
  @Mixin private final FilterOptions filter = new FilterOptions();

  @Parameters(index = "0", arity = "0..1", paramLabel = "ID", hidden = true)
  private @Nullable String id;

  @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", hidden = true)
  private @Nullable String signal;

  @Mixin private final DataOption data = new DataOption();

  @Option(
      names = "--idempotency-key",
      paramLabel = "KEY",
      description = "A repeated signal with the same key has no effect.")
  private @Nullable String idempotencyKey;

  @Option(names = "--step", description = "The name or wait_id of the wait to answer.")
  private @Nullable String step;

  @Option(
      names = "--wait-state",
      description =
          "Wait up to 30 s until the instance has used the signal, and show its state. The"
              + " exit code is 1 if it has not.")
  private boolean waitState;

  @Option(names = "--with-state", description = "Also show the state of each instance.")
  private boolean withState;

  @Option(
      names = "--worker",
      paramLabel = "NAME",
      description = "The running tasks of this worker.")
  private @Nullable String worker;

  @Option(names = "--follow", description = "Print new lines until the task has ended.")
  private boolean follow;

  @Mixin private final RepairOptions repair = new RepairOptions();

  @Option(names = "--limit", description = "Maximum number of results; default: ${DEFAULT-VALUE}.")
  private int limit = 100;

  @Option(
      names = "--cursor",
      description = "Show the next results, after the cursor that the last list printed.")
  private @Nullable String cursor;

  @Option(names = "--reason", description = "A reason, which the instance then shows.")
  private @Nullable String reason;

  @Option(names = "--now", description = "End the instance without undoing its tasks.")
  private boolean now;

  @Option(names = "--all", description = "All open instances of the workflow in --workflow.")
  private boolean all;

  @Option(names = "--dry-run", description = "Only print what would happen.")
  private boolean dryRun;

  private final WorkVerb verb;

  private WorkCommand(WorkVerb verb) {
    this.verb = verb;
  }

  public static Verbs instances() {
    return Verbs.of(OfInstance.values(), WorkCommand::new, "Shows and changes workflow instances.")
        .ignoring(IGNORED)
        .advising("For logs, see 'distric task'");
  }

  public static Verbs tasks() {
    return Verbs.of(OfTask.values(), WorkCommand::new, "Shows tasks, or runs a command on hosts.")
        .ignoring(IGNORED)
        .advising("To cancel or retry, see 'distric instance'");
  }

  @Override
  public int run(Session session) throws Exception {
    Terminal terminal = session.terminal();
    repair.check();
    if (dryRun && verb == OfInstance.retry) {
      repair.previewRetry(instance(node.client()), data, terminal, output);
      return ExitCode.OK;
    }
    if (dryRun && verb == OfInstance.restart) {
      repair.previewRestart(instance(node.client()), data, terminal, output);
      return ExitCode.OK;
    }
    if (dryRun && verb == OfInstance.undo) {
      MoveEffectText.printUndo(terminal, output, instance(node.client()).previewUndo());
      return ExitCode.OK;
    }
    if (dryRun && verb == OfInstance.cancel) {
      MoveEffectText.print(
          terminal, output, instance(node.client()).previewCancel(now), "cancelled");
      return ExitCode.OK;
    }
    if (all || (dryRun && id == null)) {
      return moveAll(terminal);
    }
    switch (verb) {
      case OfInstance.count ->
          new WorkflowInstances(terminal, output, node.client().instances())
              .count(filter.workflow());
      case OfInstance.list, OfTask.list -> list(terminal, node.client());
      case OfInstance.show -> show(terminal, instance(node.client()).get());
      case OfTask.show -> show(terminal, node.client().instances().task(id()));
      case OfInstance.why, OfTask.why -> why(terminal, node.client());
      case OfTask.logs -> logs(terminal);
      case OfTask.release -> release(terminal);
      case OfInstance.cancel -> {
        Instance cancelled = cancel(terminal, instance(node.client()));
        show(terminal, cancelled);
        return cancelled.status() == Status.FAILED ? ExitCode.FAILED : ExitCode.OK;
      }
      case OfInstance.retry -> show(terminal, retry(terminal, node.client()));
      case OfInstance.undo -> show(terminal, instance(node.client()).undo());
      case OfInstance.state -> state(terminal, node.client());
      case OfInstance.signal -> {
        Instance answer = signal(terminal, node.client());
        show(terminal, answer);
        return exitCode(
            terminal, answer.waitOutcome(), answer.signalAdvice(), answer.failedSteps());
      }
      case OfInstance.restart ->
          show(terminal, repair.restart(instance(node.client()), data, terminal));
      case OfInstance.move -> move(terminal, instance(node.client()));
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
    Task.Released released = node.client().workers().release(id());
    terminal.print(
        output.json()
            ? AnswerJson.of(released).encode()
            : "released task " + released.id() + "; its code can still run on its worker");
  }

  private void state(Terminal terminal, Client client) throws CliException {
    String key = filter.businessKey();
    if (key == null) {
      throw CliException.usage(
          "name the instance by its key: distric instance state --workflow ID --business-key KEY;"
              + " 'instance show ID' also has the state");
    }
    View state = client.instances().state(filter.requiredWorkflow(), key);
    terminal.print(VisibleText.of(AnswerJson.of(state).encode()));
  }

  private void move(Terminal terminal, InstanceHandle instance) throws CliException {
    if (filter.workflow() != null) {
      terminal.printError("warning: --workflow has no effect without --all");
    }
    if (dryRun) {
      MoveEffectText.print(terminal, output, instance.previewMove(repair.move()), "moved");
    } else {
      show(terminal, instance.move(repair.move()));
    }
  }

  private int moveAll(Terminal terminal) throws CliException {
    String workflow = filter.onlyWorkflow("instance move --all");
    if (!all || id != null || workflow == null) {
      throw CliException.usage(
          "give either an id or a workflow: distric instance move ID, or distric instance"
              + " move --workflow ID --all");
    }
    WorkflowInstances instances =
        new WorkflowInstances(terminal, output, node.client().instances());
    return instances.move(workflow, repair.moveOfAll(), dryRun) ? ExitCode.OK : ExitCode.FAILED;
  }

  private boolean isTask() {
    return verb instanceof OfTask;
  }

  private void list(Terminal terminal, Client client) throws CliException {
    if (worker != null) {
      listOfWorker(terminal, client, worker);
      return;
    }
    Listing<? extends View> found =
        isTask()
            ? client.instances().tasks(filter.filter())
            : client
                .instances()
                .list(filter.filter().where("with_state", withState ? "true" : null));
    ItemList columns = isTask() ? TASK_COLUMNS : INSTANCE_COLUMNS;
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
    page.next().ifPresent(next -> terminal.err().println("for more, add --cursor " + next));
  }

  private String id() throws CliException {
    return CliException.required(
        id, "give an id: distric %s %s ID".formatted(isTask() ? "task" : "instance", verb));
  }

  private Instance cancel(Terminal terminal, InstanceHandle handle) {
    Instance instance =
        ClientErrors.oneEvenIfIncomplete(
            () -> now ? handle.cancelNow(reason) : handle.cancel(reason), Instance::new);
    if (instance.status() == Status.FAILED) {
      terminal.printError(
          "the instance has failed instead, and is a dead letter; see 'distric instance"
              + " why "
              + instance.id()
              + "'");
    }
    return instance;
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
    if (businessKey == null && filter.workflow() != null) {
      terminal.printError("warning: --workflow has no effect without --business-key");
    }
    Signal sent = new Signal(name, Json.raw(data.read(terminal)), idempotencyKey).step(step);
    if (waitState) {
      try {
        return businessKey == null
            ? instance(client).signalAndAwaitState(sent, STATE_WAIT)
            : client.instances().signalAndAwaitState(workflow, businessKey, sent, STATE_WAIT);
      } catch (IncompleteException unused) {
        return unused.items(Instance::new).getFirst();
      }
    }
    return businessKey == null
        ? instance(client).signal(sent)
        : client.instances().signal(workflow, businessKey, sent);
  }

  private InstanceHandle instance(Client client) throws CliException {
    return repair.accepting(client.instance(id()));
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
        StandingEffectText.printStranded(terminal, instance);
      }
    }
  }

  private void show(Terminal terminal, View answer) {
    answer.warnings().forEach(warning -> terminal.printError("warning: " + warning));
    if (answer instanceof Instance instance && instance.isAlreadyStarted()) {
      terminal.printError(
          "nothing has started; an earlier request has started instance " + instance.id());
    }
    JsonObject item = AnswerJson.of(answer);
    if (output.json()) {
      // The escapes are valid in JSON, and keep the remaining control characters from a terminal.
      terminal.print(VisibleText.of(item.encode()));
      return;
    }
    JsonArray tasks = item.getJsonArray("tasks");
    boolean hasNested = NestedInstances.areIn(item);
    BELOW_TABLE.forEach(item::remove);
    if (answer instanceof Task) {
      List.of("log", "log_dropped", "past_attempts").forEach(item::remove);
    }
    for (Object past : item.getJsonArray("past_attempts", new JsonArray())) {
      List.of("log", "log_dropped").forEach(((JsonObject) past)::remove);
    }
    if (item.getValue("end_reason") instanceof JsonObject reason) {
      item.put("end_reason", WhyReport.endReason(reason));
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
      WhyReport.printWaiting(terminal, WhyReport.withoutLaterSteps(tasks, AnswerJson.of(answer)));
      WhyReport.printNestedWaits(terminal, AnswerJson.of(answer));
    }
    if (answer instanceof Instance instance) {
      WhyReport.printWaitingSignals(terminal, AnswerJson.of(instance));
      WhyReport.printTroubles(terminal, AnswerJson.of(instance));
      StandingEffectText.print(terminal, instance);
      StandingEffectText.printStranded(terminal, instance);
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
