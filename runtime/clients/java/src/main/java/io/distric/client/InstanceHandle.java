package io.distric.client;

import io.distric.client.internal.SharedOutputs;
import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import io.distric.client.model.GraphStep;
import io.distric.client.model.Instance;
import io.distric.client.model.MoveEffect;
import io.distric.client.model.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The operations on one workflow instance. Changes return the instance as it is after them. Reads
 * show the last change through this handle, also at another coordinator. Thread-safe.
 */
public final class InstanceHandle {

  /** Longest wait of one request, so that proxies do not close its connection as idle. */
  private static final Duration REQUEST_WAIT_MAX = Duration.ofSeconds(25);

  private static final long POLL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long POLL_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private final String id;

  /** The parameter with which its changes are confirmed, or null. */
  private final @Nullable String acceptance;

  /** Has the position of the last change. */
  private volatile Transport transport;

  /** Of the instances that have started with this one. Null after the first call. */
  private volatile @Nullable SharedOutputs outputs;

  /** Changes how an instance starts again. */
  public enum RestartOption {
    /** First undoes the effects of the failed instance, as {@link #undoAndRestart} does. */
    UNDO,
    /** Confirms that detached instances stay as they are, although they depend on changed input. */
    KEEP_DETACHED,
    /** The new instance also gets the repeated signals whose effects stand. */
    RESEND_SIGNALS
  }

  InstanceHandle(Transport transport, String id) {
    this(null, transport, id);
  }

  InstanceHandle(Transport transport, String id, @Nullable SharedOutputs outputs) {
    this(transport, id);
    this.outputs = outputs;
  }

  private InstanceHandle(@Nullable String acceptance, Transport transport, String id) {
    this.transport = transport;
    this.id = id;
    this.acceptance = acceptance;
  }

  /** Returns the id of the instance. */
  public String id() {
    return id;
  }

  /** Reads the instance with its tasks. */
  public Instance get() {
    return call(Request.state("/instances/{}", id));
  }

  /** Reads the steps with their order; empty if the node does not have the workflow's version. */
  public List<GraphStep> graph() {
    return transport.call(
        Request.state("/instances/{}/graph", id), json -> json.objects("steps", GraphStep::new));
  }

  /**
   * Waits until the instance has ended, with any status.
   *
   * @throws WaitTimeoutException if the instance is still open after this time
   */
  public Instance await(Duration timeout) {
    return await(timeout, System.nanoTime());
  }

  private Instance await(Duration timeout, long began) {
    long nanos = TimeUnit.NANOSECONDS.convert(timeout);
    for (long poll = POLL_NANOS_MIN; ; poll = Math.min(POLL_NANOS_MAX, poll * 2)) {
      long asked = System.nanoTime();
      Duration wait =
          Duration.ofNanos(Math.min(nanos - (asked - began), REQUEST_WAIT_MAX.toNanos()));
      Instance instance =
          call(Request.state("/instances/{}", id).awaiting(new Request.ResultWait(wait)));
      if (instance.json().findText("completed_at").isPresent()) {
        return instance;
      }
      long now = System.nanoTime();
      long left = nanos - (now - began);
      if (left <= 0) {
        throw new WaitTimeoutException(instance, timeout);
      }
      // A node that stops answers at once.
      Attempts.pause(Duration.ofNanos(Math.min(left, poll - (now - asked))));
    }
  }

  /**
   * Waits until the instance has completed, and returns its output as {@link Json} reads it.
   *
   * @throws InstanceFailedException if the instance has failed or was cancelled
   * @throws WaitTimeoutException if the instance is still open after this time
   */
  public @Nullable Object result(Duration timeout) {
    long began = System.nanoTime();
    SharedOutputs shared = outputs;
    outputs = null;
    if (shared != null && timeout.compareTo(SharedOutputs.LIFETIME) >= 0) {
      JsonMap completed = transport.output(shared, id);
      if (completed != null) {
        return completed.get("output");
      }
    }
    Instance instance = await(timeout, began);
    if (instance.status() != Status.COMPLETED) {
      throw new InstanceFailedException(instance);
    }
    return instance.output();
  }

  /** Like {@link #result(Duration)}, and {@linkplain Json#convert converts} the output. */
  public <T> T result(Class<T> type, Duration timeout) {
    return Json.convert(result(timeout), type);
  }

  /** Sends a signal without an idempotency key. */
  public Instance signal(String name, @Nullable Object payload) {
    return signal(new Signal(name, payload));
  }

  /** Sends a signal. If no step waits for it yet, the instance keeps it. */
  public Instance signal(Signal signal) {
    return call(signal.addTo(Request.post("/instances/{}/signals", id)));
  }

  /**
   * Sends a signal, and waits until the instance has used it. The answer has the {@linkplain
   * Instance#state state} and the {@linkplain Instance#waitOutcome outcome}.
   *
   * @param timeout at most 5 minutes
   * @throws IncompleteException if the instance has not used the signal
   */
  public Instance signalAndAwaitState(Signal signal, Duration timeout) {
    return IncompleteException.check(
        call(signal.addTo(Request.post("/instances/{}/signals", id), timeout)));
  }

  /**
   * Stops the instance, and undoes its completed tasks.
   *
   * @param reason text that the instance shows as its error, or null
   * @throws IncompleteException if the instance has become a dead letter at once
   */
  public Instance cancel(@Nullable String reason) {
    return IncompleteException.checkCancelled(
        call(Request.post("/instances/{}/cancel", id).query("reason", reason)));
  }

  /** Like {@link #cancel}, but ends the instance without undoing its tasks. */
  public Instance cancelNow(@Nullable String reason) {
    return IncompleteException.checkCancelled(
        call(accepted("/instances/{}/cancel").query("now", true).query("reason", reason)));
  }

  /**
   * Returns what a cancellation would undo and leave, and how the instance would end. Changes
   * nothing.
   *
   * @param now true for {@link #cancelNow}
   */
  public List<MoveEffect> previewCancel(boolean now) {
    return effects(
        Request.post("/instances/{}/cancel", id)
            .query("now", now ? true : null)
            .query("dry_run", true));
  }

  /**
   * Lets the instance, its loops and its child workflows start nothing until {@link #resume}.
   *
   * @param reason at most 500 characters, or null
   */
  public Instance pause(@Nullable String reason) {
    return call(Request.post("/instances/{}/pause", id).query("reason", reason).repeatable());
  }

  /** Ends the pause of the instance. The answer has a warning if another pause still applies. */
  public Instance resume() {
    return call(Request.post("/instances/{}/resume", id).repeatable());
  }

  /**
   * Returns a handle whose retries, repairs and moves are confirmed. An instance that has started
   * below engine level 8 can need this, because its effects have no record. The refusal without the
   * confirmation names the doubt.
   */
  public InstanceHandle acceptUnrecordedEffects() {
    return new InstanceHandle(
        acceptance == null ? Move.ACCEPT_UNRECORDED : acceptance, transport, id);
  }

  /**
   * Returns a handle whose changes may repeat or abandon effects. Without it, a change is refused
   * with the code {@code DC-3009} if one of its effects {@linkplain MoveEffect#needsAcceptance
   * needs acceptance}.
   */
  public InstanceHandle acceptEffects() {
    return new InstanceHandle(Move.ACCEPT, transport, id);
  }

  /** Continues a failed instance. Its completed tasks keep their results. */
  public Instance retry() {
    return call(confirmable("/instances/{}/retry"));
  }

  /** Continues a failed instance. A step and all steps after it run again. */
  public Instance retryFrom(String step) {
    return call(confirmable("/instances/{}/retry").query("from", step));
  }

  /**
   * Returns what {@link #retry} or {@link #retryFrom} would do at once, and changes nothing.
   *
   * @param from the step that runs again, or null
   * @throws ProblemException if the retry would be refused
   */
  public List<MoveEffect> previewRetry(@Nullable String from) {
    return effects(confirmable("/instances/{}/retry/dry-run").query("from", from));
  }

  /**
   * Moves an open or failed instance to another version of its workflow.
   *
   * @param version a number, or {@code latest}
   */
  public Instance move(String version) {
    return move(Move.to(version));
  }

  /** Moves an open or failed instance, with options. */
  public Instance move(Move move) {
    return call(confirmable("/instances/{}/move").query(move.parameters()));
  }

  /**
   * Returns what a move would do at once, and changes nothing.
   *
   * @throws ProblemException if the move would be refused
   */
  public List<MoveEffect> previewMove(Move move) {
    Request request =
        confirmable("/instances/{}/move").query(move.parameters()).query("dry_run", true);
    return effects(request);
  }

  /**
   * Skips a failed step, and continues the failed instance.
   *
   * @param step the id of the step, or its place such as {@code each[3].charge}
   */
  public Instance skip(String step) {
    return call(confirmable("/instances/{}/repair").json(Map.of("skip", step)));
  }

  /**
   * Starts all undos of the failed instance, also those before its point of no return. It then ends
   * as cancelled.
   */
  public Instance undo() {
    return call(accepted("/instances/{}/repair").json(Map.of("undo", true)));
  }

  /** Returns the effects that {@link #undo} would have, and changes nothing. */
  public List<MoveEffect> previewUndo() {
    return effects(
        Request.post("/instances/{}/repair", id).json(Map.of("undo", true, "dry_run", true)));
  }

  /** Gives a failed task or child workflow a result, and continues the failed instance. */
  public Instance complete(String step, @Nullable Object result) {
    return call(confirmable("/instances/{}/repair").json(completion(step, result)));
  }

  /**
   * Returns what {@link #skip} would do at once, and changes nothing.
   *
   * @throws ProblemException if the repair would be refused
   */
  public List<MoveEffect> previewSkip(String step) {
    Map<String, @Nullable Object> body = new LinkedHashMap<>();
    body.put("skip", step);
    return previewRepair(body);
  }

  /**
   * Returns what {@link #complete} would do at once, and changes nothing.
   *
   * @throws ProblemException if the repair would be refused
   */
  public List<MoveEffect> previewComplete(String step, @Nullable Object result) {
    return previewRepair(completion(step, result));
  }

  private static Map<String, @Nullable Object> completion(String step, @Nullable Object result) {
    Map<String, @Nullable Object> body = new LinkedHashMap<>();
    body.put("complete", step);
    body.put("result", result);
    return body;
  }

  private List<MoveEffect> previewRepair(Map<String, @Nullable Object> body) {
    body.put("dry_run", true);
    Request request = confirmable("/instances/{}/repair").json(body);
    return effects(request);
  }

  /** Starts an ended instance again with the same input, and returns the new instance. */
  public Instance restart() {
    return restart(null, Set.of());
  }

  /**
   * Starts an ended instance again with another input.
   *
   * @param input the whole input
   * @return the new instance
   */
  public Instance restart(Object input) {
    return call(accepted("/instances/{}/restart").json(Map.of("input", input)));
  }

  /**
   * Undoes the effects of a failed instance, and then starts it again with another input. The call
   * can be repeated: it undoes nothing twice, and starts at most one instance.
   *
   * @param input the whole input
   * @return the new instance
   * @throws ProblemException if the new instance has not started. With the code {@code DC-3008},
   *     undo tasks are still running; repeat the call to start it
   */
  public Instance undoAndRestart(Object input) {
    return call(accepted("/instances/{}/restart").json(Map.of("input", input, "undo", true)));
  }

  /** Does the same as {@link #restart(Object)}, with options. Null keeps the input. */
  public Instance restart(@Nullable Object input, Set<RestartOption> options) {
    return call(accepted("/instances/{}/restart").json(restartBody(input, options)));
  }

  /**
   * Returns the effects that a restart would undo or repeat, and the detached instances that it
   * would keep. Changes nothing.
   *
   * @throws ProblemException if the restart would be refused
   */
  public List<MoveEffect> previewRestart(@Nullable Object input, Set<RestartOption> options) {
    Map<String, Object> body = restartBody(input, options);
    body.put("dry_run", true);
    return effects(accepted("/instances/{}/restart").json(body));
  }

  private static Map<String, Object> restartBody(
      @Nullable Object input, Set<RestartOption> options) {
    Map<String, Object> body = new LinkedHashMap<>();
    if (input != null) {
      body.put("input", input);
    }
    options.forEach(option -> body.put(option.name().toLowerCase(Locale.ROOT), true));
    return body;
  }

  private Request confirmable(String path) {
    return acceptance == null
        ? Request.post(path, id)
        : Request.post(path, id).query(acceptance, true);
  }

  /** For the changes that do not know the confirmation of unrecorded effects. */
  private Request accepted(String path) {
    return Move.ACCEPT.equals(acceptance) ? confirmable(path) : Request.post(path, id);
  }

  private List<MoveEffect> effects(Request dryRun) {
    return transport.call(dryRun.withoutEffect(), json -> json.objects("effects", MoveEffect::new));
  }

  private Instance call(Request request) {
    outputs = null;
    Instance instance = transport.call(request, Instance::new);
    if (!request.isRead()) {
      instance.position().ifPresent(position -> transport = transport.after(position));
    }
    return instance;
  }

  @Override
  public String toString() {
    return "instance " + id;
  }
}
