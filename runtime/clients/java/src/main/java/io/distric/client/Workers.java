package io.distric.client;

import io.distric.client.model.SecretReport;
import io.distric.client.model.Task;
import io.distric.client.model.TaskLimit;
import io.distric.client.model.TaskType;
import io.distric.client.model.Worker;
import io.distric.client.model.Worker.HostRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows and scales workers, and limits the tasks of a type. */
public final class Workers {

  private final Transport transport;

  Workers(Transport transport) {
    this.transport = transport;
  }

  /** Lists the workers that are connected to the coordinator. */
  public List<Worker> list() {
    return transport.list(Request.get("/workers"), "workers", Worker::new);
  }

  /** Lists the running tasks of a worker, also those in loops and child workflows. */
  public Listing<Task> tasks(String worker) {
    return Listing.of(
        transport, () -> Request.state("/workers/{}/tasks", worker), "tasks", Task::new);
  }

  /**
   * Sets the number of instances of a worker, each of which adds {@code execute.capacity} slots.
   */
  public Worker scale(String worker, int instances) {
    Request request = Request.post("/workers/{}/scale", worker).query("instances", instances);
    return transport.call(request.repeatable(), Worker::new);
  }

  /**
   * Revokes the certificates of hosts or workers in the whole cluster.
   *
   * @param force whether to accept names that the coordinator has not seen
   */
  public List<Worker.Revocation> revoke(List<String> certificates, boolean force) {
    Request request =
        Request.post("/cluster/revocations").json(Map.of("names", certificates, "force", force));
    return transport.list(request.repeatable(), "revoked", Worker.Revocation::new);
  }

  /** Lets the attempts of a task that hang count for no limit any longer. Does not stop them. */
  public Task.Released release(String task) {
    return transport.call(Request.post("/tasks/{}/release", task), Task.Released::new);
  }

  /**
   * Starts a command on the agents with some labels. It is not repeated if its outcome is unknown.
   *
   * @param options further fields of {@code POST /api/v1/host-runs}, such as {@code parameters}
   * @param idempotencyKey a second call with this key starts nothing, and is refused
   */
  public HostRun run(
      String command,
      Map<String, String> labels,
      Map<String, Object> options,
      String idempotencyKey) {
    Map<String, Object> body = new LinkedHashMap<>(options);
    body.put("command", command);
    body.put("labels", labels);
    Parameters key =
        Parameters.NONE.with(
            Request.ID_HEADER, Parameters.printable("the idempotency key", idempotencyKey));
    return transport.call(Request.post("/host-runs").headers(key).json(body), HostRun::new);
  }

  /** Asks the coordinator and its workers whether they have the secrets of the catalog. */
  public SecretReport secrets() {
    return transport.call(Request.get("/secrets"), SecretReport::new);
  }

  /** Lists the task types of the workers, with their parameters. */
  public List<TaskType> taskTypes() {
    return transport.list(Request.get("/task-types"), "task_types", TaskType::new);
  }

  /** Lists the limits of task types. */
  public List<TaskLimit> limits() {
    return transport.list(Request.state("/task-limits"), "limits", TaskLimit::new);
  }

  /**
   * Limits the tasks of a type in the whole cluster.
   *
   * @param rate how many start in a period, such as {@code 10/1s}; null: any number
   * @param running how many run at once; null: any number
   */
  public TaskLimit limit(String taskType, @Nullable String rate, @Nullable Integer running) {
    Request request =
        Request.put("/task-limits/{}", taskType).query("rate", rate).query("running", running);
    return transport.call(request.repeatable(), TaskLimit::new);
  }

  /** Removes the limit of a task type. */
  public TaskLimit removeLimit(String taskType) {
    return transport.call(Request.delete("/task-limits/{}", taskType), TaskLimit::new);
  }
}
