package io.distric.client;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.Instance;
import io.distric.client.model.InstanceCounts;
import io.distric.client.model.InstanceState;
import io.distric.client.model.MoveResult;
import io.distric.client.model.Receipt;
import io.distric.client.model.Task;
import io.distric.client.model.WorkflowGraph;
import io.distric.client.model.WorkflowSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts and finds workflow instances. {@link Client#instance} has the operations on one. */
public final class Instances {

  private final Transport transport;

  Instances(Transport transport) {
    this.transport = transport;
  }

  /**
   * Starts a workflow without a rule. All attempts have the same idempotency key.
   *
   * @throws IncompleteException if the workflow was awaited, and has not completed
   */
  public Receipt start(String workflow, Object input, RunOptions options) {
    Receipt receipt = transport.call(request(workflow, input, options), Receipt::new);
    return IncompleteException.check(receipt, options.awaitsResult());
  }

  InstanceHandle run(String workflow, Object input, RunOptions options) {
    Transport.Started started = transport.start(workflow, request(workflow, input, options));
    Transport after = started.receipt().position().map(transport::after).orElse(transport);
    return new InstanceHandle(after, started.receipt().instances().get(0), started.outputs());
  }

  private Request request(String workflow, Object input, RunOptions options) {
    return options.addTo(Request.post("/workflows/{}/run", workflow).json(input), transport);
  }

  /**
   * Starts the workflow of a schedule at once, also if the schedule is paused.
   *
   * @param idempotencyKey a repetition with this key starts nothing; null: a random key
   */
  public Receipt runSchedule(String schedule, @Nullable String idempotencyKey) {
    return runSchedule(schedule, idempotencyKey, null);
  }

  /**
   * Starts the workflow of a schedule at once, as if it were planned for a past time.
   *
   * @param idempotencyKey a repetition with this key starts nothing; null: a random key
   * @param plannedAt null: the current time
   */
  public Receipt runSchedule(
      String schedule, @Nullable String idempotencyKey, @Nullable Instant plannedAt) {
    String key = idempotencyKey == null ? UUID.randomUUID().toString() : idempotencyKey;
    Request request =
        Request.post("/schedules/{}/run", schedule)
            .query("planned_at", plannedAt == null ? null : plannedAt.toString());
    return transport.call(request.id(key), Receipt::new);
  }

  /** Sends a signal to the open instance of a workflow that has a business key. */
  public Instance signal(String workflow, String businessKey, Signal signal) {
    Request request =
        Request.post("/workflows/{}/signals", workflow).query("business_key", businessKey);
    return transport.call(signal.addTo(request), Instance::new);
  }

  /** Like {@link InstanceHandle#signalAndAwaitState}, for the instance with a business key. */
  public Instance signalAndAwaitState(
      String workflow, String businessKey, Signal signal, Duration timeout) {
    Request request =
        Request.post("/workflows/{}/signals", workflow).query("business_key", businessKey);
    return IncompleteException.check(transport.call(signal.addTo(request, timeout), Instance::new));
  }

  /** Reads the state of the open instance with a business key, or else of the newest ended one. */
  public InstanceState state(String workflow, String businessKey) {
    Request request = Request.state("/workflows/{}/state", workflow);
    return transport.call(request.query("business_key", businessKey), InstanceState::new);
  }

  /** Like {@link #list}, and each instance has its {@linkplain Instance#state state}. */
  public Listing<Instance> listWithState(InstanceFilter filter) {
    return list(filter.where("with_state", "true"));
  }

  /** Lists instances, newest first. */
  public Listing<Instance> list(InstanceFilter filter) {
    return Listing.of(transport, () -> Request.state("/instances"), "instances", Instance::new)
        .where(filter.conditions());
  }

  /** Counts the open instances and the dead letters of a workflow; null: of all workflows. */
  public InstanceCounts count(@Nullable String workflow) {
    return transport.call(
        Request.state("/instance-counts").query("workflow", workflow), InstanceCounts::new);
  }

  /** Lists all workflows with the counts of their instances. */
  public List<WorkflowSummary> workflows() {
    return transport.list(Request.state("/workflow-summaries"), "workflows", WorkflowSummary::new);
  }

  /** Reads the steps and inputs of the latest version of a workflow. */
  public WorkflowGraph graph(String workflow) {
    return transport.call(Request.get("/workflows/{}/graph", workflow), WorkflowGraph::new);
  }

  /**
   * Moves the open instances of a workflow to another version, except child instances. After a
   * failure, the call can be repeated.
   *
   * @param version a number, or {@code latest}: the latest version when the call begins
   * @param dryRun whether to check only which instances can be moved
   * @param results gets the result for each instance, as soon as it is known
   * @return the number of the version
   * @throws IncompleteException at the end, with the refused instances and the {@code
   *     workflow_version} that they lack. A dry run throws none
   */
  public long moveAll(
      String workflow, String version, boolean dryRun, Consumer<MoveResult> results) {
    return moveAll(workflow, Move.to(version), dryRun, results);
  }

  /** Does the same as {@link #moveAll(String, String, boolean, Consumer)}, with options. */
  public long moveAll(String workflow, Move move, boolean dryRun, Consumer<MoveResult> results) {
    if (move.retries()) {
      throw new InvalidRequestException(
          "open instances cannot be retried; move each failed instance with a retry", null);
    }
    Parameters page = move.parameters().with("dry_run", dryRun ? true : null);
    List<MoveResult> refused = new ArrayList<>();
    while (true) {
      Request request = Request.post("/workflows/{}/move", workflow).query(page).repeatable();
      JsonMap answer = transport.call(dryRun ? request.withoutEffect() : request, json -> json);
      long number = answer.number("workflow_version");
      for (MoveResult result : answer.objects("results", MoveResult::new)) {
        results.accept(result);
        if (!dryRun && result.error().isPresent()) {
          Map<String, @Nullable Object> fields = new LinkedHashMap<>(result.json());
          fields.put("workflow_version", number);
          refused.add(new MoveResult(Json.parseObject(Json.write(fields))));
        }
      }
      Optional<String> next = answer.findText("next");
      if (next.isEmpty()) {
        IncompleteException.checkChanges(refused);
        return number;
      }
      page = page.with("to", number).with("cursor", next.get());
    }
  }

  /** Lists tasks, newest first. */
  public Listing<Task> tasks(InstanceFilter filter) {
    return Listing.of(transport, () -> Request.state("/tasks"), "tasks", Task::new)
        .where(filter.conditions());
  }

  /** Reads a task. */
  public Task task(String id) {
    return transport.call(Request.state("/tasks/{}", id), Task::new);
  }
}
