package io.distric.client;

import io.distric.client.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An action and the instances to which it applies. Immutable: each method returns a copy. */
public final class BulkRequest {
  private final Map<String, Object> body;
  private final @Nullable String id;

  private BulkRequest(Map<String, Object> body, @Nullable String id) {
    this.body = body;
    this.id = id;
  }

  private static BulkRequest of(String action) {
    return new BulkRequest(Map.of("action", action), null);
  }

  /** Cancels open instances, and undoes their tasks. */
  public static BulkRequest cancel(@Nullable String reason) {
    return of("cancel").with("reason", reason);
  }

  /** Cancels open instances without undoing their tasks. */
  public static BulkRequest cancelNow(@Nullable String reason) {
    return cancel(reason).with("now", true);
  }

  /** Sends a signal to open instances. The id of the signal becomes that of the request. */
  public static BulkRequest signal(Signal signal) {
    Object payload = signal.payload();
    return of("signal")
        .with("name", signal.name())
        .with("step", signal.step())
        .with("payload", payload == null ? Json.raw("null") : payload)
        .id(signal.id());
  }

  /**
   * Continues dead letters at a step; null: at the failed one. Compensated and cancelled instances
   * start again, if the filter names their status.
   */
  public static BulkRequest retry(@Nullable String from) {
    return of("retry").with("from", from);
  }

  /** Starts ended instances again with their inputs. The filter has to say how they have ended. */
  public static BulkRequest restart() {
    return of("restart");
  }

  /** Removes dead letters. */
  public static BulkRequest discard() {
    return of("discard");
  }

  /**
   * Moves the instances of the filter's workflow. With {@link Move#andRetry}: only dead letters.
   */
  public static BulkRequest move(Move move) {
    Map<String, String> options = move.parameters().values();
    String run = options.get("run");
    return of(move.retries() ? "move_and_retry" : "move")
        .with("to", options.get("to"))
        .with("run", run == null ? null : List.of(run.split(",", -1)))
        .with("carry", move.carried().isEmpty() ? null : move.carried())
        .with(Move.ACCEPT, options.containsKey(Move.ACCEPT) ? true : null)
        .with(Move.ACCEPT_UNRECORDED, options.containsKey(Move.ACCEPT_UNRECORDED) ? true : null);
  }

  /** Pauses open instances. */
  public static BulkRequest pause(@Nullable String reason) {
    return of("pause").with("reason", reason);
  }

  /** Ends the pauses that were set for single instances. */
  public static BulkRequest resume() {
    return of("resume");
  }

  /**
   * Selects the instances of a list. A filter without a condition also needs {@link #all}. Check
   * values for null first: a filter leaves such a condition out, and then selects more instances.
   */
  public BulkRequest where(InstanceFilter filter) {
    return where(filter.conditions());
  }

  /** Selects dead letters. */
  public BulkRequest where(DeadLetters.Filter filter) {
    Parameters conditions = filter.conditions();
    // A move would otherwise include the open instances of the workflow.
    return where(conditions.values().isEmpty() ? conditions : conditions.with("status", "failed"));
  }

  private BulkRequest where(Parameters conditions) {
    Map<String, Object> filter = new TreeMap<>(conditions.values());
    filter.putAll(
        conditions.repeated().stream()
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    Collectors.mapping(Map.Entry::getValue, Collectors.toList()))));
    for (String flag : List.of("needs_attention", "approvals", "paused", "stranded_effects")) {
      filter.replace(flag, "true", true);
      filter.replace(flag, "false", false);
    }
    return with("filter", filter);
  }

  /** Allows a request without a condition, which selects all instances. */
  public BulkRequest all() {
    return with("all", true);
  }

  /** Also changes the instances that need it, see {@link InstanceHandle#acceptEffects}. */
  public BulkRequest acceptEffects() {
    return with(Move.ACCEPT, true);
  }

  /** Confirms a retry or a move, see {@link InstanceHandle#acceptUnrecordedEffects}. */
  public BulkRequest acceptUnrecordedEffects() {
    return with(Move.ACCEPT_UNRECORDED, true);
  }

  /** Sets the maximum number of instances per second, from 1 to 10 000. The default is 100. */
  public BulkRequest rate(int perSecond) {
    return with("rate", perSecond);
  }

  /** Changes nothing. The action counts the instances, and their refusals and effects. */
  public BulkRequest dryRun() {
    return with("dry_run", true);
  }

  /**
   * Limits the action by its completed dry run. It leaves out newer instances, and fails before it
   * exceeds the counts of that run.
   */
  public BulkRequest confirms(String dryRunId) {
    return with("confirms", dryRunId);
  }

  /** Sets the idempotency key. Without one, only the attempts of one call share a key. */
  public BulkRequest id(@Nullable String key) {
    return new BulkRequest(body, key);
  }

  private BulkRequest with(String key, @Nullable Object value) {
    Map<String, Object> changed = new LinkedHashMap<>(body);
    changed.compute(key, (name, old) -> value);
    return new BulkRequest(changed, id);
  }

  Request addTo(Request request, Transport transport) {
    return request.json(body).id(transport.idOrNew(id));
  }
}
