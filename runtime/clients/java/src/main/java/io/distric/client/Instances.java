package io.distric.client;

import io.distric.client.model.Instance;
import io.distric.client.model.Receipt;
import io.distric.client.model.Task;

/** Starts and finds workflow instances. {@link Client#instance} has the operations on one. */
public final class Instances {

  private final Transport transport;

  Instances(Transport transport) {
    this.transport = transport;
  }

  /** Starts a workflow without a rule. All attempts have the same idempotency key. */
  public Receipt start(String workflow, Object input, RunOptions options) {
    Request request = Request.post("/workflows/{}/run", workflow).json(input);
    return transport.call(options.addTo(request, transport), Receipt::new);
  }

  /** Sends a signal to the open instance of a workflow that has a business key. */
  public Instance signal(String workflow, String businessKey, Signal signal) {
    Request request =
        Request.post("/workflows/{}/signals", workflow).query("business_key", businessKey);
    return transport.call(signal.addTo(request), Instance::new);
  }

  /** Lists instances, newest first. */
  public Listing<Instance> list(InstanceFilter filter) {
    return Listing.of(transport, () -> Request.state("/instances"), "instances", Instance::new)
        .where(filter.conditions());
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
