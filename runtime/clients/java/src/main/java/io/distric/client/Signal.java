package io.distric.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A signal for a workflow instance.
 *
 * @param name the name for which a step waits
 * @param payload the result of this step
 * @param id idempotency key, or null. Only a signal with a key is repeated if a node may have
 *     accepted it
 * @param step the only wait that the signal can complete, or null; see {@link #step(String)}
 */
public record Signal(
    String name, @Nullable Object payload, @Nullable String id, @Nullable String step) {

  /** Creates a signal without an idempotency key. */
  public Signal(String name, @Nullable Object payload) {
    this(name, payload, null);
  }

  /** Creates a signal that can complete any wait. */
  public Signal(String name, @Nullable Object payload, @Nullable String id) {
    this(name, payload, id, null);
  }

  /**
   * Returns a signal that completes only one wait. If that is not open, the node refuses the signal
   * with status 409.
   *
   * @param step the name of a step of the receiving instance, or an {@link
   *     io.distric.client.model.AwaitedSignal#waitId}; null: any wait
   */
  public Signal step(@Nullable String step) {
    return new Signal(name, payload, id, step);
  }

  Request addTo(Request request) {
    Map<String, @Nullable Object> body = new LinkedHashMap<>();
    body.put("name", name);
    body.put("payload", payload);
    if (step != null) {
      body.put("step", step);
    }
    return request.json(body).id(id);
  }

  /** Returns a request that waits for the state. It has a key, so that it can be repeated. */
  Request addTo(Request request, Duration timeout) {
    return new Signal(name, payload, id == null ? UUID.randomUUID().toString() : id, step)
        .addTo(request.awaiting(Request.ResultWait.forState(timeout)));
  }
}
